package dev.attune.http;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request or background task that the calling thread works for. Code far from the protocol needs its memory, warnings, sender and
 * deadline, and finds them here instead of in its parameters. A background task has few of the parts, and an event loop has none. Only its
 * own thread uses a context.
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

    /** Runs a step with some parts replaced. A thread binds only one context, because each binding deepens the stack that is saved when it waits. */
    static <T> T run(Consumer<CallContext> setParts, Supplier<T> step) {
        if (!CURRENT.isBound())
            return ScopedValue.where(CURRENT, new CallContext()).call(() -> run(setParts, step));
        CallContext call = CURRENT.get();
        CallContext outer = new CallContext().copyFrom(call);
        setParts.accept(call);
        try {
            return step.get();
        } finally {
            call.copyFrom(outer);
        }
    }

    private CallContext copyFrom(CallContext other) {
        workers = other.workers;
        request = other.request;
        memory = other.memory;
        warnings = other.warnings;
        deadline = other.deadline;
        protocolWrite = other.protocolWrite;
        return this;
    }
}
