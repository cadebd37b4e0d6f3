package dev.attune.health.bake;

import java.util.Locale;

/**
 * The result of one write for one application.
 *
 * @param detail the figures, or why there are none
 */
public record BakeVerdict(Result result, String detail) {
    /** The result of a write whose undo has made no difference. */
    public static final BakeVerdict CLEARED =
            notJudged("it was probably not the cause, because the harm outlasted its undo");

    static final String TOO_LITTLE_HISTORY = "too little history before the write, as after a change of leader";

    /** The results. The names are stored. */
    public enum Result {
        BAKING,
        NO_HARM_SEEN,
        WORSE,
        NOT_JUDGED;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public static BakeVerdict notJudged(String reason) {
        return new BakeVerdict(Result.NOT_JUDGED, reason);
    }

    /** Returns this verdict with one more fact. */
    public BakeVerdict withRemark(String remark) {
        return new BakeVerdict(result, detail + "; " + remark);
    }
}
