package dev.attune.rollout.record;

/**
 * The result of evaluating a stage's guards. It is valid only for its own step.
 *
 * @param score the value that the verdict is based on; if it is not finite, the verdict counts as undecided (R10)
 * @param reason the evidence, in a sentence (R8)
 */
public record VerdictRecord(long step, Judgement judgement, double score, String reason) {
    /** The possible verdicts. Wire-stable: the ordinal is the wire number. */
    public enum Judgement {
        UNDECIDED,
        PASSED,
        FAILED,
        /** Undecided, with harm that may have another cause. */
        HELD,
        /** More data cannot decide, so the stage does not wait for its deadline. */
        DOUBTFUL
    }

    public VerdictRecord {
        if (step < 1) throw new IllegalArgumentException("step: " + step + " (expected: >= 1)");
        if (reason.length() > RolloutRecord.REASON_MAX) reason = reason.substring(0, RolloutRecord.REASON_MAX);
    }

    public VerdictCause cause() {
        return StoredReasons.readVerdictCause(reason);
    }

    /** Returns the reason without the words of its cause. */
    public String detail() {
        return StoredReasons.readVerdictDetail(reason);
    }

    /**
     * Returns the verdict for step {@code present}: {@link Judgement#UNDECIDED} if this record is for another step or
     * its score is not finite.
     */
    public Judgement at(long present) {
        return step == present && Double.isFinite(score) ? judgement : Judgement.UNDECIDED;
    }
}
