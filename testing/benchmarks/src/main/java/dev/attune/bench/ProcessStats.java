package dev.attune.bench;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.SystemCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process of this machine as Linux tells of it.
 *
 * @param pid its number
 */
record ProcessStats(String pid) {
    private static final double TICKS_PER_SECOND = 100;
    // Fields of the file "stat", counted from the one after the name.
    static final int OWN_TIME = 11;
    private static final int CHILD_TIME = 13;

    /** Processor time since its start, of all cores, in seconds. */
    double processorSeconds() throws IOException {
        return readTicks(Path.of("/proc", pid), OWN_TIME) / TICKS_PER_SECOND;
    }

    /** Returns the CPU time of its child processes that have exited, in seconds. */
    double childProcessorSeconds() throws IOException {
        return readTicks(Path.of("/proc", pid), CHILD_TIME) / TICKS_PER_SECOND;
    }

    /** Returns the sum of the user time in this field and the system time in the next. */
    static long readTicks(Path processOrThread, int field) throws IOException {
        String stat = Files.readString(processOrThread.resolve("stat"));
        // The name in parentheses may have spaces in it.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1]);
    }

    long residentBytes() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", pid, "status")))
            if (line.startsWith("VmRSS:")) return 1024 * Long.parseLong(line.replaceAll("[^0-9]", ""));
        throw new IOException("no VmRSS of " + pid);
    }

    /** How many files and sockets it has open. */
    int descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc", pid, "fd"))) {
            return (int) open.count();
        }
    }

    /** Makes the JVM collect its garbage. */
    void collect() throws IOException, InterruptedException {
        SystemCommands.run(ProcessLauncher.jdkTool("jcmd"), pid, "GC.run");
    }

    /** Returns the size of the JVM's reachable objects, after a full collection. */
    long measureLiveHeapBytes() throws IOException, InterruptedException {
        String histogram = ProcessLauncher.of(List.of(ProcessLauncher.jdkTool("jcmd"), pid, "GC.class_histogram"))
                .runOrFail()
                .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}
