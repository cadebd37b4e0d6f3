package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values that the YAML parser notes are those that a scan of the text finds. */
final class KeyOutlineTest {
    private static final List<String> SCALARS = List.of(
            "",
            "~",
            "null",
            "''",
            "[]",
            "[ ]",
            "'[]'",
            "{}",
            "30",
            "'30'",
            "0x1E",
            "3_0",
            "1.10",
            "1e3",
            ".inf",
            "1:30",
            "on",
            "\"on\"",
            "2001-12-14",
            "2001-12-14 21:59:43",
            "=",
            "<<",
            "&anchor 5",
            "5 # comment",
            "|\n    5",
            ">-\n    true",
            "two\n    lines",
            "[1, '1', [], {a: , b: no}]");

    @Test
    void everyKindOfScalar_hasTheSameValue() {
        for (String each : SCALARS)
            assertSameValues("a: " + each + "\nlist:\n  - " + each + "\n  - 1\n404: " + each
                    + "\n---\nspring.config.activate.on-profile: p\na: " + each + "\n");
    }

    @Test
    void randomFiles_haveTheSameValues() {
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) assertSameValues(new RandomFile(random, Format.YAML).text.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: &x 1\nb: *x", "a: !!str 1", "<<: {a: 1}", "a.b: 1\na: {b: '1'}", "a: 1\n---\nb: ! 1"})
    void indirectValues_needAScan(String text) {
        assertThat(KeyOutline.findValues(Document.stored("a.yaml", Bytes.utf8(text))))
                .isEmpty();
    }

    private static void assertSameValues(String text) {
        Document file = Document.stored("a.yaml", Bytes.utf8(text));
        assertThat(KeyOutline.findValues(file))
                .as(text)
                .contains(KeyOutline.of(file).stream()
                        .map(KeyOutline.Entry::toValue)
                        .toList());
    }
}
