package dev.attune.health.canary;

import dev.attune.health.compare.Harm;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.OtherWorkGuard;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.rollout.Judgement;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the tests of a protected write for one application. Unlike a rollout, such a write has nobody to ask, so every result of the guards
 * must lead to a decision in time.
 *
 * <p>A failure is only a doubt, because a canary also gets worse through its host, its clients or an outage. Its recovery without the value
 * proves little too, because those end. So the value is withdrawn, and tested again once all instances are well. Not thread-safe.
 */
public final class CanaryJudge {
    /** The guards of a protected write, as its rollout stores them. */
    public static final String GUARDS_YAML = "guards: [default, {name: new-errors, newErrorTemplate: true}]";

    /** The result of reading {@link #GUARDS_YAML}. */
    public static final List<GuardSpec> GUARDS = Stream.<GuardSpec>concat(
                    GuardSpec.Http.defaults().stream(),
                    Stream.of(new GuardSpec.NewErrors(Guard.critical("new-errors", Guard.Worse.UP, 0.05))))
            .toList();

    private static final String ERRORS = "errors";
    private static final Set<String> MEASURING_GUARDS = Set.of(ERRORS, "latency");
    // A change that a guard measures, but cannot prove, from which a quiet stage keeps its time.
    private static final double SUSPICIOUS_RISE = 0.5;
    private static final double SUSPICIOUS_FALL = -0.8;
    private static final double SMALL_RISE = 0.2;

    private final Reference reference;
    private @Nullable Visibility visibility;
    private boolean isOnlyLog;
    private @Nullable Failure failure;

    /** A result with its figures, or with what is missing. */
    public record Decision(Judgement result, String reason) {}

    /**
     * The state of a test.
     *
     * @param changedStep when the present canaries got the value
     * @param hasHistory whether the leader has collected metrics for long enough that their absence means something
     * @param mayReplace whether an idle canary can still be replaced
     */
    public record Stage(
            Set<String> canaries, long changedStep, boolean hasHistory, boolean isOverdue, boolean mayReplace) {}

    /**
     * A failed test.
     *
     * @param guards those that measured errors or slowness
     * @param isPrompt whether gross harm began with the value, on the canaries alone
     */
    private record Failure(String reason, Set<String> canaries, Set<String> guards, boolean isPrompt) {}

    /** @param startStep when the first test began. The log may already show its effect */
    public CanaryJudge(TrafficLog log, long startStep) {
        reference = log.readReference(startStep);
    }

    /** Decides a test from the guards' review. Must be called once in each step. */
    public Decision decide(StageReview review, TrafficLog log, Stage stage) {
        CanaryRule rule = new CanaryRule(reference, log, stage.canaries, stage.changedStep);
        // Only the first look counts, because a harmful value can end the requests.
        if (visibility == null && stage.hasHistory) {
            visibility = Visibility.of(log);
            isOnlyLog = Visibility.isOnlyLog(log);
        }
        String reason = review.stage().reason();
        if (review.stage().verdict().rollsBack()
                || review.concern() == StageReview.Concern.DOUBTFUL
                || (review.concern() == StageReview.Concern.VANISHING && rule.hangs()))
            return fail(new Failure(reason, stage.canaries, listFailedGuards(review), rule.isPromptAndConfined()));
        Optional<String> shared = rule.findOnOthers().map(each -> "on the other instances, " + each.describe());
        if (shared.isPresent()) return fail(new Failure(shared.get(), stage.canaries, Set.of(), false));
        Optional<String> failures = rule.findLastingFailures().map(Harm::describe);
        if (failures.isPresent())
            return fail(new Failure(failures.get(), stage.canaries, Set.of(ERRORS), rule.isPromptAndConfined()));
        if (review.stage().verdict() == Verdict.OK)
            return rule.lacksStatus()
                    ? new Decision(
                            Judgement.NOT_JUDGED,
                            "the metric of the requests has no HTTP status, so failures are invisible")
                    : new Decision(Judgement.PASSED, reason);
        if (visibility != null && visibility != Visibility.CANARY)
            return new Decision(Judgement.NOT_JUDGED, "it " + visibility.describeGap());
        return decideOpen(review, rule, stage, log.step() - stage.changedStep);
    }

    /** Decides a test that the guards leave open. */
    private Decision decideOpen(StageReview review, CanaryRule rule, Stage stage, long steps) {
        String reason = review.stage().reason();
        boolean isIdle = stage.mayReplace && rule.needsReplacement();
        // The value arrives in the middle of a step, so guards that lack only time pass in the next one.
        boolean lacksOnlyTime = !review.stage().tiles().isEmpty()
                && listOpenGuards(review).findAny().isEmpty();
        boolean endsQuietly =
                steps >= CanaryRule.STAGE_STEPS + (lacksOnlyTime ? 1 : 0) && stage.hasHistory && rule.isQuiet();
        if (!isIdle && !endsQuietly && !stage.isOverdue) return new Decision(Judgement.WAITING, reason);

        Optional<String> errors = rule.findExcessFailures();
        if (errors.isPresent()) return fail(new Failure(errors.get(), stage.canaries, Set.of(ERRORS), false));
        if (isIdle) return new Decision(Judgement.IDLE, "has no work");
        if (!stage.isOverdue && hasDoubt(review, rule)) return new Decision(Judgement.WAITING, reason);
        Optional<String> harm = rule.findOnCanaries()
                .map(Harm::describe)
                .or(() -> Optional.of(reason).filter(any -> review.concern() == StageReview.Concern.VANISHING))
                .or(() -> rule.findOnAll().map(each -> "on all instances together, " + each.describe()));
        if (harm.isPresent()) return fail(new Failure(harm.get(), stage.canaries, Set.of(), false));
        if (isOnlyLog && review.stage().verdict() == Verdict.INCONCLUSIVE && !hasDoubt(review, rule))
            return new Decision(Judgement.PASSED, "the canary kept running, and logged no new error");
        return new Decision(isEarlierFailureOpen(review) ? Judgement.UNTESTED : Judgement.NOT_JUDGED, reason);
    }

    private boolean hasDoubt(StageReview review, CanaryRule rule) {
        // A guard has a chart if a route or the whole fleet looks worse.
        return review.concern() != StageReview.Concern.NONE
                || !review.charts().isEmpty()
                || rule.looksHarmed()
                || listOpenGuards(review).anyMatch(OtherWorkGuard::isOwn)
                || isEarlierFailureOpen(review)
                || listOpenGuards(review)
                        .anyMatch(each ->
                                each.change() > SUSPICIOUS_RISE || (each.change() < SUSPICIOUS_FALL && !rule.isIdle()));
    }

    /** Errors or slowness that have failed one test must be seen to be absent in the next. */
    private boolean isEarlierFailureOpen(StageReview review) {
        Set<String> failed = failure == null ? Set.of() : failure.guards;
        return listOpenGuards(review).anyMatch(each -> failed.contains(each.guard()) && !(each.change() < SMALL_RISE));
    }

    private static Stream<GuardVerdict> listOpenGuards(StageReview review) {
        return review.stage().tiles().stream().filter(each -> each.verdict() != Verdict.OK);
    }

    private static Set<String> listFailedGuards(StageReview review) {
        return listOpenGuards(review)
                .filter(each -> each.verdict().rollsBack()
                        && (MEASURING_GUARDS.contains(each.guard()) || OtherWorkGuard.isOwn(each)))
                .map(GuardVerdict::guard)
                .collect(Collectors.toSet());
    }

    private Decision fail(Failure found) {
        failure = found;
        return new Decision(Judgement.DOUBT, found.reason);
    }

    /**
     * Decides while the value is withdrawn. Must be called once in each step.
     *
     * @param tested the former canaries and their replacements that are connected
     */
    public Decision awaitRecovery(TrafficLog log, long withdrawnStep, Collection<String> tested) {
        RecoveryWait wait = new RecoveryWait(reference, log.readSince(withdrawnStep + 1));
        if (!wait.isDue()) return new Decision(Judgement.WAITING, "the instances report for half a minute first");
        Optional<String> own = wait.findOnTested(tested);
        Failure last = failure;
        if (last != null && last.isPrompt) {
            if (own.isEmpty() && wait.haveSucceeded(last.canaries)) return new Decision(Judgement.FAILED, last.reason);
            failure = new Failure(last.reason, last.canaries, last.guards, false);
        }
        Optional<String> obstacle = own.or(wait::findOnOthers).or(wait::findRestart);
        if (log.step() - withdrawnStep >= CanaryRule.RECOVERY_STEPS)
            return new Decision(Judgement.UNTESTED, obstacle.orElse(""));
        return obstacle.map(each -> new Decision(Judgement.WAITING, each)).orElse(new Decision(Judgement.WELL, ""));
    }
}
