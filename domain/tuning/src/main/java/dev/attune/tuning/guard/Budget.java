package dev.attune.tuning.guard;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;

/**
 * A token bucket of changes that refills evenly over an hour.
 *
 * @param perHour the capacity, which is also the hourly refill
 * @param tokens the available tokens as of {@code atMillis}
 */
public record Budget(int perHour, double tokens, long atMillis) {
    private static final double HOUR_MILLIS = 3_600_000;

    public Budget {
        if (perHour < 0) throw new IllegalArgumentException("perHour: " + perHour + " (expected: >= 0)");
    }

    public static Budget full(int perHour, long nowMillis) {
        return new Budget(perHour, perHour, nowMillis);
    }

    /** Returns this budget refilled up to the given time. */
    public Budget at(long nowMillis) {
        double more = Math.max(0, nowMillis - atMillis) / HOUR_MILLIS * perHour;
        return new Budget(perHour, Math.min(perHour, tokens + more), Math.max(atMillis, nowMillis));
    }

    public boolean isEmpty() {
        return tokens < 1;
    }

    /** Takes one token. A change that cannot wait may overdraw the budget by one. */
    public Budget spend() {
        return new Budget(perHour, Math.max(-1, tokens - 1), atMillis);
    }

    /** Appends the canonical form. */
    public void write(Encoder out) {
        out.varint(perHour).fixed64(Double.doubleToRawLongBits(tokens)).varint(atMillis);
    }

    /** Reads what {@link #write} wrote. */
    public static Budget read(Decoder in) {
        return new Budget(in.varint(Integer.MAX_VALUE), Double.longBitsToDouble(in.fixed64()), in.varint());
    }
}
