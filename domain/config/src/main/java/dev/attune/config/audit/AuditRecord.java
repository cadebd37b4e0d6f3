package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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
    private static final KeyRange ALL = KeyRange.prefix(SystemKeys.of(FOLDER));
    private static final int TIME_DIGITS = 15;
    // No string can contain these, because JSON escapes its quotes. The write is the last field.
    private static final byte[] WRITE_FIELD = toBytes(",'write':");
    private static final byte[] NOT_AWAITED = toBytes("'awaited':false");
    private static final byte[] WHO_FIELD = toBytes("'who':'");
    private static final byte[] ADDRESS_START = toBytes("'file':{");
    private static final byte[] RELEASE_ACTION = toBytes("'action':'RELEASE'");
    private static final byte[][] ADDRESS_FIELDS = {
        toBytes("'environment':'"), toBytes("'application':'"), toBytes("'cluster':'"), toBytes("'file':'")
    };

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
        return SystemKeys.join(FOLDER, id);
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
        int present = find(encoded, WRITE_FIELD, 0);
        int head = present < 0 ? encoded.size() - 1 : present;
        byte[] field = Records.write(write).unsafeArray();
        byte[] json = Arrays.copyOf(encoded.unsafeArray(), head + WRITE_FIELD.length + field.length + 1);
        System.arraycopy(WRITE_FIELD, 0, json, head, WRITE_FIELD.length);
        System.arraycopy(field, 0, json, head + WRITE_FIELD.length, field.length);
        json[json.length - 1] = '}';
        return Bytes.wrap(json);
    }

    /** Returns the id of the record with a write that these operations store, without decoding it. */
    public static Optional<String> findWrite(List<Operation> operations) {
        for (Operation each : operations)
            if (each instanceof Operation.Put put && ALL.contains(put.key()) && find(put.value(), WRITE_FIELD, 0) >= 0)
                return Optional.of(idOf(put.key()));
        return Optional.empty();
    }

    /** Returns whether an encoded record has a write whose outcome no instance decides, without decoding it. */
    public static boolean hasUncheckedWrite(Bytes encoded) {
        return find(encoded, NOT_AWAITED, 0) >= 0;
    }

    /** The author and the address of an ordinary release. */
    public record SingleRelease(String who, String file) {}

    /** Reads the most common write from an encoded record without decoding it. Empty for any other record, and if the author needs escapes. */
    public static Optional<SingleRelease> findSingleRelease(Bytes encoded) {
        int write = find(encoded, WRITE_FIELD, 0);
        int address = write < 0 ? -1 : find(encoded, ADDRESS_START, write);
        if (address < 0 || find(encoded, ADDRESS_START, address + 1) >= 0 || find(encoded, RELEASE_ACTION, write) < 0)
            return Optional.empty();
        String who = readText(encoded, WHO_FIELD, 0);
        if (who.indexOf('\\') >= 0) return Optional.empty();
        String[] names = new String[ADDRESS_FIELDS.length];
        for (int i = 0; i < names.length; i++) names[i] = readText(encoded, ADDRESS_FIELDS[i], address);
        return Optional.of(new SingleRelease(who, String.join("/", names)));
    }

    /** Returns the next value of a field up to its first quote, with any escapes as they are written. */
    private static String readText(Bytes json, byte[] field, int from) {
        int start = find(json, field, from) + field.length;
        int end = start;
        while (json.at(end) != '"') end++;
        return new String(json.unsafeArray(), start, end - start, StandardCharsets.UTF_8);
    }

    private static byte[] toBytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static int find(Bytes json, byte[] part, int from) {
        byte[] all = json.unsafeArray();
        for (int at = from; at + part.length <= all.length; at++)
            if (all[at] == part[0]
                    && all[at + 2] == part[2]
                    && Arrays.equals(all, at, at + part.length, part, 0, part.length)) return at;
        return -1;
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static AuditRecord decode(Bytes stored) {
        return Records.read(stored, AuditRecord.class);
    }
}
