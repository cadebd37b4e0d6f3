package dev.attune.spring.adapter.hikari;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.util.ConcurrentBag;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Retires connections of a pool: an idle one at once, a borrowed one when it is returned, and one that is logging in when it is open. */
public final class ConnectionEvictor {
    private static final long POLL_MILLIS = 10;

    private ConnectionEvictor() {}

    /** Retires the connections that exceed the maximum size of a {@link HikariDataSource}. Internal to the starter. */
    public static void evictAboveMaximum(Object dataSource) {
        HikariDataSource pool = (HikariDataSource) dataSource;
        HikariPoolMXBean running = pool.getHikariPoolMXBean();
        if (running != null && running.getTotalConnections() > pool.getMaximumPoolSize())
            evictSurplus(running, pool.getMaximumPoolSize());
    }

    static void evictAll(HikariPoolMXBean pool) {
        // HikariCP opens one connection at a time on this executor, and its own eviction misses that connection.
        if (LibraryCalls.readField(pool, "addConnectionExecutor") instanceof ThreadPoolExecutor opener) {
            long opened = opener.getCompletedTaskCount();
            if (opener.getActiveCount() > 0) evictWhenOpen(pool, opener, opened);
        }
        pool.softEvictConnections();
    }

    /** Retires all but {@code kept} connections, idle ones first. HikariCP's public API can only retire all of them. */
    static void evictSurplus(HikariPoolMXBean pool, int kept) {
        ConcurrentBag<?> bag = (ConcurrentBag<?>) Objects.requireNonNull(LibraryCalls.readField(pool, "connectionBag"));
        Set<Object> entries = new LinkedHashSet<>(bag.values(ConcurrentBag.IConcurrentBagEntry.STATE_IN_USE));
        entries.addAll(bag.values());
        entries.stream()
                .filter(each -> LibraryCalls.get(each, "isMarkedEvicted").equals(false))
                .skip(kept)
                .forEach(
                        each -> LibraryCalls.call(pool, "softEvictConnection", each, "(pool settings changed)", false));
    }

    private static void evictWhenOpen(HikariPoolMXBean pool, ThreadPoolExecutor opener, long opened) {
        CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS).execute(() -> {
            if (opener.isShutdown()) return;
            if (opener.getActiveCount() == 0 || opener.getCompletedTaskCount() > opened) pool.softEvictConnections();
            else evictWhenOpen(pool, opener, opened);
        });
    }
}
