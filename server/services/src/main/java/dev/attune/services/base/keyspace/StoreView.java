package dev.attune.services.base.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The store at one revision, for one attempt of a {@linkplain Transactions transaction}. The first read selects the revision. The methods block.
 * Not thread-safe.
 */
public final class StoreView {
    private static final int EMPTY_RANGES_MAX = 32;
    private static final int COMPUTED_MAX = 5;

    private final KeyspaceClient store;
    private final ReadLevel firstLevel;
    private final long startNanos;
    private final Set<String> seenApplications;
    // Several checks of a write look for the same settings and policies, of which there are usually none.
    private final List<KeyRange> emptyRanges = new ArrayList<>();
    private final Map<Object, SoftReference<Object>> computed = new LinkedHashMap<>();
    private long revision;
    private boolean writing;
    private long committed;

    StoreView(KeyspaceClient store, ReadLevel level, long startNanos) {
        this(store, level, startNanos, new HashSet<>());
    }

    private StoreView(KeyspaceClient store, ReadLevel level, long startNanos, Set<String> seenApplications) {
        this.seenApplications = seenApplications;
        this.startNanos = startNanos;
        this.store = store;
        this.firstLevel = level;
    }

    /** Ends an attempt whose view is out of date. */
    static final class OutdatedException extends RuntimeException {
        OutdatedException() {
            super(null, null, false, false);
        }
    }

    public Optional<KeyValue> get(Bytes key) {
        return first(range(KeyRange.key(key)));
    }

    /** Returns the keys in the given order, with null for one that does not exist. */
    public List<@Nullable KeyValue> getAll(List<Bytes> keys) {
        List<@Nullable KeyValue> found = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += KeyspaceClient.BATCH) {
            List<Operation> ranges = new ArrayList<>();
            for (Bytes key : keys.subList(from, Math.min(from + KeyspaceClient.BATCH, keys.size())))
                ranges.add(toRead(KeyRange.key(key), 0, Operation.View.FULL));
            KeyspaceClient.Firsts read;
            try {
                read = store.all(ranges, level());
            } catch (AttuneException e) {
                throw translate(e);
            }
            if (revision == 0) revision = read.revision();
            found.addAll(read.keyValues());
        }
        return found;
    }

    public List<KeyValue> range(KeyRange range) {
        return find(range, 0, Operation.View.FULL);
    }

    /** Returns the first key of a range, without reading its value. */
    public Optional<Bytes> firstKey(KeyRange range) {
        return first(findKeys(range, 1)).map(KeyValue::key);
    }

    /** Returns the first keys of a range, without reading their values. */
    public List<Bytes> firstKeys(KeyRange range, int limit) {
        return findKeys(range, limit).stream().map(KeyValue::key).toList();
    }

    private List<KeyValue> findKeys(KeyRange range, int limit) {
        return find(range, limit, Operation.View.KEYS_ONLY);
    }

    private static Optional<KeyValue> first(List<KeyValue> found) {
        return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
    }

    private List<KeyValue> find(KeyRange range, int limit, Operation.View parts) {
        if (emptyRanges.contains(range)) return List.of();
        KeyspaceClient.Found found;
        try {
            found = store.found(toRead(range, limit, parts), level());
        } catch (AttuneException e) {
            throw translate(e);
        }
        if (revision == 0) revision = found.revision();
        if (emptyRanges.size() == EMPTY_RANGES_MAX) emptyRanges.clear();
        if (found.keyValues().isEmpty()) emptyRanges.add(range);
        return found.keyValues();
    }

    private Operation.Range toRead(KeyRange range, int limit, Operation.View parts) {
        return new Operation.Range(range, limit, revision, Operation.Sort.NONE, parts, Operation.Filter.NONE);
    }

    private static RuntimeException translate(AttuneException failure) {
        return failure.code() == ErrorCode.COMPACTED ? new OutdatedException() : failure;
    }

    /** Computes a large value once for this attempt. Only the last few values are retained, and only while memory allows. */
    public <T> T computeOnce(Object key, Class<T> type, Supplier<T> compute) {
        SoftReference<Object> retained = computed.remove(key);
        Object known = retained == null ? null : retained.get();
        T value = known == null ? compute.get() : type.cast(known);
        if (computed.size() >= COMPUTED_MAX)
            computed.remove(computed.keySet().iterator().next());
        computed.put(key, new SoftReference<>(value));
        return value;
    }

    /** Returns the revision of this view; 0 before its first read. */
    public long revision() {
        return revision;
    }

    /** Returns the time since the first attempt of the transaction began. */
    public long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    /** Returns the set in which the votes of all attempts of the transaction collect their applications. */
    public Set<String> seenApplications() {
        return seenApplications;
    }

    /** Returns the store for a read outside this view. */
    public KeyspaceClient store() {
        return store;
    }

    /** Returns the level for a read outside this view that must not be older than the view. */
    public ReadLevel level() {
        return revision == 0 ? firstLevel : ReadLevel.atLeast(revision);
    }

    /** Ends the attempt unless a majority has confirmed that the view is current. Call this before you report that there is nothing to write. */
    public void requireCurrent() {
        if (!firstLevel.linearizable()) throw new OutdatedException();
    }

    StoreView forNextAttempt() {
        return new StoreView(store, ReadLevel.LINEARIZABLE, startNanos, seenApplications);
    }

    /** Writes and returns the new revision, or ends the attempt if a condition does not hold. The conditions must cover what the writes depend on. */
    public long commit(Collection<Compare> conditions, List<Operation> writes) {
        writing = true;
        KeyspaceClient.Done done = store.run(new Operation.Txn(List.copyOf(conditions), writes, List.of()));
        if (!done.succeeded()) throw new OutdatedException();
        committed = done.revision();
        return committed;
    }

    /** Returns the exception that ends this attempt, for code whose own transaction had a conflict. */
    public RuntimeException outdated() {
        return new OutdatedException();
    }

    /** Returns whether a write may have taken effect. */
    boolean hasWritten() {
        return writing;
    }

    long committedRevision() {
        return committed;
    }
}
