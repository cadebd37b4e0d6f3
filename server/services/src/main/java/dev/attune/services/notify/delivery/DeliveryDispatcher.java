package dev.attune.services.notify.delivery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.config.record.Records;
import dev.attune.http.Problems;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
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
    private static final long QUEUE_BYTES = 1536;

    private final Keyspace keyspace;
    private final KeyspaceClient keys;
    private final NotificationSender sender;
    private final DeliveryLog log;
    private final NotificationMetrics metrics;
    private final Clock clock;
    private final BooleanSupplier leading;
    private final Executor workers;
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
        this.workers = node.workers();
        this.queueMemory = node.memory().subscriptions().reservation();
        this.responses = node.memory().responses();
    }

    /** Schedules an attempt for each queue that is due. Completes without waiting for the receivers. */
    void dispatch() {
        expirePauses();
        QueueScan.visitHeads(keys, Operation.Range.of(NotificationKeys.QUEUES).withLimit(1), head -> {
            KeyRange queue = NotificationKeys.queueOf(head.key());
            if (busyUntil.putIfAbsent(queue, Long.MAX_VALUE) == null) {
                queueMemory.resize(busyUntil.size() * QUEUE_BYTES);
                drain(queue);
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
        keys.async()
                .found(
                        Operation.Range.of(queue)
                                .withView(Operation.View.KEYS_ONLY)
                                .withLimit(1),
                        ReadLevel.STALE)
                .thenCompose(found -> found.keyValues().isEmpty()
                        ? completedFuture(1L)
                        : schedule(queue, found.keyValues().get(0)))
                .whenCompleteAsync(
                        (pauseMillis, failure) -> {
                            if (failure != null) {
                                LOG.warn(
                                        "event=notification-store-failed reason=\"{}\"",
                                        Problems.unwrap(failure).toString());
                                busyUntil.put(queue, clock.millis() + STORE_FAILURE_PAUSE_MILLIS);
                            } else if (pauseMillis == 0) drain(queue);
                            else busyUntil.put(queue, clock.millis() + pauseMillis);
                        },
                        workers);
    }

    /** Reads and processes a delivery when there is memory for it. */
    private CompletableFuture<Long> schedule(KeyRange queue, KeyValue head) {
        // A failed attempt writes the delivery again.
        AttemptKind kind = new AttemptKind(NotificationKeys.isWebhook(queue), head.version() > 1);
        AttemptLimiter limiter = limiters.computeIfAbsent(kind, absent -> new AttemptLimiter(responses, workers));
        return keys.async()
                .measure(List.of(KeyRange.key(head.key())))
                .thenCompose(bytes -> limiter.run(CONNECTION_BYTES + bytes * ATTEMPT_WEIGHT, () -> load(head.key())));
    }

    private CompletableFuture<Long> load(Bytes key) {
        return keys.async()
                .one(key, ReadLevel.STALE)
                .thenCompose(
                        head -> head.isEmpty() || !leading.getAsBoolean() ? completedFuture(1L) : process(head.get()));
    }

    /** Completes with the pause before the queue is read again. */
    private CompletableFuture<Long> process(KeyValue head) {
        NotificationDelivery delivery = NotificationDelivery.decode(head);
        if (delivery.state() == NotificationDelivery.State.FAILED)
            return finish(head, delivery).thenApply(done -> 0L);
        Notification notification = delivery.notification();
        if (Instant.parse(notification.time())
                .plus(Duration.ofHours(RETRY_HOURS))
                .isBefore(clock.instant())) {
            String cause = "not delivered within " + RETRY_HOURS + " hours"
                    + (delivery.error().isEmpty() ? "" : ": " + delivery.error());
            return finish(head, delivery.finish(cause)).thenApply(done -> 0L);
        }
        List<Bytes> settings = List.of(
                NotificationKeys.DESTINATIONS,
                NotificationKeys.channel(notification.environment(), delivery.channel()));
        return keys.async().keys(settings, ReadLevel.STALE).thenCompose(found -> {
            KeyValue channel = found.get(1);
            boolean repaired = channel != null && channel.modRevision() > head.modRevision();
            long waitMillis = delivery.nextAttemptMillis() - clock.millis();
            // Only a channel can be repaired during the wait.
            if (waitMillis > 0 && !repaired)
                return completedFuture(delivery.webhook() == null ? Math.min(1000, waitMillis) : waitMillis);
            return attempt(head, delivery, channel, DestinationList.decode(found.get(0)));
        });
    }

    private CompletableFuture<Long> attempt(
            KeyValue head, NotificationDelivery delivery, @Nullable KeyValue stored, DestinationList permitted) {
        RolloutWebhook webhook = delivery.webhook();
        if (webhook != null)
            return sender.send(webhook, permitted)
                    .thenCompose(result -> store(head, delivery.attempted(delivery.destination()), result))
                    .thenApply(done -> 0L);
        if (stored == null)
            return finish(head, delivery.finish("the channel was removed")).thenApply(done -> 0L);
        Channel channel = Records.read(stored.value(), Channel.class);
        return sender.send(channel, delivery.notification(), permitted)
                .thenCompose(result -> store(head, delivery.attempted(channel.destination()), result))
                .thenApply(done -> ChannelType.parse(channel.type()).intervalMillis());
    }

    private CompletableFuture<Void> store(KeyValue head, NotificationDelivery attempted, AttemptResult result) {
        if (result.error().isEmpty() || result.permanent()) return finish(head, attempted.finish(result.error()));
        long backoff = Math.min(BACKOFF_MILLIS_MAX, 1000L << Math.min(attempted.attempts() - 1, 20));
        NotificationDelivery retry =
                attempted.retryAt(clock.millis() + Math.max(backoff, result.retryAfterMillis()), result.error());
        metrics.count(retry, 1);
        List<Compare> unchanged = List.of(Compare.modRevisionIs(head.key(), head.modRevision()));
        return keys.async()
                .run(new Operation.Txn(
                        unchanged, List.of(Operation.Put.of(head.key(), Records.write(retry))), List.of()))
                .thenCompose(done -> dropOverflow(NotificationKeys.queueOf(head.key()), retry));
    }

    private CompletableFuture<Void> dropOverflow(KeyRange queue, NotificationDelivery oldest) {
        Operation.Range page =
                Operation.Range.of(queue).withView(Operation.View.KEYS_ONLY).withLimit(PENDING_MAX + 1);
        return keyspace.read(page, ReadLevel.STALE).thenCompose(result -> {
            OperationResult.Range found = (OperationResult.Range) KeyspaceClient.present(result);
            int excess = (int) Math.min(found.count() - PENDING_MAX, PENDING_MAX);
            if (excess <= 0) return completedFuture(null);
            NotificationDelivery dropped = oldest.finish(
                    "the queue is full, so its oldest " + excess + " notifications were dropped: " + oldest.error());
            KeyRange range =
                    new KeyRange(queue.start(), found.keyValues().get(excess).key());
            return record(dropped, new Operation.Delete(range, false), excess)
                    .thenCompose(done -> excess < PENDING_MAX ? completedFuture(null) : dropOverflow(queue, oldest));
        });
    }

    private CompletableFuture<Void> finish(KeyValue head, NotificationDelivery finished) {
        return record(finished, Operation.Delete.of(head.key()), 1);
    }

    private CompletableFuture<Void> record(NotificationDelivery finished, Operation removal, int count) {
        metrics.count(finished, count);
        if (finished.state() == NotificationDelivery.State.FAILED)
            LOG.warn(
                    "event={} environment={} channel={} destination={} reason=\"{}\"",
                    finished.channel().isEmpty() ? "webhook-failed" : "notification-failed",
                    finished.notification().environment(),
                    finished.channel(),
                    finished.destination(),
                    finished.error().replace('"', '\''));
        // A full disk refuses the log entry, but still accepts the removal.
        return CompletableFuture.runAsync(() -> log.add(finished, removal), workers)
                .exceptionallyCompose(failure -> keys.async()
                        .run(new Operation.Txn(List.of(), List.of(removal), List.of()))
                        .thenAccept(done -> {}));
    }
}
