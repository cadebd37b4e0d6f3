package dev.attune.facades.consul;

import dev.attune.http.Request;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The parameters of a read that waits for a change.
 *
 * @param index the last index that the client has seen; 0 to respond immediately
 */
record BlockingQuery(long index, Duration timeout) {
    private static final Duration TIMEOUT_DEFAULT = Duration.ofMinutes(5);
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);

    static BlockingQuery parse(Request request) {
        long index = request.query("index")
                .filter(each -> !each.isEmpty())
                .map(each -> ConsulParameters.parseIndex("index", each))
                .orElse(0L);
        String wait = request.query("wait").orElse("");
        Duration timeout = wait.isEmpty() ? Duration.ZERO : ConsulParameters.parseDuration("wait", wait);
        if (timeout.isZero()) return new BlockingQuery(index, TIMEOUT_DEFAULT);
        return new BlockingQuery(index, timeout.compareTo(TIMEOUT_MAX) > 0 ? TIMEOUT_MAX : timeout);
    }

    /**
     * Starts the watch and completes with the revision of its first event, or with 0 after the timeout. If the history has been compacted,
     * completes with the oldest revision that is left, because something may have changed up to there.
     */
    CompletableFuture<Long> awaitChange(Function<WatchSink, Keyspace.Watch> start) {
        CompletableFuture<Long> changed = new CompletableFuture<>();
        Keyspace.Watch watch = start.apply(message -> {
            if (message instanceof WatchEvents events) changed.complete(events.revision());
            else if (message instanceof WatchMessage.Cancelled cancelled) {
                if (cancelled.code() == ErrorCode.COMPACTED) changed.complete(cancelled.compactedRevision());
                else if (cancelled.code() == ErrorCode.FUTURE_REVISION) changed.complete(0L);
                else changed.completeExceptionally(new AttuneException(cancelled.code(), cancelled.message()));
            }
            return true;
        });
        changed.completeOnTimeout(0L, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((done, failure) -> watch.close());
        return changed;
    }
}
