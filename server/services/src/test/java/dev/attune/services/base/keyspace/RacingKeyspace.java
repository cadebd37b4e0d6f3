package dev.attune.services.base.keyspace;

import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs another action just before each write, and counts reads. */
public record RacingKeyspace(Keyspace keyspace, Runnable beforeWrite, AtomicInteger reads) implements Keyspace {

    public RacingKeyspace(Keyspace keyspace, Runnable beforeWrite) {
        this(keyspace, beforeWrite, new AtomicInteger());
    }

    @Override
    public CompletableFuture<CommandResult> write(Command command) {
        return CompletableFuture.runAsync(beforeWrite).thenCompose(done -> keyspace.write(command));
    }

    @Override
    public CompletableFuture<CommandResult> read(Operation operation, ReadLevel level) {
        reads.incrementAndGet();
        return keyspace.read(operation, level);
    }

    @Override
    public Keyspace.Watch watch(WatchSpec spec, WatchSink sink) {
        return keyspace.watch(spec, sink);
    }
}
