package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.attune.config.format.Document;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
final class EditOutputTest {
    private static final String TOO_LARGE = "too large after the edit";
    private static final Bytes BLOCK = Bytes.utf8("a: |\n" + " ".repeat(10_000) + "x\nb: 1\n");

    @Test
    void indentedBlock_isRefusedBeforeItIsBuilt() {
        String lines = "x\n".repeat(7_000);
        assertRefusedEarly(() -> KeyEdits.set("a.yaml", BLOCK, "a", lines), TOO_LARGE);
        assertRefusedEarly(
                () -> KeyEdits.mapped(Document.read("a.yaml", BLOCK), (key, old) -> lines), "Replacing the values");
    }

    @Test
    void deepKeyInIndentedMap_isRefusedBeforeItIsBuilt() {
        assertRefusedEarly(
                () -> KeyEdits.set("a.yaml", Bytes.utf8(" ".repeat(50_000) + "a: 1"), "b.".repeat(511) + "b", "1"),
                TOO_LARGE);
    }

    @ParameterizedTest
    @CsvSource({
        "a.xml,<r><a>1</a></r>,a,38",
        "a.xml,<r><a/></r>,a@b,34",
        "a.properties,a=1,a,0",
        "a.json,{},a,34",
        "a.toml,a=1,a,34",
        "a.yaml,a: 1,a,34"
    })
    void escapedValue_isRefusedBeforeItIsBuilt(String file, String text, String key, int character) {
        String value = Character.toString(character).repeat(2_000_000);
        assertRefusedEarly(() -> KeyEdits.set(file, Bytes.utf8(text), key, value), TOO_LARGE);
    }

    @Test
    void escapedMemberName_isRefusedBeforeItIsBuilt() {
        List<String> path = List.of("\"".repeat(1_100_000));
        assertRefusedEarly(() -> JsonMembers.write(Document.read("a.json", Bytes.utf8("{}")), path, "1"), TOO_LARGE);
    }

    @Test
    void repeatedIndentation_stopsAtTheFileLimit() {
        Bytes text = Bytes.utf8("{\"a\": [\n" + " ".repeat(800_000) + "1]}");
        assertThatThrownBy(() -> KeyEdits.set("a.json", text, "a", "[1, 2, 3]")).hasMessageContaining(TOO_LARGE);
    }

    @Test
    void rewrittenValues_mayExceedTheFileLimit() {
        Document file = Document.read("a.json", Bytes.utf8("{\"a\": 1}"));
        assertThat(KeyEdits.mapped(file, (key, old) -> "\n".repeat(1_100_000)).size())
                .isGreaterThan(2_200_000);
    }

    @Test
    void syntaxErrorAfterManyLines_allocatesNothingPerLine() {
        Bytes text = Bytes.utf8(" \n".repeat(400_000) + "“a”");
        assertRefusedEarly(() -> Document.read("a.json", text), "curly quote");
    }

    private static void assertRefusedEarly(ThrowingCallable call, String message) {
        // The first call also loads classes.
        assertThatThrownBy(call).isInstanceOf(AttuneException.class).hasMessageContaining(message);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThatThrownBy(call).hasMessageContaining(message);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(24 << 20);
    }
}
