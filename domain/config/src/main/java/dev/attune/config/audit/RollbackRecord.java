package dev.attune.config.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.config.release.Reversal;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writes that a rollback takes back. Audit records never change, so this is stored next to them, in the transaction of the rollback, and is
 * removed with them.
 *
 * @param timeMillis epoch milliseconds
 * @param byRollout whether it starts a rollout, whose end stores its {@link WriteResult}
 * @param rule null unless it takes back writes of a canary rule. It then has no files
 */
public record RollbackRecord(
        String author,
        long timeMillis,
        boolean byRollout,
        List<Entry> files,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Rule rule) {
    /** Further files of a rollback are not recorded. */
    public static final int FILES_MAX = 1_000;

    private static final String FOLDER = "audit/rollback/";

    /**
     * The rollback of one file, from one release to another. The number 0 means that the file does not exist.
     *
     * @param passed the releases of the writes that it goes back over; null if it undoes one write, or they are not known
     */
    public record Entry(
            Coordinate file,
            long before,
            long after,
            Reversal reversal,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Long> passed) {}

    /**
     * The rollback of a canary rule.
     *
     * @param write the revision of the write that it undoes; 0 if a person has dropped the rule
     */
    public record Rule(Coordinate file, long write) {}

    public RollbackRecord(String author, long timeMillis, boolean byRollout, List<Entry> files) {
        this(author, timeMillis, byRollout, files, null);
    }

    public RollbackRecord {
        files = List.copyOf(files);
    }

    /** Returns the key range of the rollbacks in a period, without its end. */
    public static KeyRange between(long fromMillis, long toMillis) {
        return new KeyRange(SystemKeys.of(toPrefix(fromMillis)), SystemKeys.of(toPrefix(toMillis)));
    }

    private static String toPrefix(long millis) {
        return FOLDER + Digits.padded(Math.max(0, millis), 19);
    }

    public Operation store() {
        Bytes value = Records.write(this);
        return Operation.Put.of(SystemKeys.of(toPrefix(timeMillis) + "-" + Digests.sha256(value)), value);
    }

    public static RollbackRecord decode(Bytes stored) {
        return Records.read(stored, RollbackRecord.class);
    }
}
