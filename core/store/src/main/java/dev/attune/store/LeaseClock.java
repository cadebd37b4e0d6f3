package dev.attune.store;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks lease deadlines on the leader, with its monotonic clock. Deadlines are not replicated: a new leader gives
 * every lease its full TTL again, so a lease may outlive its TTL but never expires early. The TTL starts when the
 * leader's {@link Command.KeepLeases} is in the log; after that, expiry commands of earlier leaders have no effect.
 *
 * <p>Thread-safe.
 */
public final class LeaseClock {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final LongSupplier nanoTime;
    private final Supplier<Collection<Lease>> leases;
    private final Map<Long, Running> running = new TreeMap<>();
    private boolean leading;
    private long term;
    private boolean claimed;
    private boolean changed;

    /**
     * Creates a clock.
     *
     * @param nanoTime a monotonic clock
     * @param leases returns the leases in this member's state
     */
    public LeaseClock(LongSupplier nanoTime, Supplier<Collection<Lease>> leases) {
        this.nanoTime = nanoTime;
        this.leases = leases;
    }

    /** Reports that this member became the leader in {@code nowTerm}, or lost the leadership. */
    public synchronized void leadershipChanged(boolean nowLeading, long nowTerm) {
        running.clear();
        leading = nowLeading;
        term = nowTerm;
        claimed = false;
        changed = nowLeading;
    }

    /** Reports that leases were granted or removed. */
    public synchronized void leasesChanged() {
        changed = true;
    }

    /**
     * Returns the term for which {@link Command.KeepLeases} must still be proposed. Empty if that is done, there is no
     * lease, or this member is not the leader.
     */
    public synchronized OptionalLong unclaimed() {
        return leading && !claimed && !leases.get().isEmpty() ? OptionalLong.of(term) : OptionalLong.empty();
    }

    /** Reports that the claim for {@code ofTerm} was applied. Every lease starts its full TTL now. */
    public synchronized void claimed(long ofTerm) {
        if (!leading || claimed || ofTerm != term) return;
        claimed = true;
        changed = true;
        reconcile();
    }

    /**
     * Renews a lease and returns its TTL. Fails unless this member is the leader, has claimed its term, and knows the
     * lease.
     */
    public synchronized long keepAlive(long id) {
        Running lease = require(id);
        // The expiry may already be in the log, so a renewal must not be acknowledged.
        if (lease.ending) throw new AttuneException(ErrorCode.UNAVAILABLE, "Lease " + id + " is about to end.");
        lease.deadlineNanos = nanoTime.getAsLong() + lease.ttlMillis * NANOS_PER_MILLI;
        return lease.ttlMillis;
    }

    /** Returns the remaining TTL. Fails unless this member is the leader, has claimed its term, and knows the lease. */
    public synchronized long remainingMillis(long id) {
        Running lease = require(id);
        return Math.max(0, (lease.deadlineNanos - nanoTime.getAsLong()) / NANOS_PER_MILLI);
    }

    /**
     * Returns the commands to propose for expired leases. Each lease is returned once, unless {@link #again} is called.
     */
    public synchronized List<Command.ExpireLease> expired() {
        if (!leading || !claimed) return List.of();
        reconcile();
        long now = nanoTime.getAsLong();
        List<Command.ExpireLease> over = new ArrayList<>();
        running.forEach((id, lease) -> {
            if (lease.ending || lease.deadlineNanos - now > 0) return;
            lease.ending = true;
            over.add(new Command.ExpireLease(id, term));
        });
        return over;
    }

    /** Reports that an expiry command certainly had no effect, so that {@link #expired} returns the lease again. */
    public synchronized void again(long id) {
        Running lease = running.get(id);
        if (lease != null) lease.ending = false;
    }

    /**
     * Reports that an expiry was applied. If a lease with this id exists now, it is a new one and gets its full TTL.
     */
    public synchronized void ended(long id) {
        running.remove(id);
        changed = true;
    }

    /** Forgets the deadline of a revoked lease, so that a new lease with the same id does not inherit it. */
    public synchronized void revoked(long id) {
        Running lease = running.get(id);
        // An expiry in flight would revoke the new lease too, so keep-alives must still fail.
        if (lease != null && !lease.ending) ended(id);
    }

    private Running require(long id) {
        if (!leading) throw new AttuneException(ErrorCode.NOT_LEADER, "Only the leader keeps the time of leases.");
        if (claimed) reconcile();
        Running lease = running.get(id);
        if (lease != null) return lease;
        if (!claimed && leases.get().stream().anyMatch(each -> each.id() == id))
            throw new AttuneException(ErrorCode.UNAVAILABLE, "The leader has not yet taken over the time of leases.");
        throw new AttuneException(ErrorCode.LEASE_NOT_FOUND, "lease " + id + " not found");
    }

    private void reconcile() {
        if (!changed) return;
        changed = false;
        long now = nanoTime.getAsLong();
        Map<Long, Running> before = new TreeMap<>(running);
        running.clear();
        for (Lease lease : leases.get()) {
            Running known = before.get(lease.id());
            running.put(
                    lease.id(),
                    known != null ? known : new Running(lease.ttlMillis(), now + lease.ttlMillis() * NANOS_PER_MILLI));
        }
    }

    private static final class Running {
        private final long ttlMillis;
        private long deadlineNanos;
        private boolean ending;

        private Running(long ttlMillis, long deadlineNanos) {
            this.ttlMillis = ttlMillis;
            this.deadlineNanos = deadlineNanos;
        }
    }
}
