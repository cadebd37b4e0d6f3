package dev.attune.model.rollout;

/**
 * What the metrics say about a stage of a rollout, from its judge to its coordinator. Of the judgements on several applications, the later
 * constant decides.
 */
public enum Judgement {
    PASSED,
    /** A protected write goes on, and its writer is told why the canary proves little. */
    NOT_JUDGED,
    /** The value is withdrawn, and the instances are well enough for a test. */
    WELL,
    WAITING,
    /** There is harm that may have another cause, so the stage waits for a recovery. */
    HELD,
    /** Requests vanish only on the canaries. They may hang, or go elsewhere, so the stage waits too. It is stored as {@link #HELD}. */
    VANISHING,
    /** More data cannot decide, so the stage does not wait for its deadline. */
    DOUBTFUL,
    /** The canary has no work, and another instance has. */
    IDLE,
    /** A protected write is rolled back, but nothing proves that it does harm. */
    UNTESTED,
    /** A test has failed. Its write is rolled back unless it can get a second one. */
    DOUBT,
    /** The value does harm. */
    FAILED;

    /** Returns whether the release may go to more instances. */
    public boolean passes() {
        return this == PASSED || this == NOT_JUDGED;
    }

    /** Returns whether the canaries must lose the release because of harm. */
    public boolean fails() {
        return this == DOUBT || this == FAILED;
    }
}
