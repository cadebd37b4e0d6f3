package dev.attune.model.session;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.KvCodec;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of one revision that match a watch, or a fragment of those events (guarantee W4).
 *
 * @param last false if more fragments of the same revision follow
 */
public record WatchBatch(long revision, boolean last, List<Event> events) {
    public WatchBatch {
        events = List.copyOf(events);
    }

    /** Decodes a batch: the revision, the {@code last} flag, the number of events, and the events. */
    public static WatchBatch read(Bytes encoded) {
        Decoder in = new Decoder(encoded);
        long revision = in.varint();
        boolean last = in.bool();
        int count = in.count(7);
        List<Event> events = new ArrayList<>(count);
        for (int i = 0; i < count; i++) events.add(KvCodec.readEvent(in));
        in.expectEnd();
        return new WatchBatch(revision, last, events);
    }
}
