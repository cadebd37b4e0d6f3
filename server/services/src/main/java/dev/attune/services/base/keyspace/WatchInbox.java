package dev.attune.services.base.keyspace;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.kv.Event;
import dev.attune.services.base.concurrent.OrderedExecutor;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Passes watch messages from the store's watch thread to a subscriber's {@link OrderedExecutor}. The queued bytes are
 * limited, so a slow subscriber pauses its watch instead of using more memory.
 */
public final class WatchInbox implements WatchSink {
    private static final long BYTES_MAX = 8 << 20;
    private static final int EVENT_BYTES = 64;

    private final OrderedExecutor lane;
    private final BiConsumer<WatchInbox, WatchMessage> handler;
    private final MemoryPool memory;
    // One instance, so that the inbox waits in the pool only once.
    private final Runnable wake = this::resumeIfRefused;
    private final AtomicBoolean refused = new AtomicBoolean();
    private final AtomicReference<Keyspace.Watch> watch = new AtomicReference<>();

    /** Creates an inbox with a limit of its own, for a subscriber that exists once per node. */
    public WatchInbox(OrderedExecutor lane, BiConsumer<WatchInbox, WatchMessage> handler) {
        this(lane, new MemoryPool("updates", () -> BYTES_MAX), handler);
    }

    /** Creates one of many inboxes that share a limit. */
    public WatchInbox(OrderedExecutor lane, MemoryPool memory, BiConsumer<WatchInbox, WatchMessage> handler) {
        this.lane = lane;
        this.memory = memory;
        this.handler = handler;
    }

    /** Sets the watch that feeds this inbox. Call this once. */
    public void fedBy(Keyspace.Watch source) {
        watch.set(source);
        resumeIfRefused();
    }

    @Override
    public boolean offer(WatchMessage message) {
        long size = size(message);
        Reservation held = memory.reservation();
        while (!held.tryResize(size)) {
            refused.set(true);
            if (!memory.hasRoomOrWait(size, wake)) return false;
        }
        lane.execute(() -> {
            try (held) {
                handler.accept(this, message);
            }
        });
        return true;
    }

    private void resumeIfRefused() {
        Keyspace.Watch source = watch.get();
        if (source != null && refused.compareAndSet(true, false)) source.resume();
    }

    private static long size(WatchMessage message) {
        if (!(message instanceof WatchEvents events)) return EVENT_BYTES;
        long size = EVENT_BYTES;
        for (Event event : events.events())
            size += EVENT_BYTES + event.keyValue().value().size();
        return size;
    }
}
