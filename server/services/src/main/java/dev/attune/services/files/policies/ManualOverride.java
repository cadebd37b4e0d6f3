package dev.attune.services.files.policies;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A kill switch, a policy pause or a key pin, which suspends automation.
 *
 * @param by who set it
 * @param sinceMillis when it was set
 * @param untilMillis when it expires; 0 if it lasts until it is removed
 * @param why the user's message; may be empty
 * @param pinned the value that a pin holds; null if it holds any
 */
public record ManualOverride(
        String by,
        long sinceMillis,
        long untilMillis,
        String why,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Pinned pinned) {
    public static final int WHY_MAX = 512;

    /** The message of the pin that follows a manual write. It is all that marks such a pin in stored data. */
    private static final String BY_HAND = "set by hand";

    /** A value in a file of the pin's application. */
    public record Pinned(String cluster, String file, String value) {
        public boolean isIn(Coordinate other) {
            return cluster.equals(other.cluster()) && file.equals(other.file());
        }
    }

    public ManualOverride(String by, long sinceMillis, long untilMillis, String why) {
        this(by, sinceMillis, untilMillis, why, null);
    }

    public ManualOverride {
        if (why.length() > WHY_MAX)
            throw new IllegalArgumentException("why: " + why.length() + " characters (expected: <= 512)");
    }

    /** Returns the pin that follows a manual write. */
    public static ManualOverride afterWrite(String author, long sinceMillis, long untilMillis) {
        return new ManualOverride(author, sinceMillis, untilMillis, BY_HAND);
    }

    /** Returns whether this pin follows a manual write, and nobody has asked for it. */
    public boolean followsWrite() {
        return why.equals(BY_HAND);
    }

    public ManualOverride holding(Coordinate file, String value) {
        return new ManualOverride(by, sinceMillis, untilMillis, why, new Pinned(file.cluster(), file.file(), value));
    }

    public boolean holds(long nowMillis) {
        return untilMillis == 0 || nowMillis < untilMillis;
    }

    /** Returns a description such as "by ana until 2026-01-01T12:00:00Z: sale". */
    public String words() {
        String text = "by " + by;
        if (untilMillis > 0) text += " until " + Instant.ofEpochMilli(untilMillis);
        return why.isEmpty() ? text : text + ": " + why;
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static ManualOverride decode(Bytes stored) {
        return Records.read(stored, ManualOverride.class);
    }
}
