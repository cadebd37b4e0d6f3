package dev.attune.services.base.concurrent;

import dev.attune.http.Problems;
import dev.attune.http.WorkerPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Connects blocking code to the asynchronous parts of a node. */
public final class Futures {
    private Futures() {}

    /** Marks a thread that many clients share, and that must therefore never wait. */
    public interface NonBlockingThread {}

    /**
     * Waits for a result, and throws the future's own exception if it fails.
     *
     * @throws IllegalStateException if that would block an event loop or a {@link NonBlockingThread}
     */
    public static <T> T await(CompletableFuture<T> future) {
        if (!future.isDone() && mustNotBlock()) {
            InlineReads.requireWorker();
            throw new IllegalStateException("Thread " + Thread.currentThread().getName() + " must not block.");
        }
        try {
            return future.join();
        } catch (CompletionException e) {
            if (Problems.unwrap(e) instanceof RuntimeException cause) throw cause;
            throw e;
        }
    }

    static boolean mustNotBlock() {
        return Thread.currentThread() instanceof NonBlockingThread || WorkerPool.isEventLoop();
    }

    /** Blocks the calling worker thread for a while. */
    public static void sleep(long millis) {
        await(new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS));
    }
}
