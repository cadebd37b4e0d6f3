package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.http.LiveStreams;
import dev.attune.http.Request;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;

/** Parks requests that may wait for minutes. */
public final class LongWaits {
    private LongWaits() {}

    /**
     * Keeps the connection open for the wait. The wait completes with {@code ifAbandoned} when the client disconnects, and fails when the
     * caller's permissions end.
     */
    public static <T> CompletableFuture<T> park(
            Request request, LiveStreams streams, CompletableFuture<T> wait, T ifAbandoned) {
        return park(request, request.principal(), streams, wait, ifAbandoned);
    }

    /** Parks a request whose handler has authenticated the caller. */
    public static <T> CompletableFuture<T> park(
            Request request, Principal caller, LiveStreams streams, CompletableFuture<T> wait, T ifAbandoned) {
        request.suspendIdleTimeout();
        Runnable unregister = streams.add(
                caller,
                () -> wait.completeExceptionally(new AttuneException(
                        ErrorCode.UNAVAILABLE, "The node is stopping, or the token was revoked or has expired.")));
        return request.whileConnected(wait, ifAbandoned).whenComplete((result, failure) -> unregister.run());
    }
}
