package dev.attune.config.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlagFileValidatorTest {
    private static final String VALID = """
            {"flags": {"ui": {
              "state": "ENABLED",
              "variants": {"on": true, "off": false},
              "defaultVariant": "off",
              "metadata": {"team": "shop"},
              "targeting": {"if": [{"$ref": "beta"}, "on", null]}
            }},
            "$evaluators": {"beta": {"in": [{"var": "plan"}, ["beta"]]}}}
            """;

    private static Document read(String content) {
        return Document.read(FlagFileValidator.FILE, Bytes.utf8(content));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "targeting | targetting | 6 | /flags/ui/targetting: misspelled (expected: targeting)",
                "targeting | Tagreting | 6 | /flags/ui/Tagreting: misspelled",
                "defaultVariant | default_variant | 4 | /flags/ui/default_variant: misspelled",
                "ENABLED | disabled | 2 | /flags/ui/state: unknown (expected: ENABLED or DISABLED)",
                "\"state\" | \"status\" | 1 | /flags/ui/state: missing",
                ": \"off\", | : \"of\", | 4 | /flags/ui/defaultVariant: not a variant (expected: \"on\", \"off\" or null)",
                ": \"off\", | : false, | 4 | /flags/ui/defaultVariant: not a variant",
                "false | \"false\" | 3 | /flags/ui/variants/off: another type",
                "{\"on\": true, \"off\": false} | {} | 3 | /flags/ui/variants: empty",
                "\"shop\" | [] | 5 | /flags/ui/metadata/team: an unsupported type",
                "\"if\" | \"when\" | 6 | /flags/ui/targeting/when: an unknown operator",
                "\"beta\"}, | \"beta\", \"var\": \"a\"}, | 6 | /flags/ui/targeting/if/0: several operators",
                ", [\"beta\"]] | ] | 8 | /$evaluators/beta/in: 1 argument (expected: 2)",
                "\"flags\" | \"flag\" | 1 | /flags: missing"
            })
    void error_isReportedWithItsPosition(String valid, String invalid, int line, String message) {
        Document document = read(VALID.replace(valid, invalid));

        assertThat(FlagFileValidator.definesFlags(document)).isTrue();
        assertThatThrownBy(() -> FlagFileValidator.validate(document))
                .isInstanceOf(InvalidDocumentException.class)
                .hasMessageStartingWith("line " + line + ",")
                .hasMessageContaining(message);
    }

    @Test
    void validFile_isAcceptedAsWindowsSavesIt() {
        String saved = "\uFEFF" + VALID.replace("\n", "\r\n");
        for (Bytes content : new Bytes[] {Bytes.utf8(saved), Bytes.wrap(saved.getBytes(StandardCharsets.UTF_16LE))})
            assertThatCode(() -> FlagFileValidator.validate(Document.read(FlagFileValidator.FILE, content)))
                    .doesNotThrowAnyException();
    }

    @Test
    void additionalMember_isAccepted() {
        assertThatCode(() -> FlagFileValidator.validate(read(VALID.replace("targeting", "tracking"))))
                .doesNotThrowAnyException();
    }

    @Test
    void otherFormats_defineNoFlags() {
        assertThat(FlagFileValidator.definesFlags(read("{\"flags\": {\"beta\": true, \"ui\": {\"state\": \"on\"}}}")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"On\", null | /flags/ui/targeting/if/1",
                "\"on\", {\"fractional\": [{\"var\": \"id\"}, [\"on\", 1], [\"of\", 9]]} | /flags/ui/targeting/if/2/fractional/2/0"
            })
    void unknownVariant_isRefused(String results, String path) {
        FlagFileValidator.requireKnownVariants(read(VALID));

        assertThatThrownBy(() -> FlagFileValidator.requireKnownVariants(read(VALID.replace("\"on\", null", results))))
                .hasMessageContaining(path + ": not a variant (expected: \"on\", \"off\")");
    }
}
