package dev.attune.services.policies;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import java.time.Instant;

/**
 * A kill switch, a policy pause or a key pin, which suspends automation.
 *
 * @param by who set it
 * @param sinceMillis when it was set
 * @param untilMillis when it expires; 0 if it lasts until it is removed
 * @param why the user's message; may be empty
 */
public record ManualOverride(String by, long sinceMillis, long untilMillis, String why) {
    public static final int WHY_MAX = 512;

    public ManualOverride {
        if (why.length() > WHY_MAX)
            throw new IllegalArgumentException("why: " + why.length() + " characters (expected: <= 512)");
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
