package dev.attune.e2e.workload;

import dev.attune.client.kv.WatchListener;
import dev.attune.model.AttuneException;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.simulator.history.WatcherHistory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notes what one watch is given. */
public final class RecordedWatch implements WatchListener {
    private final int id;
    private final String prefix;
    private final long from;
    private final List<WatcherHistory.Delivery> deliveries = new ArrayList<>();
    private long covered;
    private boolean ended;

    public RecordedWatch(int id, String prefix, long from) {
        this.id = id;
        this.prefix = prefix;
        this.from = from;
    }

    public String prefix() {
        return prefix;
    }

    @Override
    public synchronized void changed(long revision, List<Event> events) {
        if (ended) return;
        List<WatcherHistory.Seen> seen = new ArrayList<>();
        for (Event event : events) {
            KeyValue previous = event.previous();
            @Nullable String value = event.isDelete() ? null : event.keyValue().value().toUtf8();
            @Nullable String before = previous == null ? null : previous.value().toUtf8();
            seen.add(new WatcherHistory.Seen(event.keyValue().key().toUtf8(), value, event.revision(), true, before));
        }
        deliveries.add(new WatcherHistory.Batch(revision, seen));
        covered = Math.max(covered, revision);
    }

    @Override
    public synchronized void progressed(long revision) {
        if (ended) return;
        deliveries.add(new WatcherHistory.Progress(revision));
        covered = Math.max(covered, revision);
    }

    @Override
    public synchronized void ended(AttuneException reason, long compactedRevision) {
        if (ended) return;
        ended = true;
        deliveries.add(new WatcherHistory.Closed(reason.code() + ": " + reason.getMessage(), compactedRevision));
        covered = Long.MAX_VALUE;
    }

    /** Notes that its owner closed it: what a listener call in progress still brings does not count. */
    public synchronized void closed() {
        if (ended) return;
        ended = true;
        deliveries.add(new WatcherHistory.Closed("by its owner", 0));
    }

    /** The revision up to which everything was delivered. */
    public synchronized long covered() {
        return covered;
    }

    public synchronized WatcherHistory history() {
        return new WatcherHistory(id, prefix, from, deliveries);
    }
}
