package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.LayerFacts;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are not plain maps of keys, declared formats and names with folders. */
final class AnyFileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
a.xml | <!DOCTYPE c><c><a>1</a></c> | {a=1}
a.xml | <?xml version="1.0"?><!-- > --><!DOCTYPE c SYSTEM "missing.dtd" [<!-- ' --><!ATTLIST a b CDATA "]>">]><c><a>1</a></c> | {a=1}
a.yaml | - id: x | {[0].id=x}
a.yaml | just a sentence | {}
a.json | 42 | {}
a.json | {/* " */ "u": "a//b,]", } // end | {u=a//b,]}
""")
    void ordinaryFile_isAccepted(String name, String text, String keys) {
        assertThat(Document.read(name, Bytes.utf8(text)).keys()).hasToString(keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
a.yaml | port:8080
a.yaml | replicas: {{ .Values.replicas }}
a.json | {"url": "a//b",}
a.json | {} /* open
a.xml | <!DOCTYPE c SYSTEM "missing.dtd"><c a="&e;"/>
""")
    void invalidFile_isRefusedWithTheWayOut(String name, String text) {
        assertThatThrownBy(() -> SecretMarks.encrypt(name, Bytes.utf8(text), value -> value))
                .hasMessageContaining("--format text");
        assertThat(SecretMarks.encrypt(name, Format.TEXT, Bytes.utf8(text), value -> value, ParseLimits.DEFAULT)
                        .keys())
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${BRANCH#refs/heads/}", "${path##/}", "${#items[@]}", "${name/#a/b}"})
    void shellExpansion_isNoReference(String value) {
        var resolver = new ReferenceResolver(
                new Coordinate("e", "a", "default", "a.yaml"),
                Document.read("a.yaml", Bytes.utf8("run: echo " + value)));
        resolver.missing().forEach(name -> resolver.provide(name, null));

        assertThat(resolver.bind().values()).isEmpty();
    }

    @Test
    void acceptedName_staysInsideItsFolderAndSurvivesTheStore() {
        List<String> pieces = List.of("a", "b.c", "/", "/", ".", "..", "\\", "~", "C:", ".git", "%2f");
        Random random = new Random(1);
        Path folder = Path.of("/target");
        Set<String> accepted = new HashSet<>();
        for (int i = 0; i < 20_000; i++) {
            String name = random.ints(1 + random.nextInt(5), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            Coordinate file;
            try {
                file = new Coordinate("e", "a", "default", name);
            } catch (IllegalArgumentException refused) {
                continue;
            }
            accepted.add(name);
            assertThat(folder.resolve(name).normalize()).hasToString("/target/" + name);
            assertThat(FileKeys.parse(FileKeys.release(file, 1)).file()).isEqualTo(file);
            assertThat(FileSettings.file(FileSettings.key("e", "a", name))).isEqualTo(file);
        }
        assertThat(accepted).contains("a/b.c").doesNotContain("C:/a", ".git/a");
    }

    @Test
    void buildPlaceholder_isNamed() {
        assertThatThrownBy(() -> SecretMarks.encrypt("a.yaml", Bytes.utf8("active: @profiles.active@"), value -> value))
                .hasMessageContaining("build placeholder")
                .hasMessageNotContaining("--format");
    }

    @Test
    void storedForms_areStable() {
        String edit = "{\"application\":\"a\",\"base\":1,\"cluster\":\"c\",\"delete\":false,\"file\":\"f\"";
        assertThat(Records.write(new ChangeEdit("a", "c", "f", false, 1)).toUtf8())
                .doesNotContain("settings");
        assertThat(Records.read(
                                Bytes.utf8(edit + ",\"settings\":{\"after\":{\"format\":\"text\"},\"before\":{}}}"),
                                ChangeEdit.class)
                        .settings())
                .isEqualTo(new SettingsEdit(FileSettings.NONE, FileSettings.NONE.withFormat("text")));
        Release release =
                new Release(1, ReleaseKind.NORMAL, "a", "", 0, 0, 0, "0".repeat(64), "0".repeat(32), Bytes.utf8("x"));
        String settings =
                "{\"environmentKeys\":[\"db.*\"],\"format\":\"yaml\",\"owner\":\"\",\"schema\":\"\",\"shared\":false,\"tags\":[]}";

        assertThat(new StoredRelease(release, Map.of(), false, false, Format.TEXT, false, LayerFacts.NONE, null)
                        .encode()
                        .toUtf8())
                .endsWith("x\0\5\4text");
        assertThat(FileKeys.pointer(new Coordinate("e", "a", "c", "d/f")).toUtf8())
                .isEqualTo("\0file/e/a/active/c/d~f");
        assertThat(FileSettings.decode(Bytes.utf8(settings)))
                .isEqualTo(new FileSettings(false, "", List.of(), "", "yaml", List.of("db.*")));
        assertThat(FileSettings.NONE.encode().toUtf8()).doesNotContain("format", "environmentKeys");
    }
}
