package dev.attune.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Lets each caller write its own file in a closed loop, with checked and immediate writes in alternating periods. */
final class WriteThroughput {
    private static final Duration PERIOD = Duration.ofSeconds(4);
    private static final int WARM_UP_ROUNDS = 3;

    private final LaunchedCluster cluster;
    private final RoundTable results;
    private final int callers;
    private final AtomicLong value = new AtomicLong();

    WriteThroughput(LaunchedCluster cluster, RoundTable results, int callers) {
        this.cluster = cluster;
        this.results = results;
        this.callers = callers;
    }

    private record Period(double writesPerSecond, double entriesPerWrite) {}

    void measure() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(callers);
        try {
            for (int round = -WARM_UP_ROUNDS; round < results.rounds(); round++) {
                Period checked = run(threads, "checked");
                Period immediate = run(threads, "immediate");
                if (round < 0) continue;
                results.add("checked writes per second", checked.writesPerSecond);
                results.add("immediate writes per second", immediate.writesPerSecond);
                results.add("checked / immediate", checked.writesPerSecond / immediate.writesPerSecond);
                results.add(
                        "further log entries of a checked write", checked.entriesPerWrite - immediate.entriesPerWrite);
            }
        } finally {
            threads.shutdown();
        }
    }

    private Period run(ExecutorService threads, String strategy) throws Exception {
        double entriesBefore = countEntries();
        long valueBefore = value.get();
        long start = System.nanoTime();
        List<Callable<Boolean>> loops = IntStream.range(0, callers)
                .<Callable<Boolean>>mapToObj(caller -> () -> {
                    while (System.nanoTime() - start < PERIOD.toNanos()) write(caller, strategy);
                    return true;
                })
                .toList();
        for (Future<Boolean> each : threads.invokeAll(loops)) each.get();
        double seconds = (System.nanoTime() - start) / 1e9;
        long writes = value.get() - valueBefore;
        Period period = new Period(writes / seconds, (countEntries() - entriesBefore) / writes);
        // The instances catch up with the immediate writes before the next period.
        write(0, "checked");
        return period;
    }

    private void write(int caller, String strategy) throws IOException, InterruptedException {
        String path = LaunchedCluster.API + "/apps/fleet/files/f" + caller + ".yaml?strategy=" + strategy;
        int status = cluster.api()
                .send("PUT", path, "k" + caller + ": " + value.incrementAndGet() + "\n")
                .statusCode();
        if (status != 201) throw new IOException(path + " returned " + status);
    }

    private double countEntries() throws IOException, InterruptedException {
        return cluster.api().metric("attune_log_applied_index");
    }
}
