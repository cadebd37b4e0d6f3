package dev.attune.server.login;

import dev.attune.http.WorkerPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.concurrent.Futures;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Platform threads for the slow steps of a login. Anybody can start one, so it must not occupy the workers of other requests. They need no
 * shutdown. Thread-safe.
 */
final class LoginThreads {
    private static final int THREADS = 4;
    private static final int WAITING_MAX = 64;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().name("attune-login").daemon().factory(),
            (work, full) -> {
                throw new AttuneException(ErrorCode.OVERLOADED, "Too many logins are in progress.");
            });

    LoginThreads() {
        threads.allowCoreThreadTimeOut(true);
    }

    /** Runs a step and waits for it. Fails with {@code OVERLOADED} when the queue is full. */
    <T> T call(Supplier<T> step) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(step, threads);
        return WorkerPool.park(() -> Futures.await(result));
    }
}
