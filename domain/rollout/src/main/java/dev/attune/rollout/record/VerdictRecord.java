package dev.attune.rollout.record;

import dev.attune.model.rollout.Judgement;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of evaluating a stage's guards. It is valid only for its own step. Its judgement is stored as one of five results, and the first words
 * of its reason. Wire-stable.
 *
 * @param score the value that the verdict is based on; if it is not finite, the stage waits (R10)
 * @param detail the evidence (R8)
 */
public record VerdictRecord(long step, Judgement judgement, double score, String detail) {
    /** The results that are stored, in the order of their wire numbers. */
    static final List<String> RESULTS = List.of("UNDECIDED", "PASSED", "FAILED", "HELD", "DOUBTFUL");

    public VerdictRecord {
        if (step < 1) throw new IllegalArgumentException("step: " + step + " (expected: >= 1)");
        int lengthMax = RolloutRecord.REASON_MAX - describe(judgement, "").length();
        if (detail.length() > lengthMax) detail = detail.substring(0, lengthMax);
    }

    static VerdictRecord read(long step, String result, double score, String reason) {
        Judgement judgement = Stream.of(Judgement.values())
                .filter(each -> toResult(each).equals(result) && reason.startsWith(describe(each, "")))
                .reduce((one, other) -> describe(other, "").isEmpty() ? one : other)
                .orElseThrow();
        return new VerdictRecord(
                step, judgement, score, reason.substring(describe(judgement, "").length()));
    }

    /** Returns the name of the stored result, which the API shows too. */
    public String result() {
        return toResult(judgement);
    }

    private static String toResult(Judgement judgement) {
        return switch (judgement) {
            case WAITING, WELL, IDLE, UNTESTED -> "UNDECIDED";
            case PASSED, NOT_JUDGED -> "PASSED";
            case FAILED, DOUBT -> "FAILED";
            case HELD, VANISHING -> "HELD";
            case DOUBTFUL -> "DOUBTFUL";
        };
    }

    /** Returns the verdict as a sentence. */
    public String reason() {
        return describe(judgement, detail);
    }

    /** Returns the sentence of any verdict. */
    public static String describe(Judgement judgement, String detail) {
        return switch (judgement) {
            case NOT_JUDGED -> "the canary could not judge " + detail;
            case DOUBT -> "it was stopped " + detail;
            case IDLE -> "another canary is needed: " + detail;
            case WELL -> "the instances are well" + detail;
            case UNTESTED -> "no test is possible: " + detail;
            case PASSED, WAITING, HELD, VANISHING, DOUBTFUL, FAILED -> detail;
        };
    }

    /** Returns the judgement for a step: {@link Judgement#WAITING} if this record is for another one, or its score is not finite. */
    public Judgement at(long present) {
        return step == present && Double.isFinite(score) ? judgement : Judgement.WAITING;
    }
}
