package dev.attune.http;

import java.util.concurrent.CompletableFuture;

/** Serves a request that waits for long or is very frequent. Called on an event loop after authorization, and must not block. */
@FunctionalInterface
public interface RouteHandler {
    /** Returns the response. A thrown exception or a failed future becomes a problem document. */
    CompletableFuture<Reply> handle(Request request);
}
