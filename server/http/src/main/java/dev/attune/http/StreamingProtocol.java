package dev.attune.http;

import dev.attune.access.Principal;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A protocol with streaming calls, such as gRPC. The {@link Facade} of the path authenticates the caller first, and the
 * protocol checks the permission of each call. Called on the connection's event loop with a paused request; must not
 * block.
 */
public interface StreamingProtocol {
    /** Returns whether this protocol handles requests with this content type. */
    boolean takes(@Nullable String contentType);

    /** Handles a request. The caller may be anonymous. */
    void handle(HttpServerRequest raw, Principal caller);

    /** Sends an error response. */
    void refuse(HttpServerRequest raw, Throwable failure);

    /** Returns the names of its calls, for tests that must cover all of them. */
    Set<String> calls();
}
