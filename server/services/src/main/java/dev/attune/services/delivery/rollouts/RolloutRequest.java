package dev.attune.services.delivery.rollouts;

import dev.attune.config.release.TxnAttachments;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.write.edits.FileEdit;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A request to start a rollout.
 *
 * @param choice whether a rollout policy replaces {@code strategy} and {@code guards}
 * @param webhook the URL to notify when the rollout ends; empty for none
 * @param lostAfterMillis how long an instance may be disconnected before it counts as lost
 * @param taken what to do if another rollout has locked one of the files
 * @param guards the text of the guards that evaluate its stages; empty for none
 * @param restarts null to let the rollout policy and the environment decide
 */
public record RolloutRequest(
        Choice choice,
        Strategy strategy,
        String message,
        String webhook,
        long lostAfterMillis,
        Taken taken,
        String guards,
        @Nullable RestartPlan restarts) {
    /** Creates a request with an explicit strategy and guards. */
    public RolloutRequest(
            Strategy strategy, String message, String webhook, long lostAfterMillis, Taken taken, String guards) {
        this(Choice.GIVEN, strategy, message, webhook, lostAfterMillis, taken, guards, null);
    }

    /** The source of the strategy and the guards. */
    public enum Choice {
        /** The request. */
        GIVEN,
        /** The rollout policy that applies to the changed keys, or the request if there is none. */
        POLICY_OR_GIVEN,
        /** The rollout policy; fails where there is none. */
        POLICY
    }

    /** Returns this request with the strategy and guards of a rollout policy. */
    RolloutRequest by(PolicyRollout policy) {
        RestartPlan chosen = restarts == null && policy.restart() ? RestartDefaults.REQUESTED : restarts;
        return new RolloutRequest(
                Choice.GIVEN, policy.strategy(), message, webhook, lostAfterMillis, taken, policy.guards(), chosen);
    }

    /** Returns this request with its final strategy and restarts. */
    RolloutRequest with(Strategy chosen, RestartPlan plan) {
        return new RolloutRequest(Choice.GIVEN, chosen, message, webhook, lostAfterMillis, taken, guards, plan);
    }

    /** Returns this request with the test of a protected write in place of its strategy. */
    RolloutRequest asTest(Strategy.Progressive test) {
        return new RolloutRequest(
                choice, test, message, webhook, lostAfterMillis, taken, CanaryJudge.GUARDS_YAML, restarts);
    }

    /** Returns this request, which must be staged, with a first stage that lasts as long as a test. */
    RolloutRequest startingWith(Strategy.Progressive test) {
        Strategy staged = ((Strategy.Progressive) strategy)
                .withProtectedStage(test.stages().get(0).minimumMillis());
        return new RolloutRequest(choice, staged, message, webhook, lostAfterMillis, taken, guards, restarts);
    }

    /** Returns how the instances must agree. A request that names no strategy is an ordinary write in that. */
    WriteStrategy toAgreement() {
        if (strategy instanceof Strategy.Immediate) return WriteStrategy.IMMEDIATE;
        return choice == Choice.GIVEN
                        && strategy instanceof Strategy.Atomic atomic
                        && atomic.quorum().equals(Quorum.ALL)
                ? WriteStrategy.ATOMIC
                : WriteStrategy.CHECKED;
    }

    /** What to do if another rollout has locked one of the files. */
    public enum Taken {
        /** Fail. */
        REFUSE,
        /** Wait for its end. */
        QUEUE,
        /** Abort it, then begin. */
        OVERRIDE
    }

    /** Supplies the content of a rollout. Called for each attempt, because the state may have changed. */
    @FunctionalInterface
    public interface Source {
        Load load();

        /** Returns a source for edits that are released without a change. */
        static Source of(List<FileEdit> items, boolean intended) {
            Load load = new Load(items, "", number -> TxnAttachments.NOTHING, intended);
            return () -> load;
        }
    }

    /**
     * The content of a rollout.
     *
     * @param items the edit of each file
     * @param change the id of the approved change that the edits belong to; empty for none
     * @param attachments given the rollout's number, returns further conditions and writes for the transaction that
     *     starts it
     * @param intended whether the author has said that the effect is intended
     */
    public record Load(
            List<FileEdit> items, String change, LongFunction<TxnAttachments> attachments, boolean intended) {
        public Load(List<FileEdit> items, String change, LongFunction<TxnAttachments> attachments) {
            this(items, change, attachments, false);
        }

        public Load {
            items = List.copyOf(items);
        }

        /** Returns a copy with one more write, which depends on the number of the rollout. */
        Load with(LongFunction<Operation> write) {
            return new Load(items, change, number -> attachments.apply(number).with(write.apply(number)), intended);
        }
    }
}
