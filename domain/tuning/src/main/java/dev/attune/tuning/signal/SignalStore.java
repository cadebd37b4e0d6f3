package dev.attune.tuning.signal;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the metrics of one application for decisions, in fixed steps and with limits on series, labels and retention.
 * Only series that a selector matches have a history. Of the others, the last value is retained for an hour.
 *
 * <p>This is not a time-series database, and it is not durable: after a failover, its windows are incomplete and report
 * that. Not thread-safe. The caller passes the time.
 */
public final class SignalStore {
    private static final long FUTURE_MILLIS_MAX = 120_000;
    private static final long AGE_MILLIS_MAX = 600_000;
    private static final int MATCH_COST_MAX = 20_000;
    private static final String SUM_SUFFIX = "_sum";
    private static final long DISCOVERY_MILLIS = 3_600_000;
    /** A series without samples for this long may be replaced when the store is full. */
    private static final long IDLE_MILLIS_MAX = 14L * 24 * 3_600_000;

    /** An instance that has sent nothing for this long counts as departed. OpenTelemetry exports once a minute, and announces no shutdown. */
    private static final long DEPARTED_MILLIS = 130_000;

    /** The server derives these series from log lines, and continues them for an instance that is silent. */
    private static final String LOG_PREFIX = "log_";

    private final String application;
    private final SignalLimits limits;
    private final Steps steps;
    private final NavigableMap<String, NavigableMap<SeriesId, Series>> kept = new TreeMap<>();
    private final NavigableMap<SeriesId, Discovered> discovered = new TreeMap<>();
    private final EnumMap<SampleOutcome, Long> admissions = new EnumMap<>(SampleOutcome.class);
    private final ReportingPeriods reporting;
    private final ExternalResults external;
    private Map<String, List<Selector>> wanted = Map.of();
    private Map<String, List<Selector>> needed = Map.of();
    private Function<String, Set<String>> templateSearch = text -> Set.of();
    private List<Plausible> plausible = List.of();
    private @Nullable RequestMetric requests;
    private int keptCount;
    // The times of the last scans of a full store. All samples of a request have the same time, so they share one scan.
    private long discoveredScanMillis = Long.MIN_VALUE;
    private long keptScanMillis = Long.MIN_VALUE;
    private long departedScanMillis = Long.MIN_VALUE;
    private Runnable limitCheck = () -> {};
    private long bytes;
    private long keptBytesMax = Long.MAX_VALUE;
    private long discoveredBytesMax = Long.MAX_VALUE;
    private long growthBytesMax = Long.MAX_VALUE;

    /**
     * @param application the namespace and application whose credential may write here
     */
    public SignalStore(String application, SignalLimits limits, Steps steps) {
        this.steps = steps;
        this.application = application;
        this.limits = limits;
        this.external = new ExternalResults(steps);
        this.reporting = new ReportingPeriods(limits.seriesMax());
    }

    /** Creates a store with the default step. */
    public SignalStore(String application, SignalLimits limits) {
        this(application, limits, Steps.DEFAULT);
    }

    /** Returns the results of the application's PromQL queries and alerts. */
    public ExternalResults external() {
        return external;
    }

    /** Returns the resolution of this store. */
    public Steps steps() {
        return steps;
    }

    /** The plausible range of a selector's values. Both ends are inclusive. */
    public record Plausible(Selector selector, double least, double greatest) {
        public Plausible {
            if (!(least <= greatest))
                throw new IllegalArgumentException("plausible: " + least + ".." + greatest + " (expected: ascending)");
        }
    }

    /**
     * A series that no selector matches.
     *
     * @param value its last value; for a histogram, the number of observations
     */
    public record Discovered(SeriesId series, double value, long atMillis) {}

    /** The metric type: gauge, counter or histogram. */
    public enum Kind {
        LEVEL,
        EVENTS,
        DISTRIBUTION
    }

    /**
     * A series with history.
     *
     * @param lastAtMillis the time of its newest sample
     */
    public record Kept(SeriesId series, Kind kind, long lastAtMillis) {}

    /** Sets the selectors of policies, guards and charts, and drops the series that no longer match any. */
    public void want(List<Selector> selectors, List<Plausible> ranges) {
        Map<String, List<Selector>> before = wanted;
        wanted = selectors.stream().collect(Collectors.groupingBy(Selector::metric, TreeMap::new, Collectors.toList()));
        plausible = List.copyOf(ranges);
        for (Map.Entry<String, NavigableMap<SeriesId, Series>> metric : kept.entrySet()) {
            if (Objects.equals(before.get(metric.getKey()), wanted.get(metric.getKey()))) continue;
            for (Iterator<SeriesId> ids = metric.getValue().keySet().iterator(); ids.hasNext(); ) {
                SeriesId id = ids.next();
                if (wants(id)) continue;
                reporting.interrupt(id.instance());
                ids.remove();
                keptCount--;
            }
        }
    }

    /** Sets the application's own request metric; null for the usual names. */
    public void nameRequests(@Nullable RequestMetric metric) {
        requests = metric;
    }

    /** Sets which of the wanted series policies and guards read. These are evicted last, and displace the others. */
    public void need(List<Selector> selectors) {
        Map<String, List<Selector>> before = needed;
        needed = selectors.stream().collect(Collectors.groupingBy(Selector::metric, TreeMap::new, Collectors.toList()));
        if (!needed.equals(before)) for (Series each : allKept()) each.needed = matches(needed, each.id);
    }

    /** Sets the search for the ids of the log templates that contain a text. */
    public void searchTemplatesWith(Function<String, Set<String>> search) {
        templateSearch = search;
    }

    Set<String> findTemplates(String text) {
        return templateSearch.apply(text);
    }

    /**
     * Ingests a sample that has just arrived.
     *
     * @param credential the namespace and application of the sender's credential
     */
    public SampleOutcome offer(String credential, Sample sample, long nowMillis) {
        SampleOutcome admission = admit(credential, sample, nowMillis);
        admissions.merge(admission, 1L, Long::sum);
        String instance = sample.series().instance();
        if (admission == SampleOutcome.KEPT || admission == SampleOutcome.DISCOVERED)
            reporting.record(instance, steps.at(nowMillis));
        else if (isOverBudget(admission) && wants(sample.series())) reporting.interrupt(instance);
        return admission;
    }

    private static boolean isOverBudget(SampleOutcome outcome) {
        return outcome == SampleOutcome.SERIES_BUDGET || outcome == SampleOutcome.MEMORY_BUDGET;
    }

    /**
     * Returns whether an instance reported throughout the steps {@code first..last}, and no series of the selector existed on it
     * when they began. The events that are stored for these steps, usually none, are then all that occurred.
     *
     * @param selected the stored series of the selector
     */
    boolean beganWithoutSeries(Selector selector, List<Series> selected, String instance, long first, long last) {
        if (!reporting.covers(instance, first, last)) return false;
        for (Series series : selected) {
            if (!series.id.instance().equals(instance) || series.endedBy(first)) continue;
            if (series.existedUnstored || steps.at(series.firstAtMillis()) < first) return false;
        }
        for (SeriesId id : discovered
                .tailMap(SeriesId.of(selector.metric(), instance), true)
                .keySet()) {
            if (!id.metric().equals(selector.metric()) || !id.instance().equals(instance)) break;
            checkLimit();
            if (selector.mayAccept(id)) return false;
        }
        return true;
    }

    private SampleOutcome admit(String credential, Sample sample, long nowMillis) {
        if (!credential.equals(application)) return SampleOutcome.FOREIGN;
        if (sample.atMillis() > nowMillis + FUTURE_MILLIS_MAX) return SampleOutcome.FUTURE;
        if (sample.atMillis() < nowMillis - AGE_MILLIS_MAX) return SampleOutcome.TOO_OLD;
        SeriesId id = sample.series();
        if (!withinLabelBudget(id)) return SampleOutcome.LABEL_BUDGET;
        if (!sample.endsSeries()) {
            if (!isFinite(sample)) return SampleOutcome.NOT_FINITE;
            if (!isPlausible(sample)) return SampleOutcome.IMPLAUSIBLE;
        }
        addToHistogram(sample);
        Series series = find(id);
        if (series == null && !wants(id)) return discover(sample, nowMillis);
        if (steps.at(sample.atMillis()) < steps.at(nowMillis) - limits.lateStepsMax()) return SampleOutcome.LATE;
        if (series == null) return addSeries(sample, nowMillis);
        // Other series grow only as time passes.
        if (sample instanceof Sample.Distribution && bytes > growthBytesMax) return SampleOutcome.MEMORY_BUDGET;
        long before = series.bytes();
        SampleOutcome outcome = series.accept(sample);
        bytes += series.bytes() - before;
        return outcome;
    }

    /** Passes the sum of a histogram, which OTLP and Prometheus report as a counter of its own, to that histogram. */
    private void addToHistogram(Sample sample) {
        SeriesId id = sample.series();
        if (!id.metric().endsWith(SUM_SUFFIX) || id.metric().equals(SUM_SUFFIX)) return;
        if (!(sample instanceof Sample.Total || sample instanceof Sample.Increase)) return;
        String metric = id.metric().substring(0, id.metric().length() - SUM_SUFFIX.length());
        if (!(find(new SeriesId(metric, id.instance(), id.labels())) instanceof DistributionSeries histogram)) return;
        bytes -= histogram.bytes();
        histogram.acceptSum(sample);
        bytes += histogram.bytes();
    }

    /** Returns the names of the counters that hold the sums of the stored histograms. */
    public Set<String> listHistogramSums() {
        return kept.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty()
                        && each.getValue().firstEntry().getValue() instanceof DistributionSeries)
                .map(each -> each.getKey() + SUM_SUFFIX)
                .collect(Collectors.toSet());
    }

    private SampleOutcome addSeries(Sample sample, long nowMillis) {
        if (sample.endsSeries()) return SampleOutcome.DUPLICATE;
        SeriesId id = sample.series();
        boolean isNeeded = matches(needed, id);
        if (keptCount >= limits.seriesMax()) evictDeparted(nowMillis);
        if (keptCount >= limits.seriesMax() && !(isNeeded && displaceOne()) && !evictIdleSeries(nowMillis))
            return SampleOutcome.SERIES_BUDGET;
        Series series = create(sample);
        series.needed = isNeeded;
        SampleOutcome outcome = series.accept(sample);
        long size = id.bytes() + series.bytes();
        if (bytes + size > keptBytesMax) evictDeparted(nowMillis);
        // The next eviction makes room for a needed series.
        if (bytes + size > (isNeeded ? Math.max(keptBytesMax, growthBytesMax) : keptBytesMax))
            return SampleOutcome.MEMORY_BUDGET;
        bytes += size;
        kept.computeIfAbsent(id.metric(), metric -> new TreeMap<>()).put(id, series);
        keptCount++;
        series.existedUnstored = discovered.remove(id) != null;
        return outcome;
    }

    private Series create(Sample sample) {
        if (sample instanceof Sample.Gauge) return new GaugeSeries(sample.series(), steps);
        if (sample instanceof Sample.Distribution) return new DistributionSeries(sample.series(), steps);
        return new CounterSeries(sample.series(), steps, sample instanceof Sample.Total);
    }

    private SampleOutcome discover(Sample sample, long nowMillis) {
        if (!discovered.containsKey(sample.series()) && discovered.size() >= limits.discoveredMax()) {
            if (discoveredScanMillis != nowMillis)
                discovered.values().removeIf(each -> each.atMillis() < nowMillis - DEPARTED_MILLIS);
            discoveredScanMillis = nowMillis;
            if (discovered.size() >= limits.discoveredMax()) return SampleOutcome.SERIES_BUDGET;
        }
        if (!discovered.containsKey(sample.series())) {
            if (bytes + sample.series().bytes() > discoveredBytesMax) return SampleOutcome.MEMORY_BUDGET;
            bytes += sample.series().bytes();
        }
        discovered.put(sample.series(), new Discovered(sample.series(), single(sample), sample.atMillis()));
        return SampleOutcome.DISCOVERED;
    }

    /** Drops a series of a metric that no policy or guard reads, and returns whether there was one. */
    private boolean displaceOne() {
        for (Map.Entry<String, NavigableMap<SeriesId, Series>> metric : kept.entrySet()) {
            if (needed.containsKey(metric.getKey()) || metric.getValue().isEmpty()) continue;
            drop(metric.getValue().lastEntry().getValue());
            return true;
        }
        return false;
    }

    private void drop(Series series) {
        Objects.requireNonNull(kept.get(series.id.metric())).remove(series.id);
        reporting.interrupt(series.id.instance());
        keptCount--;
        bytes -= series.id.bytes() + series.bytes();
    }

    /** Drops up to a tenth of the series, starting with the instance that departed first. An idle series of a reporting instance stays. */
    private void evictDeparted(long nowMillis) {
        if (departedScanMillis == nowMillis) return;
        List<Series> sent = allKept();
        sent.removeIf(each -> each.id.metric().startsWith(LOG_PREFIX));
        Map<String, Long> heard = new TreeMap<>();
        for (Series each : sent) heard.merge(each.id.instance(), each.lastAtMillis(), Math::max);
        ToLongFunction<Series> lastHeard = each -> heard.getOrDefault(each.id.instance(), nowMillis);
        sent.removeIf(each -> lastHeard.applyAsLong(each) >= nowMillis - DEPARTED_MILLIS);
        if (sent.isEmpty()) departedScanMillis = nowMillis;
        sent.stream()
                .sorted(Comparator.comparingLong(lastHeard))
                .limit(1 + keptCount / 10)
                .forEach(this::drop);
    }

    private boolean evictIdleSeries(long nowMillis) {
        if (keptScanMillis == nowMillis) return false;
        for (NavigableMap<SeriesId, Series> byId : kept.values()) {
            for (Iterator<Series> each = byId.values().iterator(); each.hasNext(); ) {
                Series series = each.next();
                if (series.lastAtMillis() > nowMillis - IDLE_MILLIS_MAX && !series.endedBy(steps.at(nowMillis)))
                    continue;
                each.remove();
                keptCount--;
                return true;
            }
        }
        keptScanMillis = nowMillis;
        return false;
    }

    /** Ends all series of a disconnected instance, because its gauge values are no longer valid. */
    public void disconnected(String instance, long nowMillis) {
        reporting.interrupt(instance);
        for (NavigableMap<SeriesId, Series> byId : kept.values())
            for (Series series : byId.values())
                if (series.id.instance().equals(instance)) series.end(steps.at(nowMillis));
    }

    /** Returns the stored series that a selector matches, sorted by id. */
    List<Series> select(Selector selector, ConnectedInstances fleet) {
        return stream(selector, fleet, each -> true).toList();
    }

    /** Returns the series of a selector on the given instances, or on all if none are given. */
    List<Series> selectConnected(Selector selector, ConnectedInstances fleet) {
        NavigableMap<SeriesId, Series> byId = kept.get(selector.metric());
        if (byId != null && fleet.size() == 1) {
            // Guards read each instance alone, and must not scan the series of all others each time.
            String instance = fleet.cohorts().firstKey();
            var own = byId.subMap(
                    SeriesId.of(selector.metric(), instance), SeriesId.of(selector.metric(), instance + '\0'));
            return match(own.values().stream(), selector, fleet).toList();
        }
        return stream(selector, fleet, each -> fleet.size() == 0 || fleet.contains(each.id.instance()))
                .toList();
    }

    /** Tests {@code candidate} first, because matching labels is expensive. */
    Stream<Series> stream(Selector selector, ConnectedInstances fleet, Predicate<Series> candidate) {
        NavigableMap<SeriesId, Series> byId = kept.get(selector.metric());
        if (byId == null) return Stream.empty();
        return match(byId.values().stream().filter(candidate), selector, fleet);
    }

    private Stream<Series> match(Stream<Series> candidates, Selector selector, ConnectedInstances fleet) {
        checkLimit();
        return candidates.filter(each -> {
            if (!selector.matchers().isEmpty()) checkLimit();
            return selector.accepts(each.id, fleet.cohort(each.id.instance()));
        });
    }

    /** Returns whether any series of a metric is stored, whatever its labels. */
    boolean hasSeriesOf(String metric) {
        NavigableMap<SeriesId, Series> byId = kept.get(metric);
        return byId != null && !byId.isEmpty();
    }

    /** Returns the names of all metrics that are stored or arrived within the last hour. */
    public SentMetrics metricNames(long nowMillis) {
        List<SeriesId> series = new ArrayList<>();
        for (Series each : allKept()) series.add(each.id);
        for (Discovered each : discovered(nowMillis)) series.add(each.series());
        return new SentMetrics(series, requests);
    }

    /** Returns whether the metric arrived within the last hour while no selector matched it. */
    boolean isDiscovered(String metric, long nowMillis) {
        for (Discovered each : discovered.values())
            if (each.series().metric().equals(metric) && each.atMillis() >= nowMillis - DISCOVERY_MILLIS) return true;
        return false;
    }

    /** Returns the series of the last hour that no selector matches, sorted by name. */
    public List<Discovered> discovered(long nowMillis) {
        List<Discovered> recent = new ArrayList<>();
        for (Discovered each : discovered.values())
            if (each.atMillis() >= nowMillis - DISCOVERY_MILLIS) recent.add(each);
        return recent;
    }

    /** Returns all series with history, sorted by name. */
    public List<Kept> kept() {
        List<Kept> all = new ArrayList<>();
        for (NavigableMap<SeriesId, Series> byId : kept.values())
            for (Series each : byId.values()) all.add(new Kept(each.id, kind(each), each.lastAtMillis()));
        return all;
    }

    private static Kind kind(Series series) {
        if (series instanceof GaugeSeries) return Kind.LEVEL;
        return series instanceof CounterSeries ? Kind.EVENTS : Kind.DISTRIBUTION;
    }

    /** Returns the number of samples with each outcome since the store was created. */
    public Map<SampleOutcome, Long> admissions() {
        return new EnumMap<>(admissions);
    }

    /** Returns the number of series with history. */
    public int seriesCount() {
        return keptCount;
    }

    /** Returns the estimated memory of all series, as of the last {@link #measure} plus the samples added since. */
    public long bytes() {
        return bytes;
    }

    /** Sets the sizes of the store up to which it accepts new series that a selector matches, other new series, and samples of stored histograms. */
    public void limitBytes(long keptMax, long discoveredMax, long growthMax) {
        growthBytesMax = growthMax;
        keptBytesMax = keptMax;
        discoveredBytesMax = discoveredMax;
    }

    /** Removes the expired series that no selector matches, and estimates the memory again. */
    public void measure(long nowMillis) {
        reporting.expire(steps.at(nowMillis));
        discovered.values().removeIf(each -> each.atMillis() < nowMillis - DISCOVERY_MILLIS);
        bytes = external.bytes();
        for (SeriesId each : discovered.keySet()) bytes += each.bytes();
        for (Series each : allKept()) bytes += each.id.bytes() + each.bytes();
    }

    /** Frees memory until the store is no larger than {@code bytesMax}, by each {@link Eviction} in turn. */
    public void shrinkTo(long bytesMax, long nowMillis) {
        for (Eviction eviction : Eviction.values()) shrinkTo(bytesMax, eviction, nowMillis);
    }

    /**
     * Frees memory towards {@code bytesMax} with one kind of eviction. The series that no selector matches go first,
     * then those whose last sample is oldest.
     */
    public void shrinkTo(long bytesMax, Eviction eviction, long nowMillis) {
        if (bytes <= bytesMax) return;
        discovered.clear();
        if (eviction == Eviction.OTHER_SERIES) external.shrinkTo(bytesMax / 2);
        measure(nowMillis);
        List<Series> silentFirst = allKept();
        silentFirst.removeIf(each -> each.needed != eviction.needed);
        silentFirst.sort(Comparator.comparingLong(Series::lastAtMillis));
        for (Series each : silentFirst) {
            if (bytes <= bytesMax) return;
            if (eviction.retainedSteps == 0) {
                drop(each);
            } else {
                bytes -= each.bytes();
                each.keepNewest(eviction.retainedSteps);
                bytes += each.bytes();
            }
        }
    }

    private List<Series> allKept() {
        List<Series> all = new ArrayList<>(keptCount);
        for (NavigableMap<SeriesId, Series> byId : kept.values()) all.addAll(byId.values());
        return all;
    }

    private @Nullable Series find(SeriesId id) {
        NavigableMap<SeriesId, Series> byId = kept.get(id.metric());
        return byId == null ? null : byId.get(id);
    }

    /** Runs for every sample that is not stored. A series that is too expensive to match counts as wanted; queries still match exactly. */
    private boolean wants(SeriesId id) {
        return matches(wanted, id);
    }

    private static boolean matches(Map<String, List<Selector>> selectors, SeriesId id) {
        long cost = 0;
        for (Selector selector : selectors.getOrDefault(id.metric(), List.of())) {
            cost += selector.estimateMatchCost(id);
            if (cost > MATCH_COST_MAX || selector.mayAccept(id)) return true;
        }
        return false;
    }

    private boolean withinLabelBudget(SeriesId id) {
        if (id.labels().size() > limits.labelsMax() || tooLong(id.metric()) || tooLong(id.instance())) return false;
        for (Map.Entry<String, String> label : id.labels().entrySet()) {
            if (tooLong(label.getKey()) || tooLong(label.getValue())) return false;
            // Only the server may set these labels.
            if (label.getKey().equals("cohort") || label.getKey().equals("instance")) return false;
        }
        return true;
    }

    private boolean tooLong(String text) {
        return text.length() > limits.labelBytesMax()
                || text.getBytes(StandardCharsets.UTF_8).length > limits.labelBytesMax();
    }

    private static boolean isFinite(Sample sample) {
        if (sample instanceof Sample.Distribution distribution) {
            for (double value : distribution.values()) if (!Double.isFinite(value)) return false;
            for (double count : distribution.counts()) if (!Double.isFinite(count) || count < 0) return false;
            return true;
        }
        double value = single(sample);
        return Double.isFinite(value) && (sample instanceof Sample.Gauge || value >= 0);
    }

    private boolean isPlausible(Sample sample) {
        for (Plausible range : plausible) {
            if (!range.selector().mayAccept(sample.series())) continue;
            double[] values = sample instanceof Sample.Distribution distribution
                    ? distribution.values()
                    : new double[] {single(sample)};
            for (double value : values) if (value < range.least() || value > range.greatest()) return false;
        }
        return true;
    }

    private static double single(Sample sample) {
        if (sample instanceof Sample.Gauge gauge) return gauge.value();
        if (sample instanceof Sample.Total total) return total.value();
        if (sample instanceof Sample.Increase increase) return increase.value();
        double count = 0;
        for (double each : ((Sample.Distribution) sample).counts()) count += each;
        return count;
    }

    /** Runs queries and calls {@code check} between their steps. To stop the queries, the check throws, also on all later calls. */
    public <T> T runLimited(Runnable check, Supplier<T> queries) {
        Runnable outer = limitCheck;
        limitCheck = check;
        try {
            return queries.get();
        } finally {
            limitCheck = outer;
        }
    }

    void checkLimit() {
        limitCheck.run();
    }
}
