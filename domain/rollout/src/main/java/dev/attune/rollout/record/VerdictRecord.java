package dev.attune.rollout.record;

/**
 * The result of evaluating a stage's guards. It is valid only for its own step.
 *
 * @param score the value that the verdict is based on; if it is not finite, the verdict counts as undecided (R10)
 * @param reason the evidence, in a sentence (R8)
 */
public record VerdictRecord(long step, Judgement judgement, double score, String reason) {
    private static final String UNEVALUATED = "the guards could not be evaluated: ";

    private static final String UNJUDGED = "the canary could not judge ";

    /** The possible verdicts. Wire-stable: the ordinal is the wire number. */
    public enum Judgement {
        UNDECIDED,
        PASSED,
        FAILED,
        /** Undecided, with harm that may have another cause. Stored only from compatibility level 6 on, like the next one. */
        HELD,
        /** More data cannot decide, so the stage does not wait for its deadline. */
        DOUBTFUL
    }

    public VerdictRecord {
        if (step < 1) throw new IllegalArgumentException("step: " + step + " (expected: >= 1)");
        if (reason.length() > RolloutRecord.REASON_MAX) reason = reason.substring(0, RolloutRecord.REASON_MAX);
    }

    /** Returns the reason of an undecided verdict whose guards did not run to their end. */
    public static String describeUnevaluated(String cause) {
        return UNEVALUATED + cause;
    }

    /** Returns whether a stored reason is from {@link #describeUnevaluated}. */
    public static boolean isUnevaluated(String reason) {
        return reason.startsWith(UNEVALUATED);
    }

    /** Returns the reason with which a protected write passes a stage that proves little. */
    public static String describeUnjudged(String subject, String cause) {
        return UNJUDGED + subject + ": " + cause;
    }

    /** Returns whether the reason is from {@link #describeUnjudged}. */
    public boolean isUnjudged() {
        return reason.startsWith(UNJUDGED);
    }

    /**
     * Returns the verdict for step {@code present}: {@link Judgement#UNDECIDED} if this record is for another step or
     * its score is not finite.
     */
    public Judgement at(long present) {
        return step == present && Double.isFinite(score) ? judgement : Judgement.UNDECIDED;
    }
}
