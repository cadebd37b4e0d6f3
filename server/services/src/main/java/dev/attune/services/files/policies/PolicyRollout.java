package dev.attune.services.files.policies;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.tuning.policy.RolloutPolicy;
import java.util.ArrayList;
import java.util.List;

/**
 * The rollout that a rollout policy prescribes for a change of its keys.
 *
 * @param application the application that owns the policy
 * @param policy the name of the policy
 * @param key the first changed key that the policy covers
 * @param guards the text of the guards that evaluate the stages; empty for none
 * @param restart whether instances on which a changed key is not live are restarted
 * @param lostGuards the tuning policy in {@code guardsFrom} if it does not exist; otherwise empty
 */
public record PolicyRollout(
        String application,
        String policy,
        String key,
        Strategy.Progressive strategy,
        String guards,
        boolean restart,
        String lostGuards) {
    private static final long PHASE_MILLIS = 30_000;
    private static final long STAGE_MILLIS = 180_000;
    private static final int BASIS_POINTS = 10_000;

    /** Fails with {@code FAILED_PRECONDITION} if the guards are gone. */
    public void requireGuards() {
        if (!lostGuards.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Rollout policy " + policy + " has no guards, because the tuning policy " + lostGuards
                            + " does not exist. Restore it, or change guardsFrom.");
    }

    /** Returns the strategy with the policy's stages. A bake time adds a last stage with all instances. */
    public static Strategy.Progressive strategy(RolloutPolicy policy, boolean judged) {
        List<Stage> stages = new ArrayList<>();
        for (RolloutPolicy.Stage each : policy.stages())
            if (each.share() < 1)
                stages.add(new Stage(each.instances(), basisPoints(each.share()), policy.stageMillisMin(), judged));
        if (policy.bakeMillis() > 0) stages.add(new Stage(0, BASIS_POINTS, policy.bakeMillis(), judged));
        if (stages.isEmpty()) stages.add(new Stage(0, BASIS_POINTS, policy.stageMillisMin(), judged));
        long verdict = Math.max(1, policy.deadlineMillis() - policy.stageMillisMin());
        return progressive(
                stages,
                verdict,
                policy.rollBackWhenInconclusive()
                        ? Strategy.Progressive.Undecided.UNDO
                        : Strategy.Progressive.Undecided.PAUSE);
    }

    /** Returns the default strategy: one instance, then 10%, then 30%. */
    public static Strategy.Progressive usual(boolean judged) {
        return progressive(
                List.of(
                        Stage.count(1, STAGE_MILLIS, judged),
                        Stage.percent(10, STAGE_MILLIS, judged),
                        Stage.percent(30, STAGE_MILLIS, judged)),
                10 * STAGE_MILLIS,
                Strategy.Progressive.Undecided.PAUSE);
    }

    private static int basisPoints(double share) {
        return (int) StrictMath.round(share * BASIS_POINTS);
    }

    private static Strategy.Progressive progressive(
            List<Stage> stages, long verdictMillis, Strategy.Progressive.Undecided undecided) {
        return new Strategy.Progressive(
                stages, Strategy.Tolerance.NONE, PHASE_MILLIS, verdictMillis, undecided, PHASE_MILLIS);
    }
}
