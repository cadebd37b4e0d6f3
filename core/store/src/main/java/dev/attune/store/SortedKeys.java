package dev.attune.store;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Selects the first keys of a range in another order than by key, without holding all keys or all values. Not thread-safe. */
final class SortedKeys {
    // When sorting by value, values beyond this total are read again for each comparison.
    private static final long VALUE_BYTES_MAX = 8 << 20;

    private final Versions versions;
    private final long revision;
    private final long keep;
    private final Comparator<KeyValue> order;
    private final List<KeyValue> keys = new ArrayList<>();
    private final Map<Bytes, Bytes> values = new TreeMap<>();
    private long valueBytes;

    /** @param keep how many of the first keys are needed */
    SortedKeys(Operation.Sort sort, long keep, Versions versions, long revision) {
        this.versions = versions;
        this.revision = revision;
        this.keep = keep;
        Comparator<KeyValue> ascending = switch (sort.target()) {
            case KEY -> Comparator.comparing(KeyValue::key);
            case VERSION -> Comparator.comparingLong(KeyValue::version);
            case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
            case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
            case VALUE -> Comparator.comparing(this::valueOf);
        };
        this.order = sort.order() == Operation.Sort.Order.DESCENDING ? ascending.reversed() : ascending;
    }

    /** Adds a key without its value. Keys that compare equal stay in the order in which they were added. */
    void add(KeyValue key) {
        keys.add(key);
        if (keys.size() / 2 >= keep) trim();
    }

    /** Returns the first keys, without their values. */
    List<KeyValue> first() {
        trim();
        return keys;
    }

    /** Returns the key with its value. */
    KeyValue load(KeyValue key) {
        return Objects.requireNonNull(versions.at(Objects.requireNonNull(versions.history(key.key())), revision));
    }

    private void trim() {
        keys.sort(order);
        if (keys.size() > keep) keys.subList((int) keep, keys.size()).clear();
        values.clear();
        valueBytes = 0;
    }

    private Bytes valueOf(KeyValue key) {
        Bytes value = values.get(key.key());
        if (value != null) return value;
        value = load(key).value();
        if (valueBytes < VALUE_BYTES_MAX) {
            values.put(key.key(), value);
            valueBytes += ResultMeter.KEY_OVERHEAD_BYTES + value.size();
        }
        return value;
    }
}
