package dev.attune.services.notify.delivery;

import dev.attune.config.record.Records;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.event.Notification;
import dev.attune.services.notify.event.Occurrence;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Plans the writes that queue the events of some revisions. Used for one batch, by one thread at a time. */
final class DeliveryPlanner {
    private static final int WRITES_PER_TRANSACTION = 40;
    // A larger delivery gets a transaction of its own.
    private static final int BYTES_PER_TRANSACTION = 512 << 10;
    // Leaves space in a log entry for the keys and for the error of a failed attempt.
    private static final int DELIVERY_BYTES_MAX = 4080 << 10;

    private final KeyspaceClient keys;
    private final ChatFloodLimiter limiter;
    private final List<Subscription> subscriptions;
    // Events times channels can exceed the heap, so the deliveries of an event are encoded when they are written.
    private final Deque<Supplier<List<Operation.Put>>> deliveries = new ArrayDeque<>();
    private final Deque<Operation.Put> encoded = new ArrayDeque<>();
    private final Map<Bytes, Long> rejectedReleases = new LinkedHashMap<>();
    private final Set<Bytes> newRejections = new LinkedHashSet<>();

    /** A channel gets only the events after its creation. */
    private record Subscription(Channel channel, long createRevision) {}

    DeliveryPlanner(KeyspaceClient keys, List<KeyValue> channels, ChatFloodLimiter limiter) {
        this.keys = keys;
        this.limiter = limiter;
        this.subscriptions = channels.stream()
                .map(stored -> new Subscription(Records.read(stored.value(), Channel.class), stored.createRevision()))
                .toList();
    }

    /** Plans the deliveries of one event. */
    void add(Occurrence occurrence, long revision) {
        Notification notification = occurrence.notification();
        if (occurrence instanceof Occurrence.RolloutEnded ended
                && !ended.rollout().plan().webhook().isEmpty())
            queue(NotificationDelivery.to(RolloutWebhook.of(ended.rollout()), notification), revision);
        List<Channel> channels = subscriptions.stream()
                .filter(each -> each.createRevision < revision && each.channel.accepts(notification))
                .map(Subscription::channel)
                .toList();
        if (channels.isEmpty()) return;
        complete(occurrence).ifPresent(each -> queue(each, channels, revision));
    }

    /** Reports to each channel that the events up to a revision are unknown. */
    void addGap(long fromRevision, long toRevision, Instant now) {
        String summary = "Events may be missing: revisions " + fromRevision + " to " + toRevision
                + " were compacted before they were read";
        for (Subscription each : subscriptions) {
            Notification gap = Notification.of(
                    toRevision + "-lost", Notification.EVENTS_LOST, each.channel.environment(), now, summary);
            if (each.createRevision < toRevision) queue(NotificationDelivery.to(each.channel, gap), toRevision);
        }
    }

    boolean hasWrites() {
        return hasDeliveries() || !newRejections.isEmpty();
    }

    /** Returns whether more events are planned than one transaction can take. */
    boolean hasBacklog() {
        return deliveries.size() > WRITES_PER_TRANSACTION;
    }

    private boolean hasDeliveries() {
        return !encoded.isEmpty() || !deliveries.isEmpty();
    }

    /** Removes and returns the next writes. A rejection is marked as announced after its deliveries, so that a crash in between loses nothing. */
    List<Operation> takeWrites() {
        Map<Bytes, Operation> writes = new LinkedHashMap<>();
        long bytes = 0;
        for (int count = 0; count < WRITES_PER_TRANSACTION && hasDeliveries(); count++) {
            if (encoded.isEmpty()) encoded.addAll(deliveries.remove().get());
            bytes += encoded.element().value().size();
            if (bytes > BYTES_PER_TRANSACTION && count > 0) break;
            Operation.Put next = encoded.remove();
            writes.put(next.key(), next);
        }
        for (Iterator<Bytes> marks = newRejections.iterator();
                marks.hasNext() && !hasDeliveries() && writes.size() < WRITES_PER_TRANSACTION;
                marks.remove()) {
            Bytes key = marks.next();
            writes.put(key, Operation.Put.of(key, Bytes.utf8(String.valueOf(rejectedReleases.get(key)))));
        }
        return new ArrayList<>(writes.values());
    }

    /** Returns the notification with the details from other keys, or empty if it was announced before. */
    private Optional<Notification> complete(Occurrence occurrence) {
        Notification notification = occurrence.notification();
        if (occurrence instanceof Occurrence.Released released) {
            return keys.one(released.releaseKey(), ReadLevel.STALE)
                    .map(stored -> StoredRelease.decode(stored).release())
                    .map(release -> (release.kind() == ReleaseKind.ROLLBACK ? released.asRollback() : notification)
                            .withMessage(release.message()))
                    .or(() -> Optional.of(notification));
        }
        if (!(occurrence instanceof Occurrence.Rejected rejected)) return Optional.of(notification);
        Bytes key = NotificationKeys.rejected(rejected.subject());
        long announced = readAnnounced(key);
        rejectedReleases.put(key, Math.max(announced, rejected.release()));
        if (rejected.release() <= announced) return Optional.empty();
        newRejections.add(key);
        return Optional.of(notification);
    }

    private long readAnnounced(Bytes key) {
        Long known = rejectedReleases.get(key);
        if (known != null) return known;
        return keys.one(key, ReadLevel.STALE)
                .map(each -> Long.parseLong(each.value().toUtf8()))
                .orElse(-1L);
    }

    private void queue(Notification notification, List<Channel> channels, long revision) {
        List<Map.Entry<Channel, Notification>> admitted = new ArrayList<>();
        for (Channel each : channels)
            limiter.admit(each, notification).ifPresent(own -> admitted.add(Map.entry(each, own)));
        if (admitted.isEmpty()) return;
        deliveries.add(() -> admitted.stream()
                .map(each -> toWrite(NotificationDelivery.to(each.getKey(), each.getValue()), revision))
                .toList());
    }

    private void queue(NotificationDelivery delivery, long revision) {
        deliveries.add(() -> List.of(toWrite(delivery, revision)));
    }

    private static Operation.Put toWrite(NotificationDelivery delivery, long revision) {
        Bytes value = Records.write(delivery);
        // A refused write would block all later events. The dispatcher logs and counts the failed delivery.
        if (value.size() > DELIVERY_BYTES_MAX)
            value = Records.write(delivery.finish("the notification is too large: " + value.size()
                    + " bytes (expected: <= " + DELIVERY_BYTES_MAX + ")"));
        return Operation.Put.of(NotificationKeys.pending(delivery, revision), value);
    }
}
