package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.e2e.clients.ClientProgram;
import dev.attune.harness.junit.RunScope;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.process.RunningProcess;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.cluster.DataFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Upgrades a cluster of the {@link LastRelease} under load, while that release's SDK, starter, agent and CLI use it. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UpgradeIT {
    private static final Duration READY = Duration.ofMinutes(2);
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "limits.properties");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private ServerCluster cluster = ServerCluster.prepare(1, Path.of("unused"));

    @AfterEach
    void end() {
        cluster.close();
    }

    static Stream<String> engines() {
        return Stream.of("raft", "paxos").limit(RunScope.choose(1, 2));
    }

    @ParameterizedTest
    @MethodSource("engines")
    @DisplayName("O1: nodes change to this release one after another, while the cluster serves and loses nothing")
    void nodesOfTheLastRelease_areReplacedOneByOne(String engine) throws Exception {
        cluster = ServerCluster.prepare(3, directory, engine);
        for (ServerProcess each : cluster.servers()) each.useRelease(LastRelease.findLibraries());
        cluster.start();
        List<String> earlierRoutes = listRoutes();
        try (AttuneClient client = AttuneClient.builder()
                        .endpoints(cluster.endpoints())
                        .token(cluster.token())
                        .snapshotDirectory(null)
                        .build();
                Writer writer = new Writer(client)) {
            publish(client, 0);
            try (ClientProgram application = startEarlierApplication();
                    RunningProcess agent = prepareEarlierCli("agent", "prod/orders", "--dir", "agent")
                            .start()) {
                int limit = 0;
                awaitLimit(application, limit);
                for (ServerProcess each : cluster.servers()) {
                    each.stop();
                    writer.awaitMore();
                    each.useRelease(null);
                    each.start();
                    each.awaitReady(READY);
                    writer.awaitMore();

                    publish(client, ++limit);
                    awaitLimit(application, limit);
                    checkFeaturesOfTheLastRelease(each, limit);
                    for (ServerProcess asked : cluster.servers()) awaitListed(asked, limit + 1);
                    writer.whilePaused(this::agree);
                }
                assertThat(prepareEarlierCli("set", "prod/orders/limits.properties", "limit", "4")
                                .runOrFail())
                        .contains("released");
                awaitLimit(application, 4);
                assertThat(agent.isAlive()).isTrue();
            }
            writer.end();
            for (int i = 0; i < writer.written(); i++)
                assertThat(client.kv().get(Writer.key(i)).get(20, TimeUnit.SECONDS))
                        .as("write %d", i)
                        .isPresent();
        }
        checkEarlierCliIsStrict();
        awaitHealth();
        earlierRoutes.removeAll(listRoutes());
        assertThat(LastRelease.readLaterChanges())
                .as("the steps for removed routes")
                .contains(earlierRoutes);
        for (ServerProcess each : cluster.servers()) {
            assertThat(Files.readString(each.log())).as(each.id()).doesNotContain("event=fatal", "event=state-differs");
            assertThat(each.dataDirectory().resolve("identity.properties"))
                    .content()
                    .contains("format " + DataFormat.CURRENT);
        }
    }

    /** The format gate must not hold back what the last release already offers. */
    private void checkFeaturesOfTheLastRelease(ServerProcess upgraded, int round) throws Exception {
        InProcessCli cli = new InProcessCli(directory, upgraded.endpoint(), cluster.token());
        assertThat(cli.ok("", "environment", "settings", "prod", "--untested-key", "switch" + round))
                .contains("switch" + round);
    }

    private void checkEarlierCliIsStrict() throws Exception {
        Path source = Files.createDirectory(directory.resolve("source"));
        Files.writeString(source.resolve("app.properties"), "password={cipher}0a1b2c\n");
        ProcessResult result = prepareEarlierCli(
                        "apply prod/billing source --dry-run --fail-on-warning --accept-warning no-vote".split(" "))
                .run();
        assertThat(result.code()).as(result.text()).isNotZero();
        assertThat(result.text()).contains("{cipher}");
    }

    private void awaitHealth() throws Exception {
        InProcessCli cli = new InProcessCli(directory, cluster.endpoints().get(0), cluster.token());
        await().atMost(READY)
                .untilAsserted(() ->
                        assertThat(cli.run("", "cluster", "doctor").text()).contains("The cluster is healthy"));
    }

    private List<String> listRoutes() throws Exception {
        List<String> routes = new ArrayList<>();
        for (var path :
                cluster.rest().json("GET", "/openapi.json", "").path("paths").properties())
            for (var method : path.getValue().properties())
                routes.add("`" + method.getKey().toUpperCase(Locale.ROOT) + " "
                        + path.getKey().replace("/api/v1/", "") + "`");
        assertThat(routes).isNotEmpty();
        return routes;
    }

    private ProcessLauncher prepareEarlierCli(String... arguments) throws Exception {
        return LastRelease.prepareCli(arguments)
                .in(directory)
                .environment("HOME", directory.toString())
                .environment("ATTUNE_ENDPOINTS", String.join(",", cluster.endpoints()))
                .environment("ATTUNE_TOKEN", cluster.token());
    }

    private ClientProgram startEarlierApplication() throws Exception {
        return ClientProgram.start(
                directory,
                "ReleasedStarterProgram.java",
                LastRelease.findLibraries().resolveSibling("examples/orders") + "/*",
                List.of(),
                "--attune.endpoints=" + String.join(",", cluster.endpoints()),
                "--attune.environment=prod",
                "--attune.token=" + cluster.token());
    }

    /** Waits until the application and the agent have this value. */
    private void awaitLimit(ClientProgram application, int limit) {
        await().atMost(READY).until(() -> {
            application.say("limit");
            return application.line("value: ", READY).equals("value: " + limit);
        });
        await().atMost(READY)
                .untilAsserted(() ->
                        assertThat(directory.resolve("agent/limits.properties")).hasContent("limit=" + limit));
    }

    /** Every node lists the instance, whichever version holds its connection. */
    private void awaitListed(ServerProcess node, long release) {
        await().atMost(READY)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(node.rest(cluster.token())
                                .json("GET", "/api/v1/envs/prod/apps/orders/instances", "")
                                .findValues("release"))
                        .extracting(JsonNode::asLong)
                        .contains(release));
    }

    private static void publish(AttuneClient client, int limit) throws Exception {
        FailoverRetry.write(
                Duration.ofSeconds(40), () -> client.files().publish(FILE, Bytes.utf8("limit=" + limit + "\n"), ""));
    }

    /** Waits until all nodes are at one revision with one state. */
    private void agree() {
        await().atMost(READY).until(() -> cluster.states().stream().distinct().count() == 1);
    }

    /** Sets one key after another, each until it is acknowledged. */
    private static final class Writer implements AutoCloseable {
        private final AtomicInteger written = new AtomicInteger();
        private final AtomicBoolean ended = new AtomicBoolean();
        private final Semaphore turn = new Semaphore(1, true);
        private final Thread thread;
        private volatile int awaited;

        Writer(AttuneClient client) {
            thread = new Thread(() -> write(client), "writer");
            thread.start();
        }

        static Bytes key(int number) {
            return Bytes.utf8("upgrade/" + number);
        }

        private void write(AttuneClient client) {
            try {
                while (!ended.get()) {
                    Bytes key = key(written.get());
                    turn.acquire();
                    try {
                        FailoverRetry.write(
                                Duration.ofSeconds(40), () -> client.kv().put(key, key));
                    } finally {
                        turn.release();
                    }
                    // Not repeated: no read may fail.
                    assertThat(client.kv().blocking().get(key)).isPresent();
                    written.incrementAndGet();
                    // Most of the time, a node is starting and needs the CPU.
                    Thread.sleep(written.get() < awaited ? 0 : 200);
                }
            } catch (Exception e) {
                throw new IllegalStateException("write " + written.get(), e);
            }
        }

        void whilePaused(Runnable check) throws InterruptedException {
            turn.acquire();
            try {
                check.run();
            } finally {
                turn.release();
            }
        }

        void awaitMore() {
            awaited = written.get() + 20;
            await().atMost(READY).until(() -> written.get() >= awaited);
        }

        int written() {
            return written.get();
        }

        /** Ends it, and waits for the write that is under way. */
        void end() {
            ended.set(true);
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void close() {
            end();
        }
    }
}
