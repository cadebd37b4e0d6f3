package dev.attune.tuning.guard;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.tuning.control.Setting;

/**
 * A value that was rolled back, and all values beyond it. They are blocked for ten minutes. The duration doubles with
 * each repetition, up to a day.
 *
 * @param direction the direction in which the value was tried: 1 up, -1 down, 0 for a non-numeric value
 * @param untilMillis when the block expires
 * @param times how often the value was rolled back
 */
public record BlockedRange(Setting value, int direction, long untilMillis, int times) {
    private static final long FIRST_MILLIS = 600_000;
    private static final long LONGEST_MILLIS = 24L * 3_600_000;

    /** Returns the range to block after a rollback, given the number of earlier rollbacks of the value. */
    public static BlockedRange after(Setting value, Setting from, int times, long nowMillis) {
        int direction = value.isNumber() && from.isNumber() ? (int) Math.signum(value.number() - from.number()) : 0;
        long length = times >= 8 ? LONGEST_MILLIS : Math.min(LONGEST_MILLIS, FIRST_MILLIS << times);
        return new BlockedRange(value, direction, nowMillis + length, times + 1);
    }

    /** Returns whether a value is currently blocked. */
    public boolean blocks(Setting to, long nowMillis) {
        if (nowMillis >= untilMillis) return false;
        if (!to.isNumber() || !value.isNumber() || direction == 0) return to.sameAs(value);
        return direction > 0 ? to.number() >= value.number() : to.number() <= value.number();
    }

    /** Appends the canonical form. */
    public void write(Encoder out) {
        value.write(out);
        out.varint(direction + 1L).varint(untilMillis).varint(times);
    }

    /** Reads what {@link #write} wrote. */
    public static BlockedRange read(Decoder in) {
        return new BlockedRange(Setting.read(in), in.varint(2) - 1, in.varint(), in.varint(Integer.MAX_VALUE));
    }
}
