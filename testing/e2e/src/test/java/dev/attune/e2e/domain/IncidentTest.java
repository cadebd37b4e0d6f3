package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.rest.RestClient;
import java.nio.file.Files;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The person on call puts an environment back, and neither a pipeline nor a developer undoes that alone. */
final class IncidentTest extends SharedNodeFixture {
    /** Returns the option for a time between the writes before and after the call. */
    static String markTime() {
        long next = System.currentTimeMillis() + 1;
        Centre.until("the clock has moved", () -> System.currentTimeMillis() > next);
        return " --to " + Instant.ofEpochMilli(next);
    }

    private static String refused(InProcessCli cli, String line) {
        ProcessResult result = cli.run("", line.split(" ", -1));
        assertThat(result.code()).as(result.text()).isNotZero();
        return result.text();
    }

    @Test
    void application_goesBack_butSharedFilesSecretsAndNewFilesOnlyOnRequest() {
        put("a/infra/cache.properties", "host=old\n");
        ok("file settings a/infra/cache.properties --public true");
        for (String application : List.of("shop", "pay"))
            put(
                    "a/" + application + "/a.properties",
                    "attune.import=infra/cache.properties\nsize=1\npassword={secret}one\ntoken=leaked\n");
        put("a/shop/nginx.conf", "workers 1;\n");
        String to = markTime();
        ok("set a/infra/cache.properties host new");
        for (String edit : List.of("size 2", "password two", "token fresh --secret", "size 3"))
            ok("set a/shop/a.properties " + edit);
        ok("set a/pay/a.properties size 2");
        ok("file delete a/shop/nginx.conf");
        putHidingKeys("a/shop/east/a.properties", "size=9\n");

        assertThat(ok("rollback a/shop --dry-run" + to))
                .contains(
                        "size: 3 -> 1",
                        "+ workers 1;",
                        "imported by pay, shop (add --shared)",
                        "password, token (add --secrets)",
                        "--delete-new")
                .doesNotContain("leaked", "sealed");
        assertThat(ok("rollback a/shop" + to)).contains("undone in 2 files");
        assertThat(ok("get a/shop/a.properties --reveal")).contains("size=1", "password=two", "token=fresh");
        assertThat(ok("get a/shop/nginx.conf")).isEqualTo("workers 1;\n");
        assertThat(ok("rollback a/shop" + to)).contains("Nothing was undone");
        assertThat(ok("rollback a/infra" + to)).contains("--shared", "Nothing was undone");

        assertThat(ok("rollback a/shop --shared --secrets --delete-new" + to)).contains("undone in 3 files");
        assertThat(ok("get a/shop/a.properties --reveal")).contains("password=one");
        assertThat(ok("get a/infra/cache.properties")).isEqualTo("host=old\n");
        assertThat(ok("get a/shop/a.properties")).doesNotContain("leaked");
        assertThat(ok("rollback a --keep-secrets" + to)).contains("a/pay/a.properties", "undone in 1 file");
        assertThat(ok("rollback a/pay" + to)).contains("as they were");
        exits(3, "rollback a/shpo" + to);
    }

    @Test
    void everyMarkedTime_isRestored_alsoAcrossCanariesAndEarlierRollbacks() {
        put("b/shop/a.properties", "size=1\n");
        node.ok("size=2\n", "canary", "set", "b/shop/a.properties", "try", "--percent", "10", "-f", "-");
        Map<String, String> states = new LinkedHashMap<>();
        for (String step :
                List.of("canary release FILE try", "set FILE size 3", "rollback FILE r1", "set FILE size 4")) {
            states.put(markTime(), ok("get b/shop/a.properties"));
            ok(step.replace("FILE", "b/shop/a.properties"));
        }

        states.forEach((to, content) -> {
            ok("rollback b" + to);
            assertThat(ok("get b/shop/a.properties")).isEqualTo(content);
        });
    }

    @Test
    void secretWithoutAValue_needsAttention_untilItIsSet() throws Exception {
        put("h/shop/a.properties", "password={secret}x\n");
        ok("promote h i --accept-warning secret-empty");
        RestClient rest =
                RestClient.of(node.cli().endpoints()).withToken(node.cli().token());

        assertThat(ok("get i/shop/a.properties")).contains("the secret password is not set");
        assertThat(rest.json("GET", "/api/v1/attention", "").get("unsetSecrets").findValuesAsString("environment"))
                .containsExactly("i");
        ok("set i/shop/a.properties password y");
        assertThat(ok("get i/shop/a.properties")).doesNotContain("not set");
        assertThat(rest.json("GET", "/api/v1/attention", "").get("unsetSecrets"))
                .isEmpty();
    }

    @Test
    void fileThatWasCreatedAgain_returnsToItsStateBeforeOrAfterTheDeletion() {
        put("j/shop/a.properties", "size=1\n");
        String existed = markTime();
        ok("file delete j/shop/a.properties");
        String absent = markTime();
        put("j/shop/a.properties", "size=2\n");

        for (int i = 0; i < 2; i++) {
            ok("rollback j --delete-new" + absent);
            exits(3, "get j/shop/a.properties");
            ok("rollback j" + existed);
            assertThat(ok("get j/shop/a.properties")).isEqualTo("size=1\n");
        }
    }

    @Test
    void secretThatWasWrittenWithOtherKeys_needsAChoice_alsoAcrossFiles() {
        put("moved/shop/db.properties", "host=old\n");
        put("moved/shop/login.properties", "password={secret}first\n");
        String to = markTime();
        ok("set moved/shop/login.properties password rotated");
        ok("release moved --wait --set shop/db.properties:host=new --set shop/login.properties:password=moved");

        assertThat(exits(1, "rollback moved" + to)).contains("password", "--keep-secrets");
        assertThat(ok("rollback moved --secrets" + to)).contains("undone in 2 files", "changes a secret");
        assertThat(ok("get moved/shop/login.properties --reveal")).contains("first");
    }

    @Test
    void rotatedSecrets_stayInListsProfilesAndFilesWithoutKeys() {
        String yaml = "size: %d\nusers:\n- pw: '{secret}%s'\n---\nspring.config.activate.on-profile: blue\npw: '%s'\n";
        put("k/shop/a.yaml", yaml.formatted(1, "old1", "old2"));
        put("k/shop/.env", "SIZE=1\nTOKEN={secret}old3\n");
        put("k/shop/tls.key", "old4");
        String to = markTime();
        put("k/shop/a.yaml", yaml.formatted(1, "new1", "{secret}new2"));
        ok("set k/shop/a.yaml size 2");
        put("k/shop/.env", "SIZE=1\nTOKEN={secret}new3\n");
        put("k/shop/.env", ok("get k/shop/.env").replace("SIZE=1", "SIZE=2"));
        put("k/shop/tls.key", "{secret}new4");

        assertThat(ok("rollback k" + to)).contains("tls.key: the whole file", "undone in 2 files");
        assertThat(ok("get k/shop/a.yaml --reveal")).contains("size: 1", "new1", "new2");
        assertThat(ok("get k/shop/.env --reveal")).contains("SIZE=1", "new3");
    }

    @Test
    void planThatHasChangedSinceItsReview_isRefused() throws Exception {
        put("l/shop/a.properties", "size=1\n");
        String path = "/api/v1/envs/l/rollback" + markTime().replace(" --to ", "?to=");
        ok("set l/shop/a.properties size 2");
        RestClient rest =
                RestClient.of(node.cli().endpoints()).withToken(node.cli().token());
        String digest = rest.json("GET", path, "").get("digest").asString();
        ok("set l/shop/a.properties fix on");

        assertThat(rest.send("POST", path + "&digest=" + digest, "").body()).contains("Review it again");
    }

    @Test
    void changedImportThatTheCallerMayNotRead_isNamedWithoutItsValues() throws Exception {
        put("m/infra/cache.properties", "host=old\n");
        ok("file settings m/infra/cache.properties --public true");
        put("m/shop/a.properties", "attune.import=infra/cache.properties\n");
        ok("token create team --role scoped --grant m/shop/*:read --to team.token");
        var team = new InProcessCli(
                directory,
                node.cli().endpoints(),
                Files.readString(directory.resolve("team.token")).strip());
        String to = markTime();
        List<String> commands =
                List.of("rollback m/shop --shared --dry-run" + to, "history m" + to.replace("--to", "--since"));
        for (String each : commands) assertThat(ok(team, each)).doesNotContain("infra");

        ok("set m/infra/cache.properties host hidden");

        for (String each : commands)
            assertThat(ok(team, each))
                    .contains("infra/cache.properties", "may not read")
                    .doesNotContain("hidden", "as they were");
    }

    @Test
    void prunedRelease_changesNothing() {
        for (String file : List.of("a", "b")) put("c/shop/" + file + ".properties", "size=1\n");
        String to = markTime();
        for (String file : List.of("a", "b")) put("c/shop/" + file + ".properties", "size=2\n");
        ok("file purge c/shop/b.properties 1");

        assertThat(exits(1, "rollback c" + to)).contains("release 1 of c/shop/default/b.properties was pruned");
        assertThat(ok("get c/shop/a.properties")).isEqualTo("size=2\n");
    }

    @Test
    void approvals_applyAsToAnyRollback_andTheApprovedOneSurvivesThePipeline() throws Exception {
        put("d/shop/a.properties", "size=1\n");
        String to = markTime();
        put("d/shop/a.properties", "size=2\n");
        write("d/a.properties", "size=3\n");
        ok("apply d/shop d");
        String later = markTime();
        ok("environment settings d --approvals 1");
        InProcessCli developer = node.as("dora", "publisher");

        assertThat(refused(developer, "rollback d" + to)).contains("size: 3 -> 1", "--submit", "--emergency");
        refused(developer, "rollback d --emergency -m outage" + to);
        assertThat(exits(2, "rollback d --emergency" + to)).contains("needs a reason");
        ok(developer, "rollback d --submit" + to);
        String id = changes("d", "REVIEW").get(0);
        ok("change approve d " + id);
        ok("change release d " + id);
        assertThat(node.refused("", "apply", "d/shop", "d")).contains("release the undone value of size");

        assertThat(refused(developer, "rollback d" + later)).contains("somebody else's undo");
        ok("rollback d --emergency -m outage" + later);
        assertThat(ok("get d/shop/a.properties")).isEqualTo("size=3\n");
    }

    @Test
    void rollback_stopsApplyAndPromote_untilSomebodyDecides() throws Exception {
        put("e/shop/a.properties", "size=1\nother=1\n");
        put("e/shop/a.properties", "size=2\nother=1\n");
        ok("rollback e/shop/a.properties 1");
        write("e/a.properties", "size=2\nother=2\n");
        ok("apply staging/shop e");

        assertThat(node.refused("", "apply", "e/shop", "e"))
                .contains("release the undone value of size", "--undo-rollback size");
        assertThat(exits(1, "promote staging e")).contains("--undo-rollback size");
        ok("apply e/shop e --undo-rollback size");
        assertThat(ok("get e/shop/a.properties size")).isEqualTo("2\n");
    }

    @Test
    void developerAlone_undoesNeitherADeletingRollbackNorARotationNorAnEnvironmentKey() throws Exception {
        put("f/shop/a.properties", "password={secret}one\n");
        ok("set f/shop/a.properties password two");
        ok("file settings f/shop/a.properties --environment-key db.url");
        String id = ok("put f/shop/new.properties --text a=1 --submit").split(" ", -1)[1];
        ok("change release f " + id);
        ok("change rollback f " + id);
        // This finds that the source lacks the file too.
        put("g/shop/other.properties", "b=1\n");
        ok("promote g f");
        ok("environment settings f --approvals 1");
        InProcessCli developer = node.as("fred", "publisher");

        assertThat(refused(developer, "rollback f/shop/new.properties 1")).contains("somebody else's undo");
        assertThat(refused(developer, "rollback f/shop/a.properties 1")).contains("change of a secret");
        assertThat(refused(developer, "file settings f/shop/a.properties --environment-key other"))
                .contains("remove an environment key");
        ok(developer, "file settings f/shop/a.properties --environment-key db.url --environment-key other");
        ok("rollback f/shop/a.properties 1");
    }
}
