package dev.attune.tuning.policy;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkKind;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Harm that has followed a tuning step. A policy acts when something is wrong already, so the reference is the last moments before the step.
 *
 * @param gainMax the highest factor by which the successes of the harmed work may have risen, given their noise
 */
public record StepHarm(Harm harm, double gainMax) {
    /** Later harm is as likely to have another cause. */
    private static final int WATCHED_STEPS = 15;

    /** Work that succeeds this much more often suffers from its backlog or a rising load, and the step helps it. */
    private static final double GAIN_MIN = 1.05;

    private static final double DEVIATIONS = 2;

    /**
     * Returns the clearest harm, unless the harmed work also succeeds more often.
     *
     * @param changedStep the metric step of the change, whose reports cover both values
     * @param part selects the work that counts
     */
    public static Optional<StepHarm> find(TrafficLog log, long changedStep, UnaryOperator<Period> part) {
        if (changedStep < log.step() - WATCHED_STEPS) return Optional.empty();
        List<Period> steps = log.readSince(changedStep + 1).stream().map(part).toList();
        Reference past = log.readReference(changedStep);
        if (steps.isEmpty() || !past.knowsLatest()) return Optional.empty();
        Period before = part.apply(past.latest());
        List<Harm> harms = Comparison.compare(Observed.of(steps), past.withUsual(before), Thresholds.TUNING).stream()
                .map(Found::harm)
                .filter(each -> !each.mayBeHarmless())
                .toList();
        return harms.isEmpty() ? Optional.empty() : measureGain(harms, Period.sum(steps), before);
    }

    private static Optional<StepHarm> measureGain(List<Harm> harms, Period after, Period before) {
        WorkKind kind = harms.getFirst().kind();
        double scale = after.select(kind).exposure() / before.select(kind).exposure();
        double successes = countSuccesses(harms, after.select(kind));
        double expected = scale * countSuccesses(harms, before.select(kind));
        if (!(successes < GAIN_MIN * expected)) return Optional.empty();
        double error = DEVIATIONS * StrictMath.sqrt(successes + scale * expected);
        return Optional.of(new StepHarm(harms.getFirst(), (successes + error) / expected));
    }

    /** Counts only the harmed operations if they are known, because the others would hide a gain. */
    private static double countSuccesses(List<Harm> harms, Period period) {
        List<String> operations = harms.stream()
                .map(Harm::subject)
                .filter(each -> !each.equals(Period.ALL))
                .distinct()
                .toList();
        return operations.isEmpty()
                ? period.total().done()
                : operations.stream()
                        .mapToDouble(each -> period.get(each).done())
                        .sum();
    }
}
