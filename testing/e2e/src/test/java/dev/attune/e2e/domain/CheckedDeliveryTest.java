package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.harness.process.ProcessResult;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With default options, connected instances vote on every write. */
final class CheckedDeliveryTest extends VotingFixture {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "set FILE size bad",
                "set FILE size bad --strategy atomic",
                "unset FILE size",
                "put FILE --text size=bad",
                "rollback FILE 1",
                "file delete FILE",
                "file import ENV/orders source",
                "apply ENV/orders source",
                "promote ENV-source ENV",
                "release ENV --set orders/app.properties:size=bad --strategy checked",
            })
    void rejectedWrite_isRefusedWithTheReason_andPublishesNothing(String command) throws Exception {
        write("source/app.properties", "size=bad\n");
        put(environment + "-source/orders/app.properties", "size=1\n");
        put(environment + "-source/orders/app.properties", "size=bad\n");
        Config instance = connect("i1", new Pool());

        String output = node.refused(
                "", command.replace("FILE", file).replace("ENV", environment).split(" ", -1));

        assertThat(output).contains("orders/i1", "size must be a number");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
        assertThat(instance.getString("size", "")).isEqualTo("1");
        // The refusal blocks no later write.
        ok("set " + file + " size 2");
        assertThat(instance.getString("size", "")).isEqualTo("2");
    }

    @Test
    void approvedChange_isCheckedToo_andStaysApproved() throws Exception {
        ok("environment settings " + environment + " --approvals 1");
        connect("i1", new Pool());
        write("source/app.properties", "size=bad\n");
        ok("apply " + environment + "/orders source");
        String id = changes(environment, "REVIEW").get(0);
        ok(node.as("reviewer", "publisher"), "change approve " + environment + " " + id);

        assertThat(exits(1, "change release " + environment + " " + id)).contains("size must be a number");

        await().until(() -> changes(environment, "APPROVED").equals(List.of(id)));
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void acceptedChange_isReleasedWhenTheCommandEnds() throws Exception {
        Config instance = connect("i1", new Pool());
        write("source/app.properties", "size=7\n");

        assertThat(ok("apply " + environment + "/orders source")).contains("applied on 1 of 1 instances");

        assertThat(instance.getString("size", "")).isEqualTo("7");
        assertThat(changes(environment, "RELEASED")).hasSize(1);
    }

    @Test
    void sdkWrite_isCheckedToo() {
        connect("i1", new Pool());
        Coordinate address = new Coordinate(environment, "orders", Coordinate.DEFAULT_CLUSTER, "app.properties");

        assertThatThrownBy(() -> clients.get(0)
                        .files()
                        .publish(address, Bytes.utf8("size=bad"), "")
                        .join())
                .hasMessageContaining("size must be a number");
    }

    @Test
    void importedFile_isCheckedByTheInstancesOfOtherApplications() {
        String shared = environment + "/common/pool.properties";
        put(shared, "size=3\n");
        ok("file settings " + shared + " --public true");
        put(file, "attune.import=common/pool.properties\n");
        connect("i1", new Pool());

        assertThat(exits(1, "set " + shared + " size bad")).contains("orders/i1");
    }

    @Test
    void failureToApply_rollsBackEveryInstance() {
        Config healthy = connect("i1", new Pool());
        connect("i2", new Pool() {
            @Override
            public void apply(ConfigChange change) {
                if (change.newValue("size").orElse("").equals("9"))
                    throw new IllegalStateException("no connection left");
            }
        });

        assertThat(exits(1, "set " + file + " size 9")).contains("was undone", "orders/i2", "no connection left");

        assertThat(ok("get " + file)).isEqualTo("size=1\n");
        await().until(() -> healthy.getString("size", "").equals("1"));
    }

    @Test
    void unresponsiveInstance_isNamed_andGetsTheReleaseLater() {
        ok("environment settings " + environment + " --vote-timeout 1");
        Config hung = connect("i1", new SlowVoter());
        connect("i2", new Pool());
        assertThat(ok("set " + file + " size 5")).contains("no response from orders/i1");
        assertThat(ok("get " + file)).isEqualTo("size=5\n");
        unblocked.countDown();
        await().until(() -> hung.getString("size", "").equals("5"));
    }

    @Test
    void silenceOfAllInstances_isNoConsent() {
        ok("environment settings " + environment + " --vote-timeout 1");
        connect("i1", new SlowVoter());
        var write = putAsync("app.properties", "size=bad");
        await().during(Duration.ofSeconds(2)).until(() -> !write.isDone() && countWaiting() == 1);
        unblocked.countDown();
        assertThat(write.join().statusCode()).isEqualTo(412);
        assertThat(write.join().body())
                .contains("orders/i1 rejected the release: size must be a number")
                .doesNotContain("immediate");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void emergencyRelease_passesAHungInstance() {
        ok("environment settings " + environment + " --vote-timeout 1");
        connect("i1", new SlowVoter());
        assertThat(ok("set " + file + " size 5 --emergency -m outage")).contains("no instance has checked the release");
        assertThat(ok("get " + file)).isEqualTo("size=5\n");
    }

    @Test
    void refusedWrite_storesOnlyItsAuditRecord() {
        connect("i1", new Pool());
        String history = ok("history " + file);
        String settings = ok("file settings " + file);
        assertThat(node.refused("size=1", "put", file, "--format", "text", "--emergency", "-m", "outage"))
                .contains("Nothing was published");
        assertThat(ok("history " + file)).isEqualTo(history);
        assertThat(ok("file settings " + file)).isEqualTo(settings);
        await().until(() -> ok("audit list --target " + environment + "/orders").contains("file.refused"));
        assertThat(ok("audit list --target " + environment + "/orders")).doesNotContain("file.emergency");
    }

    @Test
    void slowFailureToApply_isReportedAsOpen_andThenRolledBack() throws Exception {
        connect("i1", new SlowApplier());
        HttpResponse<String> response = putAsync("app.properties", "size=9").join();
        assertThat(response.statusCode()).isEqualTo(202);
        assertThat(response.headers().firstValue("Attune-Rollout")).contains(environment + "/1");
        String write = response.headers().firstValue("Attune-Write").orElseThrow();
        assertThat(ok("rollout show " + environment + " 1")).contains("  write " + write + "\n");
        unblocked.countDown();
        assertThat(exits(9, "rollout watch " + environment + " --write " + write))
                .contains("no connection left");
        assertThat(ok("history " + environment + " -o json --write " + write))
                .containsPattern("\"cause\" ?: \"failure\"");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rollback FILE 2 | size=1",
                "set FILE other 2 --strategy immediate | size=1 other=2",
                "put FILE --text size=3 --emergency -m outage | size=3",
            })
    void urgentWrite_replacesAWriteInFlight(String command, String content) {
        ok("environment settings " + environment + " --vote-timeout 1");
        connect("i1", new SlowApplier());
        var first = CompletableFuture.supplyAsync(
                () -> node.cli().run("", "set", file, "size", "9"), task -> new Thread(task).start());
        await().forever()
                .until(() ->
                        node.cli().run("", "rollout", "show", environment, "1").code() == 0);
        node.cli().run("", command.replace("FILE", file).split(" ", -1));
        assertThat(ok("get " + file).strip().replace('\n', ' ')).isEqualTo(content);
        assertThat(first.join().code()).isEqualTo(1);
        assertThat(first.join().text()).contains("was undone", "replaced it");
    }

    @Test
    void hundredsOfWaitingWrites_blockNoRead_andDoNotConflict() throws Exception {
        connect("i1", new SlowVoter());
        var writes = IntStream.range(0, 300)
                .mapToObj(i -> putAsync("f" + i + ".properties", "k" + i + "=v"))
                .toList();
        await().forever()
                .until(() -> countWaiting()
                                + writes.stream()
                                        .filter(CompletableFuture::isDone)
                                        .count()
                        == 300);
        assertThat(countWaiting()).isGreaterThan(128);
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
        put(environment + "/billing/app.properties", "size=2\n");
        unblocked.countDown();
        assertThat(writes.stream().map(each -> each.join().statusCode()))
                .contains(429)
                .isSubsetOf(201, 202, 429);
    }

    @Test
    void dryRun_getsTheVoteOfChecksWithoutSideEffects_andPublishesNothing() throws Exception {
        List<String> prepared = new CopyOnWriteArrayList<>();
        Config instance = connect("i1", new Pool() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                prepared.add(change.newValue("size").orElse(""));
                return Optional.empty();
            }
        });
        String dryRun = "apply " + environment + "/orders source --dry-run";
        write("source/app.properties", "size=bad\n");
        assertThat(ok(dryRun))
                .contains("not checked: no vote from orders/i1 (it can check a change only when it is released)");

        instance.pureGuard(new Pool()::prepare);
        assertThat(exits(1, dryRun))
                .contains("would be refused: orders/i1 rejected the release: size must be a number");
        ok("change create " + environment + " --set orders/app.properties:size=bad");
        String change = changes(environment, "DRAFT").get(0);
        assertThat(ok("change show " + environment + " " + change)).contains("size must be a number");
        write("source/app.properties", "size=2\n");
        assertThat(ok(dryRun)).contains("accepted by 1 of 1 instances");

        assertThat(prepared).isEmpty();
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void changeThatAnInstanceFailsToApply_isNotReleased() throws Exception {
        unblocked.countDown();
        connect("i1", new SlowApplier());
        write("source/app.properties", "size=9\n");
        assertThat(exits(1, "apply " + environment + "/orders source")).contains("was undone", "no connection left");
        assertThat(changes(environment, "RELEASED")).isEmpty();
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @Test
    void newImport_isCheckedWithTheImportedValues() {
        String shared = environment + "/common/pool.properties";
        put(shared, "size=bad\n");
        ok("file settings " + shared + " --public true");
        connect("i1", new Pool());
        assertThat(node.refused("attune.import=common/pool.properties\n", "put", file))
                .contains("size must be a number");
    }

    @Test
    void concurrentWrites_allSucceed_andAreNotListedAsRollouts() {
        Config instance = connect("i1", new Pool());

        List<CompletableFuture<ProcessResult>> writes = IntStream.range(0, 12)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> node.cli().run("", "set", file, "k" + i, "v"), task -> new Thread(task).start()))
                .toList();

        for (var each : writes)
            assertThat(each.join().code()).as(each.join().text()).isZero();
        for (int i = 0; i < 12; i++) assertThat(instance.getString("k" + i, "")).isEqualTo("v");
        assertThat(ok("rollout list " + environment + " -o json")).doesNotContain("checked");
    }

    @Test
    void immediateStrategy_ofTheWriteOrTheEnvironment_asksNoInstance() {
        connect("i1", new Pool());

        node.cli().run("", "set", file, "size", "bad", "--strategy", "immediate");
        assertThat(ok("get " + file)).isEqualTo("size=bad\n");

        ok("environment settings " + environment + " --strategy immediate");
        node.cli().run("", "set", file, "size", "worse");
        assertThat(ok("get " + file)).isEqualTo("size=worse\n");
    }

    @Test
    void publishedReleaseThatInstancesReject_isNotPromoted() {
        connect("i1", new Pool())
                .guard(change -> change.newValue("size").filter("bad"::equals).map(value -> "not a number"));
        node.cli().run("", "set", file, "size", "bad", "--strategy", "immediate");
        String promote = "promote " + environment + " " + environment + "-next";

        await().until(() -> node.cli()
                .run("", (promote + " --dry-run").split(" ", -1))
                .text()
                .contains("an instance rejects release 3"));

        exits(1, promote);
        ok(promote + " --strategy immediate");
    }

    @Test
    void writeThatNoInstanceReads_startsNoRollout() {
        connect("i1", new Pool());

        assertThat(ok("put " + environment + "/billing/app.properties --text size=bad"))
                .contains("not checked");

        assertThat(exits(3, "rollout show " + environment + " 1")).contains("There is no rollout 1");
    }
}
