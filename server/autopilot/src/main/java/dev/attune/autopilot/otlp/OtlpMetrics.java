package dev.attune.autopilot.otlp;

import dev.attune.autopilot.signals.SignalBatch;
import dev.attune.model.signal.Measurement;
import dev.attune.model.signal.MetricNames;
import dev.attune.signals.series.Sample;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts OTLP metrics to measurements. Gauges and non-monotonic sums become gauges, and other sums become counters or
 * increases. Explicit and exponential histograms are represented by their bucket midpoints. Summaries become one gauge
 * per quantile.
 */
final class OtlpMetrics {
    private static final int NAME_AND_UNIT_MAX = 4_096;

    private static final double ENDED = Double.longBitsToDouble(Sample.STALE_MARKER);
    private static final int NO_RECORDED_VALUE = 1;

    private final ParsedExport received;
    private final ExportMemory memory;
    private final List<Measurement> measurements = new ArrayList<>();

    private OtlpMetrics(ParsedExport received, ExportMemory memory) {
        this.memory = memory;
        this.received = received;
    }

    static ParsedExport read(ExportMetricsServiceRequest request, OtlpResourceMapper senders, ExportMemory memory) {
        ParsedExport received = new ParsedExport();
        for (ResourceMetrics each : request.getResourceMetricsList()) {
            OtlpMetrics reader = new OtlpMetrics(received, memory);
            int points = 0;
            for (ScopeMetrics scope : each.getScopeMetricsList())
                for (Metric metric : scope.getMetricsList()) {
                    reader.metric(metric);
                    points += points(metric);
                }
            received.points(points);
            senders.of(each.getResource(), points, received)
                    .ifPresent(source -> received.batches.add(new SignalBatch(source, reader.measurements, List.of())));
        }
        return received;
    }

    private static int points(Metric metric) {
        return metric.getGauge().getDataPointsCount()
                + metric.getSum().getDataPointsCount()
                + metric.getHistogram().getDataPointsCount()
                + metric.getExponentialHistogram().getDataPointsCount()
                + metric.getSummary().getDataPointsCount();
    }

    private void metric(Metric metric) {
        if (metric.getName().isEmpty()) {
            received.refuse(1, "a metric without a name");
            return;
        }
        if (metric.getName().length() + metric.getUnit().length() > NAME_AND_UNIT_MAX) {
            received.refuse(1, "a metric whose name and unit exceed " + NAME_AND_UNIT_MAX + " characters");
            return;
        }
        switch (metric.getDataCase()) {
            case GAUGE -> {
                Names names = Names.of(metric, OtlpNames.Kind.GAUGE);
                for (NumberDataPoint point : metric.getGauge().getDataPointsList())
                    add(names, point.getAttributesList(), point.getTimeUnixNano(), Measurement.Gauge.of(number(point)));
            }
            case SUM -> sum(metric);
            case HISTOGRAM -> histogram(metric);
            case EXPONENTIAL_HISTOGRAM -> exponential(metric);
            case SUMMARY -> {
                Names names = Names.of(metric, OtlpNames.Kind.OTHER);
                metric.getSummary().getDataPointsList().forEach(point -> summary(names, point));
            }
            default -> received.refuse(1, metric.getName() + ": no data of a known kind");
        }
    }

    private void sum(Metric metric) {
        boolean grows = metric.getSum().getIsMonotonic();
        AggregationTemporality temporality = metric.getSum().getAggregationTemporality();
        boolean delta = temporality == AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA;
        int points = metric.getSum().getDataPointsCount();
        if (delta && !grows) {
            received.refuse(points, metric.getName() + ": changes of a level (expected: cumulative temporality)");
            return;
        }
        if (!known(metric, temporality, points)) return;
        Names names = Names.of(metric, grows ? OtlpNames.Kind.COUNTER : OtlpNames.Kind.OTHER);
        for (NumberDataPoint point : metric.getSum().getDataPointsList()) {
            double number = number(point);
            Measurement.Value value = !grows
                    ? Measurement.Gauge.of(number)
                    : delta ? new Measurement.Increase(number) : Measurement.Counter.of(number);
            add(names, point.getAttributesList(), point.getTimeUnixNano(), value);
        }
    }

    private boolean known(Metric metric, AggregationTemporality temporality, int points) {
        if (temporality == AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA
                || temporality == AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE) return true;
        received.refuse(points, metric.getName() + ": no temporality (expected: delta or cumulative)");
        return false;
    }

    private void histogram(Metric metric) {
        AggregationTemporality temporality = metric.getHistogram().getAggregationTemporality();
        if (!known(metric, temporality, metric.getHistogram().getDataPointsCount())) return;
        boolean cumulative = temporality == AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
        Names names = Names.of(metric, OtlpNames.Kind.OTHER);
        for (HistogramDataPoint point : metric.getHistogram().getDataPointsList()) {
            int bounds = point.getExplicitBoundsCount();
            int buckets = point.getBucketCountsCount();
            if (buckets != 0 && (buckets != bounds + 1 || buckets > Measurement.Histogram.VALUES_MAX)) {
                memory.countMeasurement(metric.getName(), Map.of());
                received.refuse(1, metric.getName() + ": " + buckets + " buckets of " + bounds + " bounds");
                continue;
            }
            if (buckets > 1) add(names, point.getAttributesList(), point.getTimeUnixNano(), spread(point, cumulative));
            else if (!cumulative) add(names, point.getAttributesList(), point.getTimeUnixNano(), mean(point));
            countAndSum(names, point, cumulative);
        }
    }

    private static Measurement.Value spread(HistogramDataPoint point, boolean cumulative) {
        int buckets = point.getBucketCountsCount();
        double[] values = new double[buckets];
        double[] counts = new double[buckets];
        for (int i = 0; i < buckets; i++) {
            values[i] = middle(point.getExplicitBoundsList(), i);
            counts[i] = point.getBucketCounts(i);
        }
        return Measurement.Histogram.of(values, counts, cumulative);
    }

    /** Returns the value that represents a bucket. The outermost buckets have only one bound. */
    private static double middle(List<Double> bounds, int bucket) {
        double last = bounds.get(bounds.size() - 1);
        if (bucket == bounds.size()) return last;
        double high = bounds.get(bucket);
        if (bucket == 0) return high > 0 ? high / 2 : high;
        double low = bounds.get(bucket - 1);
        return low > 0 ? StrictMath.sqrt(low * high) : (low + high) / 2;
    }

    /** Without bucket bounds the distribution is unknown, so all observations count as the mean. */
    private static Measurement.Value mean(HistogramDataPoint point) {
        double count = point.getCount();
        if (count <= 0) return Measurement.Histogram.of(new double[0], new double[0], false);
        return Measurement.Histogram.of(new double[] {point.getSum() / count}, new double[] {count}, false);
    }

    private void countAndSum(Names names, HistogramDataPoint point, boolean cumulative) {
        double count = point.getCount();
        double sum = point.getSum();
        add(
                names.with("_count"),
                point.getAttributesList(),
                point.getTimeUnixNano(),
                cumulative ? Measurement.Counter.of(count) : new Measurement.Increase(count));
        // Negative observations can make the sum decrease, which a counter must not.
        if (point.hasSum() && sum >= 0)
            add(
                    names.with("_sum"),
                    point.getAttributesList(),
                    point.getTimeUnixNano(),
                    cumulative ? Measurement.Counter.of(sum) : new Measurement.Increase(sum));
    }

    private void exponential(Metric metric) {
        AggregationTemporality temporality = metric.getExponentialHistogram().getAggregationTemporality();
        if (!known(metric, temporality, metric.getExponentialHistogram().getDataPointsCount())) return;
        boolean cumulative = temporality == AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
        Names names = Names.of(metric, OtlpNames.Kind.OTHER);
        for (ExponentialHistogramDataPoint point :
                metric.getExponentialHistogram().getDataPointsList()) {
            int buckets = point.getNegative().getBucketCountsCount()
                    + point.getPositive().getBucketCountsCount()
                    + 1;
            if (buckets > Measurement.Histogram.VALUES_MAX) {
                received.refuse(1, metric.getName() + ": " + buckets + " buckets (expected: <= 4096)");
                continue;
            }
            add(names, point.getAttributesList(), point.getTimeUnixNano(), spread(point, cumulative));
        }
    }

    private static Measurement.Value spread(ExponentialHistogramDataPoint point, boolean cumulative) {
        int below = point.getNegative().getBucketCountsCount();
        int above = point.getPositive().getBucketCountsCount();
        double[] values = new double[below + 1 + above];
        double[] counts = new double[values.length];
        for (int i = 0; i < below; i++) {
            int bucket = below - 1 - i;
            values[i] = -middle(point.getScale(), point.getNegative().getOffset() + bucket);
            counts[i] = point.getNegative().getBucketCounts(bucket);
        }
        counts[below] = point.getZeroCount();
        for (int i = 0; i < above; i++) {
            values[below + 1 + i] = middle(point.getScale(), point.getPositive().getOffset() + i);
            counts[below + 1 + i] = point.getPositive().getBucketCounts(i);
        }
        return Measurement.Histogram.of(values, counts, cumulative);
    }

    /** The geometric middle of bucket {@code index}, whose bounds are powers of 2^(2^-scale). */
    private static double middle(int scale, int index) {
        return StrictMath.pow(2, StrictMath.scalb(index + 0.5, -scale));
    }

    private void summary(Names names, SummaryDataPoint point) {
        long nanos = point.getTimeUnixNano();
        add(names.with("_count"), point.getAttributesList(), nanos, Measurement.Counter.of((double) point.getCount()));
        add(names.with("_sum"), point.getAttributesList(), nanos, Measurement.Counter.of(point.getSum()));
        SortedMap<String, String> labels = labels(point.getAttributesList());
        for (SummaryDataPoint.ValueAtQuantile each : point.getQuantileValuesList()) {
            labels.put("quantile", Double.toString(each.getQuantile()));
            add(names, labels, nanos, Measurement.Gauge.of(each.getValue()));
        }
    }

    private static double number(NumberDataPoint point) {
        if ((point.getFlags() & NO_RECORDED_VALUE) != 0) return ENDED;
        return point.getValueCase() == NumberDataPoint.ValueCase.AS_INT
                ? (double) point.getAsInt()
                : point.getAsDouble();
    }

    /**
     * The Prometheus name of a metric, and the simpler one from {@link MetricNames}. Policies may use either, and only
     * the names in use are stored.
     */
    private record Names(String prometheus, String plain) {
        static Names of(Metric metric, OtlpNames.Kind kind) {
            return new Names(
                    OtlpNames.name(metric.getName(), metric.getUnit(), kind),
                    MetricNames.metric(metric.getName(), metric.getUnit(), kind == OtlpNames.Kind.COUNTER));
        }

        Names with(String suffix) {
            return new Names(prometheus + suffix, plain + suffix);
        }
    }

    private void add(Names names, List<KeyValue> attributes, long nanos, Measurement.Value value) {
        add(names, labels(attributes), nanos, value);
    }

    private void add(Names names, SortedMap<String, String> labels, long nanos, Measurement.Value value) {
        long millis = Math.max(0, nanos / 1_000_000);
        memory.countMeasurement(names.prometheus, labels);
        measurements.add(new Measurement(names.prometheus, labels, millis, value));
        if (names.plain.equals(names.prometheus)) return;
        memory.countMeasurement(names.plain, labels);
        measurements.add(new Measurement(names.plain, labels, millis, value));
    }

    /** Renames the labels that only the server may set, as Prometheus does. */
    private static SortedMap<String, String> labels(List<KeyValue> attributes) {
        SortedMap<String, String> labels = new TreeMap<>();
        OtlpResourceMapper.attributes(attributes).forEach((name, value) -> {
            String label = MetricNames.label(name);
            boolean ours = label.equals("instance") || label.equals("cohort");
            labels.put(ours ? "exported_" + label : label, value);
        });
        return labels;
    }
}
