package dev.attune.e2e.model;

import java.util.EnumSet;

/** What a step does. */
enum StepKind {
    SET(6),
    UNSET(2),
    /** Writes a whole file: the declared one with the step's edit. */
    PUT(5),
    /** Submits an edit of the current files as a change request, has it approved, and releases it. */
    REQUEST(3),
    /** Gives an instance a rule with a whole file, as {@link #PUT} would write it. */
    CANARY_SET(4),
    CANARY_RELEASE(4),
    CANARY_DROP(2),
    /** Starts a staged rollout of whole files, which stays in its first stage. */
    STAGE(5),
    /** Queues an atomic rollout of a whole file behind the running one. */
    QUEUE(4),

    /** Lets the rollout of a file commit. */
    ADVANCE(6),
    ABORT(3),
    FAIL_GUARD(2),
    /** Undoes the row that an earlier step has in the history. */
    UNDO(5),
    /** Rolls a file back without a release number. */
    UNDO_LAST(2),
    UNDO_REQUEST(3),
    UNDO_ROLLOUT(4),
    /** Rolls a file back to the release that was current before an earlier step. */
    ROLLBACK(3),
    /** Rolls the environment back to the time before an earlier step. */
    ROLLBACK_TO(2),
    /** Sets the tuned key, and pins it without a time limit. */
    PIN(1),
    UNPIN(1),

    /** Lets an hour pass, which ends the pin of a {@link #SET}, and then makes the policy's condition hold. */
    OVERLOAD(3),
    /** Lets an hour pass, and then clears the policy's condition. */
    RECOVER(2),
    /** Commits an edit to the source, and applies it. */
    COMMIT(4),
    /** Reverts the source's last commit, and applies that. */
    REVERT(1),
    /** Applies the source's last commit again. */
    RERUN(1),
    /** Applies the commit before the last one. */
    RERUN_OLD(2),
    /** Turns the need for an approval on or off. */
    TOGGLE_APPROVALS(1);

    /** How often the step is chosen, relative to the others. */
    final int weight;

    StepKind(int weight) {
        this.weight = weight;
    }

    boolean rollsBack() {
        return EnumSet.range(UNDO, ROLLBACK_TO).contains(this);
    }

    @Override
    public String toString() {
        return Words.of(this);
    }
}
