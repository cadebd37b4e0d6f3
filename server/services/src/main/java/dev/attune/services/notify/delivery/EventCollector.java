package dev.attune.services.notify.delivery;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.notify.event.EventExtractor;
import dev.attune.services.notify.event.Occurrence;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the store's history into pending deliveries. A stored cursor moves only after the deliveries are stored, so the next leader continues
 * without a gap. Calls must not overlap.
 */
final class EventCollector {
    private static final Logger LOG = LoggerFactory.getLogger(EventCollector.class);

    private static final long CHECKPOINT_MILLIS = 5_000;

    private final Keyspace keyspace;
    private final KeyspaceClient keys;
    private final Clock clock;

    private final MemoryBudget memory;
    private final ChatFloodLimiter limiter = new ChatFloodLimiter();
    private @Nullable EventFeed feed;
    // The revision at which the cursor was last written. Another value in the store means that another leader moved it.
    private long cursorRevision;
    private long checkpointMillis;

    EventCollector(NotificationLoop.Dependencies node) {
        this.keyspace = node.keyspace();
        this.keys = new KeyspaceClient(keyspace);
        this.clock = node.clock();

        this.memory = node.memory();
    }

    /** Queues the events since the last call. After a failure, the next call starts again at the stored cursor. */
    void collect(KeyValue cursor) {
        if (feed == null || cursor.modRevision() != cursorRevision) {
            stop();
            cursorRevision = cursor.modRevision();
            feed = EventFeed.open(
                    keyspace,
                    cursor.value().isEmpty()
                            ? cursorRevision
                            : Long.parseLong(cursor.value().toUtf8()),
                    memory);
        }
        EventFeed.Batch batch = feed.drain();
        WatchMessage.Cancelled cancelled = batch.cancelled();
        if (cancelled != null) stop();
        boolean gap = cancelled != null && cancelled.code() == ErrorCode.COMPACTED;
        long position = cancelled != null && gap
                ? Math.max(batch.position(), cancelled.compactedRevision() - 1)
                : batch.position();
        if (batch.revisions().isEmpty() && !gap) {
            checkpoint(position);
            return;
        }
        Reservation held = memory.requests().reservation();
        held.resize(MemoryBudget.READ_WEIGHT
                * batch.revisions().stream().mapToLong(WatchEvents::bytes).sum());
        try (held) {
            DeliveryPlanner planner = plan(
                    new DeliveryPlanner(keys, keys.range(NotificationKeys.CHANNELS, ReadLevel.STALE), limiter),
                    batch,
                    position);
            if (planner.hasWrites() || gap) write(planner, position);
            else checkpoint(position);
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    /** Closes the watch. */
    void stop() {
        if (feed != null) feed.close();
        feed = null;
    }

    private DeliveryPlanner plan(DeliveryPlanner planner, EventFeed.Batch batch, long position) {
        Instant now = Instant.ofEpochMilli(clock.millis());
        if (position > batch.position()) {
            LOG.warn("event=notifications-lost from={} to={}", batch.position() + 1, position);
            planner.addGap(batch.position() + 1, position, now);
        }

        for (WatchEvents each : batch.revisions()) planRevision(planner, each, now);
        return planner;
    }

    private void planRevision(DeliveryPlanner planner, WatchEvents events, Instant now) {

        for (Occurrence occurrence : EventExtractor.extract(events.revision(), events.events(), now))
            planner.add(occurrence, events.revision());
        writeBacklog(planner);
    }

    /** Writes early, because notifications can be much larger than their sources. The last writes remain for {@link #write}, which detects a moved cursor. */
    private void writeBacklog(DeliveryPlanner planner) {
        while (planner.hasBacklog()) writeIfCursorUnmoved(planner.takeWrites());
    }

    private KeyspaceClient.Done writeIfCursorUnmoved(List<Operation> writes) {
        List<Compare> unmoved = List.of(Compare.modRevisionIs(NotificationKeys.CURSOR, cursorRevision));
        return keys.run(new Operation.Txn(unmoved, writes, List.of()));
    }

    /** Moves the cursor past revisions without events, so that it stays ahead of compaction. An idle cluster writes nothing. */
    private void checkpoint(long position) {
        boolean due = Math.abs(clock.millis() - checkpointMillis) >= CHECKPOINT_MILLIS;
        if (due && position > cursorRevision) write(new DeliveryPlanner(keys, List.of(), limiter), position);
    }

    private void write(DeliveryPlanner planner, long position) {
        List<Operation> part = planner.takeWrites();
        boolean last = !planner.hasWrites();
        if (last) part.add(Operation.Put.of(NotificationKeys.CURSOR, Bytes.utf8(Long.toString(position))));
        KeyspaceClient.Done done = writeIfCursorUnmoved(part);
        if (!done.succeeded()) {
            stop();
            return;
        }
        if (!last) {
            write(planner, position);
            return;
        }
        cursorRevision = done.revision();
        checkpointMillis = clock.millis();
    }
}
