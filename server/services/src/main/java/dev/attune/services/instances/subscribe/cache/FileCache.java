package dev.attune.services.instances.subscribe.cache;

import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps parsed files, and the updates that are made of them, within one pool of the memory budget. The least recently used value is
 * evicted first, and its owner builds it again when it is needed. Thread-safe.
 */
public final class FileCache {
    private static final int LARGE_DIVISOR = 8;
    private static final int UPDATE_FACTOR = 2;

    private final MemoryPool share;
    private final Reservation held;
    private final int guaranteedPercent;
    // Weak, so that a slot whose owner is gone needs no release. In access order.
    private final Map<Reference<?>, Usage> usages = new LinkedHashMap<>(16, 0.75f, true);
    private final ReferenceQueue<Slot<?>> collected = new ReferenceQueue<>();

    private long bytes;

    private record Usage(WeakReference<Slot<?>> slot, long bytes) {}

    public FileCache(MemoryPool share) {
        this(share, 0);
    }

    /** @param guaranteedPercent the part of the pool that this cache may use although others have filled it */
    public FileCache(MemoryPool share, int guaranteedPercent) {
        this.guaranteedPercent = guaranteedPercent;
        this.share = share;
        this.held = share.reservation();
    }

    /** Returns the executor for work on files of this size. Large tasks run one at a time, so only one of them holds memory. */
    public Executor executorFor(long parsedBytes, Executor usual) {
        return isLarge(parsedBytes) ? LargeWork::executeExclusively : usual;
    }

    public boolean isLarge(long parsedBytes) {
        return parsedBytes > share.limit() / LARGE_DIVISOR;
    }

    /** Evicts values to make room for an update that is being built, or refuses it with {@code TOO_LARGE}. */
    public void admitUpdate(String application, long updateBytes) {
        requireSize(application, updateBytes);
        if (isLarge(updateBytes)) evict(updateBytes);
    }

    /** Returns whether an update of this size may be built. */
    public boolean permits(long updateBytes) {
        return updateBytes <= share.limit() * UPDATE_FACTOR;
    }

    /** Fails with {@code TOO_LARGE} unless the size is permitted, or with {@code OVERLOADED} if it would be with fewer clients. */
    public void requireSize(String application, long updateBytes) {
        long max = share.idleLimit() * UPDATE_FACTOR;
        if (updateBytes > max) {
            share.countRefusal();
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The files of application " + application + " need more than " + max
                            + " bytes of memory, this node's limit for one subscription."
                            + " Subscribe to fewer files, or raise ATTUNE_HEAP.");
        }
        if (!permits(updateBytes)) throw share.refusal();
    }

    /** Evicts until {@code needed} more bytes fit. The most recently used value stays, so that its user can finish. */
    private synchronized void evict(long needed) {
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) forget(gone);
        held.resize(bytes);
        // Watched flag files and other caches are in the same share.
        long capacity = Math.max(share.limit() / 100 * guaranteedPercent, share.limit() - (share.used() - bytes));
        while (bytes + needed > capacity && usages.size() > 1) {
            WeakReference<Slot<?>> oldest = usages.values().iterator().next().slot;
            forget(oldest);
            Slot<?> slot = oldest.get();
            if (slot == null) continue;
            slot.value = null;
            share.countRefusal();
        }
        held.resize(bytes);
    }

    private void forget(Reference<?> slot) {
        Usage usage = usages.remove(slot);
        if (usage != null) bytes -= usage.bytes;
    }

    public <T> Slot<T> slot() {
        return new Slot<>();
    }

    /**
     * One value that can be evicted.
     *
     * @param <T> the type of the value
     */
    public final class Slot<T> {
        private final WeakReference<Slot<?>> self = new WeakReference<>(this, collected);
        // Soft, because parsing a file briefly takes more memory than its result.
        private @Nullable SoftReference<T> value;

        /** Returns the value, or null if it was evicted or never set. */
        public @Nullable T get() {
            synchronized (FileCache.this) {
                return usages.get(self) == null || value == null ? null : value.get();
            }
        }

        public void set(T fresh, long valueBytes) {
            synchronized (FileCache.this) {
                forget(self);
                value = new SoftReference<>(fresh);
                usages.put(self, new Usage(self, valueBytes));
                bytes += valueBytes;
                evict(0);
            }
        }

        public void clear() {
            synchronized (FileCache.this) {
                forget(self);
                value = null;
                held.resize(bytes);
            }
        }
    }
}
