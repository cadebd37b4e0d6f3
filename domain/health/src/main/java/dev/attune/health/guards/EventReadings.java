package dev.attune.health.guards;

import dev.attune.health.verdict.GuardEvidence;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.StepTotals;
import dev.attune.signals.series.Steps;
import dev.attune.signals.statistic.CountSeries;
import dev.attune.signals.statistic.SequentialCounts.Count;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the events of a counting guard over time, before and after a change. A view of the store. Not thread-safe. */
final class EventReadings {
    private static final int WINDOW_STEPS = 6;
    private static final int WINDOWS_BEFORE = 30;
    private static final int STEPS_AFTER_MAX = 360;
    private static final int INSTANCES_BEFORE_MAX = 50;

    private final SignalQuery query;
    private final Steps steps;
    private final GuardSpec.Events spec;
    private final StageReadings.Change change;
    private final StepTotals events;

    /** Null if the guard counts events per second. */
    private final @Nullable StepTotals totals;

    EventReadings(SignalQuery query, GuardSpec.Events spec, StageReadings.Change change) {
        this.query = query;
        this.steps = query.steps();
        this.spec = spec;
        this.change = change;
        this.events = query.totals(spec.events());
        Selector exposure = spec.exposure();
        this.totals = exposure == null ? null : query.totals(exposure);
    }

    /** Returns one point for each report of the canaries. */
    GuardEvidence.Counts read(List<String> canaries, List<String> baseline, boolean covered, double earlier) {
        long interval = (totals == null ? events : totals).intervalMillis(canaries);
        int perPoint = Math.min(WINDOW_STEPS, steps.count(interval - steps.millis() / 4));
        return new GuardEvidence.Counts(
                spec.guard(), covered, readGroup(canaries, perPoint), readGroup(baseline, perPoint), perPoint, earlier);
    }

    private GuardEvidence.GroupCounts readGroup(List<String> instances, int perPoint) {
        if (instances.isEmpty()) return new GuardEvidence.GroupCounts(CountSeries.EMPTY, CountSeries.EMPTY);
        long end = steps.windowEndMillis(query.nowMillis());
        long start = Math.max(change.afterMillis(steps), end - steps.times(STEPS_AFTER_MAX));
        return new GuardEvidence.GroupCounts(
                toPoints(readHistory(instances), perPoint), toPoints(readSteps(instances, start, end), perPoint));
    }

    private List<Count> readHistory(List<String> instances) {
        long window = steps.times(WINDOW_STEPS);
        List<Count> history = new ArrayList<>();
        for (int ago = WINDOWS_BEFORE - 1; ago >= 0; ago--) {
            long end = change.beforeMillis(steps) - ago * window;
            SignalQuery then = query.at(steps.evaluationMillis(end));
            List<String> reporting = instances.stream()
                    .limit(INSTANCES_BEFORE_MAX)
                    .filter(id -> totals != null
                            || !then.onInstance(id)
                                    .increase(spec.events(), window)
                                    .isMissing())
                    .toList();
            history.addAll(readSteps(reporting, end - window, end));
        }
        // The errors of a release that was just rolled back must not look like an outage that is going on.
        if (change.calmMillis() > change.beforeMillis(steps))
            for (int i = history.size() - WINDOW_STEPS; i < history.size(); i++) history.set(i, Count.NONE);
        return history;
    }

    private List<Count> readSteps(List<String> instances, long fromMillis, long toMillis) {
        List<Count> counts = new ArrayList<>();
        for (long end = fromMillis + steps.millis(); end <= toMillis; end += steps.millis()) {
            query.checkLimit();
            double exposure =
                    totals == null ? instances.size() * steps.millis() / 1_000.0 : totals.countAll(instances, end);
            counts.add(new Count(events.countAll(instances, end), exposure));
        }
        return counts;
    }

    private static CountSeries toPoints(List<Count> counts, int perPoint) {
        List<Count> points = new ArrayList<>();
        for (int i = 0; i < counts.size(); i += perPoint)
            points.add(new CountSeries(counts.subList(i, Math.min(counts.size(), i + perPoint))).sum());
        return new CountSeries(points);
    }
}
