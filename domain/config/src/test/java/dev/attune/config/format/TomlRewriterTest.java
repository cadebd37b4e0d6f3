package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.model.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TomlRewriterTest {
    private static final String TEXT = """
            db = { # primary
              at = 07:30, # }
              since = 2026-01-02 03:04Z,
              more = {"\\x41" = "\\e\\\\e", raw = '\\x41',},
            }
            """;

    private static Document read(String text) {
        return Document.read("a.toml", Bytes.utf8(text));
    }

    @Test
    void syntaxOfVersion11_isReadAndEdited() {
        assertThat(read("a = 2026-01-02t03:04:05z").values()).containsExactly("2026-01-02t03:04:05z");
        assertThat(read(TEXT).keys())
                .isEqualTo(Map.of(
                        "db.at",
                        "07:30",
                        "db.since",
                        "2026-01-02 03:04Z",
                        "db.more.A",
                        "\033\\e",
                        "db.more.raw",
                        "\\x41"));
        assertThat(KeyEdits.apply(read(TEXT), KeyEdit.set("db.at", "08:15")).text())
                .isEqualTo(TEXT.replace("07:30", "08:15"));
        assertThat(KeyEdits.apply(read(TEXT), KeyEdit.set("db.n", "1")).text())
                .isEqualTo(TEXT.replace("\n}", "\n  n = 1,\n}"));
    }

    @Test
    void invalidText_isRefusedWithItsOriginalLine() {
        assertThatThrownBy(() -> read("```toml\n" + TEXT)).hasMessageContaining("Markdown");
        for (String line : List.of("a = {,}", "a = {b = 1,,}", "a = 25:00", "a = \"\\x4\"", "a = ?"))
            assertThatThrownBy(() -> read(TEXT + line), line).hasMessageStartingWith("line 6,");
    }

    @Test
    void damagedText_isReadOrRefusedWithAPosition() {
        Random random = new Random(11);
        for (int i = 0; i < 1000; i++) {
            int at = random.nextInt(TEXT.length());
            String text = TEXT.substring(0, at) + TEXT.substring(random.nextInt(TEXT.length() + 1));
            try {
                assertThat(read(text).tree().isObject()).as(text).isTrue();
            } catch (InvalidDocumentException e) {
                assertThat((long) e.line()).as(text).isBetween(1L, text.lines().count() + 1);
            }
        }
    }
}
