package dev.attune.workflows.retries;

import dev.attune.http.ApiHeader;
import dev.attune.http.Problems;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteHandler;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.AsyncKeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.RequestMarker;
import dev.attune.services.files.FileRequests;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stands in front of every route that writes files. If an attempt with the same request id has stored a write, before this one or while it
 * runs, the response is the outcome of that write. Thread-safe; does not block.
 */
public final class RetryFilter {
    // These make one write for each file, and change no value.
    private static final Set<String> SEVERAL_WRITES = Set.of("rotateSecrets", "encryptCredentials");

    private final AsyncKeyspaceClient store;
    private final RetryResponder responder;

    public RetryFilter(AsyncKeyspaceClient store, RetryResponder responder) {
        this.store = store;
        this.responder = responder;
    }

    /** Call it after all routes are mounted. */
    public void guard(RouteTable table) {
        for (Route route : table.routes())
            if (route.contract().headers().contains(ApiHeader.WRITE) && !SEVERAL_WRITES.contains(route.operationId()))
                table.replace(
                        route.headers(ApiHeader.REQUEST_ID).wrappedIn(request -> handle(request, route.handler())));
    }

    private CompletableFuture<Reply> handle(Request request, RouteHandler handler) {
        Optional<String> id = request.findId();
        if (id.isEmpty()) return handler.handle(request);
        FileRequests.name("environment", request.path("env"));
        Bytes key = RequestMarker.toKey(request, id.get());
        return store.one(key, ReadLevel.LINEARIZABLE)
                .thenCompose(
                        marker -> marker.isPresent() ? respond(request, marker.get()) : run(request, handler, key));
    }

    private CompletableFuture<Reply> run(Request request, RouteHandler handler, Bytes key) {
        CompletableFuture<Reply> attempt = handler.handle(request);
        return attempt.handle((reply, failure) -> isOutcome(request, failure) ? attempt : verify(request, key, attempt))
                .thenCompose(Function.identity());
    }

    /** Returns whether the result of an attempt is true whatever another attempt has done. */
    private static boolean isOutcome(Request request, @Nullable Throwable failure) {
        if (failure == null) return request.hasStoredWrite();
        ErrorCode code = Problems.unwrap(failure) instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
        return code.retry() == ErrorCode.Retry.ONLY_IF_IDEMPOTENT
                || code == (request.hasStoredWrite() ? ErrorCode.FAILED_PRECONDITION : ErrorCode.UNAVAILABLE);
    }

    /** An attempt can meet the write of another as a conflict, a lock or an unchanged content. It can also fail after its own commit. */
    private CompletableFuture<Reply> verify(Request request, Bytes key, CompletableFuture<Reply> attempt) {
        return store.one(key, ReadLevel.LINEARIZABLE)
                .handle((marker, failure) -> {
                    if (failure == null)
                        return marker.map(each -> respond(request, each)).orElse(attempt);
                    return attempt.exceptionally(unverified -> {
                        throw toUnverified(request, unverified, failure);
                    });
                })
                .thenCompose(Function.identity());
    }

    /** A failure that asks for a retry can stay, because the retry finds the marker. */
    private static RuntimeException toUnverified(Request request, Throwable attempt, Throwable read) {
        if (Problems.unwrap(attempt) instanceof AttuneException known
                && known.code().retry() == ErrorCode.Retry.SAFE
                && !request.hasStoredWrite()) return known;
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The outcome of the write is unknown: " + Problems.unwrap(read).getMessage());
    }

    private CompletableFuture<Reply> respond(Request request, KeyValue marker) {
        return request.onWorker(() -> responder.respond(request, marker));
    }
}
