package dev.attune.signals.series;

import java.util.List;

/**
 * Divides time into numbered steps of equal length, the resolution at which metrics are stored and evaluated. Windows
 * end at the watermark, one whole step before the current one, so that the latest samples have time to arrive.
 *
 * @param millis the length of one step; it divides a minute evenly
 */
public record Steps(long millis) {
    private static final List<Long> ALLOWED_MILLIS = List.of(500L, 1_000L, 2_000L, 5_000L, 10_000L);

    /** Steps of 10 seconds. */
    public static final Steps DEFAULT = new Steps(10_000);

    /** Steps retained at full resolution: four hours by default. */
    static final int FINE_STEPS = 1_440;

    /** One-minute aggregates retained: a day. */
    static final int MINUTES = 1_440;

    /** Ten-minute aggregates retained: fourteen days. */
    static final int TEN_MINUTES = 2_016;

    /** Steps whose sketches are retained one by one: an hour by default. */
    static final int SKETCH_STEPS = 360;

    private static final long WINDOW_STEPS_MAX = TEN_MINUTES * 60L;

    public Steps {
        if (!ALLOWED_MILLIS.contains(millis))
            throw new IllegalArgumentException(millis + " ms (expected: 500, 1000, 2000, 5000 or 10000)");
    }

    /** Returns the number of the step that contains this time. */
    public long at(long atMillis) {
        return Math.floorDiv(atMillis, millis);
    }

    /** Returns the last step that an evaluation at {@code nowMillis} includes. */
    public long watermark(long nowMillis) {
        return at(nowMillis) - 2;
    }

    /** Returns the time at which the windows of an evaluation at {@code nowMillis} end. */
    public long windowEndMillis(long nowMillis) {
        return (watermark(nowMillis) + 1) * millis;
    }

    /** Returns the time to evaluate at for windows that end at {@code endMillis}. */
    public long evaluationMillis(long endMillis) {
        return endMillis + millis;
    }

    /** Rounds a time down to the start of a step. */
    public long roundDown(long atMillis) {
        return at(atMillis) * millis;
    }

    /** Rounds a time up to the start of a step. */
    public long roundUp(long atMillis) {
        return -roundDown(-atMillis);
    }

    /** Returns the number of steps in a window: at least one, rounded up. */
    public int count(long windowMillis) {
        return (int) Math.max(1, Math.min(WINDOW_STEPS_MAX, (windowMillis + millis - 1) / millis));
    }

    /** Returns the length of {@code count} steps in milliseconds. */
    public long times(int count) {
        return count * millis;
    }

    /** Returns a built-in duration, which is stated for the default step, in proportion to this step. */
    public long scale(long defaultMillis) {
        return defaultMillis * millis / DEFAULT.millis;
    }

    /** Returns whether two timestamps are as close as those of one report, which can arrive in several parts. */
    boolean isSameReport(long firstMillis, long secondMillis) {
        return Math.abs(firstMillis - secondMillis) < millis / 5;
    }

    /** Returns the first step of a minute. */
    long firstOfMinute(long minute) {
        return minute * (60_000 / millis);
    }

    /** Returns the number of the minute that contains a step. */
    long minuteOf(long step) {
        return Math.floorDiv(step, 60_000 / millis);
    }

    /** Returns the number of the ten-minute period that contains a step. */
    long tenMinutesOf(long step) {
        return Math.floorDiv(step, 600_000 / millis);
    }
}
