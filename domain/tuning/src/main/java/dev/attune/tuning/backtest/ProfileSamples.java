package dev.attune.tuning.backtest;

import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.control.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects samples of how a metric responds to a key: the values that the key had, on all or some instances, and the
 * metric during those periods. Windows that overlap another value or the settling time of a change are left out.
 */
public final class ProfileSamples {
    /** The minimum number of windows for a value to be included. */
    public static final int WINDOWS_MIN = 3;

    private static final int WINDOWS_MAX = 120;

    private ProfileSamples() {}

    /**
     * A period in which the key had one value.
     *
     * @param instances the instances that had the value; empty for all
     */
    public record Held(double value, long fromMillis, long toMillis, List<String> instances) {
        public Held {
            instances = List.copyOf(instances);
        }

        /** Creates a period in which all instances had the value. */
        public Held(double value, long fromMillis, long toMillis) {
            this(value, fromMillis, toMillis, List.of());
        }
    }

    /**
     * Returns a sample for each value that was active for long enough.
     *
     * @param windowMillis the interval between windows
     */
    public static List<Model.Sample> samples(
            Expression metric, SignalQuery query, Facts facts, List<Held> held, long windowMillis) {
        Map<Double, List<Double>> byValue = new TreeMap<>();
        // A window ends up to two steps before its query time.
        long settle = Math.max(windowMillis, metric.longestWindowMillis())
                + 2 * query.steps().millis();
        for (Held each : held) {
            List<Double> values = byValue.computeIfAbsent(each.value(), none -> new ArrayList<>());
            // Newest first, because the store retains only recent data.
            for (long at = each.toMillis(); at - settle >= each.fromMillis(); at -= windowMillis) {
                if (values.size() >= WINDOWS_MAX) break;
                double value = value(metric, query.at(at), facts, each.instances());
                if (!Double.isNaN(value)) values.add(value);
            }
        }
        List<Model.Sample> samples = new ArrayList<>();
        byValue.forEach((value, measured) -> {
            if (measured.size() >= WINDOWS_MIN)
                samples.add(new Model.Sample(
                        value,
                        measured.stream().mapToDouble(Double::doubleValue).toArray()));
        });
        return samples;
    }

    /** Returns the mean of the instances' values; NaN if one of them has no data. */
    private static double value(Expression metric, SignalQuery query, Facts facts, List<String> instances) {
        if (instances.isEmpty()) return value(metric.evaluate(query, facts));
        double sum = 0;
        for (String each : instances) sum += value(metric.evaluate(query.onInstance(each), facts));
        return sum / instances.size();
    }

    private static double value(Evaluation evaluation) {
        return evaluation.isMissing() ? Double.NaN : evaluation.value();
    }
}
