package dev.attune.client.session;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves a session to another node without repeating or reordering a call. The new link is opened next to the old one, and new calls
 * wait until the old link has no calls in flight. Thread-safe.
 */
final class LinkHandover {
    private static final long TRY_EVERY_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final long HOLD_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    /** The old node keeps listing the instance until the new one has registered it, so that a rollout does not miss it. */
    private static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private volatile NodeSelector.@Nullable Target wanted;
    private volatile @Nullable Link next;
    // Below: guarded by this.
    private final List<Call<?>> held = new ArrayList<>();
    private NodeSelector.@Nullable Target dialed;
    private @Nullable Link retired;
    private long sinceNanos;

    /** A member has named the leader. Only addresses that the program gave are ever connected to. */
    void hinted(String address, List<URI> endpoints) {
        endpoints.stream()
                .filter(each -> address.equalsIgnoreCase(each.getAuthority()))
                .findFirst()
                .ifPresent(leader -> request(new NodeSelector.Target(leader, link -> true)));
    }

    void request(NodeSelector.Target target) {
        wanted = target;
    }

    /** Where to connect to now; null for nowhere. */
    synchronized @Nullable URI due(long now) {
        NodeSelector.Target target = wanted;
        wanted = null;
        if (target == null || (dialed != null && now - sinceNanos < TRY_EVERY_NANOS)) return null;
        dialed = target;
        sinceNanos = now;
        return target.endpoint();
    }

    /** Keeps the old link open for the overlap. */
    synchronized void retire(Link former) {
        closeRetired();
        retired = former;
    }

    synchronized void closeRetiredIfDue(long now) {
        if (now - sinceNanos > OVERLAP_NANOS) closeRetired();
    }

    synchronized void closeRetired() {
        if (retired != null) retired.close("moved to another node");
        retired = null;
    }

    /** Starts the handover. Returns false if another one is in progress, or if the link has reached an unsuitable node. */
    synchronized boolean begin(Link link, long now) {
        if (next != null || dialed == null || !dialed.accepts().test(link)) return false;
        next = link;
        sinceNanos = now;
        return true;
    }

    /** The link that waits to take over; null when none does. */
    @Nullable Link next() {
        return next;
    }

    /** Whether the call waits here, and so must not be sent. */
    boolean holds(Call<?> call) {
        if (next == null) return false;
        synchronized (this) {
            return next != null && held.add(call);
        }
    }

    synchronized boolean isOverdue(long now) {
        return now - sinceNanos > HOLD_NANOS_MAX;
    }

    /** Sends what has waited, in its order and before anything later. */
    synchronized void end(Consumer<Call<?>> send) {
        held.forEach(send);
        held.clear();
        next = null;
    }
}
