package dev.attune.e2e.cluster;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Retries writes that fail while the cluster elects a leader. */
final class FailoverRetry {
    private FailoverRetry() {}

    /** Repeats a write until the cluster acknowledges it. After the timeout, fails with the last error. */
    static void write(Duration timeout, Supplier<CompletableFuture<?>> request) {
        await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .atMost(timeout)
                .untilAsserted(() -> {
                    try {
                        request.get().get(20, TimeUnit.SECONDS);
                    } catch (ExecutionException e) {
                        throw new AssertionError("the write failed: " + e.getCause(), e);
                    }
                });
    }
}
