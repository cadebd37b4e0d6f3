package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An incident during which writes were made. It hides their harm until it eases, so it is followed until the application is well. Not thread-safe. */
final class Outage {
    private static final double BROKEN_SHARE = 0.8;

    // Null if only an earlier leader has seen it.
    private final @Nullable Harm harm;
    private final long firstStep;
    private final Period start;
    // The steps from this one on have the present level of the harm.
    private long levelStep;

    /** How the incident has changed by itself. */
    enum Course {
        LASTS,
        /** What remains may have another cause. */
        EASES,
        ENDS
    }

    Outage(@Nullable Harm harm, TrafficLog log, long step) {
        this.harm = harm;
        firstStep = step;
        start = Trend.read(log, step - 2, step);
        levelStep = step;
    }

    /** Notes a write, whose own effect is no change of the incident. */
    void noteWrite(long step, Reference reference) {
        levelStep = step + 1 + reference.stepsPerReport();
    }

    /** Returns whether it was over just before a recent step. */
    boolean hasEndedBefore(TrafficLog log, long step) {
        return harm != null && IncidentRule.findBefore(log, step).isEmpty();
    }

    /** Must be called once in each step. */
    Course follow(TrafficLog log, Reference reference) {
        List<Period> steps = log.readSince(firstStep);
        if (harm != null && RecoveryRule.hasRecovered(harm, steps, log) && !RecoveryRule.showsSymptom(reference, steps))
            return Course.ENDS;
        if (!Trend.hasEased(log, levelStep, reference)) return Course.LASTS;
        levelStep = log.step();
        return Course.EASES;
    }

    /** Returns whether one route still fails, although the others have recovered. Half a repair leaves a share of all requests failing. */
    boolean leavesOneRoute(TrafficLog log) {
        Period now = Period.sumNewest(log.readSince(firstStep), TrafficLog.MINUTE_STEPS);
        return now.operations().names().stream()
                .anyMatch(each -> Symptom.FAILS.measureShare(now.get(each)) >= BROKEN_SHARE
                        && measureOthers(now, each) < HarmRule.INCIDENT_RISE / 2
                        && measureOthers(start, each) >= HarmRule.INCIDENT_RISE);
    }

    private static double measureOthers(Period period, String route) {
        Work others = period.total().minus(period.get(route));
        return Symptom.FAILS.measureShare(others);
    }

    /** After an hour, the incident is the application's new normal. */
    boolean isExpired(long now) {
        return now > firstStep + TrafficLog.HOUR_STEPS;
    }
}
