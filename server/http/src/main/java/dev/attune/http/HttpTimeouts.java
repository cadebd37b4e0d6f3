package dev.attune.http;

import java.time.Duration;

/**
 * The timeouts of a listener.
 *
 * @param idle how long a connection may be idle in both directions. It exceeds the idle timeout of load balancers, so
 *     that they never send a request on a connection that is being closed
 * @param body how long receiving a request body may take
 * @param heartbeat how long a stream may be idle before a heartbeat is sent
 */
public record HttpTimeouts(Duration idle, Duration body, Duration heartbeat) {
    private static final HttpTimeouts USUAL =
            new HttpTimeouts(Duration.ofSeconds(90), Duration.ofSeconds(30), Duration.ofSeconds(15));

    public HttpTimeouts {
        if (idle.toMillis() < 1 || body.toMillis() < 1 || heartbeat.toMillis() < 1)
            throw new IllegalArgumentException(
                    "pace: " + idle + ", " + body + ", " + heartbeat + " (expected: a millisecond or more)");
    }

    /** The default timeouts of a node. */
    public static HttpTimeouts usual() {
        return USUAL;
    }

    /** Returns a copy with this idle timeout, and with a heartbeat interval of at most a third of it. */
    public HttpTimeouts withIdle(Duration time) {
        Duration quiet = time.dividedBy(3);
        return new HttpTimeouts(time, body, quiet.compareTo(heartbeat) < 0 ? quiet : heartbeat);
    }

    public HttpTimeouts withBody(Duration time) {
        return new HttpTimeouts(idle, time, heartbeat);
    }

    public HttpTimeouts withHeartbeat(Duration time) {
        return new HttpTimeouts(idle, body, time);
    }
}
