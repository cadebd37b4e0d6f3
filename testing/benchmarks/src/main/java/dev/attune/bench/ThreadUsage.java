package dev.attune.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The counters of each thread of some processes at one moment. {@code /proc} drops the counters of a thread that has exited, so a difference
 * omits the threads that exited between the two moments.
 *
 * @param processTicks the CPU time of the processes, which includes exited threads
 */
record ThreadUsage(Map<Path, Counters> threads, long processTicks) {
    record Counters(boolean isCompiler, long cpuTicks, long contextSwitches) {}

    static ThreadUsage read(List<ProcessStats> processes) throws IOException {
        Map<Path, Counters> threads = new HashMap<>();
        long processTicks = 0;
        for (ProcessStats process : processes) {
            Path folder = Path.of("/proc", process.pid());
            processTicks += ProcessStats.readTicks(folder, ProcessStats.OWN_TIME);
            try (DirectoryStream<Path> tasks = Files.newDirectoryStream(folder.resolve("task"))) {
                for (Path task : tasks) {
                    try {
                        threads.put(task, readThread(task));
                    } catch (IOException e) {
                        if (Files.exists(task)) throw e;
                    }
                }
            }
        }
        return new ThreadUsage(threads, processTicks);
    }

    private static Counters readThread(Path task) throws IOException {
        List<String> status = Files.readAllLines(task.resolve("status"));
        // One line has the voluntary switches, and another the others.
        long switches = status.stream()
                .filter(line -> line.contains("ctxt_switches:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .sum();
        return new Counters(
                status.getFirst().contains(" CompilerThre"),
                ProcessStats.readTicks(task, ProcessStats.OWN_TIME),
                switches);
    }

    long countContextSwitchesSince(ThreadUsage earlier) {
        return sumSince(earlier, Counters::contextSwitches);
    }

    /** Returns the JIT compilers' share of the CPU time since then, from 0 to 1. */
    double findCompilerShareSince(ThreadUsage earlier) {
        return (double) sumSince(earlier, thread -> thread.isCompiler() ? thread.cpuTicks() : 0)
                / Math.max(1, processTicks - earlier.processTicks);
    }

    private long sumSince(ThreadUsage earlier, ToLongFunction<Counters> counter) {
        long sum = 0;
        for (Map.Entry<Path, Counters> thread : threads.entrySet()) {
            Counters before = earlier.threads.get(thread.getKey());
            sum += counter.applyAsLong(thread.getValue()) - (before == null ? 0 : counter.applyAsLong(before));
        }
        return sum;
    }
}
