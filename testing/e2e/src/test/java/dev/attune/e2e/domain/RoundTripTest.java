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
                "file",
                "settings",
                "full/zshared/common.yaml",
                "--public",
                "true",
                "--owner",
                "ana",
                "--tag",
                "db");
        centre.ok("{\"type\": \"object\", \"required\": [\"size\"]}", "put", "full/orders/z.schema.json");
        centre.ok("size: 1\n", "put", "full/orders/app.yaml");
        centre.ok("", "file", "settings", "full/orders/app.yaml", "--schema", "z.schema.json");
        centre.ok("size: 2 # kept\r\nattune.import: zshared/common.yaml\r\n", "put", "full/orders/app.yaml");
        centre.ok("size: 3\n", "put", "full/orders/east/app.yaml", "--accept-warning", "hides-keys");
        centre.ok("a=ü\n", "put", "full/orders/a.properties");
        centre.ok("plain text, no keys", "put", "full/orders/notes.txt");
        centre.ok("user: x\npassword: '{secret}s3cr3t'\n", "put", "full/orders/db.yaml");
        centre.ok("size: 9\n", "canary", "set", "full/orders/app.yaml", "canary", "-f", "-", "--percent", "10");
        for (int i = MANY; i > 0; i--) {
            String needs = i % 6 == 0 ? "" : "attune.import: f" + (i + 1) + ".yaml\n";
            centre.ok("n: " + i + "\n" + needs, "put", "full/many/f" + i + ".yaml");
        }
        centre.ok(
                "", "environment", "settings", "full", "--approvals", "0", "--keep-releases", "30", "--keep-days", "7");
    }

    @Test
    void exportedEnvironment_comesBackWhole_andAgainWithoutAChange() throws Exception {
        assertThat(centre.ok("", "environment", "export", "full", "full.zip")).contains("Not exported", "canary");

        String planned = centre.ok("", "apply", "copy", "full.zip", "--dry-run");
        assertThat(planned).contains("new copy/orders/app.yaml", "canary", "\"owner\":\"ana\"");
        assertThat(centre.refused("", "list", "copy")).contains("There is no environment copy");
        centre.ok("", "apply", "copy", "full.zip", "--copy-secrets", "--replace-settings");
        centre.ok("", "environment", "export", "copy", "copy.zip");

        assertThat(withoutSecrets("copy.zip")).isEqualTo(withoutSecrets("full.zip"));
        assertThat(centre.ok("", "application", "effective", "copy/orders", "--reveal"))
                .contains("s3cr3t")
                .doesNotContain("••••••");
        assertThat(centre.ok("", "apply", "copy", "full.zip")).doesNotContain("Released");
        assertThat(centre.ok("", "apply", "full", "full.zip")).doesNotContain("Released");
    }

    @Test
    void importedSettings_replaceRetentionDaysOnlyOnRequest() throws Exception {
        centre.ok("a: 1", "put", "strict/orders/a.yaml");
        centre.ok("", "environment", "settings", "strict", "--keep-releases", "31");
        centre.ok("", "environment", "export", "strict", "strict.zip");
        centre.ok("", "environment", "create", "own");
        centre.ok("", "environment", "settings", "own", "--keep-days", "365");

        assertThat(centre.ok("", "apply", "own", "strict.zip")).contains("are not applied");
        assertThat(centre.ok("", "environment", "settings", "own"))
                .contains("365")
                .doesNotContain("31");

        centre.ok("", "apply", "own", "strict.zip", "--replace-settings");
        assertThat(centre.ok("", "environment", "settings", "own"))
                .contains("31")
                .doesNotContain("365");
    }

    @Test
    void exportWithoutASchema_removesThatOfTheTarget_andThePlanSaysSo() throws Exception {
        centre.ok("size: 50", "put", "unchecked/orders/a.yaml");
        centre.ok("", "environment", "export", "unchecked", "unchecked.zip");
        centre.ok("size: 1", "put", "checked/orders/a.yaml");
        centre.ok("{\"properties\": {\"size\": {\"maximum\": 10}}}", "put", "checked/orders/s.json");
        centre.ok("", "file", "settings", "checked/orders/a.yaml", "--schema", "s.json");

        assertThat(centre.ok("", "apply", "checked", "unchecked.zip", "--dry-run"))
                .contains("settings: ", "schema");
        assertThat(centre.ok("", "get", "checked/orders/a.yaml")).contains("size: 1");

        centre.ok("", "apply", "checked", "unchecked.zip");
        assertThat(centre.ok("", "get", "checked/orders/a.yaml")).contains("size: 50");
    }

    @Test
    void anotherCentre_takesItWithTheKeyOfTheSecrets_andRefusesItWholeWithout() throws Exception {
        centre.ok("", "environment", "export", "full", "moved.zip");
        try (OneNode stranger = OneNode.start(directory, "stranger", "k1 " + Centre.key(7))) {
            assertThat(stranger.refused("", "apply", "full", "moved.zip"))
                    .contains(
                            "nothing was applied", "full/orders/default/db.yaml: password", "{secret}", "secret-keys");
            assertThat(stranger.ok("", "list")).doesNotContain("full");
        }
        try (OneNode friend = OneNode.start(directory, "friend", "k2 " + Centre.key(2) + "\nk1 " + Centre.key(1))) {
            friend.ok("", "apply", "full", "moved.zip", "--replace-settings");
            friend.ok("", "environment", "export", "full", "friend.zip");
            assertThat(entries("friend.zip")).isEqualTo(entries("moved.zip"));
            assertThat(friend.ok("", "application", "effective", "full/orders", "--reveal"))
                    .contains("s3cr3t");
        }
    }

    @Test
    void answersForPrograms_haveTheirFields() {
        assertThat(centre.ok("", "environment", "export", "full/zshared", "json.zip", "-o", "json"))
                .contains("\"file\"", "\"files\"", "\"bytes\"");
        assertThat(centre.ok("", "apply", "json", "json.zip", "--dry-run", "-o", "json"))
                .contains("\"outcome\"", "\"files\"", "\"changes\"");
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
