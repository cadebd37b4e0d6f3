package dev.attune.services.node.upgrade;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.cluster.Member;
import java.util.List;
import java.util.function.Function;

/** The compatibility level of the stored data, in decimal. New clusters store it too, because data without it counts as old. */
public final class StoredLevel {
    /** The level of data that needs no migration. */
    public static final int MIGRATED = 6;

    static final Bytes KEY = SystemKeys.of("cluster/level");

    /** The level of 7b562636, the last release that stored none. */
    private static final int LAST_UNSTORED = 1;

    private StoredLevel() {}

    /**
     * Returns the stored level. Without one, the member records say which release wrote the data, because its format equals its level. The
     * highest counts, because a witness does not rewrite its record.
     */
    public static int read(Function<KeyRange, List<KeyValue>> store) {
        List<KeyValue> stored = store.apply(KeyRange.key(KEY));
        if (!stored.isEmpty()) return Integer.parseInt(stored.get(0).value().toUtf8());
        return (int) store.apply(Member.ALL).stream()
                .mapToLong(Member::readFormat)
                .filter(format -> format <= LAST_UNSTORED)
                .max()
                .orElse(LAST_UNSTORED);
    }

    public static Operation put(int level) {
        return Operation.Put.of(KEY, Bytes.utf8(Integer.toString(level)));
    }

    static Operation.Txn putIfAbsent(int level) {
        return new Operation.Txn(List.of(Compare.absent(KEY)), List.of(put(level)), List.of());
    }
}
