package dev.attune.http;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.PermitQueue;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The admission point of a request: it decides whether the request is light, or must wait for one of the few permits for heavy requests.
 * Thread-safe.
 *
 * <p>A request announces memory before it allocates it: for its body, for each read of the store, and while it parses. A light request
 * reserves that memory in the {@code requests} pool and never waits. A request is heavy if it outgrows its part of the pool, or finds the
 * pool full. If its body or its route shows that at the start, it {@linkplain #admit waits without a thread}. Otherwise its thread blocks in
 * {@link #announce}, while it still holds little. The limits for one file grow with the heap, so a permit does not cover the largest
 * requests. Those also need the single oversize permit, whose holder waits for no other request.
 *
 * <p>Nothing is passed between threads. Work outside {@link #run} is not counted, because its few threads limit it.
 *
 * <p>A request is refused with {@code OVERLOADED} only before its first write. The refusal is final, so that code which catches it cannot
 * go on with a skipped check.
 */
public final class RequestMemory {
    // The number of working requests limits the total of these.
    private static final long UNCOUNTED_BYTES = 128 << 10;
    // A light request gets at most this fraction of the memory for all of them.
    private static final int LIGHT_DIVISOR = 4;
    private static final long PERMIT_BYTES = 100L << 20;

    private final MemoryBudget budget;
    private final BooleanSupplier readOnly;
    private final PermitQueue permits;

    // Modified only while this is locked.
    private final Reservation held;
    private long bytes;
    private @Nullable CompletableFuture<Boolean> permit;
    private @Nullable CompletableFuture<Boolean> oversizePermit;

    private volatile boolean written;
    private volatile boolean abandoned;
    private volatile @Nullable AttuneException refusal;

    /** @param readOnly returns whether the request changes nothing */
    public RequestMemory(MemoryBudget budget, BooleanSupplier readOnly) {
        this(budget, readOnly, budget.permits());
    }

    private RequestMemory(MemoryBudget budget, BooleanSupplier readOnly, PermitQueue permits) {
        this.permits = permits;
        this.budget = budget;
        this.readOnly = readOnly;
        this.held = budget.lightRequests().reservation();
    }

    /** Creates the memory of a rollout's automatic step. These have a permit of their own, so that a rollback waits for no request. */
    public static RequestMemory forRolloutStep(MemoryBudget budget) {
        return new RequestMemory(budget, () -> false, budget.backgroundPermit());
    }

    /**
     * Completes when the request may start, or fails with {@code OVERLOADED}. The caller must {@link #release} it in either case.
     *
     * @param bodyBytes the memory for parsing the request's body
     * @param heavy whether the request needs a permit whatever its size
     */
    public CompletableFuture<Void> admit(long bodyBytes, boolean heavy) {
        if (!heavy && grow(bodyBytes)) return CompletableFuture.completedFuture(null);
        return requestPermit(permits).thenAccept(granted -> {
            if (!granted) throw refuse();
        });
    }

    /** Runs a blocking step of the request on the calling thread, and then releases the request's memory. */
    public <T> T run(Supplier<T> step) {
        try {
            T result = CallContext.run(call -> call.memory = this, step);
            requireNotRefused();
            return result;
        } catch (RuntimeException e) {
            // A library may have wrapped the refusal, which must not look like a verdict on a file.
            requireNotRefused();
            throw e;
        } finally {
            release();
        }
    }

    /** Runs work that other requests may wait for, such as filling a shared cache. It is not counted, so it never waits for a permit. */
    public static <T> T runShared(Supplier<T> work) {
        return current() == null ? work.get() : CallContext.run(call -> call.memory = null, work);
    }

    /**
     * Announces memory that the caller's request is about to allocate. Blocks if that makes the request heavy.
     *
     * @throws AttuneException {@code OVERLOADED} if it gets no permit
     */
    public static void announce(long bytes) {
        RequestMemory request = current();
        if (request != null) request.add(bytes);
    }

    /** Records that the caller's request is about to write, after which it is never refused. */
    public static void beforeWrite() {
        RequestMemory request = current();
        if (request == null) return;
        request.requireNotRefused();
        request.written = true;
    }

    /** Releases the memory and permit of the caller's request before a long wait, during which it must retain little. */
    public static void releaseBeforeWait() {
        RequestMemory request = current();
        if (request != null) request.release();
    }

    /** Fails with {@code UNAVAILABLE} if the client of the caller's request has disconnected. Call it before a write that has waited. */
    public static void requireConnected() {
        RequestMemory request = current();
        if (request != null && request.abandoned) throw request.refuse();
    }

    /** Call this when the client has disconnected. The request stops waiting, and a read-only request fails at its next read. */
    public synchronized void abandon() {
        abandoned = true;
        if (written) return;
        if (permit != null) permit.complete(false);
        if (oversizePermit != null) oversizePermit.complete(false);
    }

    /** Releases the memory and the permits. A later step of the request starts as a light one. */
    public synchronized void release() {
        bytes = 0;
        held.resize(0);
        if (oversizePermit != null) budget.oversizePermit().release(oversizePermit);
        if (permit != null) permits.release(permit);
        oversizePermit = null;
        permit = null;
    }

    private void add(long more) {
        if (abandoned && !written && readOnly.getAsBoolean()) throw refuse();
        requireNotRefused();
        if (!grow(more)) await(permits);
        if (needsOversizePermit()) await(budget.oversizePermit());
    }

    /** Adds memory, and returns whether the request may allocate it without a new permit. */
    private synchronized boolean grow(long more) {
        bytes += more;
        if (permit != null || bytes <= Math.max(UNCOUNTED_BYTES, held.bytes())) return true;
        // In steps, because a parser announces every key.
        long reserved = bytes + UNCOUNTED_BYTES;
        return reserved <= held.limit() / LIGHT_DIVISOR && held.tryResize(reserved);
    }

    private synchronized boolean needsOversizePermit() {
        return bytes > PERMIT_BYTES && oversizePermit == null;
    }

    /** A request that has written goes on even after the timeout, because a refusal would say that nothing was applied. */
    private void await(PermitQueue queue) {
        if (!queue.await(requestPermit(queue), written) && !written) throw refuse();
        synchronized (this) {
            held.resize(0);
        }
    }

    private synchronized CompletableFuture<Boolean> requestPermit(PermitQueue queue) {
        CompletableFuture<Boolean> requested = queue.acquire(readOnly.getAsBoolean());
        if (queue.equals(permits)) permit = requested;
        else oversizePermit = requested;
        if (abandoned && !written) requested.complete(false);
        return requested;
    }

    private AttuneException refuse() {
        if (!abandoned) budget.lightRequests().countRefusal();
        AttuneException failure = abandoned
                ? new AttuneException(ErrorCode.UNAVAILABLE, "The client has disconnected.")
                : new AttuneException(
                        ErrorCode.OVERLOADED,
                        "This node is busy with requests that read much stored data (limit: " + permits.size()
                                + " at a time, derived from ATTUNE_HEAP).");
        refusal = failure;
        return failure;
    }

    private void requireNotRefused() {
        AttuneException failure = refusal;
        if (failure != null) throw failure;
    }

    private static @Nullable RequestMemory current() {
        return CallContext.current().memory;
    }
}
