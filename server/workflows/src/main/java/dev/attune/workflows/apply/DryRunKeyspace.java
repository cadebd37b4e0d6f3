package dev.attune.workflows.apply;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.TxnWriter;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A view of the store whose writes stay in memory, so that the real write path can run without an effect. It has one writer, so
 * comparisons are not evaluated. Ranges are ordered by key. Thread-safe.
 */
final class DryRunKeyspace implements Keyspace {
    private final Keyspace store;
    private final ReadLevel level;
    private final NavigableMap<Bytes, KeyValue> written = new TreeMap<>();
    private final List<KeyRange> deleted = new ArrayList<>();
    private final DerivedMemoryLimit memory = ExpansionLimit.forStoredFiles(NodeLimits.parsing());
    private long revision = TxnWriter.DRY_RUN_REVISION;

    /** @param level how recent all reads of the store must be */
    DryRunKeyspace(Keyspace store, ReadLevel level) {
        this.store = store;
        this.level = level;
    }

    @Override
    public synchronized CompletableFuture<CommandResult> write(Command command) {
        if (!(command instanceof Command.Mutate mutate && mutate.operation() instanceof Operation.Txn txn))
            throw new IllegalArgumentException("command: no transaction");

        revision++;
        for (Operation each : txn.then()) {
            if (each instanceof Operation.Put put) {
                // A large value can take twice its size in the heap.
                memory.count(2L * put.value().size());

                written.put(put.key(), new KeyValue(put.key(), put.value(), revision, revision, 1, 0));
            } else if (each instanceof Operation.Delete delete) {
                within(delete.range()).clear();
                deleted.add(delete.range());
            } else {
                throw new IllegalArgumentException("operation: neither a put nor a delete");
            }
        }
        return completedFuture(CommandResult.ok(revision, new OperationResult.Txn(true, List.of())));
    }

    synchronized List<Operation> listPuts() {
        return written.values().stream()
                .<Operation>map(each -> Operation.Put.of(each.key(), each.value()))
                .toList();
    }

    @Override
    public CompletableFuture<CommandResult> read(Operation operation, ReadLevel ignored) {
        return store.read(operation, level)
                .thenApply(read -> CommandResult.ok(read.revision(), merge(operation, KeyspaceClient.present(read))));
    }

    private synchronized OperationResult merge(Operation operation, OperationResult stored) {
        if (operation instanceof Operation.Range range) return mergeRange(range, (OperationResult.Range) stored);
        Operation.Txn txn = (Operation.Txn) operation;
        OperationResult.Txn done = (OperationResult.Txn) stored;
        List<Operation> branch = done.succeeded() ? txn.then() : txn.otherwise();
        List<OperationResult> results = new ArrayList<>();
        for (int i = 0; i < branch.size(); i++)
            results.add(merge(branch.get(i), done.results().get(i)));
        return new OperationResult.Txn(done.succeeded(), results);
    }

    private OperationResult.Range mergeRange(Operation.Range range, OperationResult.Range stored) {
        long limit = range.limit() == 0 ? Integer.MAX_VALUE : range.limit();
        NavigableMap<Bytes, KeyValue> merged = new TreeMap<>();
        for (KeyValue each : stored.keyValues())
            if (deleted.stream().noneMatch(gone -> gone.contains(each.key()))) merged.put(each.key(), each);
        Iterator<KeyValue> own = within(range.range()).values().iterator();
        for (long i = 0; i <= limit && own.hasNext(); i++) {
            KeyValue each = own.next();
            merged.put(each.key(), each);
        }
        return new OperationResult.Range(
                merged.values().stream().limit(limit).toList(),
                stored.more() || merged.size() > limit,
                Math.max(stored.count(), merged.size()));
    }

    private Map<Bytes, KeyValue> within(KeyRange range) {
        if (range.isSingleKey()) return written.subMap(range.start(), true, range.start(), true);
        if (range.isUnbounded()) return written.tailMap(range.start());
        return range.start().compareTo(range.end()) < 0 ? written.subMap(range.start(), range.end()) : new TreeMap<>();
    }

    @Override
    public Watch watch(WatchSpec spec, WatchSink sink) {
        throw new UnsupportedOperationException("A dry run has no watches.");
    }
}
