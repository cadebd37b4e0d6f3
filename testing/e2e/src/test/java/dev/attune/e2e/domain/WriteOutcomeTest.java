package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.facades.apollo.Apollo;
import dev.attune.facades.nacos.Nacos;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.node.facade.ForeignProtocol;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A write has one outcome, whatever happens while it is open, and every kind of writer gets it. */
final class WriteOutcomeTest extends VotingFixture {
    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new Nacos(), new Apollo()};
    }

    @Test
    void slowFailure_isNotHiddenByTheWriteOfAnotherFile() throws Exception {
        connect("i1", new SlowApplier());
        var failing = startOpenWrite();
        putAsync("other.properties?strategy=immediate", "note=1").join();
        assertThat(putAsync("app.properties", "size=2").join().statusCode()).isEqualTo(429);
        assertThat(failing.join().statusCode()).isEqualTo(202);
        write("source/app.properties", "size=9\n");
        assertThat(ok("apply " + environment + "/orders source --dry-run")).contains("1 in a rollout");
        unblocked.countDown();

        assertThat(exits(9, "rollout watch " + environment + " 1")).contains("no connection left");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
    }

    @ParameterizedTest
    @CsvSource({"other, 2, size=1 other=2", "size, 9, size=9"})
    void urgentWrite_keepsOnlyItsOwnValues_andIsFinal(String key, String value, String content) {
        connect("i1", new SlowApplier());
        var failing = startOpenWrite();
        node.cli().run("", "set", file, key, value, "--strategy", "immediate");
        unblocked.countDown();

        assertThat(failing.join().statusCode()).isIn(202, 412);
        assertThat(exits(9, "rollout watch " + environment + " 1")).contains("replaced it");
        assertThat(ok("get " + file).strip().replace('\n', ' ')).isEqualTo(content);
    }

    @Test
    @DisplayName("R13: a process that starts with the release does not confirm it")
    void writeWhoseOnlyVoterEnds_isRolledBack() throws Exception {
        connect("i1", new Pool() {
            @Override
            public void apply(ConfigChange change) {
                awaitUnblocked();
                clients.get(0).close();
            }
        });
        startOpenWrite();
        assertThat(rest().send(
                                "DELETE",
                                "/api/v1/envs/" + environment + "/apps/orders/files/app.properties/releases/2",
                                "")
                        .statusCode())
                .as("purge")
                .isIn(412, 429);
        unblocked.countDown();
        await().forever().until(() -> !clients.get(0).isConnected());
        Config successor = connect("i1", new Pool());

        await().forever().until(() -> successor.getString("size", "").equals("1"));
        assertThat(exits(9, "rollout watch " + environment + " 1")).contains("no instance of orders");

        successor.close();
        await().forever()
                .until(() -> !ok("instances " + environment + "/orders").contains("i1"));
        assertThat(exits(1, "set " + file + " size 9")).contains("just undone");
        assertThat(ok("set " + file + " size 2")).contains("not checked");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sickInstance_blocksAWrite_butNoRollback(boolean failsToApply) {
        AtomicBoolean sick = new AtomicBoolean();
        Config healthy = connect("i1", new Pool());
        connect("i2", new Pool());
        connect("i3", new Pool() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                return Optional.of("disk is full").filter(any -> sick.get() && !failsToApply);
            }

            @Override
            public void apply(ConfigChange change) {
                if (sick.get()) throw new IllegalStateException("disk is full");
            }
        });
        ok("set " + file + " size 2");
        sick.set(true);
        if (!failsToApply) assertThat(exits(1, "set " + file + " size 3")).contains("orders/i3 rejected");

        assertThat(ok("rollback " + file + " 2")).contains("outvoted", "orders/i3", "disk is full");

        assertThat(healthy.getString("size", "")).isEqualTo("1");
        assertThat(exits(1, "rollback " + file + " 1")).contains("size must be a number");
    }

    @Test
    void canaryRelease_takesTheVote_unlessItIsForced() {
        unblocked.countDown();
        connect("i1", new SlowApplier());

        assertThat(releaseCanary("size=bad", 1, "")).contains("Nothing was published", "size must be a number");
        assertThat(releaseCanary("size=9", 1, "")).contains("was undone", "no connection left");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");
        assertThat(releaseCanary("size=2", 0, "")).contains("applied on 1 of 1 instances");
        releaseCanary("size=bad", 0, " --force");
        assertThat(ok("get " + file)).startsWith("size=bad");
    }

    @Test
    void instanceThatKeepsItsCanaryRelease_isNoVoter() {
        node.ok("size=2", "canary", "set", file, "trial", "--percent", "100", "-f", "-");
        connect("i1", new Pool());

        assertThat(putAsync("app.properties", "size=bad").join().headers().firstValue("Attune-Votes"))
                .contains("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repairThatOvertakesAQueuedVote_doesNotMakeItRejectTheRepairedValue(boolean startsWithIt) {
        if (startsWithIt)
            putAsync("app.properties?strategy=immediate", "size=bad").join();
        CountDownLatch repairAccepted = new CountDownLatch(1);
        CountDownLatch busy = new CountDownLatch(1);
        CompletableFuture<Boolean> repairMayCommit = new CompletableFuture<>();
        Config broken = connect("i1", new Pool() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                if (change.newValue("size").orElse("").equals("2")) repairAccepted.countDown();
                if (change.changedKeys().contains("slow")) {
                    busy.countDown();
                    awaitUnblocked();
                }
                return super.prepare(change);
            }
        });
        Config other = connect("i2", new Pool() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                if (change.newValue("size").orElse("").equals("2")) repairMayCommit.join();
                return Optional.empty();
            }
        });
        putAsync("app.properties?strategy=immediate", "size=bad").join();
        var repair = putAsync("app.properties", "size=2");
        await().forever().until(() -> repairAccepted.getCount() == 0);
        var slow = putAsync("slow.properties", "slow=1");
        await().forever().until(() -> busy.getCount() == 0);
        var queued = putAsync("note.properties", "note=1");
        await().forever().until(() -> countWaiting() == 3);
        repairMayCommit.complete(true);
        await().forever().until(() -> other.getString("size", "").equals("2"));

        assertThat(broken.getString("size", "")).as("before the queued votes").isEqualTo(startsWithIt ? "bad" : "1");
        unblocked.countDown();
        for (var each : List.of(repair, slow, queued))
            assertThat(each.join().statusCode()).as(each.join().body()).isIn(201, 202);
    }

    @Test
    void slowSdkWrite_namesItsRolloutAtTheDeadline_orGetsTheOutcomeBefore() {
        connect("i1", new SlowApplier());
        var patient = publish(Duration.ofHours(1));
        await().forever()
                .until(() ->
                        node.cli().run("", "rollout", "show", environment, "1").code() == 0);
        unblocked.countDown();
        assertThatThrownBy(patient::join).hasMessageContaining("was undone");

        unblocked = new CountDownLatch(1);
        assertThatThrownBy(publish(Duration.ofSeconds(15))::join)
                .hasMessageContaining("attune rollout watch " + environment + " 2")
                .hasMessageNotContaining("deadline");
    }

    @Test
    void nacosWrite_succeedsWhileAnInstanceStillAppliesIt() throws Exception {
        connect("i1", new SlowApplier());
        String query = "group=orders&dataId=app.properties&content=size%3D9&tenant=" + environment + "&accessToken="
                + node.cli().token();

        assertThat(RestClient.of(node.facade(0)).call("POST", "/nacos/v1/cs/configs?" + query, ""))
                .isEqualTo("true");
        assertThat(ok("get " + file)).startsWith("size=9");
    }

    @Test
    void apolloRelease_succeedsWhileAnInstanceStillAppliesIt() throws Exception {
        connect("i1", new SlowApplier());
        RestClient apollo = rest().at(node.facade(1));
        String namespace = "/openapi/v1/envs/" + environment + "/apps/orders/clusters/default/namespaces/app";
        apollo.call("PUT", namespace + "/items/size", "{\"value\": \"9\"}");

        assertThat(apollo.json("POST", namespace + "/releases", "{\"releaseTitle\": \"new\"}")
                        .at("/configurations/size")
                        .asString())
                .isEqualTo("9");
    }

    @Test
    void writeWhoseCallerHasGone_isNotPublished() {
        connect("i1", new SlowVoter());
        publish(Duration.ofHours(1));
        await().forever().until(() -> countWaiting() == 1);
        clients.get(1).close();
        await().forever().until(() -> countWaiting() == 0);

        assertThat(ok("get " + file)).isEqualTo("size=1\n");
        assertThat(ok("audit list --target " + environment + "/orders")).doesNotContain("file.refused");
    }

    private CompletableFuture<HttpResponse<String>> startOpenWrite() {
        var response = putAsync("app.properties", "size=9\n");
        await().forever().until(() -> ok("get " + file).equals("size=9\n"));
        return response;
    }

    private String releaseCanary(String content, int exitCode, String options) {
        node.ok(content, "canary", "set", file, "trial", "--label", "zone=none", "-f", "-");
        return exits(exitCode, "canary release " + file + " trial" + options);
    }

    private CompletableFuture<?> publish(Duration timeout) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .callTimeout(timeout)
                .build();
        clients.add(client);
        return client.files()
                .publish(
                        new Coordinate(environment, "orders", Coordinate.DEFAULT_CLUSTER, "app.properties"),
                        Bytes.utf8("size=9"),
                        "");
    }
}
