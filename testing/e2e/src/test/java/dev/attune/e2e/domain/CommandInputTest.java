package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.rest.RecordingReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
final class CommandInputTest extends SharedNodeFixture {
    @Test
    void atSign_isTextInSetValuesAndProgramArguments_andAnArgumentFileElsewhere() throws Exception {
        write("words", "at/app/a.properties");
        String words = "@" + directory.resolve("words");

        node.ok("a=1", "put", words, "-m", "@@team");
        write("message", "'more load'");
        assertThat(ok("set " + words + " -m @" + directory.resolve("message") + " a " + words))
                .containsOnlyOnce("was read from the file");

        assertThat(ok("history " + words)).contains("@team", "more load").doesNotContain("@@");
        assertThat(ok("get at/app/a.properties a").strip()).isEqualTo(words);
        write("options", "--once");
        ok("exec at/app @" + directory.resolve("options") + " -- test @@a != @a");
        ok("set " + words + " -m @" + directory + " -- a @@b");
        assertThat(ok("get " + words + " a").strip()).isEqualTo("@@b");
        assertThat(ok("kv put at @@b")).contains("VALUE lost its first @");
    }

    @Test
    void missingConfiguration_startsNoProgram_unlessItIsOptional() throws Exception {
        Path started = directory.resolve("started");
        Path files = directory.resolve("unconfigured");
        String program = " --once -- touch " + started;
        ok("put lacking/orders/app.yaml --text {}");

        assertThat(exits(3, "exec lacking/ordres" + program)).contains("no file for application ordres", "--optional");
        assertThat(exits(3, "agent lacking/ordres --dir " + files)).contains("no file for application ordres");
        exits(3, "application variables lacking/ordres");
        var refused = new InProcessCli(directory, node.cli().endpoints(), "attune_wrong");
        assertThat(refused.refused("", ("exec lacking/orders" + program).split(" ", -1)))
                .contains("token");
        assertThat(started).doesNotExist();

        ok("agent lacking/ordres --optional --once --dir " + files);
        ok("exec lacking/ordres --optional" + program);
        Files.delete(started);
        refused.ok("", ("exec lacking/orders --optional" + program).split(" ", -1));
        assertThat(started).exists();
    }

    @Test
    void misspelledName_getsASuggestion_andAWriteSaysWhatItCreated() throws Exception {
        write("empty.yaml", "{}");
        assertThat(ok("put spelling/orders/app.yaml --text {}")).contains("created environment spelling\n");
        assertThat(ok("put spelling/orders/db.yaml --text {}")).doesNotContain("created");

        String meant = "Did you mean spelling/orders/app.yaml?";
        assertThat(exits(3, "get speling/ordrs/app.yml")).contains(meant);
        assertThat(exits(3, "set spelling/orders/ap.yaml a=1")).contains(meant);
        assertThat(exits(3, "release spelling --set ordrs/app.yaml:a=1")).contains(meant);
        assertThat(exits(3, "get spelling/orders/app.properties")).contains(meant);
        ok("set spelling/orders/db.yaml pool.size=1");
        assertThat(exits(3, "get spelling/orders/db.yaml pool.sise")).contains("Did you mean pool.size?");
        assertThat(exits(3, "get spelling/orders/app.yaml nokey")).doesNotContain("Did you mean");
        assertThat(ok("instances spelling/Orders")).contains("Did you mean spelling/orders?");
        assertThat(ok("instances spelling/orders")).doesNotContain("Did you mean");
        assertThat(exits(3, "environment settings speling")).contains("Did you mean spelling?");

        assertThat(ok("promote spelling speling --dry-run")).doesNotContain("created");
        assertThat(ok("release spelling --wait --put ordrs/app.yaml=" + directory.resolve("empty.yaml")))
                .contains("created application spelling/ordrs (did you mean orders?)");
        assertThat(ok("promote spelling speling")).contains("created environment speling (did you mean spelling?)");
    }

    @Test
    void variables_maskSecretsUnlessRevealed() {
        String key = "k".repeat(5000);
        put("masks/app/a.properties", "user=shop\npw={secret}hunter2\nurl=db://${pw}@host\n");
        put("masks/app/a.env", "MODE=fast\nKEY={secret}" + key + "\n");
        node.ok("WHOLE=swordfish\n", "put", "masks/app/b.env", "--secret");

        for (String format : List.of("shell", "dotenv", "json"))
            assertThat(ok("application variables masks/app --format " + format))
                    .contains("shop", "fast", "masked KEY, PW, URL, WHOLE.")
                    .doesNotContain("hunter2", "kkkk", "swordfish", "export PW");
        assertThat(ok("application variables masks/app --reveal")).contains("PW='hunter2'", key, "WHOLE='swordfish'");
    }

    @Test
    void settings_changeOnlyTheGivenOptions() {
        put("partial/app/a.yaml", "a: 1");
        ok("file settings partial/app/a.yaml --tag db --environment-key url --format text --public true");
        ok("environment settings partial --keep-days 9 --vote-timeout 7 --tuning-per-hour 5 --restart");

        assertThat(ok("file settings partial/app/a.yaml --owner ada").replaceAll(" +", " "))
                .contains("owner ada", "tag db", "environment-key url", "format text", "public true");
        assertThat(ok("environment settings partial --tuning-in-progress 1").replaceAll(" +", " "))
                .contains("keep-days 9", "vote-timeout 7 s", "tuning-per-hour 5", "restart true", "progress 1");
    }

    @Test
    void import_keepsTheSecretsOfAFileWithADeclaredFormat() throws Exception {
        node.ok("{\"pw\":\"{secret}old\"}", "put", "declared/app/db", "--format", "json");
        write("declared/db", "{\"n\":1,\"pw\":\"hunter2\"}");

        ok("file import declared/app declared");

        assertThat(ok("get declared/app/db")).contains("{sealed:").doesNotContain("hunter2");
    }

    @Test
    void import_readsCommentsAsAShellDoes_andNamesWhatItDrops() throws Exception {
        put("said/app/a.properties", "old=1");
        write("local/a.env", "C=#fff\nN=5\t# each\n");
        write("local/conf.d/s.conf", "x");

        assertThat(ok("file import said/app/a.properties local/a.env")).contains("the source lacks: old");

        assertThat(ok("application variables said/app --format dotenv")).contains("C='#fff'", "N='5'");
        assertThat(ok("file import said/web local")).contains("left out conf.d");
        assertThat(exits(3, "list sadi")).contains("There is no environment sadi");
        assertThat(exits(3, "environment export sadi none.zip")).contains("There is no environment sadi");
    }

    @Test
    void importOfAFolder_releasesNothingUntilEveryFileIsValid() throws Exception {
        put("whole/app/a.properties", "v=old");

        write("whole/a.properties", "v=new");
        write("whole/b.properties", "w=1");
        write("whole/c.properties", "attune.import=b.properties");
        write("whole/x.properties", "a=${app/absent.yaml#a}");
        assertThat(exits(2, "file import whole/app whole")).contains("x.properties", "Nothing was released");

        write("whole/x.properties", "a=1");
        write("whole/z.json", "{");
        assertThat(exits(2, "file import whole/app whole")).contains("z.json", "Nothing was released");
        assertThat(ok("get whole/app/a.properties")).contains("v=old");

        write("whole/z.json", "{}");
        ok("file import whole/app whole");
        assertThat(ok("get whole/app/a.properties")).contains("v=new");

        ok("environment create frozen");
        ok("environment settings frozen --freeze 2020-01-01T00:00:00Z..2099-01-01T00:00:00Z --reason test");
        exits(1, "file import frozen/app whole");

        put(
                "whole/app/careful.policy",
                "kind: RolloutPolicy\nmetadata: {name: careful, app: app}\nspec: {match: {keys: [w]}, stages: [1, 100%]}\n");
        write("whole/b.properties", "w=2");
        assertThat(exits(1, "file import whole/app whole")).contains("rollout policy careful", "Nothing was released");
    }

    @Test
    void exportWithoutSettings_importsAlthoughAFileNeedsAPublicOne() throws Exception {
        write("plain/app/default/a.yaml", "attune.import: base/db.yaml\n");
        write("plain/base/default/db.yaml", "host: db.internal\n");
        ok("apply plain plain");
        assertThat(ok("application effective plain/app")).contains("db.internal");
    }

    @Test
    void netrc_isReadFromHome() throws Exception {
        write(".netrc", "machine 127.0.0.1 login ci password s3cret\n");
        try (RecordingReceiver server = new RecordingReceiver()) {
            server.respond(401, "", Map.of("WWW-Authenticate", "Basic realm=\"git\""));
            exits(1, "apply any " + server.origin() + "/x.git");
            assertThat(server.requests())
                    .anyMatch(request -> request.headers().toString().contains("Y2k6czNjcmV0"));
        }
    }

    @Test
    void ambiguousFolder_isRefusedUntilItsRootIsMarked() throws Exception {
        write("deep/web/east/conf.d/s.conf", "x");
        assertThat(exits(2, "apply deep deep")).contains("attune.json");

        write("deep/attune.json", "{}");
        assertThat(ok("apply deep deep")).contains("web/east/conf.d/s.conf").doesNotContain("is empty");

        write("deep/attune.json", "");
        assertThat(ok("apply deep deep")).contains("attune.json is empty");
    }

    @Test
    void scheduledRelease_hasTheAuthorOfItsChange() {
        put("due/app/a.properties", "a=1");
        ok("change create due --set app/a.properties:a=2 -m later");
        String id = changes("due", "DRAFT").get(0);
        ok("change submit due " + id);
        ok("change schedule due " + id + " --at 2020-01-01T00:00:00Z");

        await().atMost(Duration.ofMinutes(2))
                .until(() -> ok("get due/app/a.properties").contains("a=2"));
        assertThat(ok("history due/app/a.properties")).contains("later").containsPattern("\\w \\(scheduled\\)");
    }
}
