package dev.attune.health.verdict;

/** The verdict on a stage or one of its guards, in ascending order of severity. */
public enum Verdict {
    /** The rollout may proceed. */
    OK,
    /** There is not enough data. The rollout waits, and the policy decides what happens at the deadline. */
    INCONCLUSIVE,
    /** Something else changed at the same time, so a user must decide. */
    CONFOUNDED,
    /** The groups differ from those that were selected, so the comparison is meaningless. */
    INVALID,
    /** An absolute limit, a lost instance, a rejected release or a new kind of error. Roll back immediately. */
    FAST_FAIL,
    /** Worse than allowed: roll back. */
    REGRESSION;

    /** Returns whether the change must be rolled back. */
    public boolean rollsBack() {
        return this == FAST_FAIL || this == REGRESSION;
    }
}
