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
 * Counts the files that requests parse and the schemas that they compile. A parsed file passes through many asynchronous steps, so it stays
 * counted until the garbage collector finds it unreachable. One operation at a time may overdraw the share, so that every permitted file can
 * be parsed, and small files have a reserve. Thread-safe.
 */
public final class DocumentMemory implements ParseMemory {
    private static final long STEP_BYTES = 32 << 10;
    private static final long SMALL_BYTES = 512 << 10;
    private static final long SMALL_TEXT_BYTES = 32 << 10;
    private static final int SMALL_RESERVE_DIVISOR = 4;
    // Collections that may free nothing take at most a tenth of the time.
    private static final int COLLECTION_INTERVAL_FACTOR = 10;

    private final MemoryShare share;
    private final BooleanSupplier congested;
    // Guarded by this.
    private final List<Retained> results = new ArrayList<>();
    private @Nullable Reservation overdraft;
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
    public ParseMemory.Account open() {
        return new ParseMemory.Account() {
            private final Reservation held = share.reservation();
            private long total;

            @Override
            public void add(long bytes) {
                // Checked once, so that an operation is refused early or not at all.
                if (total <= SMALL_BYTES && total + bytes > SMALL_BYTES) refuseIfCongested();
                total += bytes;
                if (total > Math.max(MemoryShare.SMALL_BYTES, held.bytes())) grow(held, total + STEP_BYTES);
            }

            @Override
            public void close(@Nullable Object result) {
                if (held.bytes() > 0) finish(held, result);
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
        long others = share.used() - held.bytes();
        long limit = share.limit();
        boolean fitsReserve = bytes <= SMALL_BYTES && smallResultBytes < limit / SMALL_RESERVE_DIVISOR;
        if (others + bytes > limit && !fitsReserve && !held.equals(overdraft)) {
            if (overdraft != null || others >= limit) return false;
            overdraft = held;
        }
        held.resize(bytes);
        return true;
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
        if (held.equals(overdraft)) overdraft = null;
        if (result == null) {
            held.close();
            return;
        }
        if (held.bytes() <= SMALL_BYTES) smallResultBytes += held.bytes();
        retainedSinceCollection += held.bytes();
        results.add(new Retained(new WeakReference<>(result), held));
    }
}
