package dev.attune.bench;

import dev.attune.client.session.Connector;
import dev.attune.client.session.WebSocketConnector;
import dev.attune.harness.node.ServerProcess;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Measures releases and memory with {@link SimulatedInstances} that are spread over three voters and two read replicas. */
final class LargeFleetLoad {
    private static final int SMALL_FLEET = 1_000;
    private static final String SMALL = "small";
    private static final String LARGE = "large";

    private final LaunchedCluster cluster;
    private final RoundTable results;
    private final int perConnection;
    private final Connector connector;
    private final Queue<SimulatedInstances> sessions = new ConcurrentLinkedQueue<>();

    LargeFleetLoad(LaunchedCluster cluster, RoundTable results, int perConnection) throws Exception {
        this.cluster = cluster;
        this.results = results;
        this.perConnection = perConnection;
        cluster.startVoters(3);
        for (String id : List.of("r1", "r2")) cluster.startReplica(id);
        connector = new WebSocketConnector(cluster.token(), LaunchedCluster.TIMEOUT, null);
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> sessions.forEach(SimulatedInstances::ping), 15, 15, TimeUnit.SECONDS);
        cluster.publish(SMALL, 0);
        cluster.publish(LARGE, 0);
        connect(SMALL, 0, SMALL_FLEET);
    }

    private void connect(String application, int first, int count) throws Exception {
        List<ServerProcess> nodes = cluster.nodes();
        int size = Math.max(1, Math.min(perConnection, count / nodes.size()));
        for (int done = 0; done < count; done += size) {
            SimulatedInstances session = new SimulatedInstances();
            session.connect(
                    connector,
                    nodes.get(done / size % nodes.size()).endpoint(),
                    application,
                    first + done,
                    Math.min(size, count - done));
            sessions.add(session);
        }
        cluster.awaitApplied(application, 1, first + count);
    }

    void measureReleases(int instances) throws Exception {
        long start = System.nanoTime();
        connect(LARGE, 0, instances);
        results.add("seconds to connect all instances at once, one run", (System.nanoTime() - start) / 1e9);
        awaitSummaries(instances);
        for (int round = 1; round <= results.rounds(); round++) {
            double small = release(SMALL, SMALL_FLEET, round);
            results.add("log bytes, large fleet / small fleet", release(LARGE, instances, round) / small);
        }
    }

    /** Returns the bytes that the release and the reports about it added to the log. */
    private double release(String application, int instances, int value) throws Exception {
        sessions.forEach(SimulatedInstances::requireOpen);
        double before = cluster.api().metric("attune_log_applied_bytes_total");
        long start = System.nanoTime();
        cluster.awaitApplied(application, cluster.publish(application, value), instances);
        results.add("seconds until known to be applied by " + instances, (System.nanoTime() - start) / 1e9);
        awaitSummaries(instances);
        double bytes = cluster.api().metric("attune_log_applied_bytes_total") - before;
        results.add("log bytes with " + instances, bytes);
        return bytes;
    }

    /** A node delays its summary by a second for every 4,000 instances. */
    private void awaitSummaries(int instances) throws InterruptedException {
        Thread.sleep(2_000L + instances / cluster.nodes().size() / 4);
    }
}
