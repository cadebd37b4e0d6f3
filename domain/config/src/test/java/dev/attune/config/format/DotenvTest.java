package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.Bytes;
import dev.attune.model.config.Placeholders;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DotenvTest {
    @Test
    void parse_readsQuotesCommentsAndExports() {
        String text =
                "# made by hand\nexport A=1\nB = two words # why\nC='as $is # here'\nD=\"line\\none\\t\\\"q\\\"\" # x\nE=\n"
                        + "F=\"first\nsecond\"\r\nG=a#b";

        assertThat(Dotenv.parse(text))
                .containsExactly(
                        Map.entry("A", "1"),
                        Map.entry("B", "two words"),
                        Map.entry("C", "as $is # here"),
                        Map.entry("D", "line\none\t\"q\""),
                        Map.entry("E", ""),
                        Map.entry("F", "first\nsecond"),
                        Map.entry("G", "a#b"));
    }

    @Test
    void textBehindAQuote_belongsToTheValueAsInAShell() {
        String text = "A=\"it\"s\r\nB=\"/opt\"/bin # why\rC='it'\\''s'\nD='a'\"b c\"\nexport\tE=\"x\"#y\nF=it's\n";

        assertThat(Dotenv.parse(text))
                .containsExactly(
                        Map.entry("A", "its"),
                        Map.entry("B", "/opt/bin"),
                        Map.entry("C", "it's"),
                        Map.entry("D", "ab c"),
                        Map.entry("E", "x#y"),
                        Map.entry("F", "it's"));
        assertThatThrownBy(() -> Dotenv.parse("A=1\nB=\"a\" b\n"))
                .hasMessage("line 2, column 7: more text behind a quoted value (expected: all of it in the quotes)");
    }

    @Test
    void invalidLine_isRefusedByItsPosition() {
        assertThatThrownBy(() -> check("A=1\nnonsense\nB=2"))
                .hasMessage("line 2, column 1: no '=' (expected: NAME=value)");
        assertThatThrownBy(() -> check("A='open\nB=2\n")).hasMessage("line 1, column 3: a quote that does not end");
        assertThatThrownBy(() -> check("A=1\0\0")).hasMessageContaining("a zero byte");
    }

    @Test
    void backticks_stayInAStoredFile_andAreRefusedInANewOne() {
        assertThat(Dotenv.parse("A=`a b`")).containsEntry("A", "`a b`");
        assertThatThrownBy(() -> check("A=`a b`")).hasMessageContaining("a backtick");
        assertThatThrownBy(() -> Dotenv.parseForImport("A=`a b`")).hasMessageContaining("a backtick");
    }

    @Test
    void secret_mayHideAQuoteOrAName_butNoOtherLine() {
        for (String line : List.of("A=\"{sealed:1.k.a~x}", "{sealed:1.k.a~x}", "A='{secret}", "A='x\ny{secret}z'")) {
            assertThatCode(() -> check("Z=0\n" + line + "\r\nB=1\n")).as(line).doesNotThrowAnyException();
            assertThatThrownBy(() -> check("Z=0\n" + line + "\nB='1\n"), line).hasMessageContaining("a quote");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ${X:-info}           | info
            ${X-info}            | info
            ${X:=info}           | info
            a${X:-}b             | ab
            ${X:--1}             | -1
            ${SET:-info}         | set
            ${X:-${Y:-http://a}} | http://a
            "${X:-a b}"          | a b
            ${X:-"a b"}          | a b
            ${SET:?is missing}   | set
            '${X:-info}$s'       | ${X:-info}$s
            "\\${X:-a} ${SET}"   | ${X:-a} set
            """)
    void importedValue_resolvesAsInAShell(String written, String expected) {
        String value =
                Objects.requireNonNull(Dotenv.parseForImport("A=" + written).get("A"));

        assertThat(new Placeholders(Map.of("SET", "set")::get).resolve(value).text())
                .isEqualTo(expected);
    }

    @Test
    void import_refusesOtherExpansions_andKeepsReferences() {
        for (String value : List.of("${X:+a}", "${X+a}", "${X%.*}", "${X##*/}", "${#X}", "${X/a/b}"))
            assertThatThrownBy(() -> Dotenv.parseForImport("A=" + value), value)
                    .hasMessageContaining("shell expansion");
        for (String value : List.of("${shared/db.yaml#host}", "${my-app/db.yaml#host:a}", "${my-app.url}", "${X:a}"))
            assertThat(Dotenv.parseForImport("A=" + value)).containsEntry("A", value);
    }

    @Property(tries = 500, seed = "4711")
    void anyCharacters_areReadOrRefused(@ForAll("lines") String text) {
        try {
            assertThat(Dotenv.parse(text)).doesNotContainKey("");
            assertThat(Dotenv.parseForImport(text).keySet())
                    .isEqualTo(Dotenv.parse(text).keySet());
        } catch (InvalidDocumentException refused) {
            assertThat(refused.line()).isPositive();
        }
    }

    @Provide
    Arbitrary<String> lines() {
        return Arbitraries.strings().withChars("AB=='\"\\ #\n\r\t${:-}é").ofMaxLength(30);
    }

    private static void check(String text) {
        Dotenv.check(Document.read("a.env", Bytes.utf8(text)));
    }
}
