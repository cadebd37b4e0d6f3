package dev.attune.signals.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.attune.model.signal.RouteLabels;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The totals of requests answer as their routes would, and what is dropped is missing instead of zero. */
class RouteEvictionTest {
    private static final String REQUESTS = "http_server_requests_seconds";
    private static final long START = 1_700_000_400_000L;
    private static final long STEP = 10_000;
    private static final long WINDOW = 4 * STEP;
    private static final int ROUTES = 5;
    private static final List<String> INSTANCES = List.of("a", "b", "c");
    private static final Selector ONE_ROUTE = Selector.parse(REQUESTS + "{uri='/r1'}");
    private static final RequestShape SHAPE = new RequestShape(
            new RequestMetric(REQUESTS, "status", "uri"),
            Selector.of(REQUESTS).without("uri", RouteLabels.PROBES),
            labels -> List.of());
    private static final Selector POOL = Selector.of("pool_active");

    private final SignalStore store = new SignalStore("prod/orders", SignalLimits.DEFAULT);
    private int step;

    private enum Sender {
        STARTER,
        CUMULATIVE_HISTOGRAM,
        WITHOUT_BUCKETS
    }

    RouteEvictionTest() {
        store.want(List.of(POOL, Selector.of("heap")), List.of());
        store.nameRequests(null, List.of(SHAPE));
    }

    @ParameterizedTest
    @EnumSource
    void droppedRoutes_leaveTheAnswersOfTotalsUnchanged(Sender sender) {
        report(sender, 8);
        assertTotals(sender);
        assertThat(store.seriesCount()).isEqualTo(3 * (2 + (ROUTES + 2) * (sender == Sender.WITHOUT_BUCKETS ? 2 : 1)));

        evictUpTo(Eviction.LAST_ROUTES);
        assertThat(store.seriesCount()).isEqualTo(3 * 2);
        assertTotals(sender);
        report(sender, 8);
        assertTotals(sender);
        assertThat(store.listDroppedMetrics(START)).isEmpty();
    }

    private void assertTotals(Sender sender) {
        assertThat(increase("_count")).isEqualTo(3 * 4 * (10 * ROUTES + 2 + 1));
        assertThat(increase("_count{status=~'5..'}")).isEqualTo(3 * 4 * 2);
        assertThat(increase("_count{status='404'}")).isNaN();
        assertThat(increase("_sum{status='200'}")).isCloseTo(3 * 4 * (10 * ROUTES + 1) * 0.13, within(1e-3));
        Selector own = SHAPE.counted();
        assertThat(query().increase(new Selector(REQUESTS + "_count", own.matchers()), WINDOW)
                        .value())
                .isEqualTo(3 * 4 * (10 * ROUTES + 2));
        if (sender == Sender.WITHOUT_BUCKETS) return;
        assertThat(query().avg(Selector.of(REQUESTS), WINDOW).value()).isCloseTo(0.13, within(1e-5));
        assertThat(query().quantile(0.9, Selector.of(REQUESTS), WINDOW).value()).isCloseTo(0.1, within(0.001));
    }

    @Test
    void queryOfADroppedRoute_isMissingAndSaysWhy() {
        report(Sender.STARTER, 8);
        evictUpTo(Eviction.LAST_ROUTES);
        report(Sender.STARTER, 8);

        for (String labels : List.of("{uri='/r1'}", "{uri!='/r1'}", "{method='GET'}"))
            assertThat(query().increase(Selector.parse(REQUESTS + labels), WINDOW)
                            .missing())
                    .contains("series of single routes were dropped for prod/orders", "ATTUNE_HEAP");
    }

    @Test
    void routeAndGaugeThatAPolicyReads_outlastAllOthers() {
        store.need(List.of(ONE_ROUTE, POOL));
        report(Sender.STARTER, 8);
        evictUpTo(Eviction.HISTORY_OF_NEEDED);

        assertThat(query().increase(ONE_ROUTE, WINDOW).value()).isEqualTo(3 * 4 * 12);
        assertThat(query().avg(POOL, WINDOW).value()).isEqualTo(2);
        assertThat(query().avg(Selector.of("heap"), WINDOW).missing()).contains("series of heap were dropped");
        assertThat(store.listDroppedMetrics(START)).containsExactly("heap");
    }

    @Test
    void seriesOfAPolicyThatAreDropped_areNeitherZeroNorAbsent() {
        store.need(List.of(ONE_ROUTE, POOL));
        report(Sender.STARTER, 8);
        evictUpTo(Eviction.NEEDED_SERIES);

        assertTotals(Sender.STARTER);
        assertThat(List.of(
                        query().avg(POOL, WINDOW),
                        query().count(POOL),
                        query().increase(ONE_ROUTE, WINDOW),
                        query().ratio(ONE_ROUTE, Selector.of(REQUESTS), WINDOW)))
                .allSatisfy(each -> assertThat(each.missing()).contains("were dropped for prod/orders", "ATTUNE_HEAP"));
        report(Sender.STARTER, 8);
        assertThat(query().avg(POOL, WINDOW).value()).isEqualTo(2);
    }

    @Test
    void comparedInstances_getTheirRoutesBack() {
        report(Sender.CUMULATIVE_HISTOGRAM, 8);
        evictUpTo(Eviction.LAST_ROUTES);

        store.compare(Map.of("a", ComparisonSide.CANARY, "b", ComparisonSide.BASELINE));
        long firstEnd = START + (step + 1) * STEP;
        report(Sender.CUMULATIVE_HISTOGRAM, 2);
        evictUpTo(Eviction.OLD_HISTORY_OF_NEEDED);

        assertThat(INSTANCES).filteredOn(id -> query().hasRoutes(id, firstEnd)).containsExactly("a", "b");
        assertThat(query().routes(ONE_ROUTE).count("a", firstEnd)).isEqualTo(12);
        assertTotals(Sender.CUMULATIVE_HISTOGRAM);
    }

    @Test
    void quantileBeyondTheRetainedBins_isMissingWhileTheMeanIsKnown() {
        report(Sender.STARTER, 40);
        evictUpTo(Eviction.BINS_OF_OTHERS);

        assertThat(query().quantile(0.5, Selector.of(REQUESTS), 30 * STEP).isMissing())
                .isTrue();
        assertThat(query().avg(Selector.of(REQUESTS), 30 * STEP).value()).isCloseTo(0.13, within(1e-5));
    }

    @Test
    void bins_keepNegativeValuesZeroAndFractions() {
        byte[] bins = Bins.merge(
                Bins.pack(new double[] {5, -2, 0}, new double[] {0.5, 3, 1}),
                Bins.pack(new double[] {5, 1e-6}, new double[] {1e16, 0}));
        var sketch = Bins.createSketch();
        Bins.addTo(sketch, bins);

        assertThat(sketch.getMinValue()).isCloseTo(-2, within(0.02));
        assertThat(sketch.getMaxValue()).isCloseTo(5, within(0.05));
        assertThat(Bins.sum(Bins.pack(new double[] {-2, 0, 4}, new double[] {1.5, 7, 2})))
                .isCloseTo(5, within(0.11));
    }

    private void evictUpTo(Eviction last) {
        for (Eviction each : Eviction.values()) if (each.compareTo(last) <= 0) store.shrinkTo(0, each, now());
    }

    private void report(Sender sender, int steps) {
        for (int end = step + steps; step < end; step++) {
            for (String id : INSTANCES) {
                IntStream.range(0, ROUTES).forEach(route -> respond(sender, id, "/r" + route, "200", 10));
                respond(sender, id, "/r1", "500", 2);
                respond(sender, id, "/actuator/health", "200", 1);
                for (String gauge : List.of("pool_active", "heap"))
                    offer(new Sample.Gauge(SeriesId.of(gauge, id), now(), 2));
            }
        }
    }

    /** Each request takes 130 ms, in a bucket of 100 ms. */
    private void respond(Sender sender, String instance, String uri, String status, int count) {
        SeriesId id = SeriesId.of(REQUESTS, instance, Map.of("uri", uri, "status", status, "method", "GET"));
        double total = (double) count * (step + 1);
        boolean cumulative = sender == Sender.CUMULATIVE_HISTOGRAM;
        if (sender != Sender.WITHOUT_BUCKETS)
            offer(new Sample.Distribution(
                    id, now(), new double[] {0.1, 1}, new double[] {cumulative ? total : count, 0}, cumulative));
        offer(new Sample.Total(id.withMetric(REQUESTS + "_count"), now(), total));
        offer(new Sample.Total(id.withMetric(REQUESTS + "_sum"), now(), 0.13 * total));
    }

    private void offer(Sample sample) {
        assertThat(store.offer("prod/orders", sample, now())).isEqualTo(SampleOutcome.KEPT);
    }

    private double increase(String suffix) {
        return query().increase(Selector.parse(REQUESTS + suffix), WINDOW).value();
    }

    private SignalQuery query() {
        return new SignalQuery(store, ConnectedInstances.of(INSTANCES), Quality.DEFAULT, now());
    }

    private long now() {
        return START + step * STEP;
    }
}
