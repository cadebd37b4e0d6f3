package dev.attune.signals.expression;

import dev.attune.signals.series.Reading;
import java.util.List;

/**
 * The result of an expression.
 *
 * @param value the number; for a condition, 1 if it holds and else 0; NaN if missing
 * @param missing why there is no value; empty if there is one
 * @param inputs the metric queries that were run, in order
 */
public record Evaluation(double value, String missing, List<Input> inputs) {
    public Evaluation {
        inputs = List.copyOf(inputs);
    }

    /**
     * One metric query and its result.
     *
     * @param question the function call, such as {@code rate(http_total{},60s)}
     */
    public record Input(String question, Reading reading) {}

    public boolean isMissing() {
        return !missing.isEmpty();
    }

    /** Returns whether the condition is true. A missing result counts as false. */
    public boolean holds() {
        return !isMissing() && value != 0;
    }
}
