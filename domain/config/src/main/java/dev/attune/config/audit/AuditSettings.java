package dev.attune.config.audit;

import dev.attune.config.record.Records;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.SystemKeys;

/**
 * The optional audit events, and the retention of the audit log.
 *
 * @param keys whether changes of raw keys and leases are recorded too, which roughly doubles their cost
 * @param keepRecords the number of newest records to retain; 0 for all
 * @param secretReads whether the secrets that applications read are recorded too
 */
public record AuditSettings(boolean keys, long keepRecords, boolean secretReads) {
    /** The default retention when raw keys are recorded, because applications change them constantly. */
    public static final long KEEP_WITH_KEYS = 1_000_000;

    /** The defaults: raw keys, leases and applications' reads of secrets are not recorded, and all records are retained. */
    public static final AuditSettings DEFAULT = new AuditSettings(false, 0, false);

    public AuditSettings {
        if (keepRecords < 0)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "keepRecords: " + keepRecords + " (expected: >= 1, or 0 for all)");
    }

    /** Returns the store key. */
    public static Bytes key() {
        return SystemKeys.of("audit/settings");
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static AuditSettings decode(Bytes stored) {
        return Records.read(stored, AuditSettings.class);
    }
}
