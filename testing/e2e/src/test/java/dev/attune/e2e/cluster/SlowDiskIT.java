package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.e2e.campaign.site.FaultLibrary;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes under steady writes. The fsyncs of the leader take three seconds, then those of a follower, and then all disks hang. */
@Timeout(900)
@Needs("cc")
@OnlyInLongRun
final class SlowDiskIT {
    private static final String FILE = "prod/orders/application.properties";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<FaultLibrary.Controls> disks = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @AfterEach
    void stopWriting() {
        timer.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void slowNode_stepsAside_unlessNoOtherCanServe(String engine) throws Exception {
        try (ServerCluster cluster =
                ServerCluster.prepare(3, directory, engine).withArguments("--no-client-balancing")) {
            FaultLibrary library = new FaultLibrary(directory);
            for (ServerProcess node : cluster.servers()) {
                FaultLibrary.Controls disk = library.at(directory.resolve(node.id() + ".faults"));
                node.useEnvironment(disk.environment());
                disks.add(disk);
            }
            cluster.start();
            InProcessCli cli = new InProcessCli(directory, cluster.endpoints().get(1), cluster.token());
            eventually(() -> cli.ok("size=1", "put", FILE));
            try (AttuneClient writer = connect(cluster.servers().get(1), cluster.token())) {
                Bytes key = Bytes.utf8("key");
                timer.scheduleWithFixedDelay(() -> writer.kv().put(key, key), 0, 300, TimeUnit.MILLISECONDS);
                for (String leader : List.of("n1", "n2")) {
                    eventually(() -> {
                        cli.ok("", "cluster", "transfer", leader);
                        assertThat(cluster.leader().id()).isEqualTo(leader);
                    });
                    checkSlowFirstNode(cluster, cli);
                }
                checkSharedFaults(cluster);
            }
        }
    }

    private void checkSlowFirstNode(ServerCluster cluster, InProcessCli cli) throws Exception {
        ServerProcess node = cluster.servers().get(0);
        String cause = "the disk of " + node.dataDirectory() + " is stalled";
        disks.get(0).delaySyncs(Duration.ofSeconds(3));

        eventually(() -> assertThat(node.rest("").get("/readyz").body()).contains(cause));
        eventually(() -> assertThat(cluster.leader()).isNotSameAs(node));
        eventually(() -> assertThat(cli.refused("", "cluster", "doctor")).contains(cause));
        await().during(Duration.ofSeconds(15)).atMost(TIMEOUT).until(() -> node.probe("/readyz", "") == null);

        disks.get(0).delaySyncs(Duration.ZERO);
        node.awaitReady(TIMEOUT);
    }

    private void checkSharedFaults(ServerCluster cluster) throws Exception {
        ServerProcess node = cluster.leader();
        int logged = Files.readString(node.log()).length();
        for (FaultLibrary.Controls disk : disks) disk.stall(true);
        eventually(
                () -> assertThat(Files.readString(node.log()).substring(logged)).contains("event=node-stalled"));
        await().during(Duration.ofSeconds(10)).atMost(TIMEOUT).until(() -> startApplication(node, cluster.token()));
        assertThat(Files.readString(node.log()).substring(logged)).doesNotContain("event=clients-refused");
        for (FaultLibrary.Controls disk : disks) disk.stall(false);

        for (ServerProcess each : cluster.servers()) each.stop();
        node.start();
        assertThat(startApplication(node, cluster.token()))
                .as("a start without a majority")
                .isTrue();
    }

    /** Returns whether an application without an offline cache gets its values. */
    private static boolean startApplication(ServerProcess node, String token) {
        try (AttuneClient client = connect(node, token)) {
            return client.optional()
                            .config(InstanceSpec.of("orders-1", "prod", "orders"))
                            .getInt("size", 0)
                    == 1;
        }
    }

    private static AttuneClient connect(ServerProcess node, String token) {
        return AttuneClient.builder()
                .endpoints(node.endpoint())
                .token(token)
                .snapshotDirectory(null)
                .startTimeout(TIMEOUT)
                .build();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
