package dev.attune.health.canary;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether an application is well enough for another test. A value that hangs its canary must not take a second instance, and an outage
 * that goes on would fail the second test too.
 *
 * @param before the time before the first test
 * @param steps those since the value was withdrawn, oldest first
 */
record RecoveryWait(Reference before, List<Period> steps) {
    private static final int STEPS_MIN = 3;
    // A late report can leave one step empty.
    private static final int GAP_STEPS_MIN = 2;
    // In a large fleet, some instance always looks sick.
    private static final int INSTANCES_PER_TOLERATED = 10;
    private static final Thresholds OF_WORK = Thresholds.GROSS.only(each -> each.symptom() != Symptom.UNREADY);

    /** Returns whether the instances have reported for long enough. */
    boolean isDue() {
        return steps.size() >= countSteps();
    }

    private int countSteps() {
        return Math.max(STEPS_MIN, before.stepsPerReport() + 1);
    }

    /** Returns what is wrong with a former canary or its replacement. A new process connects long before its first report. */
    Optional<String> findOnTested(Collection<String> tested) {
        Period recent = Period.sumNewest(steps, countSteps());
        return tested.stream()
                .flatMap(each -> before.usual().isHeard() && !recent.instances().contains(each)
                        ? Stream.of(each + " reports no metrics")
                        : findOn(each).stream())
                .findFirst();
    }

    /** Returns what is wrong with the application, or with too many of its instances. */
    Optional<String> findOnOthers() {
        List<String> names = Period.sumNewest(steps, countSteps()).instances().names();
        return listWindows()
                .flatMap(each -> Comparison.findClearest(Observed.of(List.of(each)), before, OF_WORK).stream())
                .map(Harm::describe)
                .findFirst()
                .or(() -> names.stream()
                        .flatMap(each -> findOn(each).stream())
                        .skip(names.size() / INSTANCES_PER_TOLERATED)
                        .findFirst());
    }

    /** Returns an instance that has stopped or started within a minute. A deployment would end the next test too, unless it takes too long to wait for. */
    Optional<String> findRestart() {
        if (steps.size() >= CanaryRule.DEADLINE_STEPS) return Optional.empty();
        int gap = Math.max(GAP_STEPS_MIN, before.stepsPerReport());
        List<Period> minute = Period.takeNewest(steps, TrafficLog.MINUTE_STEPS);
        List<String> names = Period.sum(minute).instances().names();
        return names.stream()
                .filter(name -> IntStream.rangeClosed(gap, minute.size())
                        .anyMatch(end -> minute.subList(end - gap, end).stream()
                                .noneMatch(each -> each.instances().contains(name))))
                .skip(names.size() / INSTANCES_PER_TOLERATED)
                .map(each -> each + " has just stopped or started")
                .findFirst();
    }

    /** Returns whether some instances have done work since the value was withdrawn. */
    boolean haveSucceeded(Collection<String> instances) {
        return Period.sumNewest(steps, countSteps())
                        .limitTo(instances)
                        .sumKinds()
                        .done()
                >= STEPS_MIN;
    }

    private Optional<String> findOn(String instance) {
        return listWindows()
                .flatMap(each ->
                        Comparison.findClearest(Observed.on(List.of(instance), List.of(each)), before, Thresholds.GROSS)
                                .stream())
                .map(each -> "on " + instance + ", " + each.describe())
                .findFirst();
    }

    /** The sum of several reports would hide harm that has just begun. */
    private Stream<Period> listWindows() {
        return Stream.of(countSteps(), before.stepsPerReport()).map(count -> Period.sumNewest(steps, count));
    }
}
