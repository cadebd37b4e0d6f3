package dev.attune.services.base.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls blocking services from a thread that must not block, because a short read takes less time than waking a worker. A read that would
 * wait, or load much data, is aborted and starts again on a worker. It must therefore have no side effects, and catch only {@code
 * AttuneException}.
 */
public final class InlineReads {
    /** The largest result that an inline read loads from the store. */
    public static final int BYTES_MAX = 16 << 10;

    private static final ScopedValue<Boolean> ACTIVE = ScopedValue.newInstance();

    private InlineReads() {}

    /** Runs a read on the calling thread if that serves requests and the read is short, and otherwise on one of these workers. */
    public static <T> CompletableFuture<T> run(Executor workers, Supplier<T> read) {
        return run(read, same -> CompletableFuture.supplyAsync(same, workers));
    }

    /**
     * Runs a read on the calling thread if that serves requests and the read is short.
     *
     * @param onWorker runs the read otherwise
     */
    public static <T> CompletableFuture<T> run(Supplier<T> read, Function<Supplier<T>, CompletableFuture<T>> onWorker) {
        if (!Futures.mustNotBlock() || isActive()) return onWorker.apply(read);
        try {
            return CompletableFuture.completedFuture(
                    ScopedValue.where(ACTIVE, true).call(read::get));
        } catch (AbortedException e) {
            // The read is retried below.
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        return onWorker.apply(read);
    }

    /** Returns whether the caller is part of an inline read. */
    public static boolean isActive() {
        return ACTIVE.isBound();
    }

    /** Aborts the caller's inline read, if there is one. Call it before waiting or before large work. */
    public static void requireWorker() {
        if (isActive()) throw new AbortedException();
    }

    @SuppressWarnings("serial") // It never leaves its thread.
    private static final class AbortedException extends RuntimeException {
        AbortedException() {
            super(null, null, false, false);
        }
    }
}
