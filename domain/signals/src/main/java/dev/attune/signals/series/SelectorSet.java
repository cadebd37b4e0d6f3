package dev.attune.signals.series;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selectors, grouped by their metric. Immutable. */
final class SelectorSet {
    static final SelectorSet EMPTY = new SelectorSet(List.of());

    private static final int MATCH_COST_MAX = 20_000;

    private final Map<String, List<Selector>> byMetric;

    SelectorSet(List<Selector> selectors) {
        byMetric = selectors.stream().distinct().collect(Collectors.groupingBy(Selector::metric));
    }

    boolean contains(Selector selector) {
        return byMetric.getOrDefault(selector.metric(), List.of()).contains(selector);
    }

    boolean hasMetric(String metric) {
        return byMetric.containsKey(metric);
    }

    /** Returns the metrics whose selectors differ from those in another set. */
    Set<String> listChangedMetrics(SelectorSet other) {
        return Stream.concat(byMetric.keySet().stream(), other.byMetric.keySet().stream())
                .filter(each -> !Objects.equals(byMetric.get(each), other.byMetric.get(each)))
                .collect(Collectors.toSet());
    }

    /** Runs for every sample that is not stored. A series that is too expensive to match counts as matched; queries still match exactly. */
    boolean matches(SeriesId id) {
        long cost = 0;
        for (Selector selector : byMetric.getOrDefault(id.metric(), List.of())) {
            cost += selector.estimateMatchCost(id);
            if (cost > MATCH_COST_MAX || selector.mayAccept(id)) return true;
        }
        return false;
    }

    /** Returns whether a selector reads the series, which for a histogram includes its two counters. */
    boolean reads(SeriesId id, boolean isHistogram) {
        if (byMetric.isEmpty()) return false;
        return matches(id)
                || (isHistogram
                        && (matches(id.withMetric(id.metric() + DistributionSeries.COUNT))
                                || matches(id.withMetric(id.metric() + DistributionSeries.SUM))));
    }
}
