package dev.attune.services.base.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the reads and transactions of services. The methods block, so call them on a worker thread. Thread-safe. */
public final class KeyspaceClient {
    // The store takes at most 128 operations in one transaction.
    static final int BATCH = 64;
    private static final int LARGE_VALUES = 4;

    private final Keyspace keyspace;

    public KeyspaceClient(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Returns the same keyspace for a caller that must not block. */
    public AsyncKeyspaceClient async() {
        return new AsyncKeyspaceClient(keyspace);
    }

    /** Starts a watch on this node's state. */
    public Keyspace.Watch watch(WatchSpec spec, WatchSink sink) {
        return keyspace.watch(spec, sink);
    }

    /** See {@link Keyspace#requireCurrentFormat}. */
    public void requireCurrentFormat(String subject) {
        keyspace.requireCurrentFormat(subject);
    }

    /** Returns for each range the newest revision up to {@code revision} that changed one of its keys, or 0. */
    public List<Long> findLastChanges(List<KeyRange> ranges, long revision) {
        return Futures.await(keyspace.lastChanges(ranges, revision));
    }

    /** See {@link Keyspace#measure}. */
    public long measure(List<KeyRange> ranges) {
        return Futures.await(keyspace.measure(ranges));
    }

    /** See {@link Keyspace#readRevision}. */
    public long readRevision(ReadLevel level) {
        return Futures.await(keyspace.readRevision(level));
    }

    /** Reads one key. */
    public Optional<KeyValue> one(Bytes key, ReadLevel level) {
        return range(KeyRange.key(key), level).stream().findFirst();
    }

    /** Reads all keys of a range. */
    public List<KeyValue> range(KeyRange range, ReadLevel level) {
        return found(Operation.Range.of(range), level).keyValues();
    }

    /** Reads a range, and returns its keys with the revision of the read. */
    public Found found(Operation.Range range, ReadLevel level) {
        return Found.of(keyspace.readBlocking(range, level));
    }

    /**
     * Passes the first {@code limit} keys of a range to {@code take}, in order. It reads a few at a time, so it suits
     * large values, but the keys are not read at one revision.
     */
    public void each(KeyRange range, int limit, ReadLevel level, Consumer<KeyValue> take) {
        KeyRange rest = range;
        ReadLevel pageLevel = level;
        for (int remaining = limit; remaining > 0; remaining -= LARGE_VALUES) {
            Found page = found(Operation.Range.of(rest).withLimit(Math.min(remaining, LARGE_VALUES)), pageLevel);
            page.keyValues.forEach(take);
            if (page.keyValues.size() < LARGE_VALUES) return;
            rest = new KeyRange(
                    page.keyValues.get(LARGE_VALUES - 1).key().concat(Bytes.wrap(new byte[1])), range.end());
            pageLevel = ReadLevel.atLeast(page.revision);
        }
    }

    /**
     * The result of a range read.
     *
     * @param revision the store's revision of the read
     */
    public record Found(List<KeyValue> keyValues, long revision) {
        public Found {
            keyValues = List.copyOf(keyValues);
        }

        static Found of(CommandResult result) {
            return new Found(((OperationResult.Range) present(result)).keyValues(), result.revision());
        }
    }

    /** Reads or counts several ranges at one revision. */
    public Done readTogether(List<Operation> ranges, ReadLevel level) {
        return Done.of(keyspace.readBlocking(new Operation.Txn(List.of(), ranges, List.of()), level));
    }

    /** Reads the first key of each of up to 64 ranges, at one revision. */
    public Firsts all(List<Operation> ranges, ReadLevel level) {
        if (ranges.size() > BATCH)
            throw new IllegalArgumentException("ranges: " + ranges.size() + " (expected: <= 64)");
        CommandResult result = keyspace.readBlocking(new Operation.Txn(List.of(), ranges, List.of()), level);
        return new Firsts(firsts(result), result.revision());
    }

    /**
     * The first key of each of several ranges.
     *
     * @param keyValues null for an empty range
     * @param revision the store's revision of the read
     */
    public record Firsts(List<@Nullable KeyValue> keyValues, long revision) {
        public @Nullable KeyValue get(int index) {
            return keyValues.get(index);
        }
    }

    /** Reads any number of keys, with null for a key that does not exist. They are not read at one revision. */
    public List<@Nullable KeyValue> keys(List<Bytes> keys, ReadLevel level) {
        List<@Nullable KeyValue> found = new ArrayList<>();
        ReadLevel batchLevel = level;
        for (int from = 0; from < keys.size(); from += BATCH) {
            CommandResult result = keyspace.readBlocking(
                    readEach(keys.subList(from, Math.min(from + BATCH, keys.size()))), batchLevel);
            found.addAll(firsts(result));
            batchLevel = ReadLevel.atLeast(result.revision());
        }
        return found;
    }

    static Operation.Txn readEach(List<Bytes> keys) {
        List<Operation> ranges = keys.stream()
                .<Operation>map(key -> Operation.Range.of(KeyRange.key(key)))
                .toList();
        return new Operation.Txn(List.of(), ranges, List.of());
    }

    static List<@Nullable KeyValue> firsts(CommandResult result) {
        List<@Nullable KeyValue> found = new ArrayList<>();
        for (OperationResult each : ((OperationResult.Txn) present(result)).results()) {
            List<KeyValue> values = ((OperationResult.Range) each).keyValues();
            found.add(values.isEmpty() ? null : values.get(0));
        }
        return found;
    }

    /** Runs a transaction, also one that exceeds a command of the log. Applies the {@link ListLimit}. */
    public Done run(Operation.Txn txn) {
        ListLimit.requireRoom(this, txn.then());
        return runWithoutListLimit(txn);
    }

    /** Runs a transaction that a full list must not block, because an operator needs it to clean up or because it was admitted earlier. */
    public Done runWithoutListLimit(Operation.Txn txn) {
        return Done.of(TxnWriter.write(keyspace, txn));
    }

    /** The result of a transaction. */
    public record Done(boolean succeeded, long revision, List<OperationResult> results) {
        public Done {
            results = List.copyOf(results);
        }

        static Done of(CommandResult result) {
            OperationResult.Txn txn = (OperationResult.Txn) present(result);
            return new Done(txn.succeeded(), result.revision(), txn.results());
        }
    }

    /** Throws the error of a command, if it failed. */
    public static void requireDone(CommandResult result) {
        ErrorCode error = result.error();
        if (error != null) throw new AttuneException(error, result.message());
    }

    /** Returns the result of a command, or throws its error. */
    public static OperationResult present(CommandResult result) {
        OperationResult present = result.result();
        if (present != null) return present;
        ErrorCode error = result.error();
        throw new AttuneException(error == null ? ErrorCode.INTERNAL : error, result.message());
    }
}
