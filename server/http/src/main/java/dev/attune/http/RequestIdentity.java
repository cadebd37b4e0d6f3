package dev.attune.http;

import java.util.Optional;
import java.util.function.Supplier;

/** Recognizes the retries of the request that the calling thread serves, on any node. */
public final class RequestIdentity {
    private static final ThreadLocal<Request> CURRENT = new ThreadLocal<>();

    private RequestIdentity() {}

    /** Returns a digest that all attempts of the request have in common; empty in a background task. */
    public static Optional<String> find() {
        return findRequest().map(Request::identify);
    }

    /** Returns the request; empty in a background task. */
    public static Optional<Request> findRequest() {
        return Optional.ofNullable(CURRENT.get());
    }

    static <T> T runAs(Request request, Supplier<T> step) {
        CURRENT.set(request);
        try {
            return step.get();
        } finally {
            CURRENT.set(null);
        }
    }
}
