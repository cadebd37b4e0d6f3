package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the contents, {@code S} stands for an encrypted value. */
final class SecretPositionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            removed element  | [{n: a}, {n: b, v: S}]       | [{n: b, v: pw}]                | u[0].v
            inserted element | [{n: b, v: S}]               | [{n: a, v: x}, {n: b, v: pw}]  | u[0].v u[1].v
            appended element | [{n: b, v: S}]               | [{n: b, v: pw}, {n: a, v: x}]  | u[0].v u[1].v
            swapped values   | [open, S]                    | [pw, open]                     | u[0]
            swapped, edited  | [{n: a, v: 1}, {n: b, v: S}] | [{n: b, v: pw}, {n: a, v: 2}]  | u[0].v u[1].v
            known plaintext  | [S, open]                    | [x, pw, open]                  | u[0] u[1]
            nested list      | [{l: [a]}, {l: [S]}]         | [{l: [pw]}]                    | u[0].l[0]
            same order       | [{n: a, v: 1}, {n: b, v: S}] | [{n: a, v: 2}, {n: b, v: pw}]  | u[1].v
            moved ciphertext | [open, S]                    | [S, x, y]                      | u[0]
            one of two kept  | [open, S, S]                 | [pw, S]                        | u[0] u[1]
            marked one first | [S]                          | ['{secret}x', pw]              | u[0] u[1]
            value to list    | S                            | [x, pw]                        | u[0] u[1]
            list to value    | [open, S]                    | pw                             | u
            equal to another | [open, S]                    | [open, open]                   | u[0] u[1]
            unnamed, edited  | [open, S]                    | [pw, other]                    | u[0] u[1]
            no secrets       | [S]                          | [pw, true, null, '${host}']    | u[0]
            one more marked  | [S]                          | [pw, '{secret}x']              | u[0] u[1]
            """)
    void secretInAList_staysSecret(String edit, String before, String after, String secretKeys) {
        Bytes result = SecretMarks.replaceKeepingSecrets("a.yaml", toContent(before), toContent(after));

        assertThat(Document.stored("a.yaml", result).documents().get(0).keys().entrySet())
                .as(edit)
                .filteredOn(each -> SecretMarks.isSecret(each.getValue()))
                .extracting(Map.Entry::getKey)
                .containsExactly(secretKeys.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter${x}2", "hunter$${x}2", "hunter${x}", "${X:hunter}", "db://hunter@${a:${b}}/x"})
    void possibleSecretWithAPlaceholder_isRefused(String value) {
        assertThatThrownBy(() -> replace("[S]", "[new, '" + value + "']"))
                .hasMessageContainingAll("u[1]", "{secret}")
                .hasMessageNotContaining("hunter");
    }

    @Test
    void placeholderInANewListElement_staysPlaintextIfTheSecretsAreMarked() {
        assertThat(replace("[S]", "['--a=${a}', '{secret}pw']")).isEqualTo("u: ['--a=${a}', '{secret}pw']");
    }

    @Test
    void evidentCredentialWithAPlaceholder_isLeftToTheRule() {
        assertThat(replace("[S]", "['db://u:hunter@${host}/x']")).isEqualTo("u: ['db://u:hunter@${host}/x']");
    }

    @Test
    void valueOfAnotherProfile_staysPlaintext() {
        String prod = "\n---\nspring.config.activate.on-profile: prod\nu: ";

        assertThat(SecretMarks.replaceKeepingSecrets(
                                "a.yaml", toContent("dev" + prod + "S"), toContent("test" + prod + "pw"))
                        .toUtf8())
                .startsWith("u: test\n")
                .contains("{secret}pw");
    }

    private static String replace(String before, String after) {
        return SecretMarks.replaceKeepingSecrets("a.yaml", toContent(before), toContent(after))
                .toUtf8();
    }

    private static Bytes toContent(String list) {
        StringBuilder text = new StringBuilder("u: " + list);
        for (int n = 0, at = text.indexOf("S"); at >= 0; n++, at = text.indexOf("S"))
            text.replace(at, at + 1, "'{sealed:1.k1.orders~" + n + "A".repeat(80) + "}'");
        return Bytes.utf8(text.toString());
    }
}
