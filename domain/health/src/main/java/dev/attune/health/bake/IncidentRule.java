package dev.attune.health.bake;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Outliers;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an application is in an incident: whether the thresholds of the {@link HarmRule} find its last moments worse than its last
 * hour. A service that always fails a little is in none, and neither is one of which half of the instances are well.
 */
public final class IncidentRule {

    // Fewer say too little about the usual durations, unless the whole history has no more.
    private static final int USUAL_REQUESTS_MIN = 100;
    private static final int COMPARED_STEPS = 2;
    private static final int SETTLING_STEPS = 6;

    private IncidentRule() {}

    /** Returns the present incident. */
    public static Optional<Harm> find(TrafficLog log) {
        return findBefore(log, log.step());
    }

    /** Returns the incident just before a step of the last minute. */
    static Optional<Harm> findBefore(TrafficLog log, long step) {
        List<Period> steps = readBefore(log, step);
        if (steps.isEmpty()) return Optional.empty();
        Reference recent = log.readReference(Math.min(step, log.step()) - COMPARED_STEPS);
        for (Period usual : listUsual(log, recent)) {
            Optional<Found> found =
                    HarmRule.ofLastMoments(recent.withUsual(usual), steps).find(log.errors());
            if (found.isEmpty()) continue;
            Period now = Period.sumNewest(steps, Math.max(found.get().stepsSinceOnset(), recent.stepsPerReport()) + 1);
            if (hasReachedMost(found.get().harm(), now, recent.withUsual(usual))) return found.map(Found::harm);
        }
        return Optional.empty();
    }

    private static boolean hasReachedMost(Harm harm, Period now, Reference reference) {
        if (harm.symptom() == Symptom.UNREADY) return 2 * harm.after() > harm.count();
        List<String> sick = Outliers.list(now, reference);
        List<String> rest = new ArrayList<>(now.instances().names());
        rest.removeAll(sick);
        return sick.isEmpty()
                || sick.size() > rest.size()
                || Comparison.findClearest(Observed.on(rest, List.of(now)), reference, Thresholds.GROSS)
                        .isPresent();
    }

    private static List<Period> readBefore(TrafficLog log, long step) {
        List<Period> recent = log.readRecent();
        return recent.subList(0, (int) Math.max(0, recent.size() - Math.max(0, log.step() - step)));
    }

    /** An incident of unknown age is a part of the hour's mean. So the hour is cut off at each of its periods, the oldest first. */
    private static List<Period> listUsual(TrafficLog log, Reference recent) {
        List<Period> candidates = new ArrayList<>();
        Period sum = Period.NONE;
        for (Period each : log.listHour()) {
            sum = Period.sum(List.of(sum, each));
            if (sum.sumKinds().done() >= USUAL_REQUESTS_MIN) candidates.add(sum);
        }
        // The hour may have begun with another incident.
        candidates.add(recent.usual());
        return candidates;
    }

    /**
     * Ends an incident whose repair has turned its failures into slow successes, as a longer timeout does. Otherwise every write would get a
     * short test for as long as the application stays that slow.
     */
    static void acceptRepair(TrafficLog log, long writeStep) {
        if (log.step() != writeStep + SETTLING_STEPS) return;
        Work before =
                Period.sumNewest(readBefore(log, writeStep), COMPARED_STEPS).total();
        Work after = Period.sumNewest(log.readRecent(), SETTLING_STEPS - COMPARED_STEPS)
                .total();
        boolean hasHelped = !(measureLosses(before) < measureLosses(after) + HarmRule.INCIDENT_RISE)
                && measureLosses(after) < HarmRule.INCIDENT_RISE / 2;
        if (hasHelped
                && find(log).filter(each -> each.symptom() == Symptom.SLOWS).isPresent())
            log.beginHistoryAfter(writeStep + COMPARED_STEPS);
    }

    /** Returns NaN if nothing has ended. */
    private static double measureLosses(Work work) {
        return (work.errors() + work.abandoned()) / work.all();
    }
}
