package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history says of each write what its writer was told. */
final class WriteHistoryTest extends VotingFixture {
    @ParameterizedTest
    @ValueSource(strings = {"checked", "atomic"})
    void writes_areListedWithTheirOutcomes(String strategy) {
        unblocked.countDown();
        connect("i1", new SlowApplier());
        String set = "set --strategy " + strategy + " " + file;
        ok(set + " size 2 -m grow");
        exits(1, set + " size bad");
        exits(1, set + " size 9");

        assertThat(history(""))
                .containsSubsequence(
                        "  undone  ",
                        "size: 2 -> 9",
                        "no connection left",
                        "  refused  ",
                        "    size",
                        "size must be a number",
                        "  released  ",
                        ": grow",
                        "orders/app.properties release 3",
                        "size: 1 -> 2",
                        "applied on 1 of 1 instances");
        assertThat(ok("history " + file)).contains("undone").doesNotContain("aborted");
        ok("audit verify");
    }

    @Test
    void writeThatARolloutTakesOver_isInProgressUntilThatEnds() {
        connect("i1", new SlowApplier());
        var write = putAsync("app.properties", "size=9\n");
        await().until(() -> history("").contains("size: 1 -> 9"));
        assertThat(history("")).contains("  in progress  ");

        node.cli().run("", "set", file, "size", "3", "--strategy", "immediate");
        unblocked.countDown();
        write.join();

        assertThat(history(""))
                .doesNotContain("in progress")
                .containsSubsequence("  released  ", "-> 3", "  undone  ", "size: 1 -> 9", "replaced it");
    }

    @Test
    void change_namesItsAuthorAndApprover() throws Exception {
        ok("environment settings " + environment + " --approvals 1");
        ok(node.as("dana", "publisher"), "set " + file + " size 4 --submit -m grow");
        String id = changes(environment, "REVIEW").get(0);
        ok(node.as("lee", "publisher"), "change approve " + environment + " " + id);
        ok("change release " + environment + " " + id);

        assertThat(history(""))
                .containsSubsequence(
                        "released  dana (change " + id + ", approved by lee, released by ",
                        "): grow\n",
                        "size: 1 -> 4");
    }

    @Test
    void canaryRulesAndDeletions_areListed() {
        node.ok("size=5\n", "canary", "set", file, "few", "--percent", "1", "-f", "-");
        ok("canary drop " + file + " few");
        ok("file delete " + file);

        assertThat(history(""))
                .containsSubsequence(
                        "(deletion)",
                        "size: 1 -> (none)",
                        "(canary rule few dropped)",
                        "size: 5 -> 1",
                        "(only for canary rule few)",
                        "size: 1 -> 5");
    }

    @Test
    void restart_isListed_andLeavesThePastAlone() throws Exception {
        String timeline = "/api/v1/envs/" + environment + "/apps/orders/timeline";
        String before = rest().send("GET", timeline, "").body();

        ok("restart " + environment + "/orders");

        await().untilAsserted(() ->
                assertThat(history("")).containsSubsequence("  completed  ", "restart of orders", "size: bad -> 1"));
        assertThat(rest().send("GET", timeline, "").body()).isEqualTo(before);
    }

    @Test
    void application_getsTheWritesOfItsImports_alsoOfFormerOnes() {
        String shared = importSharedFile();
        put(environment + "/common/other.properties", "other=1\n");
        assertThat(history("/orders"))
                .contains("common/pool.properties release 1")
                .doesNotContain("other");

        connect("i1", new Pool());
        ok("set " + shared + " size 4");
        put(file, "size=1\n");

        assertThat(history("/orders")).containsSubsequence("size: 3 -> 4", "imported by orders");
    }

    @Test
    void writeThatReachesImporters_printsTheSameTotalAsTheHistory() {
        String shared = importSharedFile();
        connect("i1", new Pool());
        clients.get(0).config(InstanceSpec.of("c1", environment, "common")).participate(new Pool());

        assertThat(ok("set " + shared + " size 4")).contains("applied on 2 of 2 instances");
        assertThat(history("")).contains("applied on 2 of 2 instances");
    }

    @Test
    void reader_seesOnlyItsFiles_andNoSecret() throws Exception {
        importSharedFile();
        ok("set " + file + " password hunter2 --secret");
        connect("i1", new Pool())
                .guard(change -> change.newValue("password").map(value -> "cannot log in with " + value));
        exits(1, "set " + file + " password hunter2b --secret");
        ok("token create team --role scoped --grant " + environment + "/orders/*:read --to team.token");
        var team = new InProcessCli(
                directory,
                node.cli().endpoints(),
                Files.readString(directory.resolve("team.token")).strip());

        assertThat(ok(team, "history " + environment))
                .contains("password: (none) -> ", "cannot log in")
                .doesNotContain("hunter2", "sealed", "spare");
        assertThat(ok(team, "history " + environment + "/orders"))
                .contains("you may not read them: common/pool.properties")
                .doesNotContain("spare");
    }

    @Test
    void keyThatAnImporterReads_isNotUnused() {
        importSharedFile();
        assertThat(connect("i1", new Pool()).getString("size", "")).isEqualTo("3");

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(ok("application unused " + environment + "/common"))
                        .contains("spare")
                        .doesNotContain("size"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apply ENV/orders source",
                "promote ENV-source ENV",
                "change release ENV ID",
                "release ENV --set orders/app.properties:LINE --wait"
            })
    void everyWayToWrite_endsWithTheKeyStatuses(String command) {
        connect("i1", new Pool()).getString("size", "");
        AtomicInteger sizes = new AtomicInteger(1);
        put(environment + "-source/orders/app.properties", "size=1");

        // On a busy machine, a command can stop waiting before the statuses arrive.
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            String line = "size=" + sizes.incrementAndGet();
            write("source/app.properties", line);
            put(environment + "-source/orders/app.properties", line);
            ok("change create " + environment + " --submit --set orders/app.properties:" + line);
            String id = changes(environment, "APPROVED").get(0);

            assertThat(ok(command.replace("ENV", environment).replace("ID", id).replace("LINE", line)))
                    .contains(" on 1 of 1 instances: size");
        });
    }

    private String importSharedFile() {
        String shared = environment + "/common/pool.properties";
        put(shared, "size=3\nspare=1\n");
        ok("file settings " + shared + " --public true");
        put(file, "attune.import=common/pool.properties\n");
        return shared;
    }

    private String history(String application) {
        return ok("history " + environment + application + " --since 1h");
    }
}
