package dev.attune.server.login;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the threads for the slow steps of a login. Anybody can start one, so it must not occupy the threads of other requests. */
final class LoginThreads {
    private static final int THREADS = 4;
    private static final int WAITING_MAX = 64;

    private LoginThreads() {}

    /** Returns an executor that needs no shutdown, and fails with {@code OVERLOADED} when its queue is full. */
    static Executor create() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                work -> {
                    Thread thread = new Thread(work, "attune-login");
                    thread.setDaemon(true);
                    return thread;
                },
                (work, full) -> {
                    throw new AttuneException(ErrorCode.OVERLOADED, "Too many logins are in progress.");
                });
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
