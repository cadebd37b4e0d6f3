package dev.attune.services.notify.delivery;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.cluster.RestoreHold;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects and sends notifications while this node is the leader. Not thread-safe. */
public final class NotificationLoop {
    /** The interval at which a node calls {@link #tick}. */
    public static final long TICK_MILLIS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(NotificationLoop.class);

    private final KeyspaceClient keys;
    private final BooleanSupplier leading;
    private final EventCollector collector;
    private final DeliveryDispatcher dispatcher;
    private boolean failing;
    private boolean held = true;

    /** The parts of the node that the loop uses. */
    public record Dependencies(Keyspace keyspace, BooleanSupplier leading, Clock clock, MemoryBudget memory) {}

    public NotificationLoop(Dependencies node, NotificationSender sender, NotificationMetrics metrics) {
        this.keys = new KeyspaceClient(node.keyspace());
        this.leading = node.leading();
        this.collector = new EventCollector(node);
        this.dispatcher = new DeliveryDispatcher(node, sender, metrics);
    }

    /** Runs one iteration. Blocks, but does not wait for receivers. Never throws. */
    public void tick() {
        try {
            iterate();
            failing = false;
        } catch (RuntimeException e) {
            if (!failing) LOG.warn("event=notifications-delayed reason=\"{}\"", e.toString());
            failing = true;
        }
    }

    private void iterate() {
        if (!leading.getAsBoolean()) {
            collector.stop();
            dispatcher.expirePauses();
            return;
        }
        Optional<KeyValue> cursor = keys.one(NotificationKeys.CURSOR, ReadLevel.STALE);
        if (cursor.isEmpty()) return;
        // A hold starts only with a restore, so its end is final.
        if (held) held = RestoreHold.isActive(keys);
        if (!held) dispatcher.dispatch();
        collector.collect(cursor.get());
    }
}
