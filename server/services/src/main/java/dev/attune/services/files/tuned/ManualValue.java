package dev.attune.services.files.tuned;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;

/**
 * The last value that a person set to override the tuning policies of a key. They pin the key when they find this value in the file, so a write
 * that is refused or rolled back suspends nothing.
 */
public record ManualValue(String value, long timeMillis) {
    /** How long policies leave such a value alone. */
    public static final long PIN_MILLIS = 3_600_000;

    public Operation store(Coordinate file, String key) {
        return Operation.Put.of(storeKey(file, key), Records.write(this));
    }

    /** Returns the write that keeps a value from pinning its key, in any file of an application. */
    public static Operation forget(String environment, String application, String key) {
        return new Operation.Delete(KeyRange.prefix(prefix(environment, application, key)), false);
    }

    /** Returns whether a value that no policy has set suspends the policies of its key. Blocks. */
    public static boolean suspendsTuning(
            KeyspaceClient reads, Coordinate file, String key, String value, long nowMillis) {
        return wasSetSince(reads, file, key, value, nowMillis - PIN_MILLIS + 1);
    }

    static boolean wasSetSince(KeyspaceClient reads, Coordinate file, String key, String value, long sinceMillis) {
        return reads.one(storeKey(file, key), ReadLevel.STALE)
                .map(stored -> Records.read(stored.value(), ManualValue.class))
                .filter(last -> last.value.equals(value) && last.timeMillis >= sinceMillis)
                .isPresent();
    }

    private static Bytes storeKey(Coordinate file, String key) {
        return prefix(file.environment(), file.application(), key)
                .concat(Bytes.utf8(file.cluster() + "/" + file.file()));
    }

    private static Bytes prefix(String environment, String application, String key) {
        return SystemKeys.of("tuned/manual/" + environment + "/" + application + "/" + key + "#");
    }
}
