package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import org.jspecify.annotations.Nullable;

/**
 * How a value of the key did while the goal was missed, for comparison with another value.
 *
 * @param drift by how much the metric got worse per second during the last tick
 * @param growing whether the metric had been getting worse for a long time, as a backlog does
 */
record ValueResult(OperatingPoint point, double drift, boolean growing) {
    double value() {
        return point.value();
    }

    static void write(Encoder out, @Nullable ValueResult result) {
        out.bool(result != null);
        if (result == null) return;
        result.point.write(out);
        GoalState.writeNumber(out, result.drift);
        out.bool(result.growing);
    }

    static @Nullable ValueResult read(Decoder in) {
        return in.bool() ? new ValueResult(OperatingPoint.read(in), GoalState.readNumber(in), in.bool()) : null;
    }
}
