package dev.attune.http.memory;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the stored data that one request reads. A request can retain whatever it has read, so the data counts until the request ends.
 * A request that does not fit in the share becomes a bulk request: it waits for a turn in the {@link BulkRequestQueue} before it reads more.
 *
 * <p>The account belongs to the thread, so that no service has to declare what it holds. The keyspace and the executors of services pass it
 * from one asynchronous step to the next. Thread-safe; never blocks.
 */
public final class ReadAccount {
    private static final ThreadLocal<@Nullable ReadAccount> CURRENT = new ThreadLocal<>();
    // An older request waits instead, so that no refusal is slow.
    private static final long REFUSAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    // One request gets at most this fraction of the share, and the same fraction is reserved for modest requests.
    private static final int SHARE_DIVISOR = 4;

    private final MemoryBudget memory;
    private final BooleanSupplier readOnly;
    private final BulkRequestQueue writeQueue;
    private final Reservation held;
    private final Reservation encoded;
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private volatile boolean closed;
    // Modified only while this is locked.
    private long bytes;

    private BulkRequestQueue queue;
    private volatile @Nullable CompletableFuture<Void> turn;

    /** @param readOnly returns whether the request changes nothing. Other requests always wait, because they may have written already. */
    public ReadAccount(MemoryBudget memory, BooleanSupplier readOnly) {
        this(memory, readOnly, memory.bulkWrites());
    }

    private ReadAccount(MemoryBudget memory, BooleanSupplier readOnly, BulkRequestQueue writeQueue) {
        this.writeQueue = writeQueue;
        this.memory = memory;
        this.readOnly = readOnly;
        this.queue = memory.bulkRequests();
        this.held = memory.reads().reservation();
        this.encoded = memory.reads().reservation();
    }

    /** Creates the account of a rollout's automatic step, which waits only for other such steps. */
    public static ReadAccount forRolloutStep(MemoryBudget memory) {
        return new ReadAccount(memory, () -> false, memory.rolloutSteps());
    }

    /** Returns the account of the request that this thread is working for, if any. */
    public static @Nullable ReadAccount current() {
        ReadAccount account = CURRENT.get();
        return account == null || account.closed ? null : account;
    }

    /** Returns whether this thread is working for a bulk request that has its turn. */
    static boolean hasTurn() {
        ReadAccount account = current();
        CompletableFuture<Void> taken = account == null ? null : account.turn;
        return taken != null && taken.isDone() && !taken.isCompletedExceptionally();
    }

    /** Starts a request, and counts its reads until it completes. Fails only through its result. */
    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> request) {
        return callWith(this, () -> CompletableFuture.completedFuture(request).thenCompose(Supplier::get))
                .whenComplete((done, failure) -> close());
    }

    /**
     * Counts memory that the caller's request is about to derive from stored data. Completes when the request may allocate it, which can
     * take until its turn as a bulk request. The caller must therefore hold nothing that other requests wait for.
     */
    public static CompletableFuture<Void> reserve(long heapBytes) {
        ReadAccount account = current();
        if (account == null) return CompletableFuture.completedFuture(null);
        CompletableFuture<Void> admitted = account.add(heapBytes / MemoryBudget.READ_WEIGHT);
        return admitted.isDone() ? admitted : propagate(admitted.thenRunAsync(() -> {}, LargeWork::execute));
    }

    /**
     * Counts a large response that the caller's request is about to allocate, until the share for responses takes over. Fails with
     * {@code OVERLOADED} if the request only reads, and other such responses have already overdrawn the share.
     */
    public static void reserveEncoded(long size) {
        ReadAccount account = current();
        if (account == null) return;
        MemoryShare share = account.memory.reads();
        account.encoded.resize(Math.max(size, account.encoded.bytes()));
        long others = share.used() - account.held.bytes() - account.encoded.bytes();
        if (others > account.memory.responses().idleLimit() && account.readOnly.getAsBoolean()) throw share.refusal();
    }

    /**
     * Runs reads whose memory is already reserved, with {@link #reserve} or in another share. They never wait for a turn, so a thread may
     * block on them, and several requests may share their result.
     */
    public static <T> T callReserved(Supplier<T> reads) {
        return callWith(null, reads);
    }

    /** Returns a future whose dependent steps run with the caller's account, whichever thread completes it. */
    public static <T> CompletableFuture<T> propagate(CompletableFuture<T> step) {
        if (step.isDone()) return step;
        ReadAccount account = current();
        CompletableFuture<T> resumed = new CompletableFuture<>();
        step.whenComplete((value, failure) -> callWith(
                account, () -> failure == null ? resumed.complete(value) : resumed.completeExceptionally(failure)));
        return resumed;
    }

    /** Returns an executor whose tasks run with the account of the thread that submits them. */
    public static Executor propagate(Executor executor) {
        return task -> {
            ReadAccount account = current();
            executor.execute(() -> callWith(account, () -> {
                task.run();
                return true;
            }));
        };
    }

    /**
     * Releases the caller's memory and turn for a long wait, during which it must retain little. Counting starts again after the wait. If the
     * client of a read-only request disconnects, {@code wait} fails.
     */
    public static <T> CompletableFuture<T> suspendDuring(CompletableFuture<T> wait) {
        ReadAccount account = current();
        if (account != null) {
            account.release();
            if (account.readOnly.getAsBoolean())
                account.abandoned.thenRun(() -> wait.completeExceptionally(createDisconnectError()));
        }
        return propagate(wait);
    }

    /** Returns the size above which a read certainly needs a turn, so that measuring it can stop there. */
    public long readBytesMax() {
        return Math.max(LargeWork.BYTES, held.limit() / SHARE_DIVISOR / MemoryBudget.READ_WEIGHT);
    }

    /** Counts a read, and completes when the read may run. Continue on an executor if it is not yet complete. */
    public synchronized CompletableFuture<Void> add(long readBytes) {
        if (closed) return CompletableFuture.completedFuture(null);
        if (abandoned.isDone() && readOnly.getAsBoolean())
            return CompletableFuture.failedFuture(createDisconnectError());
        bytes += readBytes;
        if (turn == null && tryReserve()) return CompletableFuture.completedFuture(null);
        if (!readOnly.getAsBoolean()) return enterQueue(writeQueue, false);
        return enterQueue(memory.bulkRequests(), System.nanoTime() - startNanos < REFUSAL_NANOS);
    }

    /** Makes this a bulk request before it has done anything. Completes when it is its turn, or fails with {@code OVERLOADED}. */
    public CompletableFuture<Void> awaitTurn() {
        return enterQueue(memory.bulkRequests(), true);
    }

    private synchronized CompletableFuture<Void> enterQueue(BulkRequestQueue wanted, boolean refusable) {
        if (turn == null) {
            queue = wanted;
            turn = wanted.enter(refusable);
        }
        if (abandoned.isDone()) turn.completeExceptionally(createDisconnectError());
        return turn;
    }

    /** Call this when the client has disconnected. The request stops waiting for a turn, and a read-only request fails at its next read. */
    public void abandon() {
        abandoned.complete(null);
        CompletableFuture<Void> awaited;
        synchronized (this) {
            awaited = turn;
        }
        if (awaited != null) awaited.completeExceptionally(createDisconnectError());
    }

    private static AttuneException createDisconnectError() {
        return new AttuneException(ErrorCode.UNAVAILABLE, "The client has disconnected.");
    }

    /** Releases the memory and the turn. Later reads are not counted. */
    public void close() {
        closed = true;
        encoded.close();
        release();
    }

    private void release() {
        CompletableFuture<Void> taken;
        BulkRequestQueue entered;
        synchronized (this) {
            taken = turn;
            entered = queue;
            turn = null;
            bytes = 0;
            held.resize(0);
            encoded.resize(0);
        }
        if (taken != null) entered.leave(taken);
    }

    private boolean tryReserve() {
        if (bytes <= MemoryShare.SMALL_BYTES) return true;
        if (bytes > readBytesMax()) return false;
        long weighted = bytes * MemoryBudget.READ_WEIGHT;
        long reserve = bytes > LargeWork.BYTES ? held.limit() / SHARE_DIVISOR : 0;
        return memory.reads().hasRoom(weighted - held.bytes() + reserve) && held.tryResize(weighted);
    }

    private static <T> T callWith(@Nullable ReadAccount account, Supplier<T> work) {
        ReadAccount outer = CURRENT.get();
        CURRENT.set(account);
        try {
            return work.get();
        } finally {
            CURRENT.set(outer);
        }
    }
}
