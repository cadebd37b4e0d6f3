package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How long one piece of work last took at each of the last few sizes of a pool. Without a queue, the throughput only follows the
 * arrivals, so this is what shows whether a larger pool does harm. Not thread-safe.
 */
final class WorkDurations {
    private static final int SIZES_MAX = 5;

    /** The seconds by size, oldest first. */
    private final Map<Double, Double> seconds = new LinkedHashMap<>();

    /** Notes a measurement; NaN if it is unknown. */
    void add(double size, double workSeconds) {
        seconds.remove(size);
        if (workSeconds > 0) seconds.put(size, workSeconds);
        if (seconds.size() > SIZES_MAX)
            seconds.remove(seconds.keySet().iterator().next());
    }

    /** Returns whether the work is known to be slower at the larger size, by enough to cost half of the step. */
    boolean slowsDown(double smaller, double larger) {
        return measureLoss(smaller, larger) > 0.5;
    }

    /** Returns whether the work is known not to be that much slower at the larger size. */
    boolean keepsPace(double smaller, double larger) {
        return measureLoss(smaller, larger) <= 0.5;
    }

    /** Returns the share of a step that slower work has cost; NaN if it is unknown. At 1, the larger size can complete no more. */
    double measureLoss(double smaller, double larger) {
        if (larger <= smaller) return Double.NaN;
        return StrictMath.log(seconds.getOrDefault(larger, Double.NaN) / seconds.getOrDefault(smaller, Double.NaN))
                / StrictMath.log(larger / smaller);
    }

    void write(Encoder out) {
        out.varint(seconds.size());
        seconds.forEach((size, each) -> {
            GoalState.writeNumber(out, size);
            GoalState.writeNumber(out, each);
        });
    }

    void read(Decoder in) {
        for (int i = in.varint(SIZES_MAX); i > 0; i--) seconds.put(GoalState.readNumber(in), GoalState.readNumber(in));
    }
}
