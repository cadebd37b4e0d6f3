package dev.attune.server.api;

import dev.attune.config.format.ParseMemory;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Records what stays counted, and lets a test set the heap size from which limits are derived. */
final class RecordingMemory implements ParseMemory {
    final Map<Class<?>, Long> retained = new ConcurrentHashMap<>();
    final Queue<String> deliveryThreads = new ConcurrentLinkedQueue<>();
    volatile long heapBytes = 1 << 30;

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public void admit(long textBytes) {}

    @Override
    public ParseMemory.Account open(boolean waits) {
        if (waits) deliveryThreads.add(Thread.currentThread().getName());
        return new ParseMemory.Account() {
            private long total;

            @Override
            public void add(long bytes) {
                total += bytes;
            }

            @Override
            public void close(@Nullable Object result) {
                if (result != null) retained.merge(result.getClass(), total, Math::max);
            }
        };
    }
}
