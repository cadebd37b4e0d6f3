package dev.attune.services.cluster;

import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The record of the cluster's {@link CompatibilityLevel}: its number, in decimal. */
public final class StoredLevel {
    public static final Bytes KEY = SystemKeys.of("cluster/level");

    static final Bytes FORMAT_KEY = SystemKeys.of("cluster/format");

    /** The level of 7b562636, the last version that stored none. */
    private static final int LAST_UNSTORED = 1;

    /** The first format that was recorded. */
    private static final int FIRST_FORMAT = 3;

    private StoredLevel() {}

    /**
     * Returns the stored level. Without one, the data comes from an earlier version, and the member records say which: each has the
     * feature level of the version that wrote it. The highest counts, because a witness does not rewrite its record.
     */
    public static CompatibilityLevel read(Function<KeyRange, List<KeyValue>> store) {
        List<KeyValue> stored = store.apply(KeyRange.key(KEY));
        if (!stored.isEmpty())
            return new CompatibilityLevel(Integer.parseInt(stored.get(0).value().toUtf8()));
        return new CompatibilityLevel((int) store.apply(KeyRange.prefix(Member.folder())).stream()
                .mapToLong(Member::readFeatureLevel)
                .filter(level -> level <= LAST_UNSTORED)
                .max()
                .orElse(LAST_UNSTORED));
    }

    public static Operation put(CompatibilityLevel level) {
        return Operation.Put.of(KEY, Bytes.utf8(Integer.toString(level.number())));
    }

    /** Returns the write that stores a level unless there is one. It must precede any change of the member records. */
    public static Operation putIfAbsent(CompatibilityLevel level) {
        return new Operation.Txn(List.of(Compare.absent(KEY)), List.of(put(level)), List.of());
    }

    /** Returns the feature level that a version needs to open this data. Setting a lower level does not lower it. */
    public static int readFormat(Function<KeyRange, List<KeyValue>> store) {
        return store.apply(KeyRange.key(FORMAT_KEY)).stream()
                .mapToInt(each -> Integer.parseInt(each.value().toUtf8()))
                .reduce(read(store).number(), Math::max);
    }

    /** Returns the write for a new level, after which versions without that level or an earlier, higher one refuse the data directories. */
    public static Optional<Operation> ruleOutDowngrade(Function<KeyRange, List<KeyValue>> store, int level) {
        int present = readFormat(store);
        if (level <= present && present < FIRST_FORMAT) return Optional.empty();
        int format = Math.max(FIRST_FORMAT, Math.max(present, level));
        return Optional.of(Operation.Put.of(FORMAT_KEY, Bytes.utf8(Integer.toString(format))));
    }
}
