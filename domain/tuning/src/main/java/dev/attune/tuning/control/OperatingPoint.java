package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;

/**
 * The measurements at one value of a goal's key.
 *
 * @param usage the quantity that the key limits; NaN if unknown
 * @param throughput completed work per second and instance; NaN if unknown
 */
public record OperatingPoint(double value, double usage, double metric, double throughput) {
    void write(Encoder out) {
        for (double number : new double[] {value, usage, metric, throughput}) GoalState.writeNumber(out, number);
    }

    static OperatingPoint read(Decoder in) {
        return new OperatingPoint(
                GoalState.readNumber(in), GoalState.readNumber(in), GoalState.readNumber(in), GoalState.readNumber(in));
    }
}
