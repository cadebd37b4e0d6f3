package dev.attune.bench;

import static dev.attune.bench.ClosedLoopLoad.CALL_SECONDS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Watchers of one raw key, each with its own client. They stay connected until the cluster disconnects them. */
final class WatcherGroup {
    private static final String KEY = "bench/fan-out";

    private final Peer writer;
    private final int size;
    private final Map<Long, CountDownLatch> waiting = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private long changes;

    private WatcherGroup(Peer writer, int size) {
        this.writer = writer;
        this.size = size;
    }

    static WatcherGroup connect(ContenderCluster cluster, int size)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        WatcherGroup group = new WatcherGroup(cluster.peer(), size);
        for (int i = 0; i < size; i++) {
            Peer peer = cluster.connect();
            peer.watch(
                    KEY,
                    value -> group.findLatch(ByteBuffer.wrap(value).getLong()).countDown(),
                    error -> group.failure.compareAndSet(null, error));
            // Connects one at a time, because a thousand would overflow a server's backlog.
            var unused = peer.get(KEY).get(CALL_SECONDS, TimeUnit.SECONDS);
        }
        // No client reports when its watch is established.
        Thread.sleep(1_000);
        return group;
    }

    private CountDownLatch findLatch(long change) {
        return waiting.computeIfAbsent(change, first -> new CountDownLatch(size));
    }

    /** Throws if a watch has ended. */
    void requireWatching() throws ExecutionException {
        Throwable failed = failure.get();
        if (failed != null) throw new ExecutionException("a watch ended", failed);
    }

    /** Writes the key, and returns the milliseconds from the request to the last callback. Not thread-safe. */
    double timeChange() throws InterruptedException, ExecutionException, TimeoutException {
        CountDownLatch all = findLatch(++changes);
        long sent = System.nanoTime();
        var unused = writer.put(
                        KEY, ByteBuffer.allocate(Long.BYTES).putLong(changes).array())
                .get(CALL_SECONDS, TimeUnit.SECONDS);
        if (!all.await(CALL_SECONDS, TimeUnit.SECONDS))
            throw new TimeoutException(
                    all.getCount() + " of " + size + " watchers did not see change " + changes + ", " + failure.get());
        return (System.nanoTime() - sent) / 1e6;
    }
}
