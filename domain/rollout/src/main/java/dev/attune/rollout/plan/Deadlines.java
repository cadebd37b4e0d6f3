package dev.attune.rollout.plan;

/**
 * The timeout of each phase in milliseconds, measured from when the leader first saw the phase (R7).
 *
 * @param prepareMillis for voting
 * @param stageMillis for storing the value durably
 * @param applyMillis for applying it
 * @param undoMillis for discarding it, or for restoring the previous value
 */
public record Deadlines(long prepareMillis, long stageMillis, long applyMillis, long undoMillis) {
    /** The maximum timeout of a phase: one week. */
    public static final long MILLIS_MAX = 7L * 24 * 3600 * 1000;

    /** 30 seconds for each phase. */
    public static final Deadlines DEFAULT = new Deadlines(30_000, 30_000, 30_000, 30_000);

    public Deadlines {
        requireMillis("prepareMillis", 1, prepareMillis);
        requireMillis("stageMillis", 1, stageMillis);
        requireMillis("applyMillis", 1, applyMillis);
        requireMillis("undoMillis", 1, undoMillis);
    }

    static void requireMillis(String what, long min, long millis) {
        if (millis < min || millis > MILLIS_MAX)
            throw new IllegalArgumentException(what + ": " + millis + " (expected: " + min + ".." + MILLIS_MAX + ")");
    }
}
