package dev.attune.tuning.control;

import dev.attune.signals.statistic.Moments;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The point where a metric that is steep on one side and flat on the other crosses its goal. Latency over a pool size
 * has this shape.
 *
 * @param met the measured value of the key, next to {@code missed}, that meets the goal
 * @param missed the measured value that misses the goal
 */
public record Knee(double met, double missed) {
    /** The flat side varies by at most this share of the whole range of the metric. */
    private static final double FLAT_SHARE = 0.1;

    /** Returns the knee, if at least two neighbouring values meet the goal equally well and all others miss it. */
    public static Optional<Knee> find(List<Model.Sample> samples, Goal goal) {
        List<Model.Sample> sorted = samples.stream()
                .sorted(Comparator.comparingDouble(Model.Sample::key))
                .toList();
        double[] levels = sorted.stream()
                .mapToDouble(each -> Moments.median(each.metric()))
                .toArray();
        int[] meeting = IntStream.range(0, levels.length)
                .filter(i -> goal.excess(levels[i]) <= 0)
                .toArray();
        if (meeting.length < 2 || meeting.length == levels.length) return Optional.empty();
        int first = meeting[0];
        int last = meeting[meeting.length - 1];
        if (last - first >= meeting.length
                || spread(Arrays.copyOfRange(levels, first, last + 1)) > FLAT_SHARE * spread(levels))
            return Optional.empty();
        return Optional.of(
                first > 0
                        ? new Knee(
                                sorted.get(first).key(), sorted.get(first - 1).key())
                        : new Knee(sorted.get(last).key(), sorted.get(last + 1).key()));
    }

    private static double spread(double[] values) {
        return Arrays.stream(values).max().orElseThrow()
                - Arrays.stream(values).min().orElseThrow();
    }
}
