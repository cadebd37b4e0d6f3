package dev.attune.signals.series;

import dev.attune.signals.series.SignalStore.Discovered;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The metrics that an application has sent within the last hour, with the names of their labels. As far as there is room, it also lists the
 * series that have no history. Not thread-safe.
 */
final class MetricCatalog {
    private static final long RETAINED_MILLIS = 3_600_000;
    private static final int LABEL_NAMES_MAX = 400;
    private static final int METRIC_BYTES = 130;
    private static final int LABEL_NAME_BYTES = 8;
    private static final int SERIES_BYTES = 100;

    private final Map<String, Metric> metrics = new LinkedHashMap<>();
    private final NavigableMap<SeriesId, Discovered> listed = new TreeMap<>();
    private long metricBytes;

    private static final class Metric {
        List<String> labels = List.of();
        long lastMillis;
        /** When a sample was last neither stored nor listed. */
        long unlistedMillis = Long.MIN_VALUE;
        /** That time, as of the latest change of the metric's selectors. */
        long unknownUntilMillis = Long.MIN_VALUE;
    }

    boolean contains(String metric) {
        return metrics.containsKey(metric);
    }

    int countMetrics() {
        return metrics.size();
    }

    int countListed() {
        return listed.size();
    }

    void noteSample(SeriesId id, long atMillis) {
        Metric metric = metrics.get(id.metric());
        if (metric == null) {
            metric = new Metric();
            metrics.put(id.metric().intern(), metric);
            metricBytes += measure(id.metric(), metric);
        }
        metric.lastMillis = Math.max(metric.lastMillis, atMillis);
        if (metric.labels.size() >= LABEL_NAMES_MAX
                || metric.labels.containsAll(id.labels().keySet())) return;
        metricBytes -= measure(id.metric(), metric);
        metric.labels = List.copyOf(Stream.concat(metric.labels.stream(), id.labels().keySet().stream())
                .map(String::intern)
                .distinct()
                .sorted()
                .toList());
        metricBytes += measure(id.metric(), metric);
    }

    private static long measure(String name, Metric metric) {
        long bytes = (long) METRIC_BYTES + name.length();
        for (String label : metric.labels) bytes += LABEL_NAME_BYTES + label.length();
        return bytes;
    }

    /** Updates the last value of a series, and returns whether it is listed. */
    boolean refresh(SeriesId id, double value, long atMillis) {
        return listed.computeIfPresent(id, (same, old) -> new Discovered(old.series(), value, atMillis)) != null;
    }

    void list(SeriesId id, double value, long atMillis) {
        listed.put(id, new Discovered(id, value, atMillis));
    }

    /** Returns whether the series was listed. */
    boolean unlist(SeriesId id) {
        return listed.remove(id) != null;
    }

    /** Removes the series whose last sample is older than this time. */
    void unlistBefore(long millis) {
        listed.values().removeIf(each -> {
            if (each.atMillis() < millis) noteUnlisted(each.series().metric(), each.atMillis());
            return each.atMillis() < millis;
        });
    }

    void noteUnlisted(String name, long atMillis) {
        Metric metric = metrics.get(name);
        if (metric != null) metric.unlistedMillis = Math.max(metric.unlistedMillis, atMillis);
    }

    /** Notes that other series of a metric are recorded from now on. */
    void noteNewSelectors(String name) {
        for (String each : List.of(name, DistributionSeries.nameHistogram(name))) {
            Metric metric = metrics.get(each);
            if (metric != null) metric.unknownUntilMillis = metric.unlistedMillis;
        }
    }

    /** Returns whether a series of the selector may have existed at a time, although it is not stored. */
    boolean mayHaveExisted(Selector selector, String instance, long atMillis, Runnable limitCheck) {
        for (String each : List.of(selector.metric(), DistributionSeries.nameHistogram(selector.metric()))) {
            Metric metric = metrics.get(each);
            if (metric != null && metric.unknownUntilMillis >= atMillis) return true;
        }
        for (SeriesId id :
                listed.tailMap(SeriesId.of(selector.metric(), instance), true).keySet()) {
            if (!id.metric().equals(selector.metric()) || !id.instance().equals(instance)) break;
            limitCheck.run();
            if (selector.mayAccept(id)) return true;
        }
        return false;
    }

    List<Discovered> listSeries(long nowMillis) {
        return listed.values().stream()
                .filter(each -> each.atMillis() >= nowMillis - RETAINED_MILLIS)
                .toList();
    }

    Stream<SeriesId> streamIds() {
        return listed.keySet().stream();
    }

    /** Returns the label names of the metrics that arrived within the last hour, or that are stored. */
    Map<String, List<String>> listLabels(long nowMillis, Predicate<String> isStored) {
        Map<String, List<String>> labels = new TreeMap<>();
        metrics.forEach((name, metric) -> {
            if (metric.lastMillis >= nowMillis - RETAINED_MILLIS || isStored.test(name))
                labels.put(name, metric.labels);
        });
        return labels;
    }

    void expire(long nowMillis, Predicate<String> isStored) {
        unlistBefore(nowMillis - RETAINED_MILLIS);
        removeMetrics(nowMillis - RETAINED_MILLIS, isStored);
    }

    /** Removes the metrics whose last sample is older than a time, except some. */
    void removeMetrics(long beforeMillis, Predicate<String> stays) {
        metrics.entrySet().removeIf(each -> {
            boolean goes = each.getValue().lastMillis < beforeMillis && !stays.test(each.getKey());
            if (goes) metricBytes -= measure(each.getKey(), each.getValue());
            return goes;
        });
    }

    long bytes() {
        return metricBytes + (long) SERIES_BYTES * listed.size();
    }
}
