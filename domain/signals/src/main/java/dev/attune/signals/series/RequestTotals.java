package dev.attune.signals.series;

import dev.attune.signals.series.RequestSender.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Adds each request sample to the totals of its instance, and to a series of its own while the instance's routes are recorded. An instance
 * has all of its routes or none, apart from those that a policy or a guard selects. Not thread-safe.
 */
final class RequestTotals {
    private static final int SOURCES_MAX = 20_000;
    private static final long SOURCE_SILENT_MILLIS = 600_000;

    /** So many instances of each side of a comparison get their routes recorded. */
    private static final int COMPARED_MAX = 10;

    private static final int RESUME_AFTER_STEPS = 90;
    private static final int ROUTE_BYTES = 2_000;

    final SeriesIndex totals = new SeriesIndex();

    private final StoredSeries stored;
    private final Steps steps;
    private final Map<String, RequestSender> senders = new TreeMap<>();
    private Map<String, List<RequestShape>> shapes = Map.of();
    private Map<String, ComparisonSide> sides = Map.of();
    private Increments latest = new Increments.Plain();
    private long senderBytes;
    RequestListener listener = RequestListener.NONE;

    RequestTotals(StoredSeries stored, Steps steps) {
        this.stored = stored;
        this.steps = steps;
    }

    void setShapes(List<RequestShape> all) {
        shapes =
                all.stream().collect(Collectors.groupingBy(each -> each.metric().name()));
    }

    private List<RequestShape> listShapes(String metric) {
        List<RequestShape> own = shapes.get(metric);
        return own != null ? own : shapes.getOrDefault(DistributionSeries.nameHistogram(metric), List.of());
    }

    boolean isRequestMetric(String metric) {
        return !listShapes(metric).isEmpty();
    }

    /** Returns whether the totals give the selector the same counts and durations as the routes. */
    boolean canAnswer(Selector selector) {
        for (RequestShape shape : listShapes(selector.metric()))
            if (selector.matchers().stream().allMatch(shape::appliesToTotals)) return true;
        return false;
    }

    /** Returns whether the selector is one of the default guards, which read many instances and steps. */
    boolean isOfGuards(Selector selector) {
        for (RequestShape shape : listShapes(selector.metric()))
            if (selector.matchers().contains(shape.counted().matchers().get(0))) return true;
        return false;
    }

    /** Returns whether guards read the routes of an instance. During a comparison, they read only its sample. */
    boolean isSampled(RequestSender sender) {
        return sender.recordsRoutes() && (sender.compared || sides.isEmpty());
    }

    /** Returns the shape of a sample that counts or times requests; null for any other. */
    @Nullable RequestShape findShape(Sample sample) {
        SeriesId id = sample.series();
        if (sample instanceof Sample.Gauge
                || shapes.containsKey(id.metric()) != (sample instanceof Sample.Distribution)) return null;
        List<RequestShape> all = listShapes(id.metric());
        RequestShape best = null;
        int bestFit = -1;
        for (RequestShape shape : all) {
            int fit = (id.labels().containsKey(shape.metric().statusLabel()) ? 2 : 0)
                    + (id.labels().containsKey(shape.metric().routeLabel()) ? 1 : 0);
            if (fit <= bestFit) continue;
            best = shape;
            bestFit = fit;
        }
        return best;
    }

    SampleOutcome accept(Sample sample, RequestShape shape, long nowMillis) {
        SeriesId id = sample.series();
        RequestSender sender = senders.get(id.instance());
        if (sender == null) {
            if (!stored.hasRoom(stored.room.growth())) return refuse(id, SampleOutcome.MEMORY_BUDGET, nowMillis);
            sender = addSender(id.instance(), nowMillis);
        }
        sender.heardStep = Math.max(sender.heardStep, steps.at(sample.atMillis()));
        boolean isHistogram = sample instanceof Sample.Distribution;
        long fingerprint = RequestSender.fingerprint(shape.metric().name(), id.labels());
        Source source = sender.find(fingerprint);
        if (source != null && !isHistogram) return acceptCounterOfHistogram(sample, shape, source);
        if (!isHistogram) {
            fingerprint = RequestSender.fingerprint(id.metric(), id.labels());
            source = sender.find(fingerprint);
        }
        if (sample.endsSeries()) {
            if (source != null && source.route != null) source.route.end(steps.at(sample.atMillis()));
            return SampleOutcome.KEPT;
        }
        boolean isKnown = source != null;
        if (source == null) {
            if (sender.countSources() >= SOURCES_MAX) return refuse(id, SampleOutcome.SERIES_BUDGET, nowMillis);
            if (!stored.hasRoom(stored.room.growth())) return refuse(id, SampleOutcome.MEMORY_BUDGET, nowMillis);
            source = sender.add(fingerprint);
            senderBytes += source.bytes();
        }
        if (!source.isNew(sample)) return SampleOutcome.DUPLICATE;
        if (source.total == null || source.total.removed) source.total = findTotal(sample, shape);
        if (source.total == null || (isHistogram && !stored.hasRoom(stored.room.growth())))
            return refuse(id, SampleOutcome.MEMORY_BUDGET, nowMillis);
        if (source.route == null || source.route.removed) source.route = findRoute(sample, sender, isKnown, nowMillis);
        // The first total of a series has no increase. But if its instance has reported before, the series is new, and
        // all of it is.
        add(sample, shape, source, !isKnown && sender.firstStep < sender.heardStep - 1);
        return SampleOutcome.KEPT;
    }

    private SampleOutcome refuse(SeriesId id, SampleOutcome cause, long nowMillis) {
        stored.dropped.record(id, DroppedSeries.Reader.TOTALS, cause, steps.at(nowMillis));
        listener.noteLoss();
        return cause;
    }

    private RequestSender addSender(String instance, long nowMillis) {
        RequestSender sender = new RequestSender(instance.intern());
        sender.firstStep = steps.at(nowMillis);
        senders.put(sender.instance, sender);
        senderBytes += sender.bytes();
        if (!stored.hasRoom(stored.room.routes()) || !stored.hasRoomForRoutes(1, nowMillis))
            sender.stopRoutes(steps.at(nowMillis));
        if (sides.containsKey(instance)) chooseCompared();
        return sender;
    }

    /** The histogram has the count already, and an estimate of the sum. */
    private SampleOutcome acceptCounterOfHistogram(Sample sample, RequestShape shape, Source source) {
        if (sample.endsSeries() || sample.series().metric().endsWith(DistributionSeries.COUNT))
            return SampleOutcome.KEPT;
        if (!source.isNew(sample)) return SampleOutcome.DUPLICATE;
        double sum = source.readSum(sample, steps);
        publish(sample, shape, source, 0, sum);
        update(source, series -> {
            if (series instanceof DistributionSeries each) each.addSum(each.stepOfReport(sample.atMillis()), sum);
        });
        return SampleOutcome.KEPT;
    }

    private void add(Sample sample, RequestShape shape, Source source, boolean isNewSeries) {
        if (sample instanceof Sample.Distribution histogram) {
            senderBytes -= source.bytes();
            Increments.Observations added = source.readHistogram(histogram, steps);
            if (added != null) publish(sample, shape, source, added.count(), added.sum());
            else if (isNewSeries) publishWhole(histogram, shape, source);
            source.shareValues(latest);
            latest = source;
            senderBytes += source.bytes();
            update(source, series -> {
                if (series instanceof DistributionSeries each)
                    each.addObservations(each.open(sample.atMillis()), added);
            });
        } else {
            double increase = source.readCounter(sample);
            double gained = isNewSeries && sample instanceof Sample.Total first ? first.value() : increase;
            boolean isCount = sample.series().metric().endsWith(DistributionSeries.COUNT);
            publish(sample, shape, source, isCount ? gained : 0, isCount ? 0 : gained);
            update(source, series -> {
                if (series instanceof CounterSeries each) each.addIncrease(each.open(sample.atMillis()), increase);
            });
        }
    }

    private void publishWhole(Sample.Distribution histogram, RequestShape shape, Source source) {
        double[] counts = histogram.counts();
        publish(
                histogram,
                shape,
                source,
                DoubleStream.of(counts).sum(),
                Bins.sum(Bins.pack(histogram.values(), counts)));
    }

    private void publish(Sample sample, RequestShape shape, Source source, double requests, double seconds) {
        // Only the total of probes has a route.
        boolean isProbe = source.total == null
                || source.total.id.labels().containsKey(shape.metric().routeLabel());
        if (!isProbe && !Double.isNaN(requests + seconds))
            listener.count(shape.metric(), sample.series(), requests, seconds);
    }

    private void update(Source source, Consumer<Series> change) {
        Series total = source.total;
        Series route = source.route;
        if (total != null && !total.removed) totals.update(total, () -> change.accept(total));
        if (route != null && !route.removed) stored.index.update(route, () -> change.accept(route));
    }

    private @Nullable Series findTotal(Sample sample, RequestShape shape) {
        SeriesId sent = sample.series();
        SeriesId id = new SeriesId(sent.metric(), sent.instance(), shape.reduce(sent.labels()));
        Series total = totals.find(id);
        if (total != null || !stored.hasRoom(stored.room.growth())) return total;
        total = stored.create(id, sample, Series.Role.TOTAL);
        totals.add(total);
        return total;
    }

    private @Nullable Series findRoute(Sample sample, RequestSender sender, boolean existed, long nowMillis) {
        SeriesId id = sample.series();
        boolean isNeeded = stored.needs(id, sample instanceof Sample.Distribution, Series.Role.ROUTE);
        Series route = isNeeded || sender.recordsRoutes() ? stored.index.find(id) : null;
        if (route != null) return route;
        if (sender.recordsRoutes() && !hasRoomForRoute(sender, nowMillis)) dropRoutes(sender, steps.at(nowMillis));
        if (!sender.recordsRoutes() && !(isNeeded && stored.hasRoom(stored.room.growth()))) {
            stored.catalog.noteUnlisted(id.metric(), sample.atMillis());
            if (isNeeded)
                stored.dropped.record(
                        id, DroppedSeries.Reader.POLICIES_AND_GUARDS, SampleOutcome.MEMORY_BUDGET, steps.at(nowMillis));
            return null;
        }
        route = stored.create(id, sample, Series.Role.ROUTE);
        route.existedUnstored = existed;
        stored.index.add(route);
        return route;
    }

    private boolean hasRoomForRoute(RequestSender sender, long nowMillis) {
        return sender.compared
                ? stored.hasRoom(stored.room.growth())
                : stored.hasRoom(stored.room.kept()) && stored.hasRoomForRoutes(1, nowMillis);
    }

    /** Drops the routes of an instance, except those that a policy or a guard selects. */
    void dropRoutes(RequestSender sender, long step) {
        sender.stopRoutes(step);
        for (Series each : stored.index.listOf(sender.instance))
            if (each.role == Series.Role.ROUTE && !each.needed) stored.index.remove(each);
    }

    /** Records the routes of some instances of each side, for as long as the comparison lasts. */
    void compare(Map<String, ComparisonSide> newSides) {
        if (sides.equals(newSides)) return;
        sides = new LinkedHashMap<>(newSides);
        chooseCompared();
    }

    private void chooseCompared() {
        List<RequestSender> preferred = new ArrayList<>(senders.values());
        preferred.sort(Comparator.comparing((RequestSender each) -> !each.compared)
                .thenComparing(each -> !each.recordsRoutes())
                .thenComparingLong(each -> -each.heardStep));
        Map<ComparisonSide, Integer> counts = new EnumMap<>(ComparisonSide.class);
        for (RequestSender each : preferred) {
            ComparisonSide side = sides.get(each.instance);
            each.compared = side != null && counts.merge(side, 1, Integer::sum) <= COMPARED_MAX;
            if (each.compared) each.resumeRoutes();
        }
    }

    /** Records the routes of one more instance if there is plenty of room. */
    void resumeRoutes(long nowMillis) {
        long step = steps.at(nowMillis);
        senders.values().stream()
                .filter(each -> !each.recordsRoutes()
                        && each.heardStep >= step - 1
                        && each.routesStoppedStep < step - RESUME_AFTER_STEPS)
                .findFirst()
                .filter(each -> stored.hasRoom(stored.room.routes() - (long) ROUTE_BYTES * each.countSources())
                        && stored.hasRoomForRoutes(2 * each.countSources(), nowMillis))
                .ifPresent(RequestSender::resumeRoutes);
    }

    /** Returns null for an instance that has sent no requests. */
    @Nullable RequestSender findSender(String instance) {
        return senders.get(instance);
    }

    List<RequestSender> listSenders() {
        return new ArrayList<>(senders.values());
    }

    /** Removes the totals of an instance. The caller removes its other series. */
    void forget(String instance) {
        totals.listOf(instance).forEach(totals::remove);
        RequestSender sender = senders.remove(instance);
        if (sender != null) senderBytes -= sender.bytes();
    }

    void measure(long nowMillis) {
        senderBytes = 0;
        for (RequestSender each : senders.values()) {
            each.expire(nowMillis - SOURCE_SILENT_MILLIS);
            senderBytes += each.bytes();
        }
    }

    long bytes() {
        return totals.bytes() + senderBytes;
    }
}
