package dev.attune.spring.adapter.hikari;

import com.zaxxer.hikari.HikariPoolMXBean;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Retires all connections of a pool: an idle one at once, a borrowed one when it is returned, and one that is logging in when it is open. */
final class ConnectionEvictor {
    private static final long POLL_MILLIS = 10;

    private ConnectionEvictor() {}

    static void evictAll(HikariPoolMXBean pool) {
        // HikariCP opens one connection at a time on this executor, and its own eviction misses that connection.
        if (LibraryCalls.readField(pool, "addConnectionExecutor") instanceof ThreadPoolExecutor opener) {
            long opened = opener.getCompletedTaskCount();
            if (opener.getActiveCount() > 0) evictWhenOpen(pool, opener, opened);
        }
        pool.softEvictConnections();
    }

    private static void evictWhenOpen(HikariPoolMXBean pool, ThreadPoolExecutor opener, long opened) {
        CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS).execute(() -> {
            if (opener.isShutdown()) return;
            if (opener.getActiveCount() == 0 || opener.getCompletedTaskCount() > opened) pool.softEvictConnections();
            else evictWhenOpen(pool, opener, opened);
        });
    }
}
