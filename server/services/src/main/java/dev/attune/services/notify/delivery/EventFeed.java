package dev.attune.services.notify.delivery;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.kv.Event;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.notify.event.EventExtractor;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Buffers a watch of the keys that events come from. A full buffer pauses the watch. Thread-safe. */
final class EventFeed implements WatchSink, AutoCloseable {
    private static final long BYTES_MAX = 8 << 20;
    private static final int READ_DIVISOR = 8;
    private static final int REVISIONS_MAX = 2_000;

    private final List<WatchEvents> buffer = new ArrayList<>();
    private final long bytesMax;
    private final Reservation held;
    private long bytes;
    private long position;
    private WatchMessage.@Nullable Cancelled cancelled;
    private volatile Keyspace.@Nullable Watch watch;

    /**
     * The content of the buffer.
     *
     * @param position the revision up to which everything was buffered
     * @param cancelled why the watch ended after that revision; null if it continues
     */
    record Batch(List<WatchEvents> revisions, long position, WatchMessage.@Nullable Cancelled cancelled) {}

    private EventFeed(long position, MemoryBudget memory) {
        this.bytesMax = Math.min(BYTES_MAX, memory.readBytesMax() / READ_DIVISOR);
        this.held = memory.requests().reservation();
        this.position = position;
    }

    /** Starts with the revision after {@code position}. */
    static EventFeed open(Keyspace keyspace, long position, MemoryBudget memory) {
        EventFeed feed = new EventFeed(position, memory);
        feed.watch =
                keyspace.watch(new WatchSpec(EventExtractor.SOURCES, position + 1, true, true, false, false, 0), feed);
        return feed;
    }

    @Override
    public synchronized boolean offer(WatchMessage message) {
        if (message instanceof WatchEvents events) {
            if (bytes >= bytesMax || buffer.size() >= REVISIONS_MAX) return false;
            List<Event> sources = events.events().stream()
                    .filter(each -> EventExtractor.isSource(each.keyValue().key()))
                    .toList();
            if (!sources.isEmpty()) {
                WatchEvents retained = new WatchEvents(events.revision(), sources, true);
                buffer.add(retained);
                bytes += retained.bytes();
                held.resize(bytes);
            }
            position = events.revision();
        } else if (message instanceof WatchMessage.Progress progress) {
            position = Math.max(position, progress.revision());
        } else {
            cancelled = (WatchMessage.Cancelled) message;
        }
        return true;
    }

    /** Empties the buffer and lets the watch continue. The caller counts the memory of the batch. */
    Batch drain() {
        Batch batch;
        synchronized (this) {
            batch = new Batch(List.copyOf(buffer), position, cancelled);
            buffer.clear();
            bytes = 0;
            held.resize(0);
        }
        Keyspace.Watch source = watch;
        if (source != null) {
            source.resume();
            source.requestProgress();
        }
        return batch;
    }

    @Override
    public void close() {
        Keyspace.Watch source = watch;
        if (source != null) source.close();
        held.close();
    }
}
