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
    // The following fields are guarded by this.
    private final List<Call<?>> held = new ArrayList<>();
    private NodeSelector.@Nullable Target dialed;
    private @Nullable Link retired;
    private long sinceNanos;

    /** Handles a node's hint at the leader. The hint is ignored unless it names a configured address. */
    void hinted(String address, List<URI> endpoints) {
        endpoints.stream()
                .filter(each -> address.equalsIgnoreCase(each.getAuthority()))
                .findFirst()
                .ifPresent(leader -> request(new NodeSelector.Target(leader, link -> true)));
    }

    void request(NodeSelector.Target target) {
        wanted = target;
    }

    /** Returns the address to dial now, or null for none. */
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

    /** Returns the link that is waiting to take over, or null for none. */
    @Nullable Link next() {
        return next;
    }

    /** Queues the call if a handover is in progress. Returns true if it did, and the caller must not send the call. */
    boolean holds(Call<?> call) {
        if (next == null) return false;
        synchronized (this) {
            return next != null && held.add(call);
        }
    }

    synchronized boolean isOverdue(long now) {
        return now - sinceNanos > HOLD_NANOS_MAX;
    }

    /** Ends the handover, and sends the queued calls in order, before any later call. */
    synchronized void end(Consumer<Call<?>> send) {
        held.forEach(send);
        held.clear();
        next = null;
    }
}
