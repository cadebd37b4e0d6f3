package dev.attune.services.base.audit;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.BakeInfo;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;

/**
 * The result of a write for one application. It is stored next to the audit log, and removed with the write's record.
 *
 * @param untilMillis the end of the bake time, in epoch milliseconds
 */
public record BakeRecord(String application, BakeVerdict verdict, long untilMillis) {
    private static final String FOLDER = "audit/bake/";
    private static final long OVERDUE_MILLIS = 60_000;

    /** Returns the key range of the results of one write. */
    public static KeyRange range(long revision) {
        return KeyRange.prefix(key(revision, ""));
    }

    /** Returns the key range of the results of all writes before a revision. */
    public static KeyRange before(long revision) {
        return new KeyRange(key(0, ""), key(revision, ""));
    }

    public static Bytes key(long revision, String application) {
        return SystemKeys.join(FOLDER, Digits.padded(revision, 19), "/", application);
    }

    public Operation.Put store(long revision) {
        return Operation.Put.of(key(revision, application), Records.write(this));
    }

    public static BakeRecord decode(KeyValue stored) {
        return Records.read(stored.value(), BakeRecord.class);
    }

    /** Returns whether a leader is watching the write, or the next one may continue that. */
    public boolean isBaking(long nowMillis) {
        return verdict.result() == BakeVerdict.Result.BAKING && nowMillis <= untilMillis + OVERDUE_MILLIS;
    }

    /** Returns the result for the API. */
    public BakeInfo toInfo(long nowMillis) {
        if (verdict.result() != BakeVerdict.Result.BAKING)
            return new BakeInfo(application, verdict.result().word(), verdict.detail(), null);
        return !isBaking(nowMillis)
                ? new BakeInfo(
                        application,
                        BakeVerdict.Result.NOT_JUDGED.word(),
                        "the leader changed during the bake time",
                        null)
                : new BakeInfo(application, verdict.result().word(), null, ApiValues.time(untilMillis));
    }
}
