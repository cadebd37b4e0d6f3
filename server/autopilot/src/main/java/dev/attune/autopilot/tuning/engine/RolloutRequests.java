package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.health.guards.GuardSpec;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.policies.GuardTexts;
import dev.attune.services.policies.PolicyRollout;
import dev.attune.services.rollouts.RolloutRequest;
import dev.attune.tuning.decision.ClimbTick;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.RolloutPolicy;
import java.util.ArrayList;
import java.util.List;

/** The rollouts by which policies change a key. */
final class RolloutRequests {
    private static final long PHASE_MILLIS = 30_000;
    private static final long LOST_MILLIS = 20_000;
    /** Longer than any trial. */
    private static final long TRIAL_MILLIS = Deadlines.MILLIS_MAX;

    private RolloutRequests() {}

    /** Returns a rollout to all instances with the policy's strategy. */
    static RolloutRequest forAll(PolicyContext at, String message) {
        Strategy strategy =
                switch (at.strategy()) {
                    case ATOMIC ->
                        new Strategy.Atomic(
                                Quorum.percent(100),
                                new Deadlines(PHASE_MILLIS, PHASE_MILLIS, PHASE_MILLIS, PHASE_MILLIS));
                    case PROGRESSIVE -> progressive(at);
                    case IMMEDIATE -> HoldOut.strategy(at.policy(), at.view());
                };
        return request(at, strategy, message);
    }

    /**
     * Returns the rollout of a hill climbing trial. The first stage is the trial group, and lasts until the policy ends
     * it. A winner is promoted, through the stages of the policy's strategy if it has any. Every other trial is
     * aborted. The stage requires a verdict, so an abandoned trial does not pass: it is rolled back, or paused for a
     * user.
     */
    static RolloutRequest trial(PolicyContext at, ClimbTick.Trial trial, String message) {
        Strategy.Progressive usual = progressive(at);
        List<Stage> stages = new ArrayList<>();
        stages.add(Stage.count(trial.trying(), TRIAL_MILLIS, true));
        boolean byStages = at.policy().spec().action().strategy() == Action.Strategy.PROGRESSIVE;
        if (byStages)
            for (Stage each : usual.stages()) if (each.limit(trial.instances()) > trial.trying()) stages.add(each);
        Strategy.Progressive strategy = new Strategy.Progressive(
                stages,
                usual.tolerance(),
                usual.applyMillis(),
                usual.verdictMillis(),
                byStages ? usual.undecided() : Strategy.Progressive.Undecided.UNDO,
                usual.undoMillis());
        return request(at, strategy, message);
    }

    /** Returns the strategy of the key's rollout policy, or else the default one. */
    private static Strategy.Progressive progressive(PolicyContext at) {
        boolean judged = !listGuards(at).isEmpty();
        return at.rolloutPolicy()
                .map(each -> PolicyRollout.strategy(each, judged))
                .orElseGet(() -> PolicyRollout.usual(judged));
    }

    private static RolloutRequest request(PolicyContext at, Strategy strategy, String message) {
        String guards = strategy instanceof Strategy.Progressive ? GuardTexts.of(listGuards(at)) : "";
        return new RolloutRequest(strategy, message, "", LOST_MILLIS, RolloutRequest.Taken.REFUSE, guards);
    }

    /** Returns the tuning policy's guards, or else those of the key's rollout policy. */
    private static List<GuardSpec> listGuards(PolicyContext at) {
        List<GuardSpec> own = at.policy().spec().guards();
        return own.isEmpty() ? at.rolloutPolicy().map(RolloutPolicy::guards).orElse(own) : own;
    }
}
