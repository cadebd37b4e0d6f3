package dev.attune.server.keyspace;

import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.server.state.NodeThreads;
import dev.attune.server.state.StateHost;
import dev.attune.store.CommandResult;
import dev.attune.store.ResultMeter;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs reads within the memory budget. A large result is read and encoded as {@link LargeWork}, and holds no memory while it
 * waits. Thread-safe.
 */
final class ReadAdmission {

    // A page is this fraction of the largest read, so that two pages fit in the share as JSON.
    private static final int PAGE_DIVISOR = 4;
    private static final int STEP_BYTES = 64 << 10;

    private final StateHost host;
    private final MemoryBudget memory;

    ReadAdmission(StateHost host, MemoryBudget memory) {
        this.host = host;
        this.memory = memory;
    }

    /** Reads for a service, which limits the size of its reads itself. */
    CompletableFuture<CommandResult> read(Operation operation) {
        CommandResult read = NodeThreads.servesSmallRequests()
                ? readIfSmall(operation, ResultMeter.upTo(LargeWork.BYTES))
                : host.read(operation);
        if (read != null) return CompletableFuture.completedFuture(read);
        return CompletableFuture.supplyAsync(() -> host.read(operation), LargeWork::execute);
    }

    /** Reads for a caller and completes {@code result}. The result is counted while it is built, and until the caller has encoded it. */
    void readLimited(Operation operation, boolean paged, CompletableFuture<CommandResult> result) {
        ResultMeter meter = ResultMeter.upTo(LargeWork.BYTES);
        CommandResult small = readIfSmall(operation, meter);
        if (small == null) {
            // A place in the queue is counted too, so that a full node refuses at once.
            Reservation held = memory.responses().reserve((long) LargeWork.BYTES * MemoryBudget.READ_WEIGHT);
            LargeWork.execute(() -> readLarge(operation, paged, held, result));
            return;
        }
        // One session can request thousands of small results.
        Reservation held = memory.responses().reserve(meter.bytes());
        try (held) {
            result.complete(small);
        }
    }

    private @Nullable CommandResult readIfSmall(Operation operation, ResultMeter meter) {
        CommandResult read = host.inspect(store -> store.read(operation, meter));
        return meter.exceeded() ? null : read;
    }

    private void readLarge(
            Operation operation, boolean paged, Reservation held, CompletableFuture<CommandResult> result) {
        try (held) {
            long limit = memory.readBytesMax() / (paged ? PAGE_DIVISOR : 1);
            int weight = paged ? MemoryBudget.JSON_WEIGHT : MemoryBudget.READ_WEIGHT;
            boolean[] busy = {false};
            ResultMeter meter = new ResultMeter(limit, paged, total -> {
                busy[0] = !held.tryResize((total / STEP_BYTES + 1) * STEP_BYTES * weight);
                return !busy[0];
            });
            CommandResult read = host.inspect(store -> store.read(operation, meter));
            if (busy[0]) throw memory.responses().refusal();
            if (meter.exceeded() && !paged) throw tooLarge(limit);
            result.complete(read);
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    private AttuneException tooLarge(long limit) {
        memory.responses().countRefusal();
        return new AttuneException(
                ErrorCode.TOO_LARGE,
                "response: more than " + limit
                        + " bytes, this node's limit for one read (derived from ATTUNE_HEAP). Read the keys in pages with a limit, or without their values.");
    }
}
