package dev.attune.tuning.decision;

import dev.attune.model.Bytes;
import dev.attune.model.wire.MalformedException;
import dev.attune.tuning.control.GoalStep;
import dev.attune.tuning.control.ThresholdController;
import java.util.Optional;

/** Decides again from a record. A decision is a function of what it recorded, so the result is the same to the bit. */
public final class Replay {
    private Replay() {}

    /**
     * The decision that the policy takes from the recorded inputs.
     *
     * @throws MalformedException when the bytes are no record
     * @throws IllegalArgumentException when the record is of another policy, version or key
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

    /** Whether the record is what the policy decides from its inputs. */
    public static boolean holds(Decider decider, Bytes record) {
        return RecordedDecision.read(of(decider, record).toBytes()).equals(RecordedDecision.read(record));
    }

    /** Returns whether the record replays; empty if it differs and an earlier version decided it by other rules. */
    public static Optional<Boolean> verify(Decider decider, Bytes record) {
        if (holds(decider, record)) return Optional.of(true);
        String marker = decider.controller() instanceof ThresholdController
                ? ThresholdController.PHASE_SECONDS
                : GoalStep.DECLARED;
        boolean earlierRules =
                !RecordedDecision.read(record).proposal().evidence().containsKey(marker);
        return earlierRules ? Optional.empty() : Optional.of(false);
    }
}
