package dev.attune.http;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request or background task that the calling thread works for. Code far from the protocol needs its memory, warnings, sender and
 * deadline, and finds them here instead of in its parameters. A background task has few of the parts, and an event loop has none. A call
 * does not change while a step runs in it.
 */
public final class CallContext {
    private static final ScopedValue<CallContext> CURRENT = ScopedValue.newInstance();
    private static final CallContext NONE = new CallContext();

    /** The pool in which the call holds a place; null while it is parked. */
    @Nullable WorkerPool workers;

    @Nullable Request request;

    @Nullable RequestMemory memory;

    @Nullable RequestWarnings warnings;

    @Nullable CallerDeadline deadline;

    Accidents.@Nullable ProtocolWrite protocolWrite;

    private CallContext() {}

    /** Returns the HTTP request; empty in a background task and in the calls of other protocols. */
    public static Optional<Request> findRequest() {
        return Optional.ofNullable(current().request);
    }

    /** Returns a digest that all attempts of the HTTP request have in common, on any node. */
    public static Optional<String> findIdentity() {
        return findRequest().map(Request::identify);
    }

    static CallContext current() {
        return CURRENT.orElse(NONE);
    }

    /** Runs a step in a copy of the current call, whose parts are set first. */
    static <T> T run(Consumer<CallContext> setParts, Supplier<T> step) {
        CallContext outer = current();
        CallContext inner = new CallContext();
        inner.workers = outer.workers;
        inner.request = outer.request;
        inner.memory = outer.memory;
        inner.warnings = outer.warnings;
        inner.deadline = outer.deadline;
        inner.protocolWrite = outer.protocolWrite;
        setParts.accept(inner);
        return ScopedValue.where(CURRENT, inner).call(step::get);
    }
}
