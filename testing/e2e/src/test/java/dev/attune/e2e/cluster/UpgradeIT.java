package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.RunScope;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades and downgrades a cluster of each of the {@link EarlierVersions} under load. */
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

    static Stream<Arguments> versionsAndEngines() {
        List<Path> libs = EarlierVersions.listLibraries();
        // The engines take turns. In the long run, the latest release gets both.
        return IntStream.range(0, libs.size() + RunScope.choose(0, 1))
                .mapToObj(i -> Arguments.of(libs.get(Math.min(i, libs.size() - 1)), i % 2 == 0 ? "raft" : "paxos"));
    }

    @ParameterizedTest
    @MethodSource("versionsAndEngines")
    @DisplayName(
            "O1: nodes change to this release one after another, and back, while the cluster serves and loses nothing")
    void nodes_are_replaced_by_those_of_another_release(Path earlier, String engine) throws Exception {
        assertThat(earlier).as("an entry of ATTUNE_EARLIER").isDirectoryContaining("glob:**/attune-server-*.jar");
        cluster = ServerCluster.prepare(3, directory, engine);
        for (ServerProcess each : cluster.servers()) each.useRelease(earlier);
        cluster.start();
        try (AttuneClient client = AttuneClient.builder()
                        .endpoints(cluster.endpoints())
                        .token(cluster.token())
                        .snapshotDirectory(null)
                        .build();
                Writer writer = new Writer(client)) {
            publish(client, 0);
            Config config = client.config(InstanceSpec.of("orders-1", "prod", "orders"));
            int step = 0;
            for (Path release : new Path[] {null, earlier})
                for (ServerProcess each : cluster.servers()) {
                    each.stop();
                    writer.awaitMore();
                    each.useRelease(release);
                    each.start();
                    each.awaitReady(READY);
                    writer.awaitMore();
                    int published = ++step;
                    publish(client, published);
                    await().atMost(READY).until(() -> config.getInt("limit", -1) == published);
                    for (ServerProcess asked : cluster.servers()) awaitListed(asked, published + 1);
                    writer.whilePaused(this::agree);
                    // The earlier CLI and SDK against the first and the last node that was upgraded.
                    if (published == 1 || published == 3)
                        assertThat(readByTheEarlierCommand(earlier, each)).isEqualTo("LIMIT=" + published);
                }
            writer.end();
            for (int i = 0; i < writer.written(); i++)
                assertThat(client.kv().get(Writer.key(i)).get(20, TimeUnit.SECONDS))
                        .as("write %d", i)
                        .isPresent();
        }
        for (ServerProcess each : cluster.servers())
            assertThat(Files.readString(each.log())).as(each.id()).doesNotContain("event=fatal", "event=state-differs");
    }

    /** Every node lists the instance, whichever version holds its connection. */
    private void awaitListed(ServerProcess node, long release) {
        await().atMost(READY).ignoreExceptions().untilAsserted(() -> assertThat(node.rest(cluster.token())
                        .json("GET", "/api/v1/envs/prod/apps/orders/instances", "")
                        .findValues("release"))
                .extracting(JsonNode::asLong)
                .contains(release));
    }

    /** A program of the earlier release, with the SDK of that one. */
    private String readByTheEarlierCommand(Path lib, ServerProcess node) throws Exception {
        return ProcessLauncher.java(ProcessLauncher.FAST_START, lib + "/*", "dev.attune.cli.AttuneCli")
                .arguments("env", "--env=prod", "--app=orders")
                .environment(Map.of("ATTUNE_ENDPOINTS", node.address(), "ATTUNE_TOKEN", cluster.token()))
                .runOrFail()
                .replaceAll("export |['\"\n]", "");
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
