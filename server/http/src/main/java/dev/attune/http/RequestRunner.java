package dev.attune.http;

import dev.attune.http.memory.CountChecks;
import dev.attune.http.memory.ImmediateRefusalException;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryShare;
import dev.attune.http.memory.ReadAccount;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs the handlers of routes within the memory budget. A request with a large body waits until there is memory to parse it. A large
 * response to a read is replaced by a refusal when responses have used up their share. Called on the request's event loop.
 */
final class RequestRunner {

    private static final long BACKLOG_MILLIS = 1_000;
    private static final long LATE_MILLIS = 250;
    private static final long RETRY_MILLIS = 500;
    private static final int RETRIES_MAX = 40;

    private final Vertx vertx;
    private final MemoryBudget memory;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

    RequestRunner(Vertx vertx, MemoryBudget memory) {
        this.vertx = vertx;
        this.memory = memory;
    }

    /**
     * A response that is counted in the budget.
     *
     * @param release must run once, when the response is sent or discarded
     */
    record Counted(Reply reply, Runnable release) {}

    /** Fails only through its result. */
    CompletableFuture<Counted> run(Request request) {
        boolean large = request.body().size() > MemoryShare.SMALL_BYTES;
        return (large ? new Waiting(request).start() : handle(request))
                .thenApply(reply -> count(request, EntityTags.condition(request, reply)))
                .whenComplete((counted, failure) -> request.responseMemory().close());
    }

    private CompletableFuture<Reply> handle(Request request) {
        RouteHandler handler = request.route().handler();

        ReadAccount reads = new ReadAccount(memory, request::isReadOnly);
        request.abandoned().thenRun(reads::abandon);
        request.parked().thenRun(reads::close);
        if (!(handler instanceof Route.BulkHandler)) return reads.run(() -> handler.handle(request));
        Context loop = vertx.getOrCreateContext();
        Executor onLoop = ReadAccount.propagate(start -> loop.runOnContext(go -> start.run()));
        return reads.run(() ->
                ReadAccount.propagate(reads.awaitTurn()).thenComposeAsync(turn -> handler.handle(request), onLoop));
    }

    private Counted count(Request request, Reply reply) {
        byte[] body = reply.body().unsafeArray();
        MemoryShare responses = memory.responses();
        if (reply.download() != null) {
            Reservation held = responses.reservation();
            // A handler that has reserved the memory is not refused again.
            long reserved = request.responseMemory().bytes();
            if (reserved >= Reply.DOWNLOAD_BYTES) held.resize(reserved);
            else held.require(Reply.DOWNLOAD_BYTES);
            return new Counted(reply, held::close);
        }
        // The response to a write is always sent: a refusal would say that nothing was applied.
        if (!request.isReadOnly()
                || body.length
                        <= Math.max(
                                MemoryShare.SMALL_BYTES,
                                request.responseMemory().bytes())
                || responses.holds(body)
                || responses.maySend(body.length)) return new Counted(reply, responses.hold(body));
        if (body.length > LargeWork.BYTES && request.ageMillis() < LATE_MILLIS) throw responses.refusal();
        return new Counted(reply, responses.holdBeyondLimit(body));
    }

    /**
     * A request that waits for memory to be parsed in. The share for bodies limits how many wait. Because of the load, a request is
     * refused early or not at all.
     */
    private final class Waiting {
        private final Request request;
        private final Context loop = vertx.getOrCreateContext();
        private final Reservation held = memory.parsing().reservation();
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();

        private final Runnable wake = this::checkAgain;
        private final long bytes;

        Waiting(Request request) {
            this.request = request;
            this.bytes = Math.max(
                    (long) request.body().size() * MemoryBudget.PARSE_WEIGHT, Json.estimateUnparsed(request.body()));
        }

        CompletableFuture<Reply> start() {
            Waiting oldest = waiting.peek();
            if (oldest != null
                    && oldest.request.ageMillis() > BACKLOG_MILLIS
                    && request.body().size() > LargeWork.BYTES) refuse();
            else if (held.tryResize(bytes)) run(0);
            else {
                waiting.add(this);
                // Such a body may be refused for its number of keys, which must not happen after a long wait.
                if (CountChecks.isDense(request.body()))
                    vertx.setTimer(CountChecks.DECISION_MILLIS, late -> {
                        if (waiting.remove(this)) refuse();
                    });
                awaitMemory();
            }
            return reply;
        }

        private void checkAgain() {
            loop.runOnContext(woken -> awaitMemory());
        }

        private void awaitMemory() {
            while (!held.tryResize(bytes)) if (!memory.parsing().hasRoomOrWait(bytes, wake)) return;
            if (waiting.remove(this)) resume(0);
        }

        private void resume(int retries) {
            // A write whose client has given up must not take effect much later.
            if (request.abandoned().isDone()) refuse();
            else run(retries);
        }

        private void run(int retries) {
            request.parked().thenRun(held::close);
            handle(request).whenComplete((done, failure) -> {
                if (failure != null && retries < RETRIES_MAX && isLateRefusal(failure)) {
                    loop.runOnContext(go -> vertx.setTimer(RETRY_MILLIS, due -> resume(retries + 1)));
                    return;
                }
                if (failure == null) reply.complete(done);
                else reply.completeExceptionally(failure);
                held.close();
            });
        }

        /** {@code OVERLOADED} means that nothing was applied, so the handler can run again. */
        private boolean isLateRefusal(Throwable failure) {
            return request.ageMillis() > RETRY_MILLIS
                    && Problems.unwrap(failure) instanceof AttuneException known
                    && known.code() == ErrorCode.OVERLOADED
                    && !(known instanceof ImmediateRefusalException);
        }

        private void refuse() {
            memory.parsing().cancelWait(wake);
            held.close();
            reply.completeExceptionally(memory.parsing().refusal());
        }
    }
}
