package dev.attune.services.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ParsedContentsTest {
    @Test
    void content_isParsedOnce_andEachCallerGetsItsOwnTree() {
        Document parsed = Document.read("once.yaml", Bytes.utf8("a: 1\n"));

        ParsedContents.offer(parsed);

        Document found = Objects.requireNonNull(ParsedContents.find("once.yaml", Format.YAML, Bytes.utf8("a: 1\n")));
        assertThat(found.keys()).isSameAs(parsed.keys());
        assertThat(found.tree()).isEqualTo(parsed.tree()).isNotSameAs(parsed.tree());
        assertThat(ParsedContents.find("once.yaml", Format.PROPERTIES, parsed.bytes()))
                .isNull();
        assertThat(ParsedContents.find("once.yaml", Format.YAML, Bytes.utf8("a: 2\n")))
                .isNull();
    }

    @Test
    void storedContent_isParsedOnce_butDoesNotCountAsValid() {
        Bytes mistyped = Bytes.utf8("a:1\n");
        Bytes large = Bytes.utf8("a: " + "x ".repeat(20_000));

        assertThat(ParsedContents.parseStored("old.yaml", Format.YAML, large).keys())
                .isNotNull()
                .isSameAs(ParsedContents.parseStored("old.yaml", Format.YAML, large)
                        .keys());
        ParsedContents.parseStored("old.yaml", Format.YAML, mistyped);

        assertThat(ParsedContents.find("old.yaml", Format.YAML, large)).isNull();
        assertThat(ParsedContents.find("old.yaml", Format.YAML, mistyped)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"# {secret}old\na: 1\n", "a: '{secret}x'\n"})
    void contentWithAMark_isNotRetained(String text) {
        ParsedContents.offer(Document.read("marked.yaml", Bytes.utf8(text)));

        assertThat(ParsedContents.find("marked.yaml", Format.YAML, Bytes.utf8(text)))
                .isNull();
    }
}
