package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What was exported comes back whole: into another environment, into the same one, and into another centre. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
final class RoundTripTest {
    private static final int MANY = 60;

    private Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private OneNode centre;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        centre = OneNode.start(directory, "old", "k1 " + Centre.key(1));
        fill();
    }

    @AfterAll
    void stop() {
        centre.close();
    }

    /** Names are chosen so that what others need comes last in the order of names. */
    private void fill() {
        centre.ok("pool: 5\n", "put", "full/zshared/common.yaml");
        centre.ok(
                "",
                "settings",
                "file",
                "full/zshared/common.yaml",
                "--public",
                "true",
                "--owner",
                "ana",
                "--tag",
                "db");
        centre.ok("{\"type\": \"object\", \"required\": [\"size\"]}", "put", "full/orders/z.schema.json");
        centre.ok("size: 1\n", "put", "full/orders/app.yaml");
        centre.ok("", "settings", "file", "full/orders/app.yaml", "--schema", "z.schema.json");
        centre.ok("size: 2 # kept\r\nattune.import: zshared/common.yaml\r\n", "put", "full/orders/app.yaml");
        centre.ok("size: 3\n", "put", "full/orders/east/app.yaml");
        centre.ok("a=ü\n", "put", "full/orders/a.properties");
        centre.ok("plain text, no keys", "put", "full/orders/notes.txt");
        centre.ok("user: x\npassword: '{secret}s3cr3t'\n", "put", "full/orders/db.yaml");
        centre.ok("size: 9\n", "gray", "set", "full/orders/app.yaml", "canary", "-f", "-", "--percent", "10");
        for (int i = MANY; i > 0; i--) {
            String needs = i % 6 == 0 ? "" : "attune.import: f" + (i + 1) + ".yaml\n";
            centre.ok("n: " + i + "\n" + needs, "put", "full/many/f" + i + ".yaml");
        }
        centre.ok("", "settings", "env", "full", "--approvals", "0", "--keep-releases", "30", "--keep-days", "7");
    }

    @Test
    void exportedEnvironment_comesBackWhole_andAgainWithoutAChange() throws Exception {
        assertThat(centre.ok("", "export", "full", "full.zip")).contains("Not exported", "canary");

        String planned = centre.ok("", "import-env", "copy", "full.zip", "--dry-run");
        assertThat(planned).contains("orders/default/app.yaml", "dry run: new", "canary", "\"owner\":\"ana\"");
        assertThat(centre.ok("", "list", "copy")).doesNotContain("orders");
        centre.ok("", "import-env", "copy", "full.zip", "--copy-secrets");
        centre.ok("", "export", "copy", "copy.zip");

        assertThat(withoutSecrets("copy.zip")).isEqualTo(withoutSecrets("full.zip"));
        assertThat(centre.ok("", "effective", "copy/orders", "--reveal"))
                .contains("s3cr3t")
                .doesNotContain("••••••");
        assertThat(centre.ok("", "import-env", "copy", "full.zip")).doesNotContain("RELEASED");
        assertThat(centre.ok("", "import-env", "full", "full.zip")).doesNotContain("RELEASED");
    }

    @Test
    void importedSettings_replaceRetentionDaysOnlyOnRequest() throws Exception {
        centre.ok("a: 1", "put", "strict/orders/a.yaml");
        centre.ok("", "settings", "env", "strict", "--keep-releases", "31");
        centre.ok("", "export", "strict", "strict.zip");
        centre.ok("", "settings", "env", "own", "--keep-days", "365");

        assertThat(centre.ok("", "import-env", "own", "strict.zip")).contains("keeps its own settings");
        assertThat(centre.ok("", "settings", "env", "own")).contains("365").doesNotContain("31");

        centre.ok("", "import-env", "own", "strict.zip", "--replace-settings");
        assertThat(centre.ok("", "settings", "env", "own")).contains("31").doesNotContain("365");
    }

    @Test
    void schemaOfTheTarget_appliesToAnImport_andIsRemovedOnlyOnRequest() throws Exception {
        centre.ok("size: 50", "put", "unchecked/orders/a.yaml");
        centre.ok("", "export", "unchecked", "unchecked.zip");
        centre.ok("size: 1", "put", "checked/orders/a.yaml");
        centre.ok("{\"properties\": {\"size\": {\"maximum\": 10}}}", "put", "checked/orders/s.json");
        centre.ok("", "settings", "file", "checked/orders/a.yaml", "--schema", "s.json");

        assertThat(centre.refused("", "import-env", "checked", "unchecked.zip"))
                .contains("size", "nothing was imported");
        assertThat(centre.ok("", "get", "checked/orders/a.yaml")).contains("size: 1");

        centre.ok("", "import-env", "checked", "unchecked.zip", "--replace-settings");
        assertThat(centre.ok("", "get", "checked/orders/a.yaml")).contains("size: 50");
    }

    @Test
    void anotherCentre_takesItWithTheKeyOfTheSecrets_andRefusesItWholeWithout() throws Exception {
        centre.ok("", "export", "full", "moved.zip");
        try (OneNode stranger = OneNode.start(directory, "stranger", "k1 " + Centre.key(7))) {
            assertThat(stranger.refused("", "import-env", "full", "moved.zip"))
                    .contains(
                            "nothing was imported", "full/orders/default/db.yaml: password", "{secret}", "secret-keys");
            assertThat(stranger.ok("", "list")).doesNotContain("full");
        }
        try (OneNode friend = OneNode.start(directory, "friend", "k2 " + Centre.key(2) + "\nk1 " + Centre.key(1))) {
            friend.ok("", "import-env", "full", "moved.zip");
            friend.ok("", "export", "full", "friend.zip");
            assertThat(entries("friend.zip")).isEqualTo(entries("moved.zip"));
            assertThat(friend.ok("", "effective", "full/orders", "--reveal")).contains("s3cr3t");
        }
    }

    @Test
    void answersForPrograms_haveTheirReleasedFields() {
        assertThat(centre.ok("", "export", "full/zshared", "json.zip", "-o", "json"))
                .contains("\"file\"", "\"files\"", "\"bytes\"");
        assertThat(centre.ok("", "import-env", "json", "json.zip", "--dry-run", "-o", "json"))
                .contains("\"changes\"", "\"id\"", "\"state\"", "\"edits\"");
    }

    private Map<String, String> withoutSecrets(String zip) throws Exception {
        Map<String, String> entries = entries(zip);
        entries.replaceAll((name, text) -> text.replaceAll("\\{sealed:[^}]*}", "{sealed}"));
        return entries;
    }

    /** Everything in an export; only the name of its environment and the gray rules, which are left out aloud, differ. */
    private Map<String, String> entries(String name) throws Exception {
        Map<String, String> entries = new TreeMap<>();
        try (ZipFile zip = new ZipFile(directory.resolve(name).toFile())) {
            for (ZipEntry each : java.util.Collections.list(zip.entries()))
                entries.put(
                        each.getName(),
                        new String(zip.getInputStream(each).readAllBytes(), java.nio.charset.StandardCharsets.UTF_8)
                                .replaceAll("\"environment\":\"[a-z]+\"", "")
                                .replaceAll("\"grayRules\":\\[[^]]*]", ""));
        }
        return entries;
    }
}
