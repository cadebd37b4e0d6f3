package dev.attune.client.steps;

import dev.attune.model.kv.Event;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The position of a watch, which is preserved across reconnections. The events of a revision are delivered together,
 * after all of them have arrived (guarantees W2, W4, W5). Not thread-safe.
 */
public final class WatchCursor {
    private final List<Event> parts = new ArrayList<>();
    private long next;
    private long partRevision;

    /** Creates a cursor that starts at revision {@code from}. */
    public WatchCursor(long from) {
        next = from;
    }

    /** Returns the revision at which to open the stream. */
    public long next() {
        return next;
    }

    /** Records that a stream was opened at {@link #next}. The node resends all events of an incomplete revision. */
    public void opened() {
        parts.clear();
    }

    /**
     * Records that all events up to {@code revision} have arrived. The revision may be older than the cursor's
     * position.
     */
    public void progressed(long revision) {
        if (revision >= next) next = revision + 1;
    }

    /**
     * Adds events of one revision.
     *
     * @param last whether these events complete the revision
     * @return all events of the revision; null if the revision is incomplete or was already delivered
     */
    public @Nullable List<Event> took(long revision, List<Event> events, boolean last) {
        if (revision < next) return null;
        if (partRevision != revision) parts.clear();
        partRevision = revision;
        if (last && parts.isEmpty()) {
            next = revision + 1;
            return events;
        }
        parts.addAll(events);
        if (!last) return null;
        List<Event> whole = List.copyOf(parts);
        parts.clear();
        next = revision + 1;
        return whole;
    }
}
