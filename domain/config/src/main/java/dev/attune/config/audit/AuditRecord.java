package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.nio.charset.StandardCharsets;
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
 * @param write the files that the transaction changes; null for other records. The hash chain covers it from format 5 on
 */
public record AuditRecord(
        String id,
        long timeMillis,
        String who,
        String action,
        String target,
        String detail,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WriteRecord write) {
    // Before format 5, a record leaves this folder when it is appended to the chain.
    private static final String FOLDER = "audit/waiting/";
    private static final int FOLDER_BYTES = SystemKeys.of(FOLDER).size();
    private static final int TIME_DIGITS = 15;
    // The last field. No string can contain this, because JSON escapes its quotes.
    private static final String WRITE_FIELD = ",\"write\":";

    public AuditRecord(String id, long timeMillis, String who, String action, String target, String detail) {
        this(id, timeMillis, who, action, target, detail, null);
    }

    public AuditRecord withWrite(@Nullable WriteRecord other) {
        return new AuditRecord(id, timeMillis, who, action, target, detail, other);
    }

    /** Creates a record. {@code unique} distinguishes its id from others of the same millisecond. */
    public static AuditRecord of(
            long timeMillis, String unique, String who, String action, String target, String detail) {
        String id = Digits.padded(timeMillis, TIME_DIGITS) + "-" + unique;
        return new AuditRecord(id, timeMillis, who, action, target, detail);
    }

    /** Returns the key range into which transactions write their records. */
    public static KeyRange range() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    /** Returns the part of {@link #range} from a time on. */
    public static KeyRange rangeSince(long millis) {
        return new KeyRange(key(Digits.padded(Math.max(0, millis), TIME_DIGITS)), range().end());
    }

    /** Returns the store key of the record with this id. */
    public static Bytes key(String id) {
        return SystemKeys.of(FOLDER + id);
    }

    /** Returns the id in a store key. */
    public static String idOf(Bytes key) {
        return new String(key.unsafeArray(), FOLDER_BYTES, key.size() - FOLDER_BYTES, StandardCharsets.UTF_8);
    }

    /** Returns the time in an id, in epoch milliseconds. */
    public static long timeOf(String id) {
        return Long.parseLong(id.substring(0, TIME_DIGITS));
    }

    /** Works like {@link #withWrite} on an encoded record, without decoding it. */
    public static Bytes setWrite(Bytes encoded, WriteRecord write) {
        String json = encoded.toUtf8();
        int present = json.indexOf(WRITE_FIELD);
        return Bytes.utf8(json.substring(0, present < 0 ? json.length() - 1 : present) + WRITE_FIELD
                + Records.write(write).toUtf8() + "}");
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static AuditRecord decode(Bytes stored) {
        return Records.read(stored, AuditRecord.class);
    }
}
