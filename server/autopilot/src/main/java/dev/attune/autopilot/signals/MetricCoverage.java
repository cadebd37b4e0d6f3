package dev.attune.autopilot.signals;

import java.util.List;
import java.util.Set;

/**
 * Which instances of an application have metrics.
 *
 * @param matched the ids of the connected instances that have series
 * @param unmatched a few senders or Prometheus targets that match no instance
 * @param ambiguous a few that match several instances, or share their instance with another
 * @param outage why Prometheus gave no metrics; empty if it did, or was not asked
 * @param isDown whether waiting may end that outage, unlike a refused query or too many series
 */
public record MetricCoverage(
        Set<String> matched,
        List<String> unmatched,
        List<String> ambiguous,
        String outage,
        boolean isDown,
        boolean isFromPrometheus) {
    private static final int NAMED_MAX = 5;

    public MetricCoverage {
        matched = Set.copyOf(matched);
        unmatched = unmatched.stream().distinct().sorted().limit(NAMED_MAX).toList();
        ambiguous = ambiguous.stream().distinct().sorted().limit(NAMED_MAX).toList();
    }
}
