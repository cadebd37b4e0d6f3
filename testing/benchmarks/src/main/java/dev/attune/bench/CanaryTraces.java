package dev.attune.bench;

import dev.attune.model.rollout.Judgement;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Counts the harmless writes that the canary stage of a protected environment rolls back on recorded traffic, in virtual time. */
@Command(
        name = "CanaryTraces",
        mixinStandardHelpOptions = true,
        footer =
                "%nThe files have requests, in the format of BakeTraces. If a sixth field names their client, they all go to one instance.")
public final class CanaryTraces implements Callable<Integer> {
    // The previous write has usually ended by then. Otherwise this one is left out.
    private static final int EVERY_MINUTES_MIN = 4;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "1..*", paramLabel = "FILE")
    private List<Path> files = List.of();

    @Option(names = "--every", description = "The minutes between writes. Default: ${DEFAULT-VALUE}")
    private int everyMinutes = EVERY_MINUTES_MIN;

    @Option(names = "--instances", description = "The instances that share the requests. Default: ${DEFAULT-VALUE}")
    private int instances = 3;

    @Option(names = "--seed", description = "Chooses the instance of each request. Default: ${DEFAULT-VALUE}")
    private long seed = 1;

    @Option(names = "--reasons", description = "Prints the second and the reason of each rollback on stderr.")
    private boolean reasons;

    /** Prints a table. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CanaryTraces()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (everyMinutes < EVERY_MINUTES_MIN)
            throw new ParameterException(spec.commandLine(), "--every must be at least " + EVERY_MINUTES_MIN);
        if (instances < 2) throw new ParameterException(spec.commandLine(), "--instances must be at least 2");
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                "| trace | writes | no stage | passed | not judged | rolled back | failed a test | median wait | longest wait |");
        out.println("|---|---:|---:|---:|---:|---:|---:|---:|---:|");
        for (Path file : files) out.println("| " + file.getFileName() + " | " + measure(file) + " |");
        return 0;
    }

    private String measure(Path file) {
        RecordedTrace trace = RecordedTrace.readArgument(spec.commandLine(), file);
        if (!trace.hasRequests()) throw new ParameterException(spec.commandLine(), file + ": expected requests");
        SplittableRandom random = new SplittableRandom(seed);
        ReplayedFleet fleet = new ReplayedFleet(trace, instances, trace.firstStep(), random);
        List<ReplayedFleet.Ending> endings = new ArrayList<>();
        int writes = 0;
        for (long step = trace.firstStep(); step <= trace.lastStep(); step++) {
            if (!trace.hasWrite(step, everyMinutes) || step < fleet.step()) continue;
            writes++;
            if (step - fleet.step() > ReplayedFleet.HISTORY_STEPS)
                fleet = new ReplayedFleet(trace, instances, step - ReplayedFleet.HISTORY_STEPS, random);
            fleet.advanceTo(step);
            if (!fleet.allowsStage()) continue;
            ReplayedFleet.Ending ending = fleet.runWrite();
            endings.add(ending);
            if (reasons && !ending.isReleased())
                spec.commandLine()
                        .getErr()
                        .println(file.getFileName() + " " + step * RecordedTrace.STEP_SECONDS + ": "
                                + ending.decision().reason());
        }
        return describe(writes, endings);
    }

    private static String describe(int writes, List<ReplayedFleet.Ending> endings) {
        long[] seconds = endings.stream()
                .mapToLong(ReplayedFleet.Ending::seconds)
                .sorted()
                .toArray();
        long failed = endings.stream().filter(each -> !each.isReleased()).count();
        return String.format(
                Locale.ROOT,
                "%d | %d | %d | %d | %d (%.2f%%) | %d | %s",
                writes,
                writes - endings.size(),
                count(endings, Judgement.PASSED),
                count(endings, Judgement.NOT_JUDGED),
                failed,
                100.0 * failed / Math.max(1, endings.size()),
                endings.stream().filter(ReplayedFleet.Ending::hasFailedATest).count(),
                seconds.length == 0
                        ? " | "
                        : seconds[seconds.length / 2] + " s | " + seconds[seconds.length - 1] + " s");
    }

    private static long count(List<ReplayedFleet.Ending> endings, Judgement result) {
        return endings.stream()
                .filter(each -> each.decision().result() == result)
                .count();
    }
}
