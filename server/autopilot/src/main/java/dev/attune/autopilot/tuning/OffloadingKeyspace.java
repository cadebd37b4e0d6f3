package dev.attune.autopilot.tuning;

import dev.attune.centre.keyspace.ClusterFeature;
import dev.attune.centre.keyspace.Keyspace;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.config.format.ParseMeter;
import dev.attune.http.memory.LargeWork;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The same keyspace, with answers on other threads than the one that owns the state: deciding takes a moment. */
final class OffloadingKeyspace implements Keyspace {
    private static final long RECORD_BYTES = 192;

    private final Keyspace keyspace;
    private final Executor workers;

    OffloadingKeyspace(Keyspace keyspace, Executor workers) {
        this.keyspace = keyspace;
        this.workers = workers;
    }

    @Override
    public CompletableFuture<CommandResult> write(Command command) {
        return aside(keyspace.write(command));
    }

    @Override
    public CompletableFuture<CommandResult> read(Operation operation, ReadLevel level) {
        return aside(keyspace.read(operation, level).thenApply(OffloadingKeyspace::countLargeList));
    }

    /** Results wait in the workers' queue, and a tuning snapshot retains its records. May fail with {@code OVERLOADED}. */
    private static CommandResult countLargeList(CommandResult read) {
        if (read.result() instanceof OperationResult.Range range
                && range.keyValues().size() > 1) {
            long bytes = range.keyValues().stream()
                    .mapToLong(each ->
                            RECORD_BYTES + each.key().size() + each.value().size())
                    .sum();
            if (bytes > LargeWork.BYTES)
                ParseMeter.countWhileReachable(range.keyValues().get(0), bytes);
        }
        return read;
    }

    @Override
    public CompletableFuture<Void> requireFeature(ClusterFeature feature) {
        return keyspace.requireFeature(feature);
    }

    @Override
    public Watch watch(WatchSpec spec, WatchSink sink) {
        return keyspace.watch(spec, sink);
    }

    private <T> CompletableFuture<T> aside(CompletableFuture<T> answer) {
        // A failure goes the same way, as what follows it is work too.
        return answer.handleAsync((result, failure) -> answer, workers).thenCompose(same -> same);
    }

    @Override
    public CompletableFuture<Long> measure(List<KeyRange> ranges) {
        return aside(keyspace.measure(ranges));
    }
}
