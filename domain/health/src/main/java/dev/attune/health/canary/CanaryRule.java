package dev.attune.health.canary;

import dev.attune.health.bake.HarmRule;
import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.OtherWorkGuard;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkKind;
import dev.attune.model.rollout.Judgement;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one test shows at one moment, for the table of the {@link CanaryJudge}. A finding is returned in words. */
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
    private static final String ERRORS = "errors";
    // A change that a guard measures, but cannot prove, from which a quiet stage keeps its time.
    private static final double SUSPICIOUS_RISE = 0.5;
    private static final double SUSPICIOUS_FALL = -0.8;
    private static final double SMALL_RISE = 0.2;
    // With more work in a stage, the guards may still reach a verdict.
    private static final int QUIET_WORK_MAX = 200;
    // With less work, a canary whose callers have left has not tested the value.
    private static final int TESTING_WORK_MIN = 50;

    private final Reference reference;
    private final TrafficLog log;
    private final Set<String> canaries;

    private final List<Period> steps;
    private final Period all;
    private final List<String> others;
    private final CanaryJudge.Stage stage;
    private final StageReview review;
    private final @Nullable FirstLook look;
    private final Failure earlier;

    /** What the metrics could show when the first test began. */
    record FirstLook(Visibility visibility, boolean isOnlyLog) {}

    /**
     * A failed test.
     *
     * @param guards those that measured errors or slowness
     * @param isFaint whether its canaries had more failures than the others, but so few that a short test can miss them
     */
    record Failure(String reason, Set<String> canaries, Set<String> guards, boolean isFaint) {
        static final Failure NONE = new Failure("", Set.of(), Set.of(), false);
    }

    /**
     * The log retains the steps of a test only if one is created in each step.
     *
     * @param reference the time before the first test
     * @param look null while the leader has too few metrics
     */
    CanaryRule(
            Reference reference,
            TrafficLog log,
            CanaryJudge.Stage stage,
            StageReview review,
            @Nullable FirstLook look,
            Failure earlier) {
        this.reference = reference;
        this.log = log;
        this.stage = stage;
        this.review = review;
        this.look = look;
        this.earlier = earlier;
        canaries = stage.canaries();
        steps = log.readSince(stage.changedStep() + 1);
        all = Period.sum(steps);
        others = all.instances().names().stream()
                .filter(each -> !canaries.contains(each))
                .toList();
    }

    String reason() {
        // The guards would blame the application for the metrics that only the former leader had.
        if (look == null && !log.isReporting() && review.stage().verdict() == Verdict.INCONCLUSIVE)
            return "the leader is new, and has received no metrics yet";
        return review.stage().reason();
    }

    boolean isOverdue() {
        return stage.isOverdue();
    }

    Optional<String> findFailedGuard() {
        return Optional.of(reason())
                .filter(_ -> review.stage().verdict().rollsBack()
                        || review.concern() == Judgement.DOUBTFUL
                        || (review.concern() == Judgement.VANISHING && isStuck(sumRecent())));
    }

    Failure toFailure(String reason) {
        Set<String> guards = listOpenGuards()
                .filter(each -> each.verdict().rollsBack()
                        && (Set.of(ERRORS, "latency").contains(each.guard()) || OtherWorkGuard.isOwn(each)))
                .map(GuardVerdict::guard)
                .collect(Collectors.toCollection(TreeSet::new));
        if (findExcessFailures().isPresent()) guards.add(ERRORS);
        boolean isGross = Stream.of(all, Period.sumNewest(steps, reference.stepsPerReport()))
                .anyMatch(each -> findGross(canaries, each).isPresent());
        return new Failure(reason, canaries, guards, !isGross && findFaint().isPresent());
    }

    private Stream<GuardVerdict> listOpenGuards() {
        return review.stage().tiles().stream().filter(each -> each.verdict() != Verdict.OK);
    }

    Optional<String> findInvisibility() {
        return Optional.ofNullable(look)
                .filter(each -> each.visibility != Visibility.CANARY)
                .map(each -> "it " + each.visibility.describeGap());
    }

    Optional<String> findCleanLog() {
        return Optional.of("the canary kept running, and logged no new error")
                .filter(_ -> look != null
                        && look.isOnlyLog
                        && review.stage().verdict() == Verdict.INCONCLUSIVE
                        && !hasDoubt());
    }

    /** Returns whether a test that the guards leave open has had its time. */
    boolean mayEnd() {
        // The value arrives in the middle of a step, so guards that lack only time pass in the next one.
        boolean lacksOnlyTime =
                !review.stage().tiles().isEmpty() && listOpenGuards().findAny().isEmpty();
        return stage.isOverdue()
                || findIdleness().isPresent()
                || (log.step() - stage.changedStep() >= STAGE_STEPS + (lacksOnlyTime ? 1 : 0)
                        && stage.hasHistory()
                        && isQuiet());
    }

    boolean hasDoubt() {
        // A guard has a chart if a route or the whole fleet looks worse.
        return review.concern() != Judgement.WAITING
                || !review.charts().isEmpty()
                || findGross(canaries, all).isPresent()
                || isEarlierFailureOpen()
                || findFaintFailures().isPresent()
                || listOpenGuards()
                        .anyMatch(each -> OtherWorkGuard.isOwn(each)
                                || each.change() > SUSPICIOUS_RISE
                                || (each.change() < SUSPICIOUS_FALL && !isIdle()));
    }

    /** Errors or slowness that have failed one test must be seen to be absent in the next. */
    boolean isEarlierFailureOpen() {
        return listOpenGuards()
                .anyMatch(each -> earlier.guards.contains(each.guard()) && !(each.change() < SMALL_RISE));
    }

    /** Returns a reason to use the whole time of a test, because the failures of the first were rare. */
    Optional<String> findFaintFailures() {
        return Optional.of("the failures of the first test are not ruled out yet")
                .filter(_ -> earlier.isFaint && !stage.isOverdue());
    }

    /** Returns failures like those of the first test. Their return needs less evidence than they did. */
    Optional<String> findReturnedFailures() {
        return earlier.isFaint ? findFaint().map(Harm::describeBeside) : Optional.empty();
    }

    /** Returns what the bake time would find on the canaries or on the whole application, as through a database that its instances share. */
    Optional<String> findLastingHarm() {
        return findOnCanaries()
                .map(Harm::describe)
                .or(() -> Optional.of(reason()).filter(_ -> review.concern() == Judgement.VANISHING))
                .or(() -> new HarmRule(reference, steps)
                        .find(log.errors())
                        .map(Found::harm)
                        .filter(each -> !each.mayBeHarmless())
                        .map(each -> "on all instances together, " + each.describe()));
    }

    private Optional<Harm> findOnCanaries() {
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

    /** Returns gross harm that the instances without the value have had in each of their last reports. */
    Optional<String> findOnOthers() {
        return findLasting(this::findOnOthers).map(each -> "on the other instances, " + each.describe());
    }

    /** Returns gross failures that the canaries have had in each of their last reports. After earlier bursts, the guards need minutes for them. */
    Optional<String> findLastingFailures() {

        return findLasting(period -> findGross(canaries, period)
                        .filter(each -> each.symptom() == Symptom.FAILS && each.kind() == WorkKind.REQUESTS))
                .filter(_ -> findExcessFailures().isPresent())
                .map(Harm::describe);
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
                                each.count() >= PROMPT_WORK_MIN || each.symptom() == Symptom.UNREADY || isStuck(first))
                        .isPresent()
                && (findGross(canaries, last).isPresent() || countWork(last) < PROMPT_WORK_MIN)
                && findGross(others, all).isEmpty();
    }

    private Period sumRecent() {
        return Period.sumNewest(steps, LASTING_REPORTS * reference.stepsPerReport());
    }

    private boolean isStuck(Period period) {
        return Comparison.findClearest(Observed.on(canaries, List.of(period)), reference, Thresholds.STUCK)
                .isPresent();
    }

    /** Returns the canaries' failures if they are too many for chance, which needs only a few requests. */
    Optional<String> findExcessFailures() {
        Reference own = reference.limitTo(each -> each.limitTo(canaries));
        return findFailures(all, own, Thresholds.FEW)
                .or(() -> readWithArrival().flatMap(each -> findFailures(each, own, Thresholds.FEW)))
                .map(Harm::describeBeside);
    }

    /**
     * Returns the test with the step in which the value arrived. A server closes a connection after a failure, so the canaries may lose all
     * their callers in that step. Empty if they were failing before it.
     */
    private Optional<Period> readWithArrival() {
        int before = reference.stepsPerReport();
        List<Period> longer = log.readSince(stage.changedStep() - before);
        if (longer.size() <= steps.size() + before
                || Period.sum(longer.subList(0, before))
                                .limitTo(canaries)
                                .sumKinds()
                                .errors()
                        > 0) return Optional.empty();
        return Optional.of(Period.sum(longer.subList(before, longer.size())));
    }

    /** One burst in the past would hide them, so only the other instances are the reference. */
    private Optional<Harm> findFaint() {
        return findFailures(all, reference.withUsual(Period.NONE), Thresholds.FAINT);
    }

    private Optional<Harm> findFailures(Period period, Reference past, Thresholds row) {
        if (others.isEmpty()) return Optional.empty();
        return Comparison.findClearest(
                Observed.beside(canaries, List.of(period.limitTo(canaries)), List.of(period.limitTo(others))),
                past,
                row);
    }

    /** Returns whether the work that the canaries lack has just not arrived. */
    private boolean isIdle() {
        return CanaryCondition.read(log, reference, canaries, stage.changedStep())
                .isIdle();
    }

    /** Returns whether more time would bring too little work for a verdict. */
    private boolean isQuiet() {
        return reference.stepsPerReport() == 1 && (countWork(all) < QUIET_WORK_MAX || (hasNoWork() && isIdle()));
    }

    Optional<String> findIdleness() {
        return Optional.of("has no work").filter(_ -> stage.mayReplace() && needsReplacement());
    }

    /** Returns whether the canaries have stopped getting work too soon, while another instance has enough. */
    private boolean needsReplacement() {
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
        return Collections.disjoint(sumRecent().listWorking(), canaries);
    }

    private double countWork(Period period) {
        return period.limitTo(canaries).sumKinds().all();
    }

    Optional<String> findMissingStatus() {
        return all.describeUnreadable();
    }
}
