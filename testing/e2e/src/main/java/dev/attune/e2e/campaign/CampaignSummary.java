package dev.attune.e2e.campaign;

import com.google.errorprone.annotations.FormatMethod;
import dev.attune.e2e.campaign.fault.ProcessFaultKind;
import dev.attune.e2e.campaign.load.CallCounter;
import dev.attune.e2e.campaign.load.RecordedHistory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What all rounds came to. Safe for all threads. */
final class CampaignSummary {
    private static final double NANOS = 1e9;

    private final Map<String, Engine> engines = new TreeMap<>();
    private final Map<ProcessFaultKind, Integer> faults = new EnumMap<>(ProcessFaultKind.class);
    private final List<String> violations = new ArrayList<>();
    private final List<Round.Name> broken = new ArrayList<>();

    /** All rounds of one engine. */
    private static final class Engine {
        private final List<Long> seeds = new ArrayList<>();
        private CallCounter.Figures figures = CallCounter.Figures.NONE;
        private RecordedHistory.Verdict verdict = RecordedHistory.Verdict.NONE;
        private int faults;
        private int violations;

        private void add(Round.Judged round) {
            seeds.add(round.name().seed());
            figures = figures.and(round.figures());
            verdict = verdict.and(round.verdict());
            faults += round.faults().values().stream().mapToInt(count -> count).sum();
            violations += round.violations().size();
        }

        private double rate() {
            return figures.calls() * NANOS / Math.max(1, figures.time().toNanos());
        }
    }

    synchronized void add(Round.Judged round) {
        engines.computeIfAbsent(round.name().engine(), name -> new Engine()).add(round);
        round.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
        for (String each : round.violations()) violations.add(round.name() + " " + each);
        if (!round.violations().isEmpty()) broken.add(round.name());
    }

    synchronized boolean isClean() {
        return violations.isEmpty();
    }

    /** The closing report. */
    synchronized String report() {
        StringBuilder text = new StringBuilder();
        engines.forEach((name, engine) -> line(
                text,
                "%n%s: %,d operations on keys at %,.0f a second: %,d answered, %,d changes acknowledged, %,d writes whose"
                        + " end is not known%n  longest time without an acknowledged write: %.1f s%n"
                        + "  %,d events in %,d watches, %,d states of files in programs, %,d releases%n",
                name,
                engine.figures.calls(),
                engine.rate(),
                engine.figures.answered(),
                engine.figures.writes(),
                engine.figures.unknown(),
                engine.figures.longestPause().toNanos() / NANOS,
                engine.verdict.seen().events(),
                engine.verdict.seen().watches(),
                engine.verdict.seen().sightings(),
                engine.verdict.seen().releases()));
        line(text, "%nFaults%n");
        faults.forEach((kind, count) -> line(text, "  %-13s %,6d  %s%n", kind, count, kind.meaning()));
        line(text, "%nEach engine%n");
        engines.forEach((name, engine) -> text.append(row(name, engine)));
        line(text, "%nViolations: %d%n", violations.size());
        for (String each : violations) line(text, "  %s%n", each);
        for (Round.Name each : broken) line(text, "again: --engine %s --seed %d%n", each.engine(), each.seed());
        return text.toString();
    }

    private static String row(String name, Engine engine) {
        long first = engine.seeds.get(0);
        long last = engine.seeds.get(engine.seeds.size() - 1);
        return String.format(
                Locale.ROOT,
                "| %s | %d to %d | %,d | %,.0f | %,d | %,d | %.1f s | %d | %d |%n",
                name,
                first,
                last,
                engine.figures.calls(),
                engine.rate(),
                engine.figures.writes(),
                engine.faults,
                engine.figures.longestPause().toNanos() / NANOS,
                engine.verdict.undecided(),
                engine.violations);
    }

    @FormatMethod
    private static void line(StringBuilder text, String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values));
    }
}
