package dev.attune.bench;

import dev.attune.bench.EverydayJobList.Job;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.rest.RestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * Times each everyday job on a node of its own, at the usual size and at ten times that. Runs in the checkout.
 *
 * <pre>EverydayJobs [ROUNDS [BUILD]]</pre>
 */
public final class EverydayJobs {
    private static final String ALLOCATED = "attune_heap_allocated_bytes_total";
    private static final String HEADER =
            "| job | through | ms | ms, ten times | ratio | node's MB | MB, ten times | ratio | CPU ÷ an empty JVM |\n|---|---|"
                    + "---:|".repeat(7);
    private static final Cost FAILED = new Cost(Double.NaN, Double.NaN, Double.NaN);

    private record Cost(double millis, double megabytes, double childCpuSeconds) {}

    private EverydayJobs() {}

    /** Prints a table of the median times and the least allocations. The CPU time is the mean at the usual size. Exits with code 1 if a job failed. */
    public static void main(String[] arguments) throws Exception {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        Path launcher = Contender.Attune.findLauncher(Path.of(arguments.length > 1 ? arguments[1] : ""))
                .toAbsolutePath();
        Path work = Files.createTempDirectory("attune-bench");
        var attune = Contender.Attune.launched("attune", launcher, List.of(), work);
        Map<String, List<Cost>> rows = new LinkedHashMap<>();
        try (ContenderCluster node = ContenderCluster.start(attune, 1, work)) {
            for (int scale : new int[] {1, 10})
                try (var site = new EverydaySite(launcher, node.endpoints().getFirst(), attune.token(), work, scale)) {
                    for (Job job : new EverydayJobList(site).list())
                        rows.computeIfAbsent(job.name() + " | " + job.through(), _ -> new ArrayList<>())
                                .add(tryMeasure(job, rounds * job.repeats(), site.rest()));
                }
        } finally {
            FileTrees.delete(work);
        }
        print(rows);
        if (rows.values().stream().anyMatch(costs -> costs.contains(FAILED))) System.exit(1);
    }

    private static Cost tryMeasure(Job job, int runs, RestClient node) throws Exception {
        try {
            return measure(job, runs, node);
        } catch (IOException | ExecutionException | RuntimeException | AssertionError e) {
            System.err.println("FAILED: " + CellRunner.describe(e));
            return FAILED;
        }
    }

    /** Discards as many runs as it counts for a quick job, and one for a process. */
    private static Cost measure(Job job, int runs, RestClient node) throws Exception {
        System.err.println(job.name() + ", " + job.through());
        ProcessStats self = new ProcessStats("self");
        List<Double> millis = new ArrayList<>();
        List<Double> megabytes = new ArrayList<>();
        double cpu = 0;
        for (int run = job.repeats() > 1 ? -runs : -1; run < runs; run++) {
            job.prepare().run();
            // Reading the counter allocates too.
            double first = node.metric(ALLOCATED);
            double bytes = 2 * node.metric(ALLOCATED) - first;
            double cpuBefore = self.childProcessorSeconds();
            long start = System.nanoTime();
            job.timed().run();
            if (run < 0) continue;
            millis.add((System.nanoTime() - start) / 1e6);
            cpu += self.childProcessorSeconds() - cpuBefore;
            megabytes.add(Math.max(0.1, (node.metric(ALLOCATED) - bytes) / 1e6));
        }
        // The counter includes the node's background work, such as its scans of new files, which only ever adds to a
        // run.
        return new Cost(RoundStatistics.of(millis).median(), Collections.min(megabytes), cpu / runs);
    }

    private static void print(Map<String, List<Cost>> rows) {
        double emptyJvm = rows.values().iterator().next().getFirst().childCpuSeconds();
        System.out.println(HEADER);
        rows.forEach((name, costs) -> {
            Cost usual = costs.getFirst();
            Cost large = costs.getLast();
            String cells = String.format(
                    Locale.ROOT,
                    "%s | %s | %.1f",
                    compare(usual.millis(), large.millis()),
                    compare(usual.megabytes(), large.megabytes()),
                    usual.childCpuSeconds() / emptyJvm);
            System.out.println("| " + name + " | " + cells + " |");
        });
    }

    private static String compare(double usual, double large) {
        return String.format(Locale.ROOT, "%.1f | %.1f | %.1f", usual, large, large / usual);
    }
}
