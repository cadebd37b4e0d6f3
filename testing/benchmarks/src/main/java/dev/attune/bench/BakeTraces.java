package dev.attune.bench;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
import dev.attune.signals.series.Steps;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Counts the false alarms of the bake time on recorded traffic, in virtual time. No write affects the result of another. */
@Command(
        name = "BakeTraces",
        mixinStandardHelpOptions = true,
        footer = "%nA file has either requests or error lines, with tabs between the fields:%n"
                + "  SECOND ROUTE STATUS DURATION_IN_SECONDS [COUNT]%n"
                + "  SECOND ERROR_TEMPLATE%n"
                + "The status 499 stands for a request that its client abandoned.%n"
                + "Requests that match no route have the route '" + Period.UNMATCHED + "'.")
public final class BakeTraces implements Callable<Integer> {
    private static final long WRITE = 1;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "1..*", paramLabel = "FILE")
    private List<Path> files = List.of();

    @Option(names = "--every", description = "The minutes between writes. Default: ${DEFAULT-VALUE}")
    private int everyMinutes = 1;

    /** Prints a table. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BakeTraces()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (everyMinutes < 1) throw new ParameterException(spec.commandLine(), "--every must be at least 1");
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                "| trace | writes | reported | undone | not judged | reports by kind | all 5xx: found | in an incident |");
        out.println("|---|---:|---:|---:|---:|---|---:|---:|");
        for (Path file : files)
            out.println("| " + file.getFileName() + " | "
                    + measure(RecordedTrace.readArgument(spec.commandLine(), file)) + " |");
        return 0;
    }

    private String measure(RecordedTrace trace) {
        // A finding takes its period out of later references, so these come from a log that is never checked.
        TrafficLog references = new TrafficLog(Steps.DEFAULT, trace.firstStep());
        TrafficLog checked = new TrafficLog(Steps.DEFAULT, trace.firstStep());
        List<Trial> running = new ArrayList<>();
        Tally harmless = new Tally();
        Tally failing = new Tally();
        for (long step = trace.firstStep(); step <= trace.lastStep(); step++) {
            if (trace.hasWrite(step, everyMinutes)) {
                running.add(new Trial(references));
                if (trace.hasRequests()) failing.add(failAllRequests(trace, references));
            }
            trace.feed(references, UnaryOperator.identity());
            trace.feed(checked, UnaryOperator.identity());
            for (Iterator<Trial> trials = running.iterator(); trials.hasNext(); ) {
                Trial each = trials.next();
                if (!each.check(checked)) continue;
                harmless.add(each);
                trials.remove();
            }
        }
        return harmless.describe() + " | " + failing.toShare(failing.reported) + " | "
                + harmless.toShare(harmless.repairs);
    }

    private static Trial failAllRequests(RecordedTrace trace, TrafficLog references) {
        Trial trial = new Trial(references);
        TrafficLog log = new TrafficLog(Steps.DEFAULT, references.step());
        do trace.feed(log, each -> Work.of(WorkOutcome.FAILED, each.all(), 0));
        while (!trial.check(log));
        return trial;
    }

    /** One write, with a bake time of its own. */
    private static final class Trial {
        private final Bake bake;
        private final long endStep;
        private final boolean isRepair;
        private boolean isUndone;
        private Optional<Harm> harm = Optional.empty();

        Trial(TrafficLog references) {
            long step = references.step();
            bake = new Bake(references, step, null);
            bake.takeEffect(references, WRITE, step, Bake.DEFAULT_STEPS, false);
            endStep = step + Bake.DEFAULT_STEPS + 1;
            isRepair = !bake.listRepairs().isEmpty();
        }

        /** Evaluates the step that has finished, and returns whether the result is final. */
        boolean check(TrafficLog log) {
            bake.check(log, Bake.Deaths.NONE);
            harm = bake.finding().map(Bake.Finding::harm).or(() -> harm);
            isUndone = bake.chooseUndo().write().isPresent();
            // Other harm may still cause an undo. Recovery from a new error would make it new again for the other
            // trials.
            return log.step() >= endStep
                    || isUndone
                    || harm.filter(each -> each.sure() || each.symptom() == Symptom.NEW_ERROR)
                            .isPresent();
        }
    }

    /** The results of finished trials. */
    private static final class Tally {
        private final Map<Symptom, Integer> kinds = new EnumMap<>(Symptom.class);
        private int writes;
        private int reported;
        private int undone;
        private int repairs;
        private int notJudged;

        void add(Trial trial) {
            writes++;
            if (trial.isUndone) undone++;
            if (trial.isRepair) repairs++;
            trial.harm.ifPresent(harm -> {
                reported++;
                kinds.merge(harm.symptom(), 1, Integer::sum);
            });
            if (trial.bake.takeVerdicts().values().stream()
                    .anyMatch(each -> each.result() == BakeVerdict.Result.NOT_JUDGED)) notJudged++;
        }

        String describe() {
            String byKind = kinds.entrySet().stream()
                    .map(each -> each.getKey().name().toLowerCase(Locale.ROOT) + " " + each.getValue())
                    .collect(Collectors.joining(", "));
            return String.join(
                    " | ", Integer.toString(writes), toShare(reported), toShare(undone), toShare(notJudged), byKind);
        }

        String toShare(int count) {
            return writes == 0 ? "" : String.format(Locale.ROOT, "%.2f%%", 100.0 * count / writes);
        }
    }
}
