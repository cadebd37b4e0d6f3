package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the contents, {@code S1} and {@code S2} stand for encrypted values, and a semicolon for a line end. */
final class NamedSecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.properties | a=1;p=S1                    | a=2;p={secret}                    | a=2;p=S1
            a.properties | p=open                      | p={secret}                        | p={secret}open
            a.json       | {"p": "S1"}                 | {"a": 2, "p": "{secret}"}         | {"a": 2, "p": "S1"}
            a.yaml       | u: [{n: a, p: "S1"}]        | u: [{n: a, p: "{secret}"}]        | u: [{n: a, p: "S1"}]
            a.env        | A=S1;B=S2                   | B={secret};C=1;A={secret}         | B=S2;C=1;A=S1
            a.key        | S1                          | {secret};                         | S1
            a.properties | p=S1;#---;spring.config.activate.on-profile=x;p=S2 | p=1;#---;spring.config.activate.on-profile=x;p={secret} | p=1;#---;spring.config.activate.on-profile=x;p=S2
            """)
    void namedSecret_getsItsStoredValue(String file, String current, String given, String expected) {
        assertThat(fill(file, current, given).toUtf8())
                .isEqualTo(toContent(expected).toUtf8());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.yaml | a: 1                                   | p: "{secret}"                | attune set e/a/f p
            a.yaml | u: [{n: a, p: "S1"}, {n: b, p: "S2"}]  | u: [{n: b, p: "{secret}"}]   | changed or moved
            a.ini  | [a];p=S1;[b];p=S2                      | [b];p={secret}               | several
            """)
    void valueThatIsMissingOrAmbiguous_isRefused(String file, String current, String given, String message) {
        assertThatThrownBy(() -> fill(file, current, given)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=S1;B=typed", "A=S1;#B=S2;B = 'typed'", "B=typed;A={secret}x"})
    void retypedSecretOfATextFile_isEncrypted(String given) {
        Bytes marked = SecretMarks.replaceKeepingSecrets("a.env", toContent("A=S1;B=S2"), toContent(given));

        assertThat(SecretMarks.encrypt("a.env", marked, plaintext -> "{sealed:1.k1.a~new}")
                        .text())
                .containsPattern("(?m)^B ?= ?\\{sealed:1.k1.a~new}$")
                .doesNotContain("typed");
    }

    private static Bytes fill(String file, String current, String given) {
        return NamedSecrets.fill("e/a/f", Document.stored(file, toContent(current)), Format.of(file), toContent(given));
    }

    private static Bytes toContent(String text) {
        return Bytes.utf8(text.replace(';', '\n').replaceAll("S(\\d)", "{sealed:1.k1.a~$1AAAA}"));
    }
}
