package dev.attune.bench;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;

/**
 * Loads a server until its JIT compilers and those of this process are quiet. Throughput is no sign of that: it can stay flat for a minute
 * while the compilers take a third of the CPU.
 */
final class WarmUp {
    private static final int INTERVAL_SECONDS = 4;
    private static final int QUIET_INTERVALS = 2;
    // Of the CPU time of a process.
    private static final double QUIET_SHARE = 0.03;
    private static final List<ProcessStats> GENERATOR = List.of(new ProcessStats("self"));

    private WarmUp() {}

    /** Returns whether the compilers became quiet within {@code secondsMax}. */
    static boolean run(List<ProcessStats> servers, int callers, int secondsMax, ClosedLoopLoad.Call call)
            throws IOException, InterruptedException, ExecutionException {
        int quiet = 0;
        for (int left = secondsMax; left > 0 && quiet < QUIET_INTERVALS; left -= INTERVAL_SECONDS) {
            ThreadUsage serverBefore = ThreadUsage.read(servers);
            ThreadUsage generatorBefore = ThreadUsage.read(GENERATOR);
            double rate = ClosedLoopLoad.rate(callers, Math.min(left, INTERVAL_SECONDS), call);
            double server = ThreadUsage.read(servers).findCompilerShareSince(serverBefore);
            double generator = ThreadUsage.read(GENERATOR).findCompilerShareSince(generatorBefore);
            System.err.printf(
                    Locale.ROOT,
                    "  warm-up: %.0f/s, compilers: %.0f%% of the server, %.0f%% of the load generator%n",
                    rate,
                    100 * server,
                    100 * generator);
            quiet = Math.max(server, generator) < QUIET_SHARE ? quiet + 1 : 0;
        }
        return quiet == QUIET_INTERVALS;
    }
}
