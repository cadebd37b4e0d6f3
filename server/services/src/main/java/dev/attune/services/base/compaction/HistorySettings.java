package dev.attune.services.base.compaction;

import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.SystemKeys;

/**
 * The retention of the store's history, which serves reads at past revisions and resumed watches. Releases of files are
 * separate keys and are not affected.
 *
 * @param keepMinutes the maximum age
 * @param keepRevisions the maximum number of revisions, regardless of their age
 */
public record HistorySettings(long keepMinutes, long keepRevisions) {
    /** The default: one hour, and 100,000 revisions. */
    public static final HistorySettings DEFAULT = new HistorySettings(60, 100_000);

    // A hundred years, so that arithmetic with timestamps cannot overflow.
    private static final long MINUTES_MAX = 100L * 366 * 24 * 60;

    public HistorySettings {
        if (keepMinutes < 0 || keepMinutes > MINUTES_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "keepMinutes: " + keepMinutes + " (expected: 0.." + MINUTES_MAX + ")");
        if (keepRevisions < 0)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "keepRevisions: " + keepRevisions + " (expected: >= 0)");
    }

    /** Returns the key under which the settings are stored. */
    public static Bytes key() {
        return SystemKeys.of("history/settings");
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static HistorySettings decode(Bytes stored) {
        return Records.read(stored, HistorySettings.class);
    }
}
