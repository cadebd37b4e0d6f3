package dev.attune.signals.series;

import com.datadoghq.sketch.ddsketch.DDSketch;
import dev.attune.signals.statistic.Moments;
import dev.attune.signals.statistic.SeasonalBaseline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Queries an application's metrics as of one time. Windows are {@code (t - w, t]} in whole steps, and end at the
 * watermark. Across instances, counters are summed, gauges averaged and histograms merged. Instances that are
 * disconnected or cover too little of the window are left out. If too few remain, the result is missing.
 *
 * <p>A view of the store, valid until the store changes. Not thread-safe.
 */
public final class SignalQuery {
    private static final double EWMA_HALF_LIVES = 5;
    private static final int REPORT_GAP_STEPS_MAX = 6;
    static final Set<String> LOG_METRICS = Set.of("log_lines_total", "log_template_total", "log_new_error_templates");

    private final SignalStore store;
    private final ConnectedInstances fleet;
    private final Quality quality;
    private final long nowMillis;
    private final Steps steps;
    private final long last;
    private final boolean betweenReports;

    public SignalQuery(SignalStore store, ConnectedInstances fleet, Quality quality, long nowMillis) {
        this(store, fleet, quality, nowMillis, false);
    }

    private SignalQuery(
            SignalStore store, ConnectedInstances fleet, Quality quality, long nowMillis, boolean betweenReports) {
        this.betweenReports = betweenReports;
        this.store = store;
        this.fleet = fleet;
        this.quality = quality;
        this.nowMillis = nowMillis;
        this.steps = store.steps();
        this.last = steps.watermark(nowMillis);
    }

    /** Returns this query restricted to one instance, for comparisons between instances. */
    public SignalQuery onInstance(String instance) {
        SortedMap<String, ComparisonSide> alone = new TreeMap<>();
        alone.put(instance, fleet.cohort(instance));
        return new SignalQuery(store, new ConnectedInstances(alone), new Quality(quality.coverageMin(), 1), nowMillis);
    }

    /**
     * Returns this query with rates over the time that an instance's reports span, instead of the window's length. A short window may
     * hold one report more or less than usual, which would look like a change of the rate. Derived queries do not inherit this.
     */
    public SignalQuery betweenReports() {
        return new SignalQuery(store, fleet, quality, nowMillis, true);
    }

    /** Throws if the queries have exceeded the limit of {@link SignalStore#runLimited}. */
    public void checkLimit() {
        store.checkLimit();
    }

    /** Returns the same query without some instances. */
    public SignalQuery without(List<String> instances) {
        TreeMap<String, ComparisonSide> others = new TreeMap<>(fleet.cohorts());
        instances.forEach(others::remove);
        return new SignalQuery(store, new ConnectedInstances(others), quality, nowMillis);
    }

    /** Returns the ids of the connected instances. */
    public Set<String> instanceIds() {
        return fleet.cohorts().keySet();
    }

    /** Returns whether the selector matches a counter or a histogram. */
    public boolean countsEvents(Selector selector) {
        return store.anyMatch(selector, fleet, each -> !(each instanceof GaugeSeries));
    }

    /** Returns this query as of another time. */
    public SignalQuery at(long atMillis) {
        return new SignalQuery(store, fleet, quality, atMillis);
    }

    /** Returns the resolution of the store. */
    public Steps steps() {
        return steps;
    }

    /** Selects series once, for reading many steps of many instances. */
    public StepTotals totals(Selector selector) {
        return new StepTotals(store.select(selector, fleet), steps);
    }

    /** Like {@link #totals}, for splitting by route: only of the instances whose routes are being recorded. */
    public StepTotals routes(Selector selector) {
        return new StepTotals(store.selectRoutes(selector, fleet), steps);
    }

    /** Returns whether all routes of an instance are known from the step that ends at this time on. */
    public boolean hasRoutes(String instance, long firstEndMillis) {
        return store.hasRoutes(instance, steps.at(firstEndMillis) - 1);
    }

    /** Returns whether a report may be missing from the latest complete steps, so that the silence of an instance proves nothing. */
    public boolean mayLackReports(long windowMillis) {
        return store.refusedReportMillis() >= steps.windowEndMillis(nowMillis()) - windowMillis;
    }

    /** Returns why the routes of some instances are unknown, and what to do. */
    public String describeRouteLoss() {
        return store.describeRouteLoss();
    }

    /** Returns which series of the selectors were dropped on these instances since a time, and what to do. */
    public Optional<String> findLoss(List<Selector> selectors, Collection<String> instances, long sinceMillis) {
        return selectors.stream()
                .flatMap(each -> store.findLoss(each, instances, steps.at(sinceMillis)).stream())
                .findFirst();
    }

    /** Returns a reading that takes the lack of a series for an answer, or a missing one if such series were dropped in the window. */
    public Reading unlessDropped(Selector selector, long windowMillis, Reading reading) {
        return store.findLoss(selector, instanceIds(), last - steps.count(windowMillis) + 1)
                .map(loss -> Reading.missing(selector + ": " + loss, reading.coverage(), reading.instances()))
                .orElse(reading);
    }

    /** Returns the metrics that the application sends. */
    public SentMetrics sentMetrics() {
        return store.metricNames(nowMillis);
    }

    /** Returns the results of PromQL queries and alerts. */
    public ExternalResults external() {
        return store.external();
    }

    /** Returns the time of the evaluation. */
    public long nowMillis() {
        return nowMillis;
    }

    /** Returns the events or observations per second, in the part of the window that is still retained. */
    public Reading rate(Selector selector, long windowMillis) {
        return read(selector, eventWindow(selector, windowMillis), Window::rate);
    }

    /** Returns the number of events or observations in the window. */
    public Reading increase(Selector selector, long windowMillis) {
        return read(selector, eventWindow(selector, windowMillis), Window::total);
    }

    /** Returns how many log lines in the window have a template that contains a text. */
    public Reading countLogMessages(String text, long windowMillis) {
        Reading lines = increase(Selector.of("log_lines_total"), windowMillis);
        if (lines.isMissing()) return lines;
        Set<String> ids = store.findTemplates(text);
        double total = 0;
        for (Series series : store.selectConnected(Selector.of("log_template_total"), fleet)) {
            if (!ids.contains(series.id.labels().getOrDefault("id", ""))) continue;
            checkLimit();
            long first = Math.max(series.oldestRetainedStep(), last - steps.count(windowMillis) + 1);
            for (long step = first; step <= last; step++) total += zeroIfNone(series.value(step));
        }
        return unlessDropped(
                Selector.of("log_template_total"),
                windowMillis,
                Reading.of(total, lines.coverage(), lines.instances()));
    }

    /** Returns the average over series of gauge means or counter increases; for histograms, the mean observation. */
    public Reading avg(Selector selector, long windowMillis) {
        return read(selector, windowMillis, window -> {
            if (window.isDistribution()) return window.observedSum() / window.total();
            return Moments.mean(window.perSeries(window::natural));
        });
    }

    /** Returns the sum over series of gauge means or counter increases; for histograms, the sum of observations. */
    public Reading sum(Selector selector, long windowMillis) {
        return read(selector, windowMillis, window -> {
            if (window.isDistribution()) return window.observedSum();
            double sum = 0;
            for (double each : window.perSeries(window::natural)) sum += each;
            return sum;
        });
    }

    /** Returns the smallest value or observation of any instance. */
    public Reading min(Selector selector, long windowMillis) {
        return readBins(selector, windowMillis, window -> {
            if (window.isDistribution()) return window.merged().getMinValue();
            return DoubleStream.of(window.points(Series::least)).min().orElse(Double.NaN);
        });
    }

    /** Returns the largest value or observation of any instance. */
    public Reading max(Selector selector, long windowMillis) {
        return readBins(selector, windowMillis, window -> {
            if (window.isDistribution()) return window.merged().getMaxValue();
            return DoubleStream.of(window.points(Series::greatest)).max().orElse(Double.NaN);
        });
    }

    /** Returns the latest valid value, averaged over series. For counters, that is the increase in the last step. */
    public Reading last(Selector selector) {
        List<Series> alive = store.selectConnected(selector, fleet).stream()
                .filter(this::alive)
                .toList();
        int instances =
                (int) alive.stream().map(each -> each.id.instance()).distinct().count();
        int expected = Math.max(expected(selector).size(), instances);
        double coverage = expected == 0 ? 0 : (double) instances / expected;
        if (instances < quality.required(expected)) return tooFew(selector, instances, expected, coverage, last);
        double[] newest = alive.stream()
                .mapToDouble(each ->
                        each instanceof GaugeSeries gauge ? gauge.lastValue(last) : zeroIfNone(each.value(last)))
                .toArray();
        return Reading.of(Moments.mean(newest), coverage, instances);
    }

    /** Returns the standard deviation over all steps and instances. */
    public Reading stddev(Selector selector, long windowMillis) {
        return read(selector, windowMillis, window -> Moments.standardDeviation(window.points(Series::value)));
    }

    /** Returns the {@code q}-quantile: of the merged histograms, accurate to 1%, or else of the values of all steps. */
    public Reading quantile(double q, Selector selector, long windowMillis) {
        if (!(q >= 0 && q <= 1)) return Reading.missing("q: " + q + " (expected: 0..1)", 0, 0);
        return readBins(selector, windowMillis, window -> {
            if (!window.isDistribution()) return Moments.quantile(window.points(Series::value), q);
            DDSketch merged = window.merged();
            return merged.isEmpty() ? Double.NaN : merged.getValueAtQuantile(q);
        });
    }

    /** Returns the increase of {@code part} divided by that of {@code whole}; missing if the latter is zero. */
    public Reading ratio(Selector part, Selector whole, long windowMillis) {
        Reading below = increase(whole, windowMillis);
        if (below.isMissing()) return below;
        if (below.value() <= 0) return Reading.missing("there were no " + whole, below.coverage(), below.instances());
        // An instance that never failed may not have the series of failures.
        Window above = eventWindow(part, windowMillis);
        return unlessDropped(
                part, windowMillis, Reading.of(above.total() / below.value(), below.coverage(), below.instances()));
    }

    /** Returns the exponentially weighted mean of gauge values or counter increases. */
    public Reading ewma(Selector selector, long halfLifeMillis) {
        return read(selector, (long) (halfLifeMillis * EWMA_HALF_LIVES), window -> {
            double sum = 0;
            double weights = 0;
            for (Series series : window.used) {
                for (long step = window.first; step <= last; step++) {
                    double value = series.value(step);
                    if (Double.isNaN(value)) continue;
                    double halvings = (double) ((last - step) * steps.millis()) / halfLifeMillis;
                    double weight = StrictMath.pow(0.5, halvings);
                    sum += weight * value;
                    weights += weight;
                }
            }
            return sum / weights;
        });
    }

    /** Returns the usual value at this time of day. */
    public Reading baseline(Selector selector) {
        SeasonalBaseline usual = seasonal(selector);
        if (usual.days() == 0) return Reading.missing("no earlier day to compare with", 0, 0);
        return Reading.of(usual.median(), (double) usual.days() / SeasonalBaseline.DAYS, fleet.size());
    }

    /** Returns how unusual the value or rate is for this time of day, in robust standard deviations. */
    public Reading zscore(Selector selector, long windowMillis) {
        boolean events = store.select(selector, fleet).stream().anyMatch(CounterSeries.class::isInstance);
        Reading now = events ? rate(selector, windowMillis) : avg(selector, windowMillis);
        if (now.isMissing()) return now;
        SeasonalBaseline usual = seasonal(selector);
        if (usual.days() < 2) return Reading.missing("fewer than two earlier days to compare with", now.coverage(), 0);
        return Reading.of(usual.score(now.value()), now.coverage(), now.instances());
    }

    /**
     * Returns how much the canaries changed compared with the baseline group, such as 0.1 for 10% more. Each instance
     * is compared with its own earlier value (difference in differences of logarithms).
     *
     * @param changedAtMillis when the change was made; {@link Long#MIN_VALUE} if there is none
     */
    public Reading deltaAfterChange(Selector selector, long windowMillis, long changedAtMillis) {
        if (changedAtMillis == Long.MIN_VALUE) return Reading.missing("no change to compare with", 0, 0);
        double canary = 0;
        double baseline = 0;
        int canaries = 0;
        int baselines = 0;
        for (Map.Entry<String, ComparisonSide> each : fleet.cohorts().entrySet()) {
            if (each.getValue() == ComparisonSide.OTHER) continue;
            Reading after = onInstance(each.getKey()).avg(selector, windowMillis);
            // Evaluates one step later, because windows lag behind the query time.
            Reading before = onInstance(each.getKey())
                    .at(steps.evaluationMillis(changedAtMillis))
                    .avg(selector, windowMillis);
            if (after.isMissing() || before.isMissing() || after.value() <= 0 || before.value() <= 0) continue;
            double change = StrictMath.log(after.value()) - StrictMath.log(before.value());
            if (each.getValue() == ComparisonSide.CANARY) {
                canary += change;
                canaries++;
            } else {
                baseline += change;
                baselines++;
            }
        }
        int known = canaries + baselines;
        if (canaries == 0 || baselines == 0) return Reading.missing("no data from one of the groups", 0, known);
        return Reading.of(StrictMath.expm1(canary / canaries - baseline / baselines), 1, known);
    }

    private SeasonalBaseline seasonal(Selector selector) {
        long tenMinutes = steps.tenMinutesOf(last);
        long perDay = 144;
        double[] before = new double[SeasonalBaseline.DAYS];
        List<Series> selected = store.select(selector, fleet);
        for (int day = 1; day <= before.length; day++) {
            double sum = 0;
            int known = 0;
            boolean events = false;
            for (Series series : selected) {
                double value = series.tenMinutes(tenMinutes - day * perDay);
                if (Double.isNaN(value)) continue;
                events |= series instanceof CounterSeries;
                sum += value;
                known++;
            }
            before[day - 1] = known == 0 ? Double.NaN : events ? sum / 600 : sum / known;
        }
        return SeasonalBaseline.of(Math.floorDiv(tenMinutes, perDay), before);
    }

    /** Returns the number of series that currently have a value. Missing only if series were dropped. */
    public Reading count(Selector selector) {
        long alive = store.select(selector, fleet).stream().filter(this::alive).count();
        return unlessDropped(selector, steps.millis(), Reading.of((double) alive, 1, (int) alive));
    }

    /** Returns the number of connected instances that currently have a value. Missing only if series were dropped. */
    public Reading instances(Selector selector) {
        long alive = store.select(selector, fleet).stream()
                .filter(this::alive)
                .map(series -> series.id.instance())
                .distinct()
                .count();
        return unlessDropped(selector, steps.millis(), Reading.of((double) alive, 1, (int) alive));
    }

    /** Returns the observed share of the window, averaged over the instances that should report. Never missing. */
    public Reading coverage(Selector selector, long windowMillis) {
        Window window = new Window(selector, windowMillis, Use.VALUES);
        return Reading.of(window.coverage, window.coverage, window.instances);
    }

    /** Returns whether the window has no samples at all. */
    public boolean absent(Selector selector, long windowMillis) {
        long first = last - steps.count(windowMillis) + 1;
        for (Series series : store.select(selector, fleet))
            if (series.countObservedSteps(first, last) > 0) return false;
        return true;
    }

    private boolean alive(Series series) {
        if (!connected(series) || series.endedBy(last)) return false;
        for (long step = last; step > last - series.validSteps(); step--) if (series.observed(step)) return true;
        return false;
    }

    private boolean connected(Series series) {
        return fleet.size() == 0 || fleet.contains(series.id.instance());
    }

    private Reading read(Selector selector, long windowMillis, ToDoubleFunction<Window> value) {
        return read(selector, new Window(selector, windowMillis, Use.VALUES), value);
    }

    private Reading readBins(Selector selector, long windowMillis, ToDoubleFunction<Window> value) {
        return read(selector, new Window(selector, windowMillis, Use.BINS), value);
    }

    /**
     * Returns a window in which a reporting instance without the series counts as 0. This needs evidence that the selector is
     * right: some instance has such a series, or the server itself derives the metric from logs.
     */
    private Window eventWindow(Selector selector, long windowMillis) {
        boolean exists = LOG_METRICS.contains(selector.metric()) || countsEvents(selector);
        return new Window(selector, windowMillis, exists ? Use.EVENTS : Use.VALUES);
    }

    private Reading read(Selector selector, Window window, ToDoubleFunction<Window> value) {
        if (window.instances < quality.required(window.expected))
            return tooFew(selector, window.instances, window.expected, window.coverage, window.first);
        return Reading.of(value.applyAsDouble(window), window.coverage, window.instances);
    }

    private Reading tooFew(Selector selector, int instances, int expected, double coverage, long first) {
        String why = selector + ": data from " + instances + " of " + expected + " instances (expected: >= "
                + quality.required(expected) + ")" + MissingDataReason.reason(store, selector, fleet, first, nowMillis);
        return Reading.missing(why, coverage, instances);
    }

    /** Returns the connected instances that the selector does not exclude by id or cohort. */
    private List<String> expected(Selector selector) {
        boolean excludes = selector.matchers().stream().anyMatch(Selector.Matcher::isOfInstance);
        return fleet.cohorts().keySet().stream()
                .filter(id -> {
                    if (excludes) checkLimit();
                    return selector.acceptsInstance(id, fleet.cohort(id));
                })
                .toList();
    }

    private static double zeroIfNone(double value) {
        return Double.isNaN(value) ? 0 : value;
    }

    private interface StepValue {
        double value(Series series, long step);
    }

    /** What a window is read for. */
    private enum Use {
        VALUES,
        /** An instance without the series counts as 0. */
        EVENTS,
        /** Histograms may retain their bins for a shorter time than their counts. */
        BINS
    }

    /** The series of a selector that have enough data in a window. */
    private final class Window {
        final long first;
        final List<Series> used = new ArrayList<>();
        final int instances;
        final int expected;
        final double coverage;

        Window(Selector selector, long windowMillis, Use use) {
            first = last - steps.count(windowMillis) + 1;
            SortedMap<String, Double> covered = new TreeMap<>();
            List<Series> selected = store.selectConnected(selector, fleet);
            for (Series series : selected) {
                long usableFrom = use == Use.BINS && series instanceof DistributionSeries histogram
                        ? histogram.oldestStepWithBins(isLong())
                        : first;
                covered.merge(series.id.instance(), series.coverage(first, last, usableFrom), Math::max);
            }
            covered.replaceAll((instance, share) -> store.isIncomplete(selector, instance, first) ? 0 : share);
            List<String> candidates = expected(selector);
            for (String instance : candidates)
                if (use == Use.EVENTS
                        && covered.getOrDefault(instance, 0.0) < quality.coverageMin()
                        && store.beganWithoutSeries(selector, selected, instance, first, last))
                    covered.put(instance, 1.0);
            for (Series series : selected) {
                Double share = covered.get(series.id.instance());
                if (share != null && share >= quality.coverageMin() - 1e-9) used.add(series);
            }
            expected = Math.max(candidates.size(), covered.size());
            int enough = 0;
            double sum = 0;
            for (double share : covered.values()) {
                if (share >= quality.coverageMin() - 1e-9) enough++;
                sum += share;
            }
            instances = enough;
            coverage = expected == 0 ? 0 : sum / expected;
        }

        boolean isDistribution() {
            return !used.isEmpty() && used.get(0) instanceof DistributionSeries;
        }

        double total() {
            double total = 0;
            for (Series series : used)
                for (long step = first; step <= last; step++) total += zeroIfNone(series.value(step));
            return total;
        }

        double rate() {
            long count = last - first + 1;
            Map<String, Long> spans = betweenReports ? measureSpans() : Map.of();
            double total = 0;
            for (Series series : used) {
                long from = Math.max(first, series.oldestRetainedStep());
                long span = spans.getOrDefault(series.id.instance(), (last - from + 1) * steps.millis());
                double scale = (double) (count * steps.millis()) / Math.max(1, span);
                for (long step = from; step <= last; step++) total += scale * zeroIfNone(series.value(step));
            }
            return total / (count * (steps.millis() / 1000.0));
        }

        /** Returns the time from each instance's last report before the window to its last one in it, where both are known. */
        private Map<String, Long> measureSpans() {
            Map<String, Long> starts = new TreeMap<>();
            Map<String, Long> spans = new TreeMap<>();
            for (Series series : used) {
                long start = series.findLastSampleMillis(first - REPORT_GAP_STEPS_MAX, first - 1);
                if (start > 0) starts.merge(series.id.instance(), start, Math::max);
            }
            for (Series series : used) {
                Long start = starts.get(series.id.instance());
                long end = series.findLastSampleMillis(first, last);
                if (start != null && end > 0) spans.merge(series.id.instance(), end - start, Math::max);
            }
            return spans;
        }

        /** Returns the mean of a gauge, or else the increase in the window. */
        double natural(Series series) {
            double sum = 0;
            int known = 0;
            for (long step = first; step <= last; step++) {
                double value = series.value(step);
                if (Double.isNaN(value)) continue;
                sum += value;
                known++;
            }
            return series instanceof GaugeSeries ? sum / known : sum;
        }

        double[] perSeries(ToDoubleFunction<Series> value) {
            return used.stream()
                    .mapToDouble(value)
                    .filter(each -> !Double.isNaN(each))
                    .toArray();
        }

        double[] points(StepValue of) {
            DoubleStream.Builder points = DoubleStream.builder();
            for (Series series : used) {
                for (long step = first; step <= last; step++) {
                    double value = of.value(series, step);
                    if (!Double.isNaN(value)) points.add(value);
                }
            }
            return points.build().toArray();
        }

        /** Returns the sum of the observations, which is exact if the sender reports it. */
        double observedSum() {
            return DoubleStream.of(points(Series::sum)).sum();
        }

        /** Long windows are merged from the bins of minutes, because those of single steps are retained only for an hour. */
        private boolean isLong() {
            return last - first + 1 >= Steps.SKETCH_STEPS;
        }

        DDSketch merged() {
            DDSketch merged = Bins.createSketch();
            for (Series series : used)
                if (series instanceof DistributionSeries histogram) histogram.addBinsTo(merged, first, last, isLong());
            return merged;
        }
    }
}
