package dev.attune.services.delivery;

import dev.attune.http.metrics.MetricsText;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counts the checked writes of this node by their outcome. Thread-safe. */
final class DeliveryMetrics {
    enum Outcome {
        APPLIED,
        /** Published, although no instance voted. */
        UNCHECKED,
        REFUSED,
        ROLLED_BACK,
        /** A rollout decides. */
        HANDED_OVER
    }

    private final Map<Outcome, LongAdder> counts = new EnumMap<>(Outcome.class);

    DeliveryMetrics() {
        for (Outcome each : Outcome.values()) counts.put(each, new LongAdder());
    }

    void count(Outcome outcome) {
        Objects.requireNonNull(counts.get(outcome)).increment();
    }

    void writeTo(MetricsText out) {
        var family = out.family("attune_checked_writes_total", "counter", "Checked writes of this node, by outcome");
        counts.forEach((outcome, count) ->
                family.sample(MetricsText.label("outcome", outcome.name().toLowerCase(Locale.ROOT)), count.sum()));
    }
}
