package dev.attune.signals.series;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The counters or histograms of a selector, summed for one instance and one step at a time. A view of the store. Not thread-safe. */
public final class StepTotals {
    private final Map<String, List<Series>> byInstance;
    private final Steps steps;
    private final double unit;

    StepTotals(List<Series> selected, Steps steps) {
        this(selected.stream().collect(Collectors.groupingBy(each -> each.id.instance())), steps, 1);
    }

    private StepTotals(Map<String, List<Series>> byInstance, Steps steps, double unit) {
        this.byInstance = byInstance;
        this.steps = steps;
        this.unit = unit;
    }

    /** Returns these totals with their {@linkplain #sum sums} multiplied, as from milliseconds to seconds. */
    public StepTotals scaleSums(double factor) {
        return new StepTotals(byInstance, steps, factor * unit);
    }

    /** Returns the totals of the series whose labels have the same key. */
    public <K> Map<K, StepTotals> splitBy(Function<Map<String, String>, K> key) {
        // Many series share their labels.
        IdentityHashMap<Map<String, String>, K> known = new IdentityHashMap<>();
        return byInstance.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        each -> known.computeIfAbsent(each.id.labels(), key),
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(
                                Collectors.toList(), each -> new StepTotals(each, steps).scaleSums(unit))));
    }

    /** Returns whether the instance has any of the series. */
    public boolean isSentBy(String instance) {
        return byInstance.containsKey(instance);
    }

    /** Returns whether the instance first reported any of the series before this time. */
    public boolean wasSentBefore(String instance, long millis) {
        return byInstance.getOrDefault(instance, List.of()).stream().anyMatch(each -> each.firstAtMillis() < millis);
    }

    /** Returns the longest usual time between two reports of these instances; a minute for one that has reported only once. */
    public long intervalMillis(List<String> instances) {
        return instances.stream()
                .filter(this::isSentBy)
                .map(id -> byInstance.getOrDefault(id, List.of()))
                .mapToLong(own -> own.stream()
                        .filter(each -> each.lastAtMillis() > each.firstAtMillis())
                        .mapToLong(Series::intervalMillis)
                        .min()
                        .orElse(60_000))
                .max()
                .orElse(steps.millis());
    }

    /** Returns the events or observations of the step that ends at this time; NaN if nothing was reported. */
    public double count(String instance, long endMillis) {
        return total(instance, series -> series.value(steps.at(endMillis) - 1));
    }

    /** Returns the events or observations of several instances in a step; 0 if nothing was reported. */
    public double countAll(List<String> instances, long endMillis) {
        double sum = 0;
        for (String id : instances) {
            double count = count(id, endMillis);
            if (count > 0) sum += count;
        }
        return sum;
    }

    /** Returns the sum of the observed values, or the increase of counters; NaN if nothing was reported. */
    public double sum(String instance, long endMillis) {
        return unit * total(instance, series -> series.sum(steps.at(endMillis) - 1));
    }

    /** Returns the sum of the values that several instances observed in a step; 0 if nothing was reported. */
    public double sumAll(List<String> instances, long endMillis) {
        double total = 0;
        for (String id : instances) {
            double sum = sum(id, endMillis);
            if (sum > 0) total += sum;
        }
        return total;
    }

    private double total(String instance, ToDoubleFunction<Series> value) {
        double total = Double.NaN;
        for (Series series : byInstance.getOrDefault(instance, List.of())) {
            double each = value.applyAsDouble(series);
            if (Double.isFinite(each)) total = Double.isNaN(total) ? each : total + each;
        }
        return total;
    }
}
