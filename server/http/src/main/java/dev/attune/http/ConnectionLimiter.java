package dev.attune.http;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of open connections, and the number of unauthenticated ones per address, so that one host without a
 * token cannot use up all connections. Thread-safe.
 */
final class ConnectionLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimiter.class);

    private final AtomicBoolean warned = new AtomicBoolean();
    private final int max;
    private final int unauthenticatedPerAddressMax;
    private final AtomicInteger open = new AtomicInteger();
    private final ConcurrentHashMap<Peer, Boolean> unauthenticated = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Integer> unauthenticatedByAddress = new ConcurrentHashMap<>();

    /** The other end of one connection. */
    record Peer(String address, int port) {}

    ConnectionLimiter(int max, int unauthenticatedPerAddressMax) {
        this.max = max;
        this.unauthenticatedPerAddressMax = unauthenticatedPerAddressMax;
    }

    /** Counts a new connection; false when it must be closed. {@link #closed} follows in either case. */
    boolean opened(Peer peer) {
        unauthenticated.put(peer, true);
        int ofAddress = unauthenticatedByAddress.merge(peer.address(), 1, Integer::sum);
        if (count() && ofAddress <= unauthenticatedPerAddressMax) return true;
        // The client can see the close and reconnect before the close is reported here.
        removeUnauthenticated(peer);
        return false;
    }

    /** Like {@link #opened}, without the limit for each address. */
    boolean openedByProxy() {
        return count();
    }

    private boolean count() {
        int count = open.incrementAndGet();
        if (count <= max * 0.9) warned.set(false);
        else if (count > max && !warned.getAndSet(true))
            LOG.warn("event=connection-limit-reached limit={} advice=\"raise --max-connections or add nodes\"", max);
        return count <= max;
    }

    /** Records that a valid credential arrived on the connection. */
    void markAuthenticated(Peer peer) {
        removeUnauthenticated(peer);
    }

    private void removeUnauthenticated(Peer peer) {
        if (unauthenticated.remove(peer) != null)
            unauthenticatedByAddress.computeIfPresent(
                    peer.address(), (address, count) -> count == 1 ? null : count - 1);
    }

    void closed(Peer peer) {
        removeUnauthenticated(peer);
        open.decrementAndGet();
    }
}
