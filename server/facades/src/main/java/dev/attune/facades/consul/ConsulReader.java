package dev.attune.facades.consul;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads entries with the indexes that Consul gives them. Thread-safe. */
final class ConsulReader {
    private final KeyService keys;

    ConsulReader(KeyService keys) {
        this.keys = keys;
    }

    /**
     * The result of a read.
     *
     * @param index the value of {@code X-Consul-Index}
     * @param revision the revision of the read
     */
    record Found(List<ConsulEntry> entries, long index, long revision) {
        Found at(long other) {
            return new Found(entries, other, revision);
        }
    }

    /** Reads a range. The index of a prefix also counts deletes; the index of an empty result is the store's revision. */
    CompletableFuture<Found> read(Principal caller, Operation.Range range, boolean prefix, ReadLevel level) {
        return keys.read(caller, range, level).thenCompose(done -> {
            long revision = done.revision();
            return toEntries(caller, List.of(result(done, OperationResult.Range.class)), revision)
                    .thenCompose(entries -> {
                        if (entries.isEmpty())
                            return CompletableFuture.completedFuture(new Found(entries, revision, revision));
                        Found found = new Found(entries, entries.get(0).modifyIndex(), revision);
                        if (!prefix) return CompletableFuture.completedFuture(found);
                        return keys.lastChanges(caller, List.of(range.range()), revision)
                                .thenApply(last -> found.at(last.get(0)));
                    });
        });
    }

    /** Returns the entries of these range results. The end of a session deletes only the holder key, which counts as a modification. */
    CompletableFuture<List<ConsulEntry>> toEntries(Principal caller, List<OperationResult> results, long revision) {
        List<ConsulEntry> entries = new ArrayList<>();
        for (OperationResult each : results)
            if (each instanceof OperationResult.Range range) entries.addAll(ConsulEntry.all(range.keyValues()));
        List<KeyRange> holders = new ArrayList<>();
        for (ConsulEntry each : entries)
            if (each.isUnlocked())
                holders.add(KeyRange.key(ConsulEntry.holder(each.stored().key())));
        if (holders.isEmpty()) return CompletableFuture.completedFuture(entries);
        return keys.lastChanges(caller, holders, revision).thenApply(unlocks -> {
            int next = 0;
            for (int i = 0; i < entries.size(); i++)
                if (entries.get(i).isUnlocked()) entries.set(i, entries.get(i).modifiedAt(unlocks.get(next++)));
            return entries;
        });
    }

    static <R extends OperationResult> R result(CommandResult done, Class<R> kind) {
        OperationResult result = done.result();
        if (kind.isInstance(result)) return kind.cast(result);
        throw new AttuneException(ErrorCode.INTERNAL, "The store returned another kind of result.");
    }
}
