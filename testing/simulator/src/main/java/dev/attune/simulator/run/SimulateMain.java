package dev.attune.simulator.run;

import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.world.SeedResult;
import java.io.BufferedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code attune simulate}: many seeds, or one of them again. Ends with 1 when an invariant was broken. */
@Command(
        name = "attune simulate",
        mixinStandardHelpOptions = true,
        abbreviateSynopsis = true,
        description = {
            "Test a whole cluster in simulated time: crashes, lost messages, damaged disks.",
            "Each seed is one run. The same seed gives the same run on every machine."
        })
public final class SimulateMain implements Callable<Integer> {
    private static final long REDRAW_MILLIS = 200;

    @Option(
            names = "--engine",
            hidden = true,
            defaultValue = "paxos",
            description = "Consensus engine; paxos is the only one.")
    String engine = "paxos";

    @Option(
            names = "--world",
            paramLabel = "WHAT",
            defaultValue = "cluster",
            description = "What to test: cluster, rollouts, writes or deployments (default: ${DEFAULT-VALUE}).")
    String world = "cluster";

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of runs (default: ${DEFAULT-VALUE}).")
    long seeds;

    @Option(
            names = "--first",
            paramLabel = "SEED",
            defaultValue = "1",
            description = "The seed of the first run (default: ${DEFAULT-VALUE}).")
    long first;

    @Option(names = "--seed", paramLabel = "SEED", description = "Repeat this one run and print the hash of its trace.")
    @Nullable Long seed;

    @Option(names = "--trace", description = "With --seed: print everything that happens.")
    boolean trace;

    @Option(names = "--threads", paramLabel = "N", description = "Runs at the same time (default: one per processor).")
    int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--violations",
            paramLabel = "N",
            defaultValue = "10",
            description = "Stop after N failed runs (default: ${DEFAULT-VALUE}).")
    int violations;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "Output format: text or json (default: ${DEFAULT-VALUE}).")
    String output = "text";

    private final PrintStream out;
    private final PrintStream err;
    private final boolean interactive;

    SimulateMain(PrintStream out, PrintStream err, boolean interactive) {
        this.out = out;
        this.err = err;
        this.interactive = interactive;
    }

    /** Runs the command and ends the process. */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(new BufferedOutputStream(System.out, 1 << 16), false, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        int exit = new CommandLine(new SimulateMain(out, err, Boolean.getBoolean("attune.interactive")))
                .execute(arguments);
        out.flush();
        System.exit(exit);
    }

    @Override
    public Integer call() throws InterruptedException {
        require(engine.equals("paxos"), "--engine", engine, "paxos");
        require(
                List.of("cluster", "rollouts", "writes", "deployments").contains(world),
                "--world",
                world,
                "cluster, rollouts, writes or deployments");
        require(output.equals("text") || output.equals("json"), "--output", output, "text or json");
        require(seeds >= 1, "--seeds", String.valueOf(seeds), ">= 1");
        require(threads >= 1, "--threads", String.valueOf(threads), ">= 1");
        return seed == null ? campaign() : one(seed);
    }

    private SimulatedWorld simulated() {
        return SimulatedWorld.valueOf(world.toUpperCase(Locale.ROOT));
    }

    private void require(boolean holds, String option, String value, String expected) {
        if (!holds)
            throw new CommandLine.ParameterException(
                    new CommandLine(this), option + ": " + value + " (expected: " + expected + ")");
    }

    private int one(long chosen) {
        SeedResult result = simulated().run(chosen, trace ? out::println : null);
        if (output.equals("json")) {
            out.println(Report.json(result));
        } else {
            BrokenInvariant failure = result.failure();
            out.printf(
                    Locale.ROOT,
                    "seed %d: %s; %,d events, %,d %s %s, trace %s%n",
                    chosen,
                    failure == null ? "passed" : failure.getMessage(),
                    result.figures().events(),
                    result.figures().answered(),
                    simulated().things(),
                    simulated().done(),
                    Report.hash(result));
        }
        return result.passed() ? 0 : 1;
    }

    private int campaign() throws InterruptedException {
        SeedSummary summary = new SeedSummary();
        SeedRunner campaign = new SeedRunner(this::runAndReport, threads, violations);
        long begun = System.nanoTime();
        Thread bar = new Thread(() -> draw(summary, begun), "progress");
        bar.setDaemon(true);
        if (interactive) bar.start();
        campaign.run(first, seeds, summary);
        bar.interrupt();
        bar.join();
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (output.equals("json")) out.println(Report.json(summary, seconds));
        else out.print(Report.text(summary, seconds, simulated()));
        return summary.failures().isEmpty() ? 0 : 1;
    }

    /** Prints a failure at once, because a long run may be interrupted. */
    private SeedResult runAndReport(long each) {
        SeedResult result = simulated().run(each, null);
        if (!result.passed()) {
            err.print((interactive ? "\r\u001B[K" : "") + Report.failure(result, simulated()));
            err.flush();
        }
        return result;
    }

    private void draw(SeedSummary summary, long begun) {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(REDRAW_MILLIS);
                double rate = summary.seeds() / ((System.nanoTime() - begun) / 1e9);
                int share = (int) (20 * summary.seeds() / seeds);
                err.printf(
                        Locale.ROOT,
                        "\r\u001B[K[%s%s] %,d of %,d seeds, %.0f per second, %d violations",
                        "#".repeat(share),
                        " ".repeat(20 - share),
                        summary.seeds(),
                        seeds,
                        rate,
                        summary.failures().size());
                err.flush();
            }
        } catch (InterruptedException e) {
            err.print("\r\u001B[K");
            err.flush();
        }
    }
}
