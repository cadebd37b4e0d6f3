package dev.attune.tuning.policy;

import dev.attune.signals.expression.Expression;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.ThresholdController;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a policy computes its values. */
public sealed interface Method {
    /** Returns whether this is a threshold that sets only strings or booleans. */
    default boolean setsOnlyWords() {
        return this instanceof ByThreshold threshold
                && threshold.controller().steps().stream()
                        .allMatch(step ->
                                Double.isNaN(step.factor()) && !step.set().isNumber());
    }

    /**
     * Moves the key so that a metric meets a goal.
     *
     * @param gain the response of the metric to the key; NaN to learn it
     * @param proxy the quantity that the key limits and that the metric follows; null if the metric follows the key
     *     itself
     * @param throughput completed work per second; null unless the key is the size of a pool
     * @param helps the value of the field {@code helps}: 1 for higher, -1 for lower, 0 if it is absent
     * @param reclaims whether the key may pass its declared value while the goal is met
     * @param preset whether a preset states the goal
     */
    record ByGoal(
            Expression metric,
            Goal goal,
            double gain,
            @Nullable Expression proxy,
            @Nullable Expression throughput,
            int helps,
            boolean reclaims,
            boolean preset)
            implements Method {}

    /**
     * Sets the value while a condition holds.
     *
     * @param size the severity; null if there is only one step
     * @param clear the recovery condition; null for the negation of {@code when}
     * @param warnings describes settings that are valid but probably not intended
     */
    record ByThreshold(
            Expression when,
            @Nullable Expression size,
            @Nullable Expression clear,
            ThresholdController controller,
            List<String> warnings)
            implements Method {}

    /** Hill climbing, which only a stored policy can have. It does not run. */
    record ByClimb(Expression maximize) implements Method {}
}
