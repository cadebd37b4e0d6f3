package dev.attune.services.notify.delivery;

import dev.attune.http.Problems;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.cluster.RestoreHold;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects and sends notifications while this node is the leader. Thread-safe. */
public final class NotificationLoop {
    /** The interval at which a node calls {@link #tick}. */
    public static final long TICK_MILLIS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(NotificationLoop.class);

    private final KeyspaceClient keys;
    private final Executor workers;
    private final BooleanSupplier leading;
    private final EventCollector collector;
    private final DeliveryDispatcher dispatcher;
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicBoolean failing = new AtomicBoolean();
    private volatile boolean held = true;

    /**
     * The parts of the node that the loop uses.
     *
     * @param workers decodes records
     */
    public record Dependencies(
            Keyspace keyspace, Executor workers, BooleanSupplier leading, Clock clock, MemoryBudget memory) {}

    public NotificationLoop(Dependencies node, NotificationSender sender, NotificationMetrics metrics) {
        this.keys = new KeyspaceClient(node.keyspace());
        this.workers = node.workers();
        this.leading = node.leading();
        this.collector = new EventCollector(node);
        this.dispatcher = new DeliveryDispatcher(node, sender, metrics);
    }

    /** Starts one iteration, unless the previous one is in progress. Never blocks and never throws. */
    public void tick() {
        if (!running.compareAndSet(false, true)) return;
        CompletableFuture.runAsync(this::iterate, workers).whenComplete((done, failure) -> {
            if (!failing.getAndSet(failure != null) && failure != null)
                LOG.warn(
                        "event=notifications-delayed reason=\"{}\"",
                        Problems.unwrap(failure).toString());
            running.set(false);
        });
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
