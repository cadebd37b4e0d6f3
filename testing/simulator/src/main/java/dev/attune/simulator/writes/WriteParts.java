package dev.attune.simulator.writes;

import dev.attune.model.rollout.Answer;
import dev.attune.rollout.write.LegacyAnswers;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteVerdict;
import java.util.Optional;

/** The places at which a test can inject a bug, to see that the checker finds it. The defaults behave like a node. */
public interface WriteParts {
    /** Returns the parts without a bug. */
    static WriteParts real() {
        return new WriteParts() {};
    }

    /** Returns the voters that a write expects, given those in the store. */
    default VoterRoster readRoster(VoterRoster stored) {
        return stored;
    }

    /** Returns the next step of a write. */
    default Optional<WriteVerdict> decide(WriteDecision decision, long nowMillis) {
        return decision.decide(nowMillis);
    }

    /** Returns the response of an instance that counts, or nothing if it waits for the instance's status. */
    default Optional<Answer> attribute(LegacyAnswers evidence, Answer answer) {
        return evidence.answered(answer);
    }

    /** Returns whether an urgent write sees the lock of an open write, and so edits the release before it. */
    default boolean seesOpenWrites() {
        return true;
    }
}
