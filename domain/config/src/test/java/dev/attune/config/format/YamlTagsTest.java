package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.edit.KeyOutline;
import dev.attune.model.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlTagsTest {
    private static Document read(String text) {
        return Document.read("a.yaml", Bytes.utf8(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: !Winter2026",
                "a: &Winter2026",
                "a: !Winter 2026",
                "a: [!prod , dev]",
                "!tag key: 1",
                "a: !Sub [x]",
                "a: !!int ten",
                "a: !!seq {}",
                "--- !doc\na: 1"
            })
    void tagThatSpringRefuses_isFoundWithItsLine(String line) {
        assertThat(YamlTags.findInvalid(read("ok: 1\r\n" + line)).orElseThrow().toFailure())
                .hasMessageStartingWith("line 2,")
                .hasMessageNotContaining("Winter");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: '!prod'",
                "a: wow! # !x",
                "a: !!str 1",
                "a: !!float 1",
                "a: !!set {x}",
                "a: ! b",
                "a: &none\nb: *none",
                "a: &unused 1\nb: &blank ''\nc: x&y",
                "a: |\n  !b"
            })
    void otherExclamationMarks_areValid(String text) {
        assertThat(YamlTags.findInvalid(read(text))).isEmpty();
    }

    @Test
    void undefinedAlias_isNotRepeated() {
        assertThatThrownBy(() -> read("password: *Winter2026"))
                .hasMessageContaining("in quotes")
                .hasMessageNotContaining("Winter");
    }

    @Test
    void keysUnderATagDirective_areRefusedWithAReason() {
        assertThatThrownBy(() -> KeyOutline.of(read("%TAG !x! tag:example.org,2026:\n---\nsize: !x!n 3\n")))
                .isInstanceOf(InvalidDocumentException.class);
    }
}
