package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.MalformedException;
import dev.attune.tuning.control.GoalStep;
import dev.attune.tuning.control.ThresholdController;
import java.util.Optional;

/** Repeats a decision from its record. A decision depends only on its recorded inputs, so the result is identical. */
public final class Replay {
    private Replay() {}

    /**
     * Returns the decision that the policy makes from the recorded inputs.
     *
     * @throws MalformedException if the record is malformed
     * @throws IllegalArgumentException if the record belongs to another policy, version or key
     */
    public static Decision of(Decider decider, Bytes record) {
        RecordedDecision recorded = RecordedDecision.read(record);
        String policy = recorded.policy();
        String version = recorded.version();
        String key = recorded.key();
        if (!policy.equals(decider.policy()) || !version.equals(decider.version()) || !key.equals(decider.key()))
            throw new IllegalArgumentException("record: of " + policy + " " + version + " for " + key + " (expected: "
                    + decider.policy() + " " + decider.version() + " for " + decider.key() + ")");
        return decider.decide(recorded.tick(), recorded.before());
    }

    /** Returns whether the policy makes the recorded decision from the recorded inputs. */
    public static boolean holds(Decider decider, Bytes record) {
        return RecordedDecision.read(of(decider, record).toBytes()).equals(RecordedDecision.read(record));
    }

    /** Returns whether the record replays; empty if it differs and an earlier version decided it by other rules. */
    public static Optional<Boolean> verify(Decider decider, Bytes record) {
        if (holds(decider, record)) return Optional.of(true);
        String marker = decider.controller() instanceof ThresholdController
                ? ThresholdController.PHASE_SECONDS
                : GoalStep.TRIAL_SECONDS;
        boolean earlierRules =
                !RecordedDecision.read(record).proposal().evidence().containsKey(marker);
        return earlierRules ? Optional.empty() : Optional.of(false);
    }
}
