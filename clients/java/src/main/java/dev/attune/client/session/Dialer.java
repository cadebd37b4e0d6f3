package dev.attune.client.session;

import dev.attune.client.websocket.Dial;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Finds a responsive node. After a failure, it backs off before it dials the next node. While a dialed node does not
 * respond, it dials the next one in parallel, so that a frozen node causes no long delay. The session uses the first
 * node that responds.
 */
final class Dialer {
    /** Long enough for a healthy node to respond, even while the application is starting. */
    static final long SILENT_MILLIS = 150;

    /**
     * A client that has lost its node and has no pending call waits this long before it dials a further node. The
     * nodes are then busy with the TLS handshakes of many such clients, and each further attempt would add to them.
     */
    private static final long RECONNECT_SILENT_MILLIS = 3_000;

    /** The clients of a lost node spread their TLS handshakes at this rate. */
    private static final long SPREAD_MILLIS_PER_INSTANCE = 3;

    private static final long SPREAD_MILLIS_MAX = 15_000;
    /** The spread doubles from this value whenever a node has no time for a handshake, because refusals cost CPU too. */
    private static final long OVERLOAD_SPREAD_MILLIS = 5_000;
    /** A busy node closes a handshake after this time. A proxy whose node is down closes it at once. */
    private static final long QUEUED_MILLIS = 500;

    private static final int AT_ONCE_MAX = 3;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final SessionOptions options;
    private final Connector connector;
    private final LongSupplier nanoClock;
    private final RandomGenerator random;
    private final Link.Owner owner;

    // Guarded by this.
    private final List<Link> opening = new ArrayList<>();
    // The addresses whose attempts have failed since the last connection.
    private final Set<URI> failed = new HashSet<>();
    private @Nullable Link spare;
    private @Nullable URI preferred;
    private List<URI> endpoints;
    private int nextEndpoint;
    private int failures;
    private long restUntilNanos;
    private boolean reconnectsOverTls;
    private long spreadMillis;
    private long spreadUntilNanos;
    private long dialledNanos;
    private long silentMillis = SILENT_MILLIS;

    Dialer(
            SessionOptions options,
            Connector connector,
            LongSupplier nanoClock,
            RandomGenerator random,
            Link.Owner owner) {
        this.options = options;
        this.connector = connector;
        this.nanoClock = nanoClock;
        this.random = random;
        this.owner = owner;
        this.endpoints = options.endpoints();
        this.nextEndpoint = random.nextInt(endpoints.size());
        this.restUntilNanos = nanoClock.getAsLong();
        this.spreadUntilNanos = restUntilNanos;
    }

    /** Replaces the addresses to dial. */
    synchronized void useEndpoints(List<URI> known) {
        endpoints = known;
    }

    /** Dials promptly again, for a caller that waits. */
    synchronized void hurry() {
        silentMillis = SILENT_MILLIS;
        endSpread();
    }

    /** Sets the address to dial first when the current connection closes. */
    synchronized void prefer(URI endpoint) {
        preferred = endpoint;
    }

    /**
     * Dials a node if an attempt is due.
     *
     * @param except a node that is connected but unresponsive; null for none
     */
    synchronized void dial(long now, @Nullable URI except) {
        List<Link> ended = opening.stream().filter(Link::isClosed).toList();
        ended.forEach(link -> failed.add(link.endpoint()));
        if (opening.removeAll(ended) && opening.isEmpty()) rest(now);
        if (now - spreadUntilNanos < 0 && !owner.awaitsAnswers()) return;
        int askable = endpoints.size() - (except == null ? 0 : 1);
        if (opening.size() >= Math.min(AT_ONCE_MAX, askable)) return;
        long waitMillis = except != null || owner.awaitsAnswers() ? SILENT_MILLIS : silentMillis;
        boolean due =
                opening.isEmpty() ? now - restUntilNanos >= 0 : now - dialledNanos >= waitMillis * NANOS_PER_MILLI;
        if (due) ask(new Link(next(except), owner, nanoClock), now);
    }

    /** Returns whether every address has failed since the last connection. A single one may be a load balancer, so it must fail twice. */
    synchronized boolean hasTriedAll() {
        return failed.containsAll(endpoints) && (failed.size() > 1 || failures > 1);
    }

    /** Opens a second link, for a handover. */
    synchronized void dialSpare(URI endpoint, long now) {
        opening.removeIf(Link::isClosed);
        if (!opening.isEmpty()) return;
        spare = new Link(endpoint, owner, nanoClock);
        ask(spare, now);
    }

    synchronized boolean isSpare(Link link) {
        return link == spare;
    }

    private URI next(@Nullable URI except) {
        while (true) {
            URI endpoint = endpoints.get(Math.floorMod(nextEndpoint++, endpoints.size()));
            if (!endpoint.equals(except)
                    && opening.stream().noneMatch(link -> link.endpoint().equals(endpoint))) return endpoint;
        }
    }

    private void ask(Link link, long now) {
        dialledNanos = now;
        opening.add(link);
        connector.connect(link.endpoint(), link).whenComplete((connection, error) -> {
            if (error != null) spreadAfter(error, now);
            if (error != null) link.failed(error);
            else link.connected(connection);
        });
    }

    /**
     * Schedules a reconnection. The clients of a lost node must not all come back at once, nor at the same other node.
     *
     * @param instances the number of instances that the node reported last; 0 if unknown
     */
    synchronized void lost(URI member, int instances, long now) {
        if (preferred == null && member.getScheme().equals("wss")) {
            reconnectsOverTls = true;
            spread(instances * SPREAD_MILLIS_PER_INSTANCE, now);
        }
        int others = endpoints.size() - 1;
        if (preferred != null) nextEndpoint = endpoints.indexOf(preferred);
        else if (others > 0) nextEndpoint = endpoints.indexOf(member) + 1 + random.nextInt(others);
        silentMillis = preferred != null ? SILENT_MILLIS : RECONNECT_SILENT_MILLIS;
        preferred = null;
        rest(now);
    }

    private synchronized void spreadAfter(Throwable failure, long startNanos) {
        if (!reconnectsOverTls) return;
        long now = nanoClock.getAsLong();
        // A dead host times out too, which must not delay the clients of a small fleet.
        if (failure instanceof SocketTimeoutException) spread(spreadMillis, now);
        else if (Dial.CLOSED_IN_HANDSHAKE.equals(failure.getMessage())
                && now - startNanos >= QUEUED_MILLIS * NANOS_PER_MILLI)
            spread(Math.max(OVERLOAD_SPREAD_MILLIS, 2 * spreadMillis), now);
    }

    private void spread(long millis, long now) {
        spreadMillis = Math.min(SPREAD_MILLIS_MAX, millis);
        if (spreadMillis > 0) spreadUntilNanos = now + random.nextLong(spreadMillis) * NANOS_PER_MILLI;
    }

    private void endSpread() {
        reconnectsOverTls = false;
        spreadUntilNanos = nanoClock.getAsLong();
    }

    /** Returns the time until the next attempt, or {@code Long.MAX_VALUE} while an attempt is in progress. */
    synchronized long restNanos(long now) {
        return opening.isEmpty() ? Math.max(restUntilNanos - now, spreadUntilNanos - now) : Long.MAX_VALUE;
    }

    private void rest(long now) {
        restUntilNanos = now + options.reconnect().delayMillis(failures++, random) * NANOS_PER_MILLI;
    }

    /** Records a successful connection, and cancels the other attempts. */
    synchronized void found(Link used) {
        failures = 0;
        failed.clear();
        endSpread();
        for (Link each : List.copyOf(opening)) if (each != used) each.close("another member answered first");
        opening.clear();
    }

    synchronized void close() {
        List.copyOf(opening).forEach(each -> each.close("client is closed"));
        opening.clear();
    }
}
