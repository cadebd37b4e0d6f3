package dev.attune.health.canary;

import dev.attune.health.bake.Harm;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageReview;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the canary stage of a protected write for one application. Unlike a rollout, such a write has nobody to ask, so every result of the
 * guards must lead to a decision in time. Not thread-safe.
 */
public final class CanaryJudge {
    /** The guards of a protected write, as its rollout stores them. */
    public static final String GUARDS_YAML = "guards: [default, {name: new-errors, newErrorTemplate: true}]";

    /** The result of reading {@link #GUARDS_YAML}. */
    public static final List<GuardSpec> GUARDS = Stream.<GuardSpec>concat(
                    GuardSpec.Http.defaults().stream(),
                    Stream.of(new GuardSpec.NewErrors(Guard.critical("new-errors", Guard.Worse.UP, 0.05))))
            .toList();

    private final CanaryRule rule;
    private @Nullable Visibility visibility;

    /** The possible decisions, in ascending order of severity. */
    public enum Result {
        PASSED,
        /** The write goes on, and its writer is told why the canary proves little. */
        NOT_JUDGED,
        WAITING,
        FAILED
    }

    /** A result with its figures, or with what is missing. */
    public record Decision(Result result, String reason) {}

    /**
     * The state of the stage.
     *
     * @param changedStep when the present canaries got the value
     * @param hasHistory whether the leader has collected metrics for long enough that their absence means something
     */
    public record Stage(Set<String> canaries, long changedStep, boolean hasHistory, boolean isOverdue) {}

    /** @param startStep when the stage began. The log may already show its effect */
    public CanaryJudge(TrafficLog log, long startStep) {
        rule = new CanaryRule(log, startStep);
    }

    /** Decides from the guards' review. Must be called once in each step. */
    public Decision decide(StageReview review, TrafficLog log, Stage stage) {
        rule.follow(log, stage.changedStep);
        // Only the first look counts, because a harmful value can end the requests.
        if (visibility == null && stage.hasHistory) visibility = Visibility.of(log);
        Verdict verdict = review.stage().verdict();
        String reason = review.stage().reason();
        if (verdict.rollsBack() || review.concern() == StageReview.Concern.DOUBTFUL)
            return new Decision(Result.FAILED, reason);
        if (verdict == Verdict.OK)
            return rule.lacksStatus()
                    ? new Decision(
                            Result.NOT_JUDGED,
                            "the metric of the requests has no HTTP status, so failures are invisible")
                    : new Decision(Result.PASSED, reason);
        if (visibility != null && visibility != Visibility.CANARY)
            return new Decision(Result.NOT_JUDGED, "it " + visibility.describeGap());
        // Guards decide nothing beside a deployment, so clear harm must not wait for them. If all instances have it, it
        // may have another cause.
        boolean actsEarly = verdict == Verdict.CONFOUNDED
                && rule.findOnAll(log).filter(Harm::exceedsOneCanary).isEmpty();
        Optional<Harm> harm = rule.findOnCanaries(log, stage.canaries)
                .filter(each -> stage.isOverdue || (actsEarly && each.sure()))
                .filter(each -> each.symptom() != Symptom.SILENT
                        || !rule.readCondition(log, stage.canaries, stage.changedStep)
                                .isIdle());
        if (harm.isPresent()) return new Decision(Result.FAILED, harm.get().describe());
        if (!stage.isOverdue) return new Decision(Result.WAITING, reason);
        if (review.concern() == StageReview.Concern.VANISHING) return new Decision(Result.FAILED, reason);
        return rule.findOnAll(log)
                .map(each -> new Decision(Result.FAILED, "on all instances together, " + each.describe()))
                .orElseGet(() -> new Decision(Result.NOT_JUDGED, reason));
    }
}
