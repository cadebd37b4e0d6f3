package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Starts the latest of the {@link EarlierVersions} on the data of this version, in the middle of its work. */
@Timeout(600)
@OnlyInLongRun
final class DowngradeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<AttuneClient> clients = new ArrayList<>();
    private final CompletableFuture<Boolean> downgraded = new CompletableFuture<>();
    private Path earlier;
    private ServerProcess node;
    private InProcessCli cli;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        ServerCluster cluster = ServerCluster.prepare(1, directory);
        node = cluster.servers().get(0);
        List<Path> libraries = EarlierVersions.listLibraries();
        earlier = libraries.get(libraries.size() - 1);
        cluster.start();
        cli = new InProcessCli(directory, node.endpoint(), cluster.token());
    }

    @AfterEach
    void stop() {
        downgraded.complete(true);
        clients.forEach(AttuneClient::close);
        node.kill();
    }

    @Test
    void openWriteCanaryRuleAndRollouts_continue() throws Exception {
        List<Config> canary = startApplication("canary");
        cli.ok("size=2\nother=1\n", "canary", "set", file("canary"), "trial", "-f", "-", "--label", "zone=east");
        run("set " + file("canary") + " other 2");
        List<Config> advanced = startRollout("advanced");
        List<Config> aborted = startRollout("aborted");
        List<Config> open = startApplication("open");
        killDuringWrite(open.get(0));

        node.useRelease(earlier);
        node.start();
        node.awaitReady(TIMEOUT);
        downgraded.complete(true);

        eventually(() -> assertThat(Files.readString(node.log()))
                .containsPattern("event=write-(applied|rolled-back) .*files=open/"));
        String decided = run("get " + file("open")).contains("size=2") ? "2/1" : "1/1";
        awaitValues(open, decided, decided);
        run("set " + file("open") + " size 3");
        awaitValues(open, "3/1", "3/1");

        run("set " + file("canary") + " other 3");
        awaitValues(canary, "2/3", "1/3");
        run("canary release " + file("canary") + " trial");
        awaitValues(canary, "2/3", "2/3");

        awaitValues(advanced, "2/2", "1/2");
        run("rollout advance advanced 1");
        awaitValues(advanced, "2/2", "2/2");
        awaitValues(aborted, "2/2", "1/2");
        run("rollout abort aborted 1");
        awaitValues(aborted, "1/2", "1/2");
        checkRecords();

        restartAs(null);
        checkRecords();
    }

    @Test
    void stoppedValuePinTunedValueAndQueue_continue() throws Exception {
        UnfinishedWork work = new UnfinishedWork(cli);
        work.create();

        restartAs(earlier);

        work.finish();
        assertThat(Files.readString(node.log())).doesNotContain("level=ERROR");
    }

    @Test
    void protectionOfAClusterThatHasRunTheEarlierVersion_continues() throws Exception {
        restartAs(earlier);
        restartAs(null);
        cli.ok("size=1\n", "put", file("safe"));
        run("environment protect safe");

        restartAs(earlier);

        assertThat(run("environment rules safe")).contains("protection");
        assertThat(Files.readString(node.log())).doesNotContain("level=ERROR");
    }

    @Test
    void protectionOfAnyOtherCluster_isRefusedByEarlierVersions() throws Exception {
        cli.ok("size=1\n", "put", file("safe"));
        run("environment protect safe");
        run("environment protect safe --off");
        node.stop();

        List<Path> libraries = EarlierVersions.listLibraries();
        node.useRelease(libraries.get(Math.max(0, libraries.size() - 2)));
        node.start();

        node.awaitExit(TIMEOUT);
        assertThat(Files.readString(node.log())).contains("is in data format 7");
    }

    /** @param release null for this version */
    private void restartAs(@Nullable Path release) throws Exception {
        node.stop();
        node.useRelease(release);
        node.start();
        node.awaitReady(TIMEOUT);
    }

    /** Stops after the first of two instances, and then merges a write of another key into the rollout. */
    private List<Config> startRollout(String environment) {
        List<Config> instances = startApplication(environment);
        run("release " + environment
                + " --set orders/app.properties:size=2 --strategy staged --stage 1:3600 --lost-after 600");
        awaitValues(instances, "2/1", "1/1");
        run("set " + file(environment) + " other 2");
        awaitValues(instances, "2/2", "1/2");
        return instances;
    }

    private void killDuringWrite(Config instance) {
        instance.participate(new ConfigParticipant() {
            @Override
            public void apply(ConfigChange change) {
                if (downgraded.isDone()) return;
                node.kill();
                downgraded.join();
            }
        });
        assertThatIOException().isThrownBy(() -> node.rest(cli.token())
                .send("PUT", "/api/v1/envs/open/apps/orders/files/app.properties", "size=2\nother=1\n"));
        await().atMost(TIMEOUT).until(() -> !node.isAlive());
    }

    private void checkRecords() throws Exception {
        for (String environment : List.of("canary", "advanced", "aborted", "open")) {
            assertThat(run("history " + environment + " --since 1h")).contains("app.properties");
            run("history " + file(environment));
        }
        run("audit verify");
        assertThat(node.rest(cli.token()).get("/api/v1/attention").statusCode()).isEqualTo(200);
        assertThat(Files.readString(node.log())).doesNotContain("level=ERROR");
    }

    private List<Config> startApplication(String environment) {
        cli.ok("size=1\nother=1\n", "put", file(environment));
        return List.of(startInstance(environment, "east"), startInstance(environment, "west"));
    }

    private Config startInstance(String environment, String zone) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.endpoint())
                .token(cli.token())
                .snapshotDirectory(null)
                .startTimeout(TIMEOUT)
                .build();
        clients.add(client);
        return client.config(new InstanceSpec(
                environment + "-" + zone,
                environment,
                "orders",
                Coordinate.DEFAULT_CLUSTER,
                "",
                "",
                Map.of("zone", zone)));
    }

    private String run(String command) {
        return cli.ok("", command.split(" ", -1));
    }

    private static String file(String environment) {
        return environment + "/orders/app.properties";
    }

    /** @param expected the values of each instance, as {@code size/other} */
    private static void awaitValues(List<Config> instances, String... expected) {
        eventually(() -> assertThat(instances)
                .map(each -> each.getInt("size", 0) + "/" + each.getInt("other", 0))
                .containsExactlyInAnyOrder(expected));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
    }
}
