package dev.attune.health.bake;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Proof;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** How an application changes from one moment to the next, however well it is. */
enum Trend {
    BETTER,
    SAME,
    WORSE;

    private static final int COMPARED_STEPS = 2;
    private static final int STEP_PARTS = 10;
    private static final Thresholds OF_TOTALS =
            Thresholds.GROSS.only(each -> !each.scope().hasOperations());

    /** Returns how many steps after a change its trend is known. The first reports after it may still begin before it. */
    static int countSteps(int stepsPerReport) {
        return 1 + stepsPerReport + Math.max(COMPARED_STEPS, stepsPerReport);
    }

    /**
     * Compares the moments before and after a change. One that may have helped is spared, so that needs less proof. It outweighs slowness, because
     * a longer timeout turns failures into slow successes.
     *
     * @param release null if the exact moment of the change is unknown
     */
    static Trend across(TrafficLog log, long step, Reference reference, WriteFacts.@Nullable Release release) {
        int stepsPerReport = reference.stepsPerReport();
        int length = Math.max(COMPARED_STEPS, stepsPerReport);
        long end = step + countSteps(stepsPerReport);
        Period before = read(log, step - length, step);
        Period after = read(log, end - length, end);
        List<Harm> added = compare(after, before, reference, Proof.CERTAIN).stream()
                .filter(each -> hasSuccesses(before, each))
                .filter(each -> release == null
                        || LongStream.rangeClosed(step - 1, step + 1)
                                .mapToObj(number -> listEarlyHarm(log, number, release, before, after, reference))
                                .flatMap(List::stream)
                                .noneMatch(early -> early.symptom() == each.symptom() && early.kind() == each.kind()))
                .toList();
        if (added.stream().anyMatch(each -> each.symptom() != Symptom.SLOWS)) return WORSE;
        List<Harm> ended = compare(before, after, reference, Proof.SUSPECTED);
        if (ended.stream().anyMatch(each -> hasSuccesses(after, each))) return BETTER;
        // Failures that give way to refusals or a hang have a new cause. A hang that gives way to failures is a shorter
        // timeout.
        return added.isEmpty() && ended.stream().noneMatch(each -> each.symptom() == Symptom.FAILS) ? SAME : WORSE;
    }

    /** Returns how the instances without a value were worse in a step than its release can explain, which is only the part of their reports after it. */
    private static List<Harm> listEarlyHarm(
            TrafficLog log, long step, WriteFacts.Release release, Period before, Period after, Reference reference) {
        Period seen = read(log, step, step + 1);
        List<String> others = seen.instances().names().stream()
                .filter(each -> !release.canaries().contains(each))
                .toList();
        double exposure = others.stream()
                .mapToDouble(each -> Math.clamp(step + log.measurePhase(each) - release.step(), 0, 1))
                .average()
                .orElse(1);
        Period explained = Period.sum(IntStream.range(0, STEP_PARTS)
                .mapToObj(part -> part < exposure * STEP_PARTS ? after : before)
                .toList());
        return compare(seen.limitTo(others), explained.limitTo(others), reference, Proof.SUSPECTED);
    }

    private static boolean hasSuccesses(Period period, Harm harm) {
        return period.select(harm.kind()).total().done() > 0;
    }

    /** Returns whether the last reports are clearly better than those from a step on. */
    static boolean hasEased(TrafficLog log, long first, Reference reference) {
        long middle = log.step() - Math.max(TrafficLog.MINUTE_STEPS / 2, reference.stepsPerReport());
        return !compare(read(log, first, middle), read(log, middle, log.step()), reference, Proof.CERTAIN)
                .isEmpty();
    }

    static Period read(TrafficLog log, long first, long end) {
        return Period.sum(readSteps(log, first, end));
    }

    static List<Period> readSteps(TrafficLog log, long first, long end) {
        List<Period> steps = log.readSince(first);
        return steps.subList(0, Math.clamp(steps.size() - (log.step() - end), 0, steps.size()));
    }

    /** Returns the ways in which the application's own work is worse in one period than in another. */
    private static List<Harm> compare(Period observed, Period other, Reference reference, Proof proof) {
        if (!observed.isHeard() || !other.isHeard()) return List.of();
        var single = new Reference(reference.step(), other, other, reference.stepSeconds(), 1, false, false);
        return Comparison.compare(Observed.of(List.of(observed)), single, OF_TOTALS.with(proof)).stream()
                .map(Found::harm)
                .filter(each -> each.kind().isOwn())
                .toList();
    }
}
