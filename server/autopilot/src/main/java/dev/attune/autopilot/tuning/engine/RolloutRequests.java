package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.health.guards.GuardSpec;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.delivery.rollouts.RolloutRequest;
import dev.attune.services.files.policies.GuardTexts;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.RolloutPolicy;
import java.util.List;

/** The rollouts by which policies change a key. */
final class RolloutRequests {
    private static final long PHASE_MILLIS = 30_000;
    private static final long LOST_MILLIS = 20_000;

    private RolloutRequests() {}

    /** Returns a rollout to all instances with the policy's strategy, which is not immediate. */
    static RolloutRequest forAll(PolicyContext at, String message) {
        Strategy strategy = at.strategy() == Action.Strategy.ATOMIC
                ? new Strategy.Atomic(
                        Quorum.percent(100), new Deadlines(PHASE_MILLIS, PHASE_MILLIS, PHASE_MILLIS, PHASE_MILLIS))
                : progressive(at);
        String guards = strategy instanceof Strategy.Progressive ? GuardTexts.of(listGuards(at)) : "";
        return new RolloutRequest(strategy, message, "", LOST_MILLIS, RolloutRequest.Taken.REFUSE, guards);
    }

    /** Returns the strategy of the key's rollout policy, or else the default one. */
    private static Strategy.Progressive progressive(PolicyContext at) {
        boolean judged = !listGuards(at).isEmpty();
        return at.rolloutPolicy()
                .map(each -> PolicyRollout.strategy(each, judged))
                .orElseGet(() -> PolicyRollout.usual(judged));
    }

    /** Returns the tuning policy's guards, or else those of the key's rollout policy. */
    private static List<GuardSpec> listGuards(PolicyContext at) {
        List<GuardSpec> own = at.policy().spec().guards();
        return own.isEmpty() ? at.rolloutPolicy().map(RolloutPolicy::guards).orElse(own) : own;
    }
}
