package dev.attune.signals.series;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores the metrics of one application for decisions, in fixed steps and with limits on series, labels and retention.
 * Requests have {@linkplain RequestTotals totals}. Other series have a history only if a selector matches them, and are
 * otherwise listed for an hour.
 *
 * <p>This is not a time-series database, and it is not durable: after a failover, its windows are incomplete and report
 * that. Not thread-safe. The caller passes the time.
 */
public final class SignalStore {
    /** Totals retain at least this many steps, however short memory is. */
    public static final int TOTAL_STEPS_MIN = 120;

    private static final long FUTURE_MILLIS_MAX = 120_000;
    private static final long AGE_MILLIS_MAX = 600_000;
    /** A series without samples for this long may be replaced when the store is full. */
    private static final long IDLE_MILLIS_MAX = 14L * 24 * 3_600_000;

    private static final Set<String> LOG_TOTALS = Set.of("log_lines_total", "log_new_error_templates");

    private final String application;
    private final SignalLimits limits;
    private final Steps steps;
    private final StoredSeries stored;
    private final SeriesFinder finder;
    private final EnumMap<SampleOutcome, Long> admissions = new EnumMap<>(SampleOutcome.class);
    private Function<String, Set<String>> templateSearch = text -> Set.of();
    private List<Plausible> plausible = List.of();
    private @Nullable RequestMetric requests;
    // A full store is scanned once in a step.
    private long listScanStep = Long.MIN_VALUE;
    private long idleScanStep = Long.MIN_VALUE;
    private long refusedReportMillis = Long.MIN_VALUE;
    private Runnable limitCheck = () -> {};

    /**
     * @param application the namespace and application whose credential may write here
     */
    public SignalStore(String application, SignalLimits limits, Steps steps) {
        this.steps = steps;
        this.application = application;
        this.limits = limits;
        this.stored = new StoredSeries(application, limits, steps);
        this.finder = new SeriesFinder(stored, this::checkLimit);
    }

    /** Creates a store with the default step. */
    public SignalStore(String application, SignalLimits limits) {
        this(application, limits, Steps.DEFAULT);
    }

    /** Returns the results of the application's PromQL queries and alerts. */
    public ExternalResults external() {
        return stored.external;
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

    /**
     * Amounts of memory, for what may use them.
     *
     * @param listed the list of series without history
     * @param routes the routes of a further instance
     * @param kept other series with history
     * @param growth totals, the series of policies and guards, and further samples of stored histograms
     */
    public record Room(long listed, long routes, long kept, long growth) {
        static final Room UNLIMITED = new Room(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Sets the selectors of policies, guards and charts, and drops the series that no longer match any. */
    public void want(List<Selector> selectors, List<Plausible> ranges) {
        SelectorSet before = stored.wanted;
        stored.wanted = new SelectorSet(selectors);
        plausible = List.copyOf(ranges);
        for (String changed : stored.wanted.listChangedMetrics(before)) {
            stored.catalog.noteNewSelectors(changed);
            for (String metric : List.of(changed, DistributionSeries.nameHistogram(changed))) {
                for (Series each : List.copyOf(stored.index.view(metric, null))) {
                    if (each.role == Series.Role.ROUTE
                            || stored.wanted.reads(each.id, each instanceof DistributionSeries)) continue;
                    stored.reporting.interrupt(each.id.instance());
                    stored.index.remove(each);
                }
            }
        }
    }

    /**
     * Sets the metrics that get totals.
     *
     * @param own the application's own request metric; null for the usual names
     */
    public void nameRequests(@Nullable RequestMetric own, List<RequestShape> shapes) {
        requests = own;
        stored.requests.setShapes(shapes);
    }

    /** Sets the receiver of all requests that arrive from now on. */
    public void passRequestsTo(RequestListener listener) {
        stored.requests.listener = listener;
    }

    /** Sets which of the wanted series policies and guards read. Only memory limits them, and only totals are evicted later. */
    public void need(List<Selector> selectors) {
        stored.setNeeded(selectors);
    }

    /** Sets the instances that a rollout compares. Some of each side get their routes recorded. */
    public void compare(Map<String, ComparisonSide> sides) {
        stored.requests.compare(sides);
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
        if (admission == SampleOutcome.KEPT || admission == SampleOutcome.DISCOVERED)
            stored.reporting.record(sample.series().instance(), steps.at(nowMillis));
        return admission;
    }

    /** Notes that log lines of an instance could not be counted for lack of memory. */
    public void noteDroppedLines(String instance, long nowMillis) {
        for (String metric : SignalQuery.LOG_METRICS)
            stored.dropped.record(
                    SeriesId.of(metric, instance),
                    DroppedSeries.Reader.TOTALS,
                    SampleOutcome.MEMORY_BUDGET,
                    steps.at(nowMillis));
    }

    /** Sets when an overloaded node last refused a report, which may have been of any instance. */
    public void noteRefusedReport(long atMillis) {
        refusedReportMillis = atMillis;
    }

    long refusedReportMillis() {
        return refusedReportMillis;
    }

    /**
     * Returns whether an instance reported throughout the steps {@code first..last}, and no series of the selector existed on it
     * when they began. The events that are stored for these steps, usually none, are then all that occurred.
     *
     * @param selected the stored series of the selector
     */
    boolean beganWithoutSeries(Selector selector, List<Series> selected, String instance, long first, long last) {
        if (!stored.reporting.covers(instance, first, last)) return false;
        for (Series series : selected) {
            if (!series.id.instance().equals(instance) || series.endedBy(first)) continue;
            if (series.existedUnstored || steps.at(series.firstAtMillis()) < first) return false;
        }
        return !finder.mayHaveMissed(selector, instance, first, first * steps.millis());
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
        RequestShape shape = stored.requests.findShape(sample);
        Series series = shape == null ? stored.index.find(id) : null;
        boolean isInHistogram = shape == null && addToHistogram(sample);
        if (shape == null && series == null && !stored.wanted.matches(id)) return discover(sample, nowMillis);
        if (steps.at(sample.atMillis()) < steps.at(nowMillis) - limits.lateStepsMax()) return SampleOutcome.LATE;
        stored.catalog.noteSample(id, sample.atMillis());
        if (shape != null) return stored.requests.accept(sample, shape, nowMillis);
        if (series == null) return isInHistogram ? SampleOutcome.KEPT : addSeries(sample, nowMillis);
        // Other series grow only as time passes.
        if (sample instanceof Sample.Distribution && !stored.hasRoom(stored.room.growth()))
            return refuse(id, series.role, series.needed, SampleOutcome.MEMORY_BUDGET, nowMillis);
        return stored.index.accept(series, sample);
    }

    /** Returns whether the sample is the count or the sum of a stored histogram, and passes a sum to it. */
    private boolean addToHistogram(Sample sample) {
        if (!(sample instanceof Sample.Total || sample instanceof Sample.Increase)) return false;
        SeriesId id = sample.series();
        String metric = DistributionSeries.nameHistogram(id.metric());
        if (metric.equals(id.metric())
                || !(stored.index.find(id.withMetric(metric)) instanceof DistributionSeries histogram)) return false;
        if (id.metric().endsWith(DistributionSeries.SUM) && !sample.endsSeries())
            stored.index.update(histogram, () -> histogram.acceptSum(sample));
        return true;
    }

    /** Returns the names of the counters that hold the sums of the stored histograms. */
    public Set<String> listHistogramSums() {
        return stored.index.metrics().stream()
                .filter(each -> stored.index.view(each, null).iterator().next() instanceof DistributionSeries)
                .map(each -> each + DistributionSeries.SUM)
                .collect(Collectors.toSet());
    }

    private SampleOutcome addSeries(Sample sample, long nowMillis) {
        if (sample.endsSeries()) return SampleOutcome.DUPLICATE;
        SeriesId id = sample.series();
        Series.Role role = LOG_TOTALS.contains(id.metric()) ? Series.Role.TOTAL : Series.Role.PLAIN;
        boolean isNeeded = stored.needs(id, sample instanceof Sample.Distribution, role);
        // The next eviction makes room for these.
        boolean comesFirst = isNeeded || role == Series.Role.TOTAL;
        long bytesMax = comesFirst ? stored.room.growth() : stored.room.kept();
        if (stored.index.size() >= limits.seriesMax() || !stored.hasRoom(bytesMax)) stored.dropDeparted(nowMillis);
        if (!comesFirst && stored.index.size() >= limits.seriesMax() && !evictIdleSeries(nowMillis))
            return refuse(id, role, false, SampleOutcome.SERIES_BUDGET, nowMillis);
        if (!stored.hasRoom(bytesMax)) return refuse(id, role, isNeeded, SampleOutcome.MEMORY_BUDGET, nowMillis);
        Series series = stored.create(id, sample, role);
        series.existedUnstored = stored.catalog.unlist(id);
        stored.index.add(series);
        return stored.index.accept(series, sample);
    }

    private SampleOutcome refuse(SeriesId id, Series.Role role, boolean isNeeded, SampleOutcome cause, long nowMillis) {
        DroppedSeries.Reader reader = role == Series.Role.TOTAL
                ? DroppedSeries.Reader.TOTALS
                : isNeeded ? DroppedSeries.Reader.POLICIES_AND_GUARDS : DroppedSeries.Reader.QUERIES;
        stored.dropped.record(id, reader, cause, steps.at(nowMillis));
        stored.catalog.noteUnlisted(id.metric(), nowMillis);
        return cause;
    }

    /** If the series cannot be listed, the name of its metric still is, and its instance counts as reporting. */
    private SampleOutcome discover(Sample sample, long nowMillis) {
        SeriesId id = sample.series();
        MetricCatalog catalog = stored.catalog;
        if (!catalog.contains(id.metric())) {
            if (catalog.countMetrics() - stored.index.metrics().size() >= limits.discoveredMax())
                return SampleOutcome.SERIES_BUDGET;
            if (!stored.hasRoom(stored.room.kept())) return SampleOutcome.MEMORY_BUDGET;
        }
        catalog.noteSample(id, sample.atMillis());
        if (catalog.refresh(id, single(sample), sample.atMillis())) return SampleOutcome.DISCOVERED;
        if (catalog.countListed() >= limits.discoveredMax() && listScanStep != steps.at(nowMillis)) {
            listScanStep = steps.at(nowMillis);
            catalog.unlistBefore(nowMillis - StoredSeries.DEPARTED_MILLIS);
        }
        boolean hasRoom = stored.hasRoom(stored.room.listed());
        if (hasRoom && catalog.countListed() < limits.discoveredMax())
            catalog.list(stored.labels.share(id), single(sample), sample.atMillis());
        else catalog.noteUnlisted(id.metric(), sample.atMillis());
        if (hasRoom) return SampleOutcome.DISCOVERED;
        stored.reporting.record(id.instance(), steps.at(nowMillis));
        return SampleOutcome.MEMORY_BUDGET;
    }

    private boolean evictIdleSeries(long nowMillis) {
        if (idleScanStep == steps.at(nowMillis)) return false;
        idleScanStep = steps.at(nowMillis);
        for (Series each : stored.index.list())
            if (each.lastAtMillis() <= nowMillis - IDLE_MILLIS_MAX || each.endedBy(idleScanStep))
                stored.index.remove(each);
        return stored.index.size() < limits.seriesMax();
    }

    /** Ends all series of a disconnected instance, because its gauge values are no longer valid. */
    public void disconnected(String instance, long nowMillis) {
        stored.reporting.interrupt(instance);
        for (SeriesIndex index : List.of(stored.index, stored.requests.totals))
            for (Series series : index.listOf(instance)) series.end(steps.at(nowMillis));
    }

    /** Removes all series of an instance, so that its past can be ingested again. */
    public void forget(String instance) {
        stored.index.listOf(instance).forEach(stored.index::remove);
        stored.requests.forget(instance);
        stored.reporting.interrupt(instance);
    }

    /** Returns the series that answer a selector. */
    List<Series> select(Selector selector, ConnectedInstances fleet) {
        return finder.find(selector, fleet, null).toList();
    }

    /** Returns the series of a selector on the given instances, or on all if none are given. */
    List<Series> selectConnected(Selector selector, ConnectedInstances fleet) {
        // Guards read each instance alone, and must not scan the series of all others each time.
        return finder.find(selector, fleet, fleet.size() == 1 ? fleet.cohorts().firstKey() : null)
                .filter(each -> fleet.size() == 0 || fleet.contains(each.id.instance()))
                .toList();
    }

    List<Series> selectRoutes(Selector selector, ConnectedInstances fleet) {
        return finder.findRoutes(selector, fleet).toList();
    }

    boolean anyMatch(Selector selector, ConnectedInstances fleet, Predicate<Series> condition) {
        return (fleet.size() == 1
                        && finder.find(selector, fleet, fleet.cohorts().firstKey())
                                .anyMatch(condition))
                || finder.find(selector, fleet, null).anyMatch(condition);
    }

    boolean hasRoutes(String instance, long firstStep) {
        return finder.hasSampledRoutes(instance, firstStep);
    }

    boolean lacksRoutes(Selector selector, String instance, long firstStep) {
        return finder.lacksRoutes(selector, instance, firstStep);
    }

    String describeRouteLoss() {
        return "series of single routes were dropped for " + application
                + ", and only its totals are complete; raise ATTUNE_HEAP or send fewer series";
    }

    /** Describes a loss of the selector's series since a step. No instances stands for all. */
    Optional<String> findLoss(Selector selector, Collection<String> instances, long firstStep) {
        return finder.findLoss(selector, instances, firstStep);
    }

    /** Returns whether a limit has cost the instance some of what the selector reads since a step. */
    boolean isIncomplete(Selector selector, String instance, long firstStep) {
        return lacksRoutes(selector, instance, firstStep)
                || findLoss(selector, List.of(instance), firstStep).isPresent();
    }

    /** Returns a few of the metrics that have lost series since a time. Routes that a total still counts are no loss. */
    public List<String> listDroppedMetrics(long sinceMillis) {
        return stored.dropped.listMetrics(steps.at(sinceMillis));
    }

    /** Returns whether any series of a metric is stored, whatever its labels. */
    boolean hasSeriesOf(String metric) {
        return stored.hasSeriesOf(metric);
    }

    /** Returns the names of all metrics that are stored or arrived within the last hour. */
    public SentMetrics metricNames(long nowMillis) {
        return new SentMetrics(stored.catalog.listLabels(nowMillis, stored::hasSeriesOf), requests);
    }

    /** Returns the listed series of the last hour that no selector matches, sorted by name. */
    public List<Discovered> discovered(long nowMillis) {
        return stored.catalog.listSeries(nowMillis);
    }

    /** Returns all series with history, as a query of their metric reads them, sorted by name. */
    public List<Kept> kept() {
        ConnectedInstances nobody = ConnectedInstances.of(List.of());
        return metricNames(Long.MAX_VALUE).labelsByMetric().keySet().stream()
                .flatMap(metric -> finder.find(new Selector(metric, List.of()), nobody, null))
                .map(each -> new Kept(each.id, kind(each), each.lastAtMillis()))
                .toList();
    }

    private static Kind kind(Series series) {
        if (series instanceof GaugeSeries) return Kind.LEVEL;
        return series instanceof CounterSeries ? Kind.EVENTS : Kind.DISTRIBUTION;
    }

    /** Returns the number of samples with each outcome since the store was created. */
    public Map<SampleOutcome, Long> admissions() {
        return new EnumMap<>(admissions);
    }

    /** Returns the number of series with history, without the totals of requests. */
    public int seriesCount() {
        return stored.index.size();
    }

    /** Returns the estimated memory of all series, as of the last {@link #measure} plus the samples added since. */
    public long bytes() {
        return stored.bytes();
    }

    /** Sets by how much the store may grow from now on. */
    public void limitGrowth(Room free) {
        long now = bytes();
        stored.room =
                new Room(now + free.listed, now + free.routes, now + free.kept, now + Math.max(free.kept, free.growth));
    }

    /** Runs once per step: removes what has expired, estimates the memory again, and uses free memory for routes. */
    public void measure(long nowMillis) {
        finder.clearCache();
        stored.measure(nowMillis);
        stored.requests.resumeRoutes(nowMillis);
    }

    /** Frees memory until the store is no larger than {@code bytesMax}, by each {@link Eviction} in turn. */
    public void shrinkTo(long bytesMax, long nowMillis) {
        for (Eviction eviction : Eviction.values()) shrinkTo(bytesMax, eviction, nowMillis);
    }

    /** Frees memory towards {@code bytesMax} with one kind of eviction. The list of series without history goes first. */
    public void shrinkTo(long bytesMax, Eviction eviction, long nowMillis) {
        new SeriesEvictor(stored, steps, bytesMax, nowMillis).run(eviction);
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
        // A character takes at most three bytes.
        if (3 * text.length() <= limits.labelBytesMax()) return false;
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
