package dev.attune.workflows.history;

import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.outcomes.ReleaseOutcome.State;

/**
 * A retained release or a deletion of a file, with the author and the outcome of its write.
 *
 * @param timeMillis when it became current, or else when it was written; epoch milliseconds
 * @param release 0 for a deletion
 * @param replaced the release that its instances had before; 0 for none
 * @param canary whether it was written only for the instances of a canary rule, and has not been promoted
 * @param stopped whether a test or a person has ended its write
 * @param rollout 0 for none
 * @param change the id of its change request; empty for none, or if that is not known
 */
public record FileEvent(
        long timeMillis,
        Coordinate file,
        long release,
        long replaced,
        boolean canary,
        String author,
        String message,
        Outcome outcome,
        boolean stopped,
        long rollout,
        String change) {
    /** Returns whether it became current. */
    public State state() {
        return switch (outcome) {
            case RELEASED -> canary ? State.GRAY : State.RELEASED;
            case IN_PROGRESS -> State.PENDING;
            case REFUSED, ROLLED_BACK -> State.ABORTED;
        };
    }
}
