package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import org.jspecify.annotations.Nullable;

/**
 * Records who changed what, and when. It is written in the same transaction as the change, so neither exists without
 * the other, and is appended to the hash chain later.
 *
 * @param id unique; starts with the time, so that pending records sort chronologically
 * @param timeMillis epoch milliseconds, by the clock of the serving node
 * @param who the name of the principal
 * @param action the operation, for example {@code file.publish}
 * @param target the object of the operation, for example a file's address
 * @param detail a short description; never a config value
 * @param write the files that the transaction changes; null for other records. Earlier versions ignore it, so the hash chain does not cover it
 */
public record AuditRecord(
        String id,
        long timeMillis,
        String who,
        String action,
        String target,
        String detail,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WriteRecord write) {
    private static final String WAITING = "audit/waiting/";

    public AuditRecord(String id, long timeMillis, String who, String action, String target, String detail) {
        this(id, timeMillis, who, action, target, detail, null);
    }

    public AuditRecord withWrite(@Nullable WriteRecord other) {
        return new AuditRecord(id, timeMillis, who, action, target, detail, other);
    }

    /** Creates a record. {@code unique} distinguishes its id from others of the same millisecond. */
    public static AuditRecord of(
            long timeMillis, String unique, String who, String action, String target, String detail) {
        String id = Digits.padded(timeMillis, 15) + "-" + unique;
        return new AuditRecord(id, timeMillis, who, action, target, detail);
    }

    /** Returns the key range of the records that are not in the chain yet. */
    public static KeyRange waiting() {
        return KeyRange.prefix(SystemKeys.of(WAITING));
    }

    /** Returns the part of {@link #waiting} from a time on. */
    public static KeyRange waitingSince(long millis) {
        return new KeyRange(
                SystemKeys.of(WAITING + Digits.padded(Math.max(0, millis), 15)),
                waiting().end());
    }

    /** Returns the store key of this record until it is appended to the chain. */
    public Bytes waitingKey() {
        return SystemKeys.of(WAITING + id);
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static AuditRecord decode(Bytes stored) {
        return Records.read(stored, AuditRecord.class);
    }
}
