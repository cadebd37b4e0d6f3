package dev.attune.facades.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.RunningFacade;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.write.publish.WriteOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets, schemas and rollout policies apply to a file as Nacos clients find and parse it. */
final class NacosReleaseGateTest {
    private static final String CONFIGS = "/nacos/v1/cs/configs?accessToken=admin&group=orders&dataId=";
    private static final String OK = "200 true";

    private RunningFacade nacos;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        nacos = new RunningFacade(new Nacos(), directory);
    }

    @AfterEach
    void stop() {
        nacos.close();
    }

    private String publish(String dataId, String type, String content) throws Exception {
        return nacos.call(
                "POST",
                CONFIGS + dataId,
                RunningFacade.form("type", type, "content", content),
                "Content-Type",
                "application/x-www-form-urlencoded");
    }

    private String readKey(String dataId, Format format, String key) throws Exception {
        String content = nacos.send("GET", CONFIGS + dataId, "").join().body();
        return Documents.findKeys(dataId, format, Bytes.utf8(content), ParseLimits.DEFAULT)
                .orElseThrow()
                .getOrDefault(key, "");
    }

    private String readStored(String file) {
        return nacos.files
                .reader()
                .read(RunningFacade.ADMIN, new Coordinate("prod", "orders", "default", file), ReadLevel.LINEARIZABLE)
                .release()
                .text()
                .toUtf8();
    }

    private void protect(String keys) {
        nacos.release(
                "orders",
                "careful.policy",
                "kind: RolloutPolicy\nmetadata: {name: careful, app: orders}\nspec:\n  match: {keys: ['" + keys
                        + "']}\n  stages: [1, 100%]\n");
    }

    private void configure(Role role, String file, String schema, String... tags) {
        nacos.fileSettings.update(
                new Principal("ada", Optional.of(role), "ada"),
                new Coordinate("prod", "orders", "default", file),
                old -> new FileSettings(false, "", List.of(tags), schema));
    }

    @Test
    void secret_isParsedInThePublishedType() throws Exception {
        for (String dataId : List.of("db", "com.example.db")) {
            assertThat(publish(dataId, "yaml", "a: '{secret}x\\dy'\nb: \"{secret}one\n  pass: hunter2\"\n"))
                    .isEqualTo(OK);
            assertThat(readStored(dataId)).doesNotContain("hunter2");
            assertThat(readKey(dataId, Format.YAML, "a")).isEqualTo("x\\dy");

            assertThat(publish(dataId, "json", "{\"a\": \"{secret}x\\\"y\"}")).isEqualTo(OK);
            assertThat(readKey(dataId, Format.JSON, "a")).isEqualTo("x\"y");
        }
    }

    @Test
    void secretInAContentThatFitsTwoFormats_arrivesUnchangedOrIsRefused() throws Exception {
        assertThat(publish("db", "yaml", "url: db?p={secret}x\\y\n")).isEqualTo(OK);
        assertThat(readKey("db", Format.YAML, "url")).isEqualTo("db?p=x\\y");

        assertThat(publish("db.conf", "properties", "# attune:plaintext url\nurl: db?p={secret}x\n"))
                .contains("name=value");
        assertThat(publish("db.conf", "properties", "url: db?p={secret}x\n")).isEqualTo(OK);
        assertThat(readKey("db.conf", Format.PROPERTIES, "url")).isEqualTo("db?p=x");
        assertThat(publish("db.conf", "properties", "url=db?p={secret}x\n")).isEqualTo(OK);
        assertThat(readKey("db.conf", Format.PROPERTIES, "url")).isEqualTo("db?p=x");
    }

    @Test
    void contentWithoutSecrets_needNotMatchItsType() throws Exception {
        assertThat(publish("rules", "json", "{}")).isEqualTo(OK);
        assertThat(publish("rules", "json", "{unfinished")).isEqualTo(OK);
    }

    @Test
    void secretInAWriteThatCannotDeclareTheFormat_isRefused() throws Exception {
        publish("db", "", "a: 1");
        assertThat(publish("db&betaIps=10.0.0.1", "yaml", "a: '{secret}x'")).contains("--format yaml");

        publish("db", "yaml", "a: 1");
        assertThatThrownBy(() -> nacos.release("orders", "db", "a: '{secret}x'"))
                .hasMessageContaining("--format yaml");
    }

    @Test
    void secretThatIsPublishedWithoutItsMark_staysSecret() throws Exception {
        publish("db.yaml", "", "pw: '{secret}hunter2'\nsize: 1\n");
        assertThat(publish("db.yaml", "", "pw: hunter2\nsize: 2\n")).isEqualTo(OK);
        assertThat(readStored("db.yaml")).contains("size: 2").doesNotContain("hunter2");
        assertThat(readKey("db.yaml", Format.YAML, "pw")).isEqualTo("hunter2");

        publish("db.conf", "", "pw={secret}hunter2\n");
        assertThat(publish("db.conf", "", "pw=hunter2\n")).isEqualTo(OK);
        assertThat(readStored("db.conf")).doesNotContain("hunter2");
        assertThat(publish("db.conf", "", "other=hunter2\n")).contains("marks none");
    }

    @Test
    void secretThatMovesOrComesFromABeta_staysSecret() throws Exception {
        publish("list.yaml", "", "u: [{n: a}, {n: b, pw: '{secret}hunter2'}]");
        assertThat(publish("list.yaml", "", "u: [{n: b, renamed: hunter2}]")).isEqualTo(OK);
        assertThat(readStored("list.yaml")).doesNotContain("hunter2");
        assertThat(publish("list.yaml", "", "u: [{n: b}] # hunter2"))
                .contains("repeats a secret")
                .doesNotContain("hunter2");
        assertThat(publish("list.yaml", "", "u: *hunter2")).startsWith("400").doesNotContain("hunter2");
        assertThat(publish("list.yaml", "", "u: [{n: a}]")).isEqualTo(OK);

        assertThat(publish("list.yaml&betaIps=10.0.0.1", "", "pw: '{secret}hunter3'"))
                .isEqualTo(OK);
        assertThat(publish("list.yaml", "", "other: hunter3")).contains("repeats a secret");
        assertThat(publish("list.yaml&betaIps=10.0.0.1", "", "a: 1 # hunter3")).contains("repeats a secret");
        assertThat(publish("list.yaml", "", "pw: hunter3")).isEqualTo(OK);
        assertThat(readStored("list.yaml")).doesNotContain("hunter3");
    }

    @Test
    void escapedSecretInsideALongerValue_needsItsMark() throws Exception {
        publish("db.yaml", "", "pw: '{secret}hunter''2'");
        assertThat(publish("db.yaml", "", "url: 'db?p=hunter''2'")).contains("repeats a secret");
        assertThat(publish("db.yaml", "", "#pw: 'hunter''2'\npw: new")).contains("repeats a secret");
    }

    @Test
    void referencedSecret_staysSecret() throws Exception {
        nacos.release("orders", "db.yaml", "pw: '{secret}hunter2'");
        for (String url : List.of("db?p=${orders/db.yaml#pw}", "other?p=${orders/db.yaml#pw}", "other?p=hunter2")) {
            assertThat(publish("a.yaml", "", "url: '" + url + "'")).isEqualTo(OK);
            assertThat(readStored("a.yaml")).doesNotContain("hunter2");
            assertThat(readKey("a.yaml", Format.YAML, "url")).endsWith("?p=hunter2");
        }
    }

    @Test
    void secret_staysSecretWhenTheTypeChanges() throws Exception {
        publish("db", "yaml", "a:\n  p: '{secret}old'");
        assertThat(publish("db", "properties", "a.p=hunter2")).isEqualTo(OK);
        assertThat(readStored("db")).doesNotContain("hunter2");
    }

    @Test
    void placeholderBeforeASecret_staysInPlaintext() throws Exception {
        publish("db.yaml", "", "h: a\nurl: '${h}?p={secret}hunter2'");
        assertThat(publish("db.yaml", "", "h: b\nurl: '${h}?p=hunter2'")).isEqualTo(OK);
        assertThat(readStored("db.yaml")).contains("${h}{sealed:");

        publish("a.yaml", "", "url: '${orders/db.yaml#h}?p={secret}old'");
        assertThat(publish("a.yaml", "", "url: '${orders/db.yaml#h}?p=new'")).isEqualTo(OK);
        assertThat(readStored("a.yaml")).contains("#h}{sealed:");
    }

    @Test
    void backslashInASecret_needsAKnownFormat() throws Exception {
        assertThat(publish("db", "text", "pw={secret}a\\b")).contains("backslash");
        assertThat(publish("db", "properties", "pw={secret}a\\b")).isEqualTo(OK);
    }

    @Test
    void editInAnotherFormat_cannotBreakTheFile() throws Exception {
        publish("db", "json", "{\"n\":1}");
        assertThatThrownBy(() -> nacos.release("orders", "db", "{\"n\":1}\nn=2"))
                .hasMessageContaining("--format json");
        nacos.release("orders", "db", "{\"n\":2}");
    }

    @Test
    void schema_validatesThePublishedType() throws Exception {
        nacos.release(
                "orders",
                "db.schema.json",
                "{\"properties\": {\"pool\": {\"properties\": {\"size\": {\"maximum\": 9}}}}}");
        configure(Role.ADMIN, "db", "db.schema.json");

        assertThat(publish("db", "yaml", "pool:\n  size: 99\n")).startsWith("400");
        assertThat(publish("db", "yaml", "pool:\n  size: 9\n")).isEqualTo(OK);
        assertThat(publish("db", "properties", "pool:\n  size: 99\n")).startsWith("412");
    }

    @Test
    void rolloutPolicy_seesTheKeysOfThePublishedType() throws Exception {
        publish("db", "yaml", "pool:\n  size: 1\n");
        protect("pool.*");

        assertThat(publish("db", "yaml", "pool:\n  size: 99\n")).contains("rollout policy careful");
        assertThat(publish("db", "yaml", "pool:\n  size: 1\nother: 2\n")).isEqualTo(OK);
        assertThat(publish("db", "properties", "pool:\n  size: 1\nother: 2\n")).contains("rollout policy careful");
        assertThat(publish("new", "yaml", "pool:\n  size: 1\n")).contains("rollout policy careful");
    }

    @Test
    void protectedFile_cannotBeHiddenOrRenamed() {
        nacos.release("orders", "db.properties", "pool.size=1");
        configure(Role.PUBLISHER, "db.properties", "", "nacos.dataId=db");
        protect("pool.*");

        for (String name : List.of("db", "DB.properties"))
            assertThatThrownBy(() -> nacos.release("orders", name, "other=1"))
                    .hasMessageContaining("rollout policy careful");
        assertThatThrownBy(() -> configure(Role.PUBLISHER, "db.properties", "")).hasMessageContaining("has policies");
        configure(Role.ADMIN, "db.properties", "");
        nacos.release("orders", "db", "other=1");
    }

    @Test
    void protectedOverlay_cannotBeHiddenOrRevealed() {
        nacos.release("orders", "db.properties", "pool.size=5");
        releaseOverlay("east", "pool.size=6");
        Coordinate hiding = releaseOverlay("East", "pool.size=5");
        protect("pool.*");

        assertThatThrownBy(() -> releaseOverlay("EAST", "pool.size=5")).hasMessageContaining("rollout policy careful");
        assertThatThrownBy(() ->
                        nacos.files.publisher().delete(RunningFacade.ADMIN, hiding, false, WriteOptions.because("")))
                .hasMessageContaining("rollout policy careful");
        nacos.files
                .publisher()
                .delete(RunningFacade.ADMIN, releaseOverlay("west", "pool.size=5"), false, WriteOptions.because(""));
    }

    private Coordinate releaseOverlay(String cluster, String content) {
        Coordinate file = new Coordinate("prod", "orders", cluster, "db.properties");
        nacos.files.publisher().publish(RunningFacade.ADMIN, file, Bytes.utf8(content), WriteOptions.because(""));
        return file;
    }

    @Test
    void protectedFlag_cannotBeChangedThroughASharedRule() throws Exception {
        String flags = """
                {"flags": {"f": {"state": "ENABLED", "variants": {"a": 1, "b": 2}, "defaultVariant": "a",
                                 "targeting": {"if": [{"$ref": "r"}, "b", "a"]}}},
                 "$evaluators": {"r": {"==": [1, 0]}}}""";
        assertThat(publish("flags.json", "", flags)).isEqualTo(OK);
        protect("flags.*");

        assertThat(publish("flags.json", "", flags.replace("[1, 0]", "[1, 1]"))).contains("rollout policy careful");
    }
}
