package dev.attune.http;

import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the handlers of routes within the memory budget. A heavy request waits for a permit first. A large response to a read is replaced
 * by a refusal when responses have used up their pool. Called on the request's event loop.
 */
final class RequestRunner {
    private final Vertx vertx;
    private final MemoryPool responses;

    RequestRunner(Vertx vertx, MemoryBudget memory) {
        this.vertx = vertx;
        this.responses = memory.responses();
    }

    /**
     * A response that is counted in the budget.
     *
     * @param release must run once, when the response is sent or discarded
     */
    record Counted(Reply reply, Runnable release) {}

    /** Never throws: a failure is reported through the returned future. */
    CompletableFuture<Counted> run(Request request) {
        RouteHandler handler = request.route().handler();
        RequestMemory memory = request.memory();
        request.abandoned().thenRun(memory::abandon);
        request.parked().thenRun(memory::release);

        CompletableFuture<Void> admitted =
                memory.admit(estimateParsedBytes(request), handler instanceof Route.HeavyHandler);
        if (!admitted.isDone()) {
            Context loop = vertx.getOrCreateContext();
            admitted = admitted.thenRunAsync(() -> {}, start -> loop.runOnContext(go -> start.run()));
        }
        return admitted.thenCompose(start -> handler.handle(request))
                .thenApply(reply -> count(request, EntityTags.condition(request, request.addWarnings(reply))))
                .whenComplete((counted, failure) -> {
                    memory.release();
                    request.responseMemory().close();
                });
    }

    private static long estimateParsedBytes(Request request) {
        int size = request.body().size();
        if (size <= MemoryPool.SMALL_BYTES) return 0;
        return Math.max((long) size * MemoryBudget.PARSE_WEIGHT, Json.estimateUnparsed(request.body()));
    }

    private Counted count(Request request, Reply reply) {
        byte[] body = reply.body().unsafeArray();
        // A handler that has reserved the memory is not refused again.
        long reserved = request.responseMemory().bytes();
        if (reply.download() != null) {
            Reservation held = responses.reservation();
            if (reserved >= Reply.DOWNLOAD_BYTES) held.resize(reserved);
            else held.require(Reply.DOWNLOAD_BYTES);
            return new Counted(reply, held::close);
        }
        // The response to a write is always sent: a refusal would say that nothing was applied.
        if (!request.isReadOnly()
                || body.length <= Math.max(MemoryPool.SMALL_BYTES, reserved)
                || responses.holds(body)
                || responses.maySend(body.length)) return new Counted(reply, responses.hold(body));
        if (body.length > LargeWork.BYTES) throw responses.refusal();
        return new Counted(reply, responses.holdBeyondLimit(body));
    }
}
