package dev.attune.http.memory;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One share of the {@link MemoryBudget}. Small amounts have a reserve of their own, so that large ones cannot starve them. An amount
 * above the limit is admitted when the share is almost empty, so that every permitted request can succeed. Thread-safe.
 */
public final class MemoryShare {
    /** Amounts up to this size are small. */
    public static final int SMALL_BYTES = 16 << 10;

    private static final int SMALL_RESERVE_DIVISOR = 4;
    private static final int OVERDRAFT_DIVISOR = 4;
    private static final int ALMOST_EMPTY_DIVISOR = 8;
    // The objects that queue a message, however short it is.
    private static final int MESSAGE_BYTES_MIN = 384;
    private static final Duration RECENTLY = Duration.ofSeconds(2);

    private final String name;
    private final LongSupplier limit;
    private final LongSupplier idleLimit;
    private final boolean refusesImmediately;
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong late = new AtomicLong();
    private final AtomicLong modest = new AtomicLong();
    private final Map<Runnable, Long> waiters = new LinkedHashMap<>();
    // Large arrays that several responses send, with the number of those responses.
    private final IdentityHashMap<byte[], Integer> arrays = new IdentityHashMap<>();
    private volatile long lastRefusalNanos;
    private long small;
    private long large;
    // Their sum. Shares derive their limits from each other, so reading it must take no lock.
    private volatile long used;
    // The reservations whose results are being turned into responses.
    private long encoding;

    public MemoryShare(String name, LongSupplier limit) {
        this(name, limit, limit, false);
    }

    /** @param refusesImmediately whether a retry inside the node would be futile, because waiting frees nothing */
    MemoryShare(String name, LongSupplier limit, LongSupplier idleLimit, boolean refusesImmediately) {
        this.refusesImmediately = refusesImmediately;
        this.idleLimit = idleLimit;
        this.name = name;
        this.limit = limit;
    }

    public String name() {
        return name;
    }

    public long limit() {
        return limit.getAsLong();
    }

    /** Returns the limit without connected clients. Only this may cause {@code TOO_LARGE} on a stream, because clients do not retry that. */
    public long idleLimit() {
        return idleLimit.getAsLong();
    }

    public long used() {
        return used;
    }

    /** Returns how often something was refused, dropped or evicted because this share was full. */
    public long refused() {
        return refused.get();
    }

    /** Returns whether {@link #refused} grew within this time. */
    public boolean refusedWithin(Duration time) {
        return refused() > 0 && System.nanoTime() - lastRefusalNanos < time.toNanos();
    }

    /** Returns whether a stream or request is waiting for memory. */
    public synchronized boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** Returns whether others need the memory that is in use: they are waiting for it, or were refused recently. */
    synchronized boolean isContended() {
        return used() > limit() / ALMOST_EMPTY_DIVISOR && (hasWaiters() || refusedWithin(RECENTLY));
    }

    /** Returns whether small amounts alone exceed the limit. Small responses are never refused. */
    synchronized boolean isFullOfSmallAmounts() {
        return small > limit();
    }

    /** Returns an empty reservation. */
    public Reservation reservation() {
        return new Reservation(this);
    }

    /** Throws {@link #refusal} unless there is room. */
    public void requireRoom(long bytes) {
        if (!hasRoom(bytes)) throw refusal();
    }

    /** Reserves memory until the work completes, or throws {@link #refusal} without starting it. */
    public <T> CompletableFuture<T> during(long bytes, Supplier<CompletableFuture<T>> work) {
        Reservation held = reserve(bytes);
        try {
            return work.get().whenComplete((done, failure) -> held.close());
        } catch (RuntimeException e) {
            held.close();
            throw e;
        }
    }

    /** Reserves memory, or throws {@link #refusal}. */
    public Reservation reserve(long bytes) {
        Reservation reservation = reservation();
        if (!reservation.tryResize(bytes)) throw refusal();
        return reservation;
    }

    /** Counts something that was dropped or evicted. */
    public void countRefusal() {
        lastRefusalNanos = System.nanoTime();
        refused.incrementAndGet();
    }

    /** Counts a refusal and returns the exception that names this limit. */
    public AttuneException refusal() {
        countRefusal();
        String message = "This node's memory for " + name + " is in use (limit: " + limit()
                + " bytes, derived from ATTUNE_HEAP).";
        return refusesImmediately
                ? new ImmediateRefusalException(message)
                : new AttuneException(ErrorCode.OVERLOADED, message);
    }

    public synchronized boolean hasRoom(long bytes) {
        long max = limit();
        if (small + large + bytes <= max) return true;
        if (bytes <= SMALL_BYTES) return small + bytes <= max / SMALL_RESERVE_DIVISOR;
        return small + large <= max / ALMOST_EMPTY_DIVISOR;
    }

    /** Returns whether optional data fits in three quarters of the share, and counts a refusal if it does not. */
    public boolean admitOptional(long bytes) {
        boolean fits = used() + bytes <= limit() - limit() / SMALL_RESERVE_DIVISOR;
        if (!fits) countRefusal();
        return fits;
    }

    /** Returns whether there is room for the array; one that is already held needs none. */
    public synchronized boolean hasRoom(byte[] array) {
        return holds(array) || hasRoom(array.length);
    }

    /**
     * Returns whether a finished response may be queued. It may overdraw the share by a quarter, so that a request which was admitted
     * is seldom refused after its work is done.
     */
    public synchronized boolean maySend(long bytes) {
        long others = small + large - encoding;
        return bytes <= SMALL_BYTES
                || others <= limit() / OVERDRAFT_DIVISOR
                || others + bytes <= limit() + limit() / OVERDRAFT_DIVISOR;
    }

    /**
     * Holds a response although the share is full: a large one whose request has waited, or a modest one such as the metrics. Each kind has an
     * allowance of its own, a quarter of the limit, which clients that read promptly hardly use. Beyond it, this throws {@link #refusal}.
     */
    public synchronized Runnable holdBeyondLimit(byte[] array) {
        AtomicLong allowance = array.length > LargeWork.BYTES ? late : modest;
        if (allowance.get() > limit() / OVERDRAFT_DIVISOR) throw refusal();
        allowance.addAndGet(array.length);
        Runnable release = hold(array);
        return () -> {
            allowance.addAndGet(-array.length);
            release.run();
        };
    }

    synchronized void countEncoding(long bytes) {
        encoding += bytes;
    }

    /** Returns whether the array is already counted through {@link #hold}. */
    public synchronized boolean holds(byte[] array) {
        return arrays.containsKey(array);
    }

    /** Returns whether there is room. If not, {@code wake} runs once, on any thread, when there may be. */
    public synchronized boolean hasRoomOrWait(long bytes, Runnable wake) {
        if (hasRoom(bytes)) return true;
        waiters.put(wake, bytes);
        return false;
    }

    /** Drops a waiter of {@link #hasRoomOrWait}, and with it what the waiter refers to. */
    public synchronized void cancelWait(Runnable wake) {
        waiters.remove(wake);
    }

    /**
     * Returns whether a stream may queue another message. Streams that lag share only half of the limit, and check again when they
     * have drained. For a stream that has nothing queued, {@code wake} runs as for {@link #hasRoomOrWait}.
     */
    public synchronized boolean mayQueue(long queuedBytes, long bytes, Runnable wake) {
        if (queuedBytes > 0) return small + large + bytes <= limit() / 2;
        return bytes <= SMALL_BYTES || hasRoomOrWait(bytes, wake);
    }

    /** Counts an array that exists already, once however many hold it. The result releases it and must run exactly once. */
    public Runnable hold(byte[] array) {
        if (array.length <= SMALL_BYTES) {
            long bytes = Math.max(array.length, MESSAGE_BYTES_MIN);
            resize(0, bytes, true);
            return () -> resize(bytes, 0, true);
        }
        synchronized (this) {
            if (arrays.merge(array, 1, Integer::sum) == 1) large += array.length;
            used = small + large;
        }
        return () -> {
            boolean last;
            synchronized (this) {
                last = arrays.computeIfPresent(array, (same, holders) -> holders == 1 ? null : holders - 1) == null;
            }
            if (last) resize(array.length, 0, true);
        };
    }

    boolean resize(long from, long to, boolean force) {
        List<Runnable> woken;
        synchronized (this) {
            add(from, -1);
            boolean fits = force || to <= from || hasRoom(to);
            add(fits ? to : from, 1);
            used = small + large;
            if (to >= from || waiters.isEmpty()) return fits;
            woken = takeWaiters();
        }
        woken.forEach(Runnable::run);
        return true;
    }

    private void add(long bytes, int sign) {
        if (bytes <= SMALL_BYTES) small += sign * bytes;
        else large += sign * bytes;
    }

    /** Takes the oldest waiters that fit; all of them when no further release is certain to come. */
    private List<Runnable> takeWaiters() {
        List<Runnable> woken = new ArrayList<>();
        long promised = 0;
        for (var each = waiters.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Runnable, Long> waiter = each.next();
            promised += waiter.getValue();
            if (small + large > 0 && !hasRoom(promised)) break;
            woken.add(waiter.getKey());
            each.remove();
        }
        return woken;
    }
}
