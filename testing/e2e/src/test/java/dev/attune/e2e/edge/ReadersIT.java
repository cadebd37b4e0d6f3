package dev.attune.e2e.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A program's reads while the nodes it follows are killed and paused. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@OnlyInLongRun
final class ReadersIT {
    private static final int READERS = 4;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private final AtomicLong reads = new AtomicLong();

    private final ConcurrentLinkedQueue<String> troubles = new ConcurrentLinkedQueue<>();
    private volatile boolean stop;

    private void readOn(Config config) {
        long revision = 0;
        while (!stop) {

            try {
                var snapshot = config.snapshot();
                String greeting = config.getString("greeting", "missing");
                if (greeting.equals("missing")) troubles.add("value gone at revision " + config.revision());
                if (snapshot.revision() < revision) troubles.add(snapshot.revision() + " after " + revision);
                revision = snapshot.revision();
            } catch (RuntimeException e) {
                troubles.add(e.toString());
            }

            reads.incrementAndGet();
            LockSupport.parkNanos(200_000);
        }
    }

    @Test
    @DisplayName("S1, S3: readers never fail, never block and never go back while nodes are killed and paused")
    void readers_goOnWhateverHappensToTheNodes() throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(3, directory)) {
            cluster.start();
            Coordinate file = new Coordinate("prod", "orders", Coordinate.DEFAULT_CLUSTER, "application.properties");
            try (AttuneClient client = AttuneClient.builder()
                    .endpoints(cluster.endpoints())
                    .token(cluster.token())
                    .snapshotDirectory(directory.resolve("copies"))
                    .startTimeout(Duration.ofMinutes(1))
                    .callTimeout(Duration.ofSeconds(30))
                    .build()) {
                client.files().publish(file, Bytes.utf8("greeting=0\n"), "").get(30, TimeUnit.SECONDS);
                try (Config config = client.config(InstanceSpec.of("orders-1", "prod", "orders"))) {
                    List<Thread> readers = new ArrayList<>();
                    for (int i = 0; i < READERS; i++) {
                        Thread reader = new Thread(() -> readOn(config), "reader-" + i);
                        reader.start();
                        readers.add(reader);
                    }
                    try {
                        disturb(cluster, client, file, config);
                    } finally {
                        stop = true;
                        for (Thread reader : readers) reader.join(10_000);
                    }
                }
            }
        }

        assertThat(troubles).isEmpty();
    }

    private void disturb(ServerCluster cluster, AttuneClient client, Coordinate file, Config config) throws Exception {
        ServerProcess leader = cluster.leader();
        leader.kill();
        change(client, file, config, "1");
        leader.start();
        leader.awaitReady(Duration.ofMinutes(2));

        ServerProcess paused = cluster.leader();
        paused.pause();
        change(client, file, config, "2");
        paused.resume();

        // A read that asked a node would block here, as the connections stay open.
        for (ServerProcess each : cluster.servers()) each.pause();
        awaitReadsFromMemory();

        for (ServerProcess each : cluster.servers()) each.kill();
        awaitReadsFromMemory();
        assertThat(config.getString("greeting", "missing")).isEqualTo("2");
        for (ServerProcess each : cluster.servers()) each.start();
        cluster.awaitReady();
        change(client, file, config, "3");
    }

    /** Waits for 10,000 more reads while no node can respond. */
    private void awaitReadsFromMemory() {
        long target = reads.get() + 10_000;
        await("reads go on").atMost(Duration.ofMinutes(1)).until(() -> reads.get() >= target);
    }

    /** Publishes a value and waits until the readers have it. */
    private static void change(AttuneClient client, Coordinate file, Config config, String value) throws Exception {
        client.files().publish(file, Bytes.utf8("greeting=" + value + "\n"), "").get(40, TimeUnit.SECONDS);
        await("greeting=" + value)
                .atMost(Duration.ofMinutes(1))
                .until(() -> config.getString("greeting", "").equals(value));
    }
}
