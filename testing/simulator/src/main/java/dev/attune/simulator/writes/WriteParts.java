package dev.attune.simulator.writes;

import dev.attune.model.rollout.Directive;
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

    /** Returns the directive that asks for the result of a write. */
    default Directive requestReceipt(Directive directive, Directive.Subject write) {
        return directive.about(write);
    }

    /** Returns whether an instance that has reconnected gets each undecided write in an update of its own. */
    default boolean catchesUpInSteps() {
        return true;
    }

    /** Returns whether an instance that is behind keeps an update with an undecided write apart from its neighbours. */
    default boolean appliesWritesAlone() {
        return true;
    }

    /** Returns whether a node takes the end of a process for an orderly stop. */
    default boolean isOrderly(boolean saidGoodbye) {
        return saidGoodbye;
    }

    /** Returns whether an urgent write sees the lock of an open write, and so edits the release before it. */
    default boolean seesOpenWrites() {
        return true;
    }
}
