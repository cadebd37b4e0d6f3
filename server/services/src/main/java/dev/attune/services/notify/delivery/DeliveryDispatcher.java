package dev.attune.services.notify.delivery;

import dev.attune.config.record.Records;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.channel.ChannelType;
import dev.attune.services.notify.channel.DestinationList;
import dev.attune.services.notify.event.Notification;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the first delivery of each queue. A delivery leaves its queue only after the attempt, so a new leader sends it again. Thread-safe. */
public final class DeliveryDispatcher {
    /** The time after which a pending delivery is given up, in hours. */
    public static final int RETRY_HOURS = 24;

    /** The number of deliveries that wait for a failing receiver. Older ones are given up. */
    public static final int PENDING_MAX = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryDispatcher.class);
    private static final long BACKOFF_MILLIS_MAX = 300_000;
    // Keeps a node that cannot store results, for example on a full disk, from sending one message several times per
    // second.
    private static final long STORE_FAILURE_PAUSE_MILLIS = 30_000;
    // An attempt holds the stored record, its decoded form, the request body and the HTTP client's copy.
    private static final int ATTEMPT_WEIGHT = 5;
    private static final int CONNECTION_BYTES = 64 << 10;
    // Includes the stack of its virtual thread.
    private static final long QUEUE_BYTES = 3 << 10;

    private final Keyspace keyspace;
    private final KeyspaceClient keys;
    private final NotificationSender sender;
    private final DeliveryLog log;
    private final NotificationMetrics metrics;
    private final Clock clock;
    private final BooleanSupplier leading;
    // The time until which each queue is left alone; Long.MAX_VALUE while an attempt is waiting or in progress.
    private final Map<KeyRange, Long> busyUntil = new ConcurrentHashMap<>();
    private final Reservation queueMemory;
    private final MemoryPool responses;
    private final Map<AttemptKind, AttemptLimiter> limiters = new ConcurrentHashMap<>();

    /** Each kind has its own limit, so that neither failing receivers nor rollout webhooks delay a working channel. */
    private record AttemptKind(boolean webhook, boolean retry) {}

    DeliveryDispatcher(NotificationLoop.Dependencies node, NotificationSender sender, NotificationMetrics metrics) {
        this.keyspace = node.keyspace();
        this.keys = new KeyspaceClient(keyspace);
        this.sender = sender;
        this.log = new DeliveryLog(keys, node.clock());
        this.metrics = metrics;
        this.clock = node.clock();
        this.leading = node.leading();
        this.queueMemory = node.memory().subscriptions().reservation();
        this.responses = node.memory().responses();
    }

    /** Schedules an attempt for each queue that is due. Does not wait for the receivers. */
    void dispatch() {
        expirePauses();
        QueueScan.visitHeads(keys, Operation.Range.of(NotificationKeys.QUEUES).withLimit(1), head -> {
            KeyRange queue = NotificationKeys.queueOf(head.key());
            if (busyUntil.putIfAbsent(queue, Long.MAX_VALUE) == null) {
                queueMemory.resize(busyUntil.size() * QUEUE_BYTES);
                Thread.startVirtualThread(() -> drain(queue));
            }
            return true;
        });
    }

    /** Removes the pauses that have ended, and releases their memory. */
    void expirePauses() {
        long now = clock.millis();
        busyUntil.forEach((queue, until) -> {
            if (until <= now) busyUntil.remove(queue, until);
        });
        queueMemory.resize(busyUntil.size() * QUEUE_BYTES);
    }

    /** Sends from one queue until it has to pause. Each attempt is queued after those of the other queues. */
    private void drain(KeyRange queue) {
        long pauseMillis = STORE_FAILURE_PAUSE_MILLIS;
        try {
            long next = 0;
            while (next == 0) next = sendFirst(queue);
            pauseMillis = next;
        } catch (RuntimeException e) {
            LOG.warn("event=notification-store-failed reason=\"{}\"", e.toString());
        } finally {
            busyUntil.put(queue, clock.millis() + pauseMillis);
        }
    }

    /** Reads and processes a delivery when there is memory for it. Returns the pause before the queue is read again. */
    private long sendFirst(KeyRange queue) {
        List<KeyValue> found = keys.found(listKeys(queue, 1), ReadLevel.STALE).keyValues();
        if (found.isEmpty()) return 1;
        Bytes key = found.getFirst().key();
        // A failed attempt writes the delivery again.
        AttemptKind kind = new AttemptKind(
                NotificationKeys.isWebhook(queue), found.getFirst().version() > 1);
        long bytes = CONNECTION_BYTES + keys.measure(List.of(KeyRange.key(key))) * ATTEMPT_WEIGHT;
        return limiters.computeIfAbsent(kind, _ -> new AttemptLimiter(responses))
                .run(bytes, () -> {
                    Optional<KeyValue> head = keys.one(key, ReadLevel.STALE);
                    return head.isEmpty() || !leading.getAsBoolean() ? 1 : process(head.get());
                });
    }

    private static Operation.Range listKeys(KeyRange queue, int limit) {
        return Operation.Range.of(queue).withView(Operation.View.KEYS_ONLY).withLimit(limit);
    }

    private long process(KeyValue head) {
        NotificationDelivery delivery = NotificationDelivery.decode(head);
        if (delivery.state() == NotificationDelivery.State.FAILED) return finish(head, delivery);
        Notification notification = delivery.notification();
        if (Instant.parse(notification.time())
                .plus(Duration.ofHours(RETRY_HOURS))
                .isBefore(clock.instant())) {
            String cause = "not delivered within " + RETRY_HOURS + " hours"
                    + (delivery.error().isEmpty() ? "" : ": " + delivery.error());
            return finish(head, delivery.finish(cause));
        }
        List<Bytes> settings = List.of(
                NotificationKeys.DESTINATIONS,
                NotificationKeys.channel(notification.environment(), delivery.channel()));
        List<@Nullable KeyValue> found = keys.keys(settings, ReadLevel.STALE);
        KeyValue channel = found.get(1);
        boolean repaired = channel != null && channel.modRevision() > head.modRevision();
        long waitMillis = delivery.nextAttemptMillis() - clock.millis();
        // Only a channel can be repaired during the wait.
        if (waitMillis > 0 && !repaired) return delivery.webhook() == null ? Math.min(1000, waitMillis) : waitMillis;
        return attempt(head, delivery, channel, DestinationList.decode(found.get(0)));
    }

    private long attempt(
            KeyValue head, NotificationDelivery delivery, @Nullable KeyValue stored, DestinationList permitted) {
        RolloutWebhook webhook = delivery.webhook();
        if (webhook != null) {
            store(head, delivery.attempted(delivery.destination()), sender.send(webhook, permitted));
            return 0;
        }
        if (stored == null) return finish(head, delivery.finish("the channel was removed"));
        Channel channel = Records.read(stored.value(), Channel.class);
        store(
                head,
                delivery.attempted(channel.destination()),
                sender.send(channel, delivery.notification(), permitted));
        return ChannelType.parse(channel.type()).intervalMillis();
    }

    private void store(KeyValue head, NotificationDelivery attempted, AttemptResult result) {
        if (result.error().isEmpty() || result.permanent()) {
            finish(head, attempted.finish(result.error()));
            return;
        }
        long backoff = Math.min(BACKOFF_MILLIS_MAX, 1000L << Math.min(attempted.attempts() - 1, 20));
        NotificationDelivery retry =
                attempted.retryAt(clock.millis() + Math.max(backoff, result.retryAfterMillis()), result.error());
        metrics.count(retry, 1);
        List<Compare> unchanged = List.of(Compare.modRevisionIs(head.key(), head.modRevision()));
        keys.runWithoutListLimit(
                new Operation.Txn(unchanged, List.of(Operation.Put.of(head.key(), Records.write(retry))), List.of()));
        dropOverflow(NotificationKeys.queueOf(head.key()), retry);
    }

    private void dropOverflow(KeyRange queue, NotificationDelivery oldest) {
        var found = (OperationResult.Range)
                KeyspaceClient.present(keyspace.readBlocking(listKeys(queue, PENDING_MAX + 1), ReadLevel.STALE));
        int excess = (int) Math.min(found.count() - PENDING_MAX, PENDING_MAX);
        if (excess <= 0) return;
        NotificationDelivery dropped = oldest.finish(
                "the queue is full, so its oldest " + excess + " notifications were dropped: " + oldest.error());
        KeyRange range =
                new KeyRange(queue.start(), found.keyValues().get(excess).key());
        record(dropped, new Operation.Delete(range, false), excess);
        if (excess == PENDING_MAX) dropOverflow(queue, oldest);
    }

    /** Returns 0, because the next delivery needs no pause. */
    private long finish(KeyValue head, NotificationDelivery finished) {
        record(finished, Operation.Delete.of(head.key()), 1);
        return 0;
    }

    private void record(NotificationDelivery finished, Operation removal, int count) {
        metrics.count(finished, count);
        if (finished.state() == NotificationDelivery.State.FAILED)
            LOG.warn(
                    "event={} environment={} channel={} destination={} reason=\"{}\"",
                    finished.channel().isEmpty() ? "webhook-failed" : "notification-failed",
                    finished.notification().environment(),
                    finished.channel(),
                    finished.destination(),
                    finished.error().replace('"', '\''));
        try {
            log.add(finished, removal);
        } catch (RuntimeException e) {
            // A full disk refuses the log entry, but still accepts the removal.
            keys.runWithoutListLimit(new Operation.Txn(List.of(), List.of(removal), List.of()));
        }
    }
}
