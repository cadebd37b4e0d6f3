package dev.attune.server.state;

import dev.attune.config.format.ParseMemory;
import dev.attune.http.memory.MemoryShare;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the files that a node parses and the schemas that it compiles. A parsed file passes through many asynchronous steps, so it stays
 * counted until the garbage collector finds it unreachable. One thread at a time may overdraw the share, so that every permitted file can be
 * parsed, and small files have a reserve. Deliveries wait for their turn to overdraw, and requests are refused meanwhile. Thread-safe.
 */
public final class DocumentMemory implements ParseMemory {
    private static final long STEP_BYTES = 32 << 10;
    private static final long SMALL_BYTES = 512 << 10;
    private static final long SMALL_TEXT_BYTES = 32 << 10;
    private static final int SMALL_RESERVE_DIVISOR = 4;
    // Collections that may free nothing take at most a tenth of the time.
    private static final int COLLECTION_INTERVAL_FACTOR = 10;
    private static final ThreadLocal<Boolean> IN_OPERATION = ThreadLocal.withInitial(() -> false);

    private final MemoryShare share;
    private final BooleanSupplier congested;

    // Modified only while this is locked.
    private final List<Retained> results = new ArrayList<>();
    private volatile @Nullable Thread overdrawing;
    private int waiting;
    private long smallResultBytes;
    private long retainedSinceCollection;
    private long nextCollectionNanos = System.nanoTime();

    private record Retained(WeakReference<Object> result, Reservation memory) {}

    /** @param congested returns whether small requests have been waiting too long for the calling thread */
    public DocumentMemory(MemoryShare share, BooleanSupplier congested) {
        this.share = share;
        this.congested = congested;
    }

    @Override
    public long heapBytes() {
        return Runtime.getRuntime().maxMemory();
    }

    @Override
    public void admit(long textBytes) {
        if (textBytes > SMALL_TEXT_BYTES) refuseIfCongested();
    }

    @Override
    public ParseMemory.Account open(boolean waits) {
        boolean nested = IN_OPERATION.get();
        IN_OPERATION.set(true);
        return new ParseMemory.Account() {
            private final Reservation held = share.reservation();
            private long total;

            @Override
            public void add(long bytes) {
                // Checked once, so that an operation is refused early or not at all.
                if (!waits && total <= SMALL_BYTES && total + bytes > SMALL_BYTES) refuseIfCongested();
                total += bytes;
                if (total <= Math.max(MemoryShare.SMALL_BYTES, held.bytes())) return;
                if (waits) growOrWait(held, total + STEP_BYTES);
                else grow(held, total + STEP_BYTES);
            }

            @Override
            public void close(@Nullable Object result) {
                if (held.bytes() > 0) finish(held, result);
                IN_OPERATION.set(nested);
                if (!nested && isOverdrawing()) endOverdraft();
            }
        };
    }

    /** Releases the memory of the results that have been garbage collected. */
    public synchronized void releaseCollected() {
        results.removeIf(each -> {
            if (!each.result.refersTo(null)) return false;
            if (each.memory.bytes() <= SMALL_BYTES) smallResultBytes -= each.memory.bytes();
            each.memory.close();
            return true;
        });
    }

    private void refuseIfCongested() {
        // A long series of edits gives way to deliveries.
        if (isOverdrawing() && hasWaiters()) throw share.refusal();
        if (!congested.getAsBoolean()) return;
        share.countRefusal();
        throw new AttuneException(
                ErrorCode.OVERLOADED,
                "This node is busy with large files (limit: a backlog of 1 second, for files above " + SMALL_TEXT_BYTES
                        + " bytes, or above " + SMALL_BYTES + " bytes when parsed).");
    }

    private synchronized void grow(Reservation held, long bytes) {
        if (tryGrow(held, bytes)) return;
        releaseCollected();
        if (tryGrow(held, bytes)) return;
        collectGarbage();
        if (!tryGrow(held, bytes)) throw share.refusal();
    }

    private boolean tryGrow(Reservation held, long bytes) {
        boolean fitsReserve = bytes <= SMALL_BYTES && smallResultBytes < share.limit() / SMALL_RESERVE_DIVISOR;
        if (!fitsReserve && needsOverdraft(held, bytes)) {
            if (overdrawing != null || waiting > 0 || share.used() - held.bytes() >= share.limit()) return false;
            overdrawing = Thread.currentThread();
        }
        held.resize(bytes);
        return true;
    }

    /** The thread that overdraws is parsing and waits for nothing, so every wait ends. */
    private synchronized void growOrWait(Reservation held, long bytes) {
        if (bytes > SMALL_BYTES && needsOverdraft(held, bytes)) {
            releaseCollected();
            waiting++;
            try {
                while (overdrawing != null && needsOverdraft(held, bytes)) wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw share.refusal();
            } finally {
                waiting--;
            }
            if (overdrawing == null && needsOverdraft(held, bytes)) overdrawing = Thread.currentThread();
        }
        held.resize(bytes);
    }

    private boolean needsOverdraft(Reservation held, long bytes) {
        return share.used() - held.bytes() + bytes > share.limit() && !isOverdrawing();
    }

    private boolean isOverdrawing() {
        return Thread.currentThread().equals(overdrawing);
    }

    private synchronized void endOverdraft() {
        overdrawing = null;
        notifyAll();
    }

    private synchronized boolean hasWaiters() {
        return waiting > 0;
    }

    /** Unreachable results in the old generation would otherwise keep the share of an idle node full. */
    private void collectGarbage() {
        long start = System.nanoTime();
        boolean due = retainedSinceCollection >= share.limit() / 4 || start - nextCollectionNanos >= 0;
        if (results.isEmpty() || !due) return;
        System.gc();
        nextCollectionNanos = start + COLLECTION_INTERVAL_FACTOR * (System.nanoTime() - start);
        retainedSinceCollection = 0;
        releaseCollected();
    }

    private synchronized void finish(Reservation held, @Nullable Object result) {

        if (result == null) {
            held.close();
            return;
        }
        if (held.bytes() <= SMALL_BYTES) smallResultBytes += held.bytes();
        retainedSinceCollection += held.bytes();
        results.add(new Retained(new WeakReference<>(result), held));
    }
}
