package dev.attune.health.canary;

import dev.attune.health.bake.HarmRule;
import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.health.work.WorkProgress;
import dev.attune.signals.statistic.ExactShares;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the work of one test shows beyond the guards, at one moment. It compares the canaries and their application with the past. */
public final class CanaryRule {
    /** A canary has a value for at least 90 seconds. */
    public static final int STAGE_STEPS = 9;

    /** After three minutes, a test ends. */
    public static final int DEADLINE_STEPS = 18;

    /** The instances have five minutes to get well for another test. */
    public static final int RECOVERY_STEPS = 30;

    private static final int LASTING_REPORTS = 3;
    private static final int PROMPT_REPORTS = 2;
    // Two reports every 15 seconds. Slower ones do not show when harm began.
    private static final int PROMPT_STEPS_MAX = 3;
    private static final int PROMPT_WORK_MIN = 10;
    private static final int FAILURES_MIN = 2;
    private static final double CHANCE_MAX = 0.01;
    // With more work in a stage, the guards may still reach a verdict.
    private static final int QUIET_WORK_MAX = 200;
    // With less work, a canary whose callers have left has not tested the value.
    private static final int TESTING_WORK_MIN = 50;

    private final Reference reference;
    private final TrafficLog log;
    private final Set<String> canaries;
    private final long changedStep;
    private final List<Period> steps;
    private final Period all;
    private final List<String> others;

    /** The log retains the steps of a test only if one is created in each step. */
    CanaryRule(Reference reference, TrafficLog log, Set<String> canaries, long changedStep) {
        this.reference = reference;
        this.log = log;
        this.canaries = canaries;
        this.changedStep = changedStep;
        steps = log.readSince(changedStep + 1);
        all = Period.sum(steps);
        others = all.instances().names().stream()
                .filter(each -> !canaries.contains(each))
                .toList();
    }

    /** Returns the harm to the canaries by the bake time's rule. */
    Optional<Harm> findOnCanaries() {
        Reference own = reference.limitTo(each -> each.limitTo(canaries));
        // An instance that has just started is compared with its predecessors.
        if (!own.coversAnyKind())
            own = reference.limitTo(each -> each.limitTo(each.instances().names()));
        return new HarmRule(
                        own, steps.stream().map(each -> each.limitTo(canaries)).toList())
                .find(log.errors())
                .map(Found::harm)
                .filter(each -> each.symptom() != Symptom.SLOWS || isSlowerThanOthers(each))
                .filter(each -> each.symptom() != Symptom.SILENT || !(each.mayBeIdleness() || isIdle()));
    }

    /** The work of single instances has no routes, so another mix of requests looks slower on all of them. */
    private boolean isSlowerThanOthers(Harm harm) {
        Period recent = Period.sumNewest(steps, STAGE_STEPS).limitTo(others).select(harm.kind());
        return !(2 * recent.total().meanSeconds() > harm.after());
    }

    /** Returns the harm to the whole application by the bake time's rule, as through a database that its instances share. */
    Optional<Harm> findOnAll() {
        return new HarmRule(reference, steps)
                .find(log.errors())
                .map(Found::harm)
                .filter(each -> !each.mayBeHarmless());
    }

    /** Returns gross harm that the instances without the value have had in each of their last reports. */
    Optional<Harm> findOnOthers() {
        return findLasting(this::findOnOthers);
    }

    /** Returns gross failures that the canaries have had in each of their last reports. After earlier bursts, the guards need minutes for them. */
    Optional<Harm> findLastingFailures() {

        return findLasting(period -> findGross(canaries, period)
                        .filter(each -> each.symptom() == Symptom.FAILS && each.kind() == WorkKind.REQUESTS))
                .filter(any -> findExcessFailures().isPresent());
    }

    private Optional<Harm> findLasting(Function<Period, Optional<Harm>> rule) {
        int length = reference.stepsPerReport();
        int reports = length == 1 ? LASTING_REPORTS : PROMPT_REPORTS;
        if (others.isEmpty()
                || reference.usual().sumKinds().done() < HarmRule.REQUESTS_MIN
                || steps.size() < reports * length) return Optional.empty();
        boolean lasts = IntStream.range(0, reports)
                .mapToObj(i -> Period.sumNewest(steps.subList(0, steps.size() - i * length), length))
                .allMatch(each -> rule.apply(each).isPresent());
        return lasts ? rule.apply(Period.sumNewest(steps, reports * length)) : Optional.empty();
    }

    /** Only the whole application has routes, which tell slowness from another mix of requests. */
    private Optional<Harm> findOnOthers(Period period) {

        return findGross(others, period)
                .filter(each -> each.symptom() != Symptom.SLOWS
                        || Comparison.findClearest(Observed.of(List.of(period)), reference, Thresholds.GROSS)
                                .isPresent());
    }

    private Optional<Harm> findGross(Collection<String> instances, Period period) {
        return Comparison.findClearest(Observed.on(instances, List.of(period)), reference, Thresholds.GROSS);
    }

    /** Returns whether gross harm began within two reports, has not ended, and is confined to the canaries. */
    boolean isPromptAndConfined() {
        int perReport = reference.stepsPerReport();
        int promptSteps = PROMPT_REPORTS + perReport - 1;
        if (promptSteps > PROMPT_STEPS_MAX || steps.size() < promptSteps || others.isEmpty()) return false;

        Period first = Period.sum(steps.subList(0, promptSteps));
        Period last = Period.sumNewest(steps, perReport);
        return findGross(canaries, first)
                        .filter(each ->
                                each.count() >= PROMPT_WORK_MIN || each.symptom() == Symptom.UNREADY || hangs(first))
                        .isPresent()
                && (findGross(canaries, last).isPresent() || countWork(last) < PROMPT_WORK_MIN)
                && findGross(others, all).isEmpty();
    }

    /** Returns whether work is stuck on the canaries. */
    boolean hangs() {
        return hangs(Period.sumNewest(steps, LASTING_REPORTS * reference.stepsPerReport()));
    }

    private boolean hangs(Period period) {
        return reference.limitTo(each -> each.limitTo(canaries)).readProgress(period.limitTo(canaries))
                == WorkProgress.STUCK;
    }

    /** Returns the canaries' failures if they are too many for chance, which needs only a few requests. */
    Optional<String> findExcessFailures() {
        return Stream.concat(Stream.of(all), readWithArrival().stream())
                .flatMap(period -> period.listKinds().stream()
                        .filter(kind -> !kind.isRetried())
                        .flatMap(kind -> findExcessFailures(period, kind).stream()))
                .findFirst();
    }

    /**
     * Returns the test with the step in which the value arrived. A server closes a connection after a failure, so the canaries may lose all
     * their callers in that step. Empty if they were failing before it.
     */
    private Optional<Period> readWithArrival() {
        int before = reference.stepsPerReport();
        List<Period> longer = log.readSince(changedStep - before);
        if (longer.size() <= steps.size() + before
                || Period.sum(longer.subList(0, before))
                                .limitTo(canaries)
                                .sumKinds()
                                .errors()
                        > 0) return Optional.empty();
        return Optional.of(Period.sum(longer.subList(before, longer.size())));
    }

    private Optional<String> findExcessFailures(Period period, WorkKind kind) {
        Work own = period.limitTo(canaries).select(kind).total();
        Work rest = period.limitTo(others).select(kind).total();
        Work earlier = reference.usual().limitTo(canaries).select(kind).total();
        if (own.errors() < FAILURES_MIN
                || 2 * earlier.errors() * own.all() > own.errors() * earlier.all()
                || !(own.errors() / own.all() > 2 * rest.errors() / rest.all() + CHANCE_MAX)) return Optional.empty();
        int failed = (int) Math.round(own.errors());
        int count = (int) Math.round(own.all());
        int otherFailed = (int) Math.round(rest.errors());
        int otherCount = (int) Math.round(rest.all());
        return ExactShares.measureChance(failed, count, otherFailed, otherCount) < CHANCE_MAX
                ? Optional.of(failed + " of " + count + " " + kind.noun() + " failed, and " + otherFailed + " of "
                        + otherCount + " on the other instances")
                : Optional.empty();
    }

    /** Returns whether the canaries show gross harm, however little work they have had. */
    boolean looksHarmed() {
        return findGross(canaries, all).isPresent();
    }

    /** Returns whether the work that the canaries lack has just not arrived. */
    boolean isIdle() {
        return CanaryCondition.read(log, reference, canaries, changedStep).isIdle();
    }

    /** Returns whether more time would bring too little work for a verdict. */
    boolean isQuiet() {
        return reference.stepsPerReport() == 1 && (countWork(all) < QUIET_WORK_MAX || (hasNoWork() && isIdle()));
    }

    /** Returns whether the canaries have stopped getting work too soon, while another instance has enough. */
    boolean needsReplacement() {
        if (steps.size() < LASTING_REPORTS * reference.stepsPerReport()
                || countWork(all) >= TESTING_WORK_MIN
                || !hasNoWork()
                // Work that was there before the value may hang now.
                || (countWork(reference.latest()) > 0
                        && !(isIdle() && reference.usual().total().all() > 0))) return false;
        Set<String> busy = CanaryCandidates.listBusy(log);
        return !busy.isEmpty()
                && Collections.disjoint(busy, canaries)
                && all.limitTo(busy).sumKinds().all() / busy.size() / steps.size() * STAGE_STEPS
                        >= HarmRule.REQUESTS_MIN;
    }

    private boolean hasNoWork() {
        Period recent = Period.sumNewest(steps, LASTING_REPORTS * reference.stepsPerReport());
        return Collections.disjoint(recent.listWorking(), canaries);
    }

    private double countWork(Period period) {
        return period.limitTo(canaries).sumKinds().all();
    }

    /** Returns whether the status of most requests is unknown, so that the guards see no failure. */
    boolean lacksStatus() {
        return 2 * all.total().unknown() > all.total().all();
    }
}
