package dev.attune.client.session;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a session.
 *
 * @param endpoints the WebSocket addresses of the nodes, tried in order from a random start
 * @param clusterId the only server cluster to accept, or null for the first that responds (guarantee S5)
 * @param inFlightMax the limit on pending calls, a power of two. Further calls fail with {@code OVERLOADED}
 * @param queuedBytesMax the limit on unsent bytes. Further calls fail with {@code OVERLOADED}
 * @param reconnect the delays between connection attempts
 * @param retry the delays between attempts of a call that was certainly not applied
 * @param silenceMillis the heartbeat timeout while a response is pending
 * @param idleMillis the heartbeat timeout of an idle connection. A ping is sent after a third of this time, which must
 *     be shorter than the node's idle timeout
 */
public record SessionOptions(
        List<URI> endpoints,
        @Nullable String clusterId,
        int inFlightMax,
        long queuedBytesMax,
        Backoff reconnect,
        Backoff retry,
        long silenceMillis,
        long idleMillis) {
    public SessionOptions {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) throw new IllegalArgumentException("endpoints: 0 (expected: >= 1)");
        if (inFlightMax < 1 || Integer.bitCount(inFlightMax) != 1)
            throw new IllegalArgumentException("inFlightMax: " + inFlightMax + " (expected: a power of two)");
    }

    /** Returns the default settings for these nodes. */
    public static SessionOptions of(List<URI> endpoints) {
        return new SessionOptions(
                endpoints, null, 16 * 1024, 64L << 20, new Backoff(50, 5_000), new Backoff(10, 500), 3_000, 45_000);
    }

    public SessionOptions withClusterId(@Nullable String id) {
        return new SessionOptions(
                endpoints, id, inFlightMax, queuedBytesMax, reconnect, retry, silenceMillis, idleMillis);
    }

    /** Returns a copy with another heartbeat timeout for idle connections. */
    public SessionOptions withIdleMillis(long millis) {
        return new SessionOptions(
                endpoints, clusterId, inFlightMax, queuedBytesMax, reconnect, retry, silenceMillis, millis);
    }

    public SessionOptions withInFlightMax(int most) {
        return new SessionOptions(
                endpoints, clusterId, most, queuedBytesMax, reconnect, retry, silenceMillis, idleMillis);
    }
}
