package dev.attune.signals.series;

import java.util.List;

/**
 * The periods in which an application's instances deliberately had different values, as in a partial rollout. Metrics
 * from those periods do not show how much the instances differ randomly.
 *
 * @param spans unordered; they may overlap
 */
public record Disturbances(List<Span> spans) {
    /** No disturbed periods. */
    public static final Disturbances NONE = new Disturbances(List.of());

    public Disturbances {
        spans = List.copyOf(spans);
    }

    /** One disturbed period, in epoch milliseconds. */
    public record Span(long fromMillis, long toMillis) {
        public Span {
            if (toMillis < fromMillis)
                throw new IllegalArgumentException("toMillis: " + toMillis + " (expected: >= " + fromMillis + ")");
        }
    }

    /** Returns whether a disturbed period overlaps the given one. */
    public boolean overlaps(long fromMillis, long toMillis) {
        for (Span each : spans) if (each.fromMillis() < toMillis && each.toMillis() > fromMillis) return true;
        return false;
    }
}
