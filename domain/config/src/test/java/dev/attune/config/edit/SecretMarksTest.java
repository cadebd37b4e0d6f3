package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretMarksTest {
    private static final String ENCRYPTED = "{sealed:1.k.app~AA}";

    private final List<String> plaintexts = new ArrayList<>();

    /** File, content, the stored content with # for the encrypted value, and the plaintext. */
    static Stream<Arguments> encrypted() {
        return Stream.of(
                Arguments.of("a.env", "A=1\r\nB={secret}pw\r\nC=2\r\n", "A=1\r\nB=#\r\nC=2\r\n", "pw"),
                Arguments.of("a.conf", "password {secret}pw;\n", "password #\n", "pw;"),
                Arguments.of("a.tf", "k = <<EOT\n{secret}pw\nEOT\n", "k = <<EOT\n#\nEOT\n", "pw"),
                Arguments.of(
                        "a.conf",
                        "user a\npassword {secret}pw\nurl http://b\n",
                        "user a\npassword #\nurl http://b\n",
                        "pw"),
                Arguments.of("a.env", "export A={secret}pw\nEMPTY=\n", "export A=#\nEMPTY=\n", "pw"),
                Arguments.of("a.sh", "A={secret}pw\n\nrun\n", "A=#\n\nrun\n", "pw"),
                Arguments.of("a.xml", "<r><a><![CDATA[{secret}x<]]></a></r>", "<r><a><![CDATA[#]]></a></r>", "x<"),
                Arguments.of("a.pem", "{secret}\nline 1\nline 2\n", "#", "line 1\nline 2\n"),
                Arguments.of("a.json", "{secret}{\"a\": 1}", "#", "{\"a\": 1}"),
                Arguments.of("a.properties", "url=jdbc:x?password={secret}pw\n", "url=jdbc:x?password=#\n", "pw"),
                Arguments.of("a.properties", "a=\"{secret}pw\"\n", "a=\"#\n", "pw\""),
                Arguments.of("a.properties", "a={secret}p{secret}w\n", "a=#\n", "p{secret}w"),
                Arguments.of("a.yaml", "a: &pw \"{secret}pw\"\nb: *pw\n", "a: &pw \"#\"\nb: *pw\n", "pw"),
                Arguments.of("a.toml", "[[db]]\np = '{secret}pw'\n", "[[db]]\np = '#'\n", "pw"),
                Arguments.of("a.toml", "db = {p = \"{secret}p\\\"w\"}\n", "db = {p = \"#\"}\n", "p\"w"),
                Arguments.of("a.json", "{\"a\": \"\\u007bsecret}pw\"}", "{\"a\": \"#\"}", "pw"));
    }

    @ParameterizedTest
    @MethodSource
    void encrypted(String file, String content, String stored, String plaintext) {
        assertThat(encrypt(file, Bytes.utf8(content)).text()).isEqualTo(stored.replace("#", ENCRYPTED));
        assertThat(plaintexts).containsExactly(plaintext);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a.properties | a=1;#old={secret}hunter2 | line 2",
                "a.properties | a={secret}hunter2;a=b | line 1",
                "a.properties | a=${b:{secret}hunter2} | placeholder",
                "a.properties | a=/api/{secret}/hunter2 | template",
                "a.yaml | db:;  password: {secret}hunter2 | in quotes",
                "a.json | {\"a\": \"{secret}x\" hunter2} | in quotes",
                "a.yaml | hunter2: 1;hunter2: '{secret}x' | each key only once",
                "a.json | {\"hunter2\": 1, \"hunter2\": \"{secret}x\"} | each key only once",
                "a.toml | a = 1;a = '{secret}hunter2' | each key only once",
                "a.json | {\"\": \"{secret}hunter2\"} | not empty",
                "a.yaml | '': '{secret}hunter2' | not empty",
                "a.json | {\"a\": \"{secret}\\hunter2\"} | two backslashes",
                "a.json | {\"a\": \"{secret}\\uhunter2\"} | two backslashes",
                "a.yaml | a: \"{secret}\\hunter2\" | two backslashes",
                "a.yaml | a: \"{secret}\\Uhunter2xx\" | two backslashes",
                "a.toml | a = \"{secret}\\hunter2\" | two backslashes",
                "a.properties | a={secret}\\uhunter2 | two backslashes",
                "a.properties | a={secret}x;b hunter2 | name=value",
                "a.env | KEY=\"{secret}first;hunter2\" | start of the file",
                "a.conf | key {secret}-----BEGIN KEY-----;hunter2 | start of the file",
                "a.env | KEY={secret}\"first;hunter2\" | start of the file",
                "a.ini | [a];k = {secret}first;   hunter2 | start of the file",
                "a.tf | k = <<EOT;{secret}first;hunter2;EOT | start of the file",
                "a.tf | k = {secret}<<EOT;hunter2;EOT | start of the file",
                "a.env | KEY={secret}first;hunter2 | next line",
                "a.env | KEY={secret}first;hunter2 and more | next line",
                "a.env | KEY={secret}first;hunter2AbCd= | next line",
                "a.env | KEY=\"{secret}a\\\"b;c=hunter2\" | next line",
                "a.env | KEY={secret}{;a=hunter2;} | next line",
                "a.xml | <a><![CDATA[{secret}hunter2<]]></a> | below the root",
                "a.txt | codes;{secret}first;hunter2 | next line",
                "a.properties | a={secret}first;hunter2 | next line",
                "a.properties | a={secret}-----BEGIN KEY-----;Type: hunter2 | next line",
                "a.properties | a={secret};hunter2 | directly after",
                "a.ini | key={secret};hunter2 | start of the file"
            })
    void refused(String file, String lines, String reason) {
        for (String end : List.of("\n", "\r\n"))
            assertThatThrownBy(() -> encrypt(file, Bytes.utf8(lines.replace(";", end))))
                    .hasMessageContaining(reason)
                    .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void markInsideABinaryFile_isRefusedInEveryEncoding(Charset encoding) {
        Bytes content = Bytes.wrap("a={secret}b".getBytes(encoding));

        assertThatThrownBy(() -> SecretMarks.encrypt(
                        "a.bin", Format.BINARY, content, plaintext -> "encrypted", ParseLimits.DEFAULT))
                .hasMessageContaining("secret only as a whole");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.env", "a.properties"})
    void lastLineOfWrappedBase64_isNotTakenForASetting(String file) {
        for (String line : List.of("aB3d".repeat(19), "aB3/".repeat(16)))
            assertThatThrownBy(() -> encrypt(file, Bytes.utf8("A={secret}" + line + "\nQ7E=\n")))
                    .hasMessageContaining("secret");
        assertThat(encrypt(file, Bytes.utf8("A={secret}" + "aB3d".repeat(16) + "\nURL=\n"))
                        .text())
                .endsWith("\nURL=\n");
    }

    @Test
    void placeholdersAndEscapes_areNoMarks() {
        String content = "a=${secret}x\nb={{secret}}\nc=/api/\\u007bsecret}/x\n";

        assertThat(encrypt("a.properties", Bytes.utf8(content + "d={secret}pw\n"))
                        .text())
                .startsWith(content);
        assertThat(encrypt("a.txt", Bytes.utf8(content)).text()).isEqualTo(content);
    }

    @Test
    void markInAnotherLetterCase_isRefused_butNotATemplateVariable() {
        for (String file : List.of("a.properties", "a.env"))
            assertThatThrownBy(() -> encrypt(file, Bytes.utf8("pw={SECRET}hunter2")))
                    .hasMessageContaining("lower case")
                    .hasMessageNotContaining("hunter2");
        String templates = "a=${SECRET}x\nb={SECRET}\nc=/api/{Secret}/x\n";
        assertThat(encrypt("a.properties", Bytes.utf8(templates)).text()).isEqualTo(templates);
    }

    @ParameterizedTest
    @CsvSource({"'<q>{secret} abc</q>', abc", "<q>{secret}&#20013;</q>, 中", "<q><![CDATA[{secret}<]]>&#128512;</q>, <😀"
    })
    void xmlSecret_isRevealed_inAnEncodingWithoutItsCharacters(String element, String expected) {
        Document stored =
                encrypt("a.xml", Bytes.utf8("<?xml version='1.0' encoding='ISO-8859-1'?><r>" + element + "</r>"));

        assertThat(stored.withContent(KeyEdits.mapped(stored, (key, value) -> plaintexts.get(0)))
                        .keys())
                .containsEntry("q", expected);
    }

    @Test
    void encoding_stays() {
        Bytes stored = encrypt("a.env", Bytes.wrap("\ufeffA={secret}pw".getBytes(StandardCharsets.UTF_16LE)))
                .bytes();

        assertThat(stored.unsafeArray()).isEqualTo(("\ufeffA=" + ENCRYPTED).getBytes(StandardCharsets.UTF_16LE));
    }

    private Document encrypt(String file, Bytes content) {
        return SecretMarks.encrypt(file, content, plaintext -> {
            plaintexts.add(plaintext);
            return ENCRYPTED;
        });
    }
}
