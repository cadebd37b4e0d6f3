package dev.attune.services.notify.delivery;

import dev.attune.http.metrics.MetricsText;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the deliveries that this node made as the leader. Thread-safe. */
public final class NotificationMetrics {
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong retried = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong failedWebhooks = new AtomicLong();

    void count(NotificationDelivery delivery, long times) {
        AtomicLong counter = switch (delivery.state()) {
            case PENDING -> retried;
            case DELIVERED -> delivered;
            case FAILED -> failed;
        };
        counter.addAndGet(times);
        if (delivery.state() == NotificationDelivery.State.FAILED
                && delivery.channel().isEmpty()) failedWebhooks.addAndGet(times);
    }

    /** Writes the metrics. */
    public void write(MetricsText out) {
        out.counter("attune_notifications_delivered_total", "Notifications that a receiver accepted", delivered.get());
        out.counter("attune_notifications_retries_total", "Failed delivery attempts that are retried", retried.get());
        out.counter("attune_notifications_failed_total", "Notifications that were given up", failed.get());
        out.counter(
                "attune_rollout_webhook_failures_total",
                "Results that could not be sent to a rollout's webhook",
                failedWebhooks.get());
    }
}
