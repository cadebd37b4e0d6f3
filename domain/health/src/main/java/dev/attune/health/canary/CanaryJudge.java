package dev.attune.health.canary;

import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.rollout.Judgement;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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

    /** The first row that applies decides. Without one, the test ends without a verdict. */
    private static final List<Row> TABLE = List.of(
            new Row(When.ALWAYS, Judgement.DOUBT, CanaryRule::findFailedGuard),
            new Row(When.ALWAYS, Judgement.DOUBT, CanaryRule::findOnOthers),
            new Row(When.ALWAYS, Judgement.DOUBT, CanaryRule::findLastingFailures),
            new Row(When.GUARDS_PASS, Judgement.DOUBT, CanaryRule::findReturnedFailures),
            new Row(When.GUARDS_PASS, Judgement.WAITING, CanaryRule::findFaintFailures),
            new Row(When.GUARDS_PASS, Judgement.NOT_JUDGED, CanaryRule::findMissingStatus),
            Row.of(When.GUARDS_PASS, Judgement.PASSED, _ -> true),
            new Row(When.ALWAYS, Judgement.NOT_JUDGED, CanaryRule::findInvisibility),
            Row.of(When.ALWAYS, Judgement.WAITING, each -> !each.mayEnd()),
            new Row(When.OPEN, Judgement.DOUBT, CanaryRule::findExcessFailures),
            new Row(When.OPEN, Judgement.DOUBT, CanaryRule::findReturnedFailures),
            new Row(When.OPEN, Judgement.IDLE, CanaryRule::findIdleness),
            Row.of(When.OPEN, Judgement.WAITING, each -> !each.isOverdue() && each.hasDoubt()),
            new Row(When.OPEN, Judgement.DOUBT, CanaryRule::findLastingHarm),
            new Row(When.OPEN, Judgement.PASSED, CanaryRule::findCleanLog),
            Row.of(When.OPEN, Judgement.UNTESTED, CanaryRule::isEarlierFailureOpen),
            new Row(When.OPEN, Judgement.NOT_JUDGED, CanaryRule::findMissingStatus));

    private final Reference reference;
    private CanaryRule.@Nullable FirstLook look;
    private CanaryRule.Failure failure = CanaryRule.Failure.NONE;
    // Whether gross harm began with the value, on the canaries alone.
    private boolean isPrompt;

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

    private enum When {
        ALWAYS,
        GUARDS_PASS,
        /** The guards neither pass nor fail, and the test has had its time. */
        OPEN
    }

    /** @param finding returns the reason if the row applies */
    private record Row(When when, Judgement result, Function<CanaryRule, Optional<String>> finding) {
        /** Returns a row whose reason is that of the guards. */
        static Row of(When when, Judgement result, Predicate<CanaryRule> condition) {
            return new Row(
                    when, result, each -> Optional.of(each).filter(condition).map(CanaryRule::reason));
        }
    }

    /** @param startStep when the first test began. The log may already show its effect */
    public CanaryJudge(TrafficLog log, long startStep) {
        reference = log.readReference(startStep);
    }

    /** Decides a test from the guards' review. Must be called once in each step. */
    public Decision decide(StageReview review, TrafficLog log, Stage stage) {
        // Only the first look counts, because a harmful value can end the requests.
        if (look == null && stage.hasHistory)
            look = new CanaryRule.FirstLook(Visibility.of(log), Visibility.isOnlyLog(log));
        CanaryRule rule = new CanaryRule(reference, log, stage, review, look, failure);
        for (Row row : TABLE) {
            if (row.when == When.GUARDS_PASS && review.stage().verdict() != Verdict.OK) continue;
            String reason = row.finding.apply(rule).orElse(null);
            if (reason == null) continue;
            if (row.result == Judgement.DOUBT) {
                failure = rule.toFailure(reason);
                isPrompt = row.when == When.ALWAYS && rule.isPromptAndConfined();
            }
            return new Decision(row.result, reason);
        }
        return new Decision(Judgement.NOT_JUDGED, rule.reason());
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
        if (isPrompt && own.isEmpty() && wait.haveSucceeded(failure.canaries()))
            return new Decision(Judgement.FAILED, failure.reason());
        isPrompt = false;
        Optional<String> obstacle = own.or(wait::findOnOthers).or(wait::findRestart);
        if (log.step() - withdrawnStep >= CanaryRule.RECOVERY_STEPS)
            return new Decision(Judgement.UNTESTED, obstacle.orElse(""));
        return obstacle.map(each -> new Decision(Judgement.WAITING, each)).orElse(new Decision(Judgement.WELL, ""));
    }
}
