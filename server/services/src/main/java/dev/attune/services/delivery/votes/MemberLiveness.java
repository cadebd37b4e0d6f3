package dev.attune.services.delivery.votes;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The members that have failed to respond to this node, or have said that they stop. Thread-safe. */
final class MemberLiveness {
    /** Covers a restart. After it, the member may be running where this node cannot reach it. */
    static final long STOP_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final LongSupplier nanoClock;
    private final Set<String> down = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> stoppedNanos = new ConcurrentHashMap<>();

    MemberLiveness(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    void recordSilence(String member) {
        down.add(member);
    }

    void recordStop(String member) {
        stoppedNanos.put(member, nanoClock.getAsLong());
        down.add(member);
    }

    /** Call this before a request, and run the result on its response. A response can be overtaken by the member's stop. */
    Runnable expectResponse(String member) {
        Long stop = stoppedNanos.get(member);
        return () -> {
            if (stop != null) stoppedNanos.remove(member, stop);
            if (!stoppedNanos.containsKey(member)) down.remove(member);
        };
    }

    boolean isDown(String member) {
        return down.contains(member);
    }

    /** Returns whether the member is known to have no instances. */
    boolean hasStopped(String member) {
        Long since = stoppedNanos.get(member);
        return since != null && nanoClock.getAsLong() - since < STOP_NANOS;
    }
}
