package dev.attune.store;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.KvCodec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The matching events of one revision, or a fragment of them (W4). All watchers that get the same events share one
 * instance, so that it is encoded once. Thread-safe.
 */
public final class WatchEvents implements WatchMessage {
    private final long revision;
    private final List<Event> events;
    private final boolean last;
    private final long bytes;
    private volatile @Nullable Bytes encoded;

    /**
     * @param last whether these are the last events of the revision: false for a fragment that others follow
     */
    public WatchEvents(long revision, List<Event> events, boolean last) {
        this.revision = revision;
        this.events = List.copyOf(events);
        this.last = last;
        long total = 0;
        for (Event each : events) total += sizeOf(each);
        this.bytes = total;
    }

    public long revision() {
        return revision;
    }

    public List<Event> events() {
        return events;
    }

    public boolean last() {
        return last;
    }

    /**
     * Returns the revision, the {@code last} flag, the count, and each event as {@link KvCodec} writes it. The result
     * is cached, but concurrent calls may each compute it.
     */
    public Bytes encoded() {
        Bytes bytes = encoded;
        if (bytes == null) {
            Encoder out = new Encoder(64);
            out.varint(revision).bool(last).varint(events.size());
            for (Event event : events) KvCodec.write(out, event);
            bytes = out.toBytes();
            encoded = bytes;
        }
        return bytes;
    }

    /** Returns the size of the events as a {@link ResultMeter} counts it. */
    public long bytes() {
        return bytes;
    }

    static long sizeOf(Event event) {
        return ResultMeter.sizeOf(event.keyValue()) + ResultMeter.sizeOf(event.previous());
    }
}
