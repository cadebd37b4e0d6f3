package dev.attune.transport;

import dev.attune.consensus.MemberId;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Remembers the handshakes that failed because the other side belongs to another cluster, as after a restore. Thread-safe. */
public final class ForeignNodes {
    // Without TLS, a caller can claim any id.
    private static final int CALLERS_MAX = 100;
    private static final long CALLER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanoClock;
    private final Set<MemberId> replaced = ConcurrentHashMap.newKeySet();
    private final Map<MemberId, Long> lastCallNanos = new ConcurrentHashMap<>();

    ForeignNodes(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns whether the last attempt to connect to a member found another cluster's node at its address. */
    public boolean isReplaced(MemberId member) {
        return replaced.contains(member);
    }

    /** Returns the ids of the other clusters' nodes that have tried to connect in the last 30 seconds. */
    public Set<MemberId> listCallers() {
        forgetOldCalls();
        return new TreeSet<>(lastCallNanos.keySet());
    }

    void recordAttempt(MemberId member, boolean foreign) {
        if (foreign) replaced.add(member);
        else replaced.remove(member);
    }

    void recordCall(MemberId caller) {
        forgetOldCalls();
        if (lastCallNanos.size() < CALLERS_MAX || lastCallNanos.containsKey(caller))
            lastCallNanos.put(caller, nanoClock.getAsLong());
    }

    /** Records that a member of this cluster has connected, which may have been a foreign node before. */
    void forgetCaller(MemberId caller) {
        lastCallNanos.remove(caller);
    }

    private void forgetOldCalls() {
        long now = nanoClock.getAsLong();
        lastCallNanos.values().removeIf(nanos -> now - nanos > CALLER_NANOS);
    }
}
