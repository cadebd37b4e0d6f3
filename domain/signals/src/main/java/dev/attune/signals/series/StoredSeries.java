package dev.attune.signals.series;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The contents of a {@link SignalStore}, which its ingestion, queries and evictions share. Not thread-safe. */
final class StoredSeries {
    /** An instance that has sent nothing for this long counts as departed. OpenTelemetry exports once a minute, and announces no shutdown. */
    static final long DEPARTED_MILLIS = 130_000;

    /** The server derives these series from log lines, and continues them for an instance that is silent. */
    private static final String LOG_PREFIX = "log_";

    /** All series but the totals of requests. */
    final SeriesIndex index = new SeriesIndex();

    final MetricCatalog catalog = new MetricCatalog();
    final LabelPool labels = new LabelPool();
    final RequestTotals requests;
    final DroppedSeries dropped;
    final ExternalResults external;
    final ReportingPeriods reporting;
    SelectorSet wanted = SelectorSet.EMPTY;
    SelectorSet needed = SelectorSet.EMPTY;

    /** The sizes up to which the store may grow. */
    SignalStore.Room room = SignalStore.Room.UNLIMITED;

    private final SignalLimits limits;
    private final Steps steps;
    private SelectorSet neededRoutes = SelectorSet.EMPTY;
    private Set<String> neededTotals = Set.of();
    private long externalBytes;
    private long departedScanStep = Long.MIN_VALUE;

    StoredSeries(String application, SignalLimits limits, Steps steps) {
        this.limits = limits;
        this.steps = steps;
        requests = new RequestTotals(this, steps);
        dropped = new DroppedSeries(application);
        external = new ExternalResults(steps);
        reporting = new ReportingPeriods(limits.seriesMax());
    }

    void setNeeded(List<Selector> selectors) {
        SelectorSet before = needed;
        needed = new SelectorSet(selectors);
        neededRoutes = new SelectorSet(
                selectors.stream().filter(each -> !requests.canAnswer(each)).toList());
        neededTotals = selectors.stream()
                .map(each -> DistributionSeries.nameHistogram(each.metric()))
                .collect(Collectors.toSet());
        Set<String> changed = needed.listChangedMetrics(before);
        if (changed.isEmpty()) return;
        changed.forEach(catalog::noteNewSelectors);
        for (Series each : listAll()) {
            each.needed = needs(each.id, each instanceof DistributionSeries, each.role);
            if (each.role == Series.Role.ROUTE && !each.needed && !recordsRoutes(each.id.instance()))
                index.remove(each);
        }
    }

    private boolean recordsRoutes(String instance) {
        RequestSender sender = requests.findSender(instance);
        return sender != null && sender.recordsRoutes();
    }

    /** Returns whether a policy or a guard reads a series. It needs no route if the totals can answer it. */
    boolean needs(SeriesId id, boolean isHistogram, Series.Role role) {
        return switch (role) {
            case PLAIN -> needed.reads(id, isHistogram);
            case ROUTE -> neededRoutes.reads(id, isHistogram);
            // The totals of all statuses must have the same history.
            case TOTAL -> neededTotals.contains(DistributionSeries.nameHistogram(id.metric()));
        };
    }

    /** Returns an empty series of the sample's type. The caller adds it to an index. */
    Series create(SeriesId id, Sample sample, Series.Role role) {
        SeriesId shared = labels.share(id);
        Series series = sample instanceof Sample.Gauge
                ? new GaugeSeries(shared, steps)
                : sample instanceof Sample.Distribution
                        ? new DistributionSeries(shared, steps)
                        : new CounterSeries(shared, steps, sample instanceof Sample.Total);
        series.role = role;
        series.needed = needs(id, sample instanceof Sample.Distribution, role);
        return series;
    }

    List<Series> listAll() {
        List<Series> all = index.list();
        all.addAll(requests.totals.list());
        return all;
    }

    /** Returns whether a metric has series, or is the counter of a histogram that has. */
    boolean hasSeriesOf(String metric) {
        return Stream.of(index, requests.totals)
                .anyMatch(each -> each.metrics().contains(metric)
                        || each.view(DistributionSeries.nameHistogram(metric), null).stream()
                                .limit(1)
                                .anyMatch(DistributionSeries.class::isInstance));
    }

    boolean hasRoom(long bytesMax) {
        return bytes() < bytesMax;
    }

    /** Drops departed instances if that is necessary. */
    boolean hasRoomForRoutes(int count, long nowMillis) {
        if (index.routeCount() + count > limits.routeSeriesMax()) dropDeparted(nowMillis);
        return index.routeCount() + count <= limits.routeSeriesMax();
    }

    /** Drops about a tenth of the series, starting with the instance that departed first. An idle series of a reporting instance stays. */
    void dropDeparted(long nowMillis) {
        if (departedScanStep == steps.at(nowMillis)) return;
        Map<String, Long> heard = new TreeMap<>();
        for (Series each : listAll())
            if (!each.id.metric().startsWith(LOG_PREFIX))
                heard.merge(each.id.instance(), each.lastAtMillis(), Math::max);
        for (RequestSender each : requests.listSenders())
            heard.merge(each.instance, each.heardStep * steps.millis(), Math::max);
        heard.values().removeIf(each -> each >= nowMillis - DEPARTED_MILLIS);
        if (heard.isEmpty()) departedScanStep = steps.at(nowMillis);
        int sizeMax = index.size() - index.size() / 10;
        for (Map.Entry<String, Long> each :
                heard.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            if (index.size() < sizeMax) return;
            for (Series series : index.listOf(each.getKey()))
                if (!series.id.metric().startsWith(LOG_PREFIX) || series.lastAtMillis() < nowMillis - DEPARTED_MILLIS)
                    index.remove(series);
            requests.forget(each.getKey());
            reporting.interrupt(each.getKey());
        }
    }

    /** Removes what has expired, and estimates the memory again. */
    void measure(long nowMillis) {
        reporting.expire(steps.at(nowMillis));
        dropped.expire(steps.at(nowMillis));
        catalog.expire(nowMillis, this::hasSeriesOf);
        requests.measure(nowMillis);
        labels.retain(Stream.concat(listAll().stream().map(each -> each.id), catalog.streamIds()));
        externalBytes = external.bytes();
    }

    long bytes() {
        return index.bytes() + requests.bytes() + catalog.bytes() + labels.bytes() + dropped.bytes() + externalBytes;
    }
}
