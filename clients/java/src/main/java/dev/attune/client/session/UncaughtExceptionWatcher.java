package dev.attune.client.session;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notes the threads that end with an exception, because the JVM shuts down in the same way whether its last thread returns or throws. The
 * earlier handlers still get each exception. Thread-safe.
 */
final class UncaughtExceptionWatcher {
    // The idle threads of a cached pool keep a process alive for a minute.
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private boolean watchesMain;
    private boolean watchesOthers;
    private volatile boolean mainFailed;
    private volatile long lastFailureNanos = System.nanoTime() - RECENT_NANOS;

    /** Installs the handlers, unless that was done before. */
    synchronized void install() {
        if (!lastsAsLongAsTheProcess(getClass().getClassLoader())) return;
        Thread thread = Thread.currentThread();
        if (!watchesMain && thread.getName().equals("main")) {
            watchesMain = true;
            Thread.UncaughtExceptionHandler next = thread.getUncaughtExceptionHandler();
            thread.setUncaughtExceptionHandler((failed, cause) -> {
                mainFailed = true;
                next.uncaughtException(failed, cause);
            });
        }
        if (watchesOthers) return;
        watchesOthers = true;
        Thread.UncaughtExceptionHandler fallback = Objects.requireNonNullElse(
                Thread.getDefaultUncaughtExceptionHandler(), UncaughtExceptionWatcher::print);
        Thread.setDefaultUncaughtExceptionHandler((failed, cause) -> {
            lastFailureNanos = System.nanoTime();
            fallback.uncaughtException(failed, cause);
        });
    }

    /** The handlers stay for good, so they must not keep a web application's class loader from being unloaded. */
    private static boolean lastsAsLongAsTheProcess(@Nullable ClassLoader loader) {
        return loader == null
                || loader.equals(ClassLoader.getSystemClassLoader())
                || loader.getClass().getName().startsWith("org.springframework.boot.loader.");
    }

    /** Prints what the JVM prints without a handler. */
    private static void print(Thread failed, Throwable cause) {
        System.err.print("Exception in thread \"" + failed.getName() + "\" ");
        cause.printStackTrace(System.err);
    }

    /** Returns whether {@code main} has thrown, or another thread has done so recently and after this {@link System#nanoTime}. */
    boolean hasFailedSince(long nanos) {
        long failure = lastFailureNanos;
        return mainFailed || (failure - nanos > 0 && System.nanoTime() - failure < RECENT_NANOS);
    }
}
