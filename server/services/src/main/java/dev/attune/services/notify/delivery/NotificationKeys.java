package dev.attune.services.notify.delivery;

import dev.attune.config.record.Digits;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;

/**
 * The system keys of notifications.
 *
 * <pre>
 * notify/destinations                              the permitted destinations
 * notify/channel/{environment}/{name}              a channel
 * notify/cursor                                    the last revision whose events are queued
 * notify/queue/{environment}/{queue}/{position}    a pending delivery
 * notify/log/{environment}/{position}              a finished delivery
 * notify/rejected/{hash}                           the last release of a file whose rejection was announced
 * </pre>
 */
public final class NotificationKeys {
    /** The key of the permitted destinations. */
    public static final Bytes DESTINATIONS = SystemKeys.of("notify/destinations");

    static final Bytes CURSOR = SystemKeys.of("notify/cursor");
    /** The channels of all environments. */
    public static final KeyRange CHANNELS = prefix("channel/");

    static final KeyRange QUEUES = prefix("queue/");

    /** The start of the name of a rollout webhook's queue. No other name contains it. */
    static final String WEBHOOK_PREFIX = "~";

    private NotificationKeys() {}

    /**
     * Returns the operation that makes the leader collect events from this transaction on. A cluster that never ran it does no work for
     * notifications.
     */
    public static Operation startCollecting() {
        return new Operation.Txn(
                List.of(Compare.absent(CURSOR)), List.of(Operation.Put.of(CURSOR, Bytes.EMPTY)), List.of());
    }

    /** Returns the key of a channel. */
    public static Bytes channel(String environment, String name) {
        return SystemKeys.of("notify/channel/" + environment + "/" + name);
    }

    /** Returns the channels of an environment. */
    public static KeyRange channels(String environment) {
        return prefix("channel/" + environment + "/");
    }

    /** Returns the pending deliveries of a channel, or of a rollout webhook's queue. */
    public static KeyRange queue(String environment, String queue) {
        return prefix("queue/" + environment + "/" + queue + "/");
    }

    static KeyRange queues(String environment) {
        return prefix("queue/" + environment + "/");
    }

    /** Returns the queue that a key of a pending delivery is in. */
    static KeyRange queueOf(Bytes key) {
        String[] path = key.toUtf8().split("/", -1);
        return queue(path[2], path[3]);
    }

    static boolean isWebhook(KeyRange queue) {
        return queue.start().toUtf8().contains(WEBHOOK_PREFIX);
    }

    static Bytes pending(NotificationDelivery delivery, long revision) {
        return queue(delivery.notification().environment(), delivery.queueName())
                .start()
                .concat(position(revision, delivery));
    }

    static KeyRange log(String environment) {
        return prefix("log/" + environment + "/");
    }

    static Bytes finished(NotificationDelivery delivery, long nowMillis) {
        return log(delivery.notification().environment()).start().concat(position(nowMillis, delivery));
    }

    static Bytes rejected(String subject) {
        return SystemKeys.of("notify/rejected/" + Digests.sha256(Bytes.utf8(subject)));
    }

    private static Bytes position(long number, NotificationDelivery delivery) {
        return Bytes.utf8(
                Digits.padded(number, 19) + "-" + delivery.notification().id() + "-" + delivery.queueName());
    }

    private static KeyRange prefix(String path) {
        return KeyRange.prefix(SystemKeys.of("notify/" + path));
    }
}
