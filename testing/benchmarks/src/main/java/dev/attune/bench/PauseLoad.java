package dev.attune.bench;

import dev.attune.harness.node.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Measures how long the JVM stops a node under load, by the safepoint log, and counts the elections that result. */
final class PauseLoad {
    private static final Pattern PAUSE = Pattern.compile("Safepoint .* Total: ([0-9]+) ns");
    private static final int CALLERS = 64;
    private static final int INSTANCES_PER_APPLICATION = 5;

    private final LaunchedCluster cluster;
    private final RoundTable results;

    PauseLoad(LaunchedCluster cluster, RoundTable results) {
        this.cluster = cluster;
        this.results = results;
    }

    void underWrites(int nodes, double cores, Duration duration) throws Exception {
        long firstTerm = start(nodes, cores);
        try (Peer peer = new AttunePeer(
                cluster.nodes().stream().map(ServerProcess::endpoint).toList(), cluster.token())) {
            double unused = ClosedLoopLoad.files(peer, ClosedLoopLoad.WRITE_KEYS);
            List<Double> millis =
                    ClosedLoopLoad.time(CALLERS, (int) duration.toSeconds(), ClosedLoopLoad.release(peer));
            results.add("files published per second", (double) millis.size() / (double) duration.toSeconds());
            results.add("slowest call (ms)", Collections.max(millis));
        }
        report(firstTerm);
    }

    void underMetrics(int nodes, double cores, Duration duration, int instances) throws Exception {
        long firstTerm = start(nodes, cores);
        int applications = instances / INSTANCES_PER_APPLICATION;
        for (int app = 0; app < applications; app++) cluster.publish("app" + app, 0);
        try (SpringFleet fleet = new SpringFleet()) {
            fleet.start(cluster.buildClient(cluster.nodes()), applications, INSTANCES_PER_APPLICATION);
            Thread.sleep(duration.toMillis());
            report(firstTerm);
        }
    }

    /** Returns the term of the first leader. */
    private long start(int nodes, double cores) throws Exception {
        cluster.startLimitedVoters(nodes, cores, node -> "-Xlog:safepoint:file=" + findLog(node) + "::filecount=0");
        return readTerm();
    }

    private void report(long firstTerm) throws IOException, InterruptedException {
        long longestNanos = 0;
        for (ServerProcess node : cluster.nodes())
            longestNanos = Math.max(
                    longestNanos,
                    PAUSE.matcher(Files.readString(findLog(node)))
                            .results()
                            .mapToLong(each -> Long.parseLong(each.group(1)))
                            .max()
                            .orElseThrow());
        results.add("longest pause of a node (ms)", longestNanos / 1e6);
        results.add("elections after the first", (double) (readTerm() - firstTerm));
    }

    private long readTerm() throws IOException, InterruptedException {
        return (long) cluster.api().metric("attune_log_term");
    }

    private static Path findLog(ServerProcess node) {
        return node.log().resolveSibling("safepoints.log");
    }
}
