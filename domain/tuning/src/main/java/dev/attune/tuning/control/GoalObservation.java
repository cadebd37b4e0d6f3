package dev.attune.tuning.control;

/**
 * The inputs of one tick of a goal policy. A number that is unknown is NaN.
 *
 * @param changedMillis the earliest time at which the key can have got a value that is seen for the first time
 * @param current the value of the key
 * @param declared the value that people released
 * @param metricBefore the metric two ticks ago
 * @param throughput completed work per second and instance
 * @param workSeconds how long one piece of work takes, without its wait for the pool
 * @param overload the factor by which a pool is too small for its load and its backlog
 * @param usage the quantity that the key limits
 * @param ceiling the highest value that the total over all instances allows; positive infinity without a total
 * @param binding false if the policy's {@code binding} condition says that a higher value cannot help
 * @param hasOutliers whether the metric leaves out instances that miss the goal
 * @param harmedGain the highest factor by which the successes may have risen since the key last changed, if the application has got worse
 */
public record GoalObservation(
        long nowMillis,
        long changedMillis,
        double current,
        double declared,
        double metric,
        double metricBefore,
        double throughput,
        double workSeconds,
        double overload,
        double usage,
        double ceiling,
        boolean binding,
        boolean hasOutliers,
        double harmedGain) {
    GoalObservation withThroughput(double average) {
        return new GoalObservation(
                nowMillis,
                changedMillis,
                current,
                declared,
                metric,
                metricBefore,
                average,
                workSeconds,
                overload,
                usage,
                ceiling,
                binding,
                hasOutliers,
                harmedGain);
    }

    OperatingPoint point() {
        return new OperatingPoint(current, usage, metric, throughput);
    }
}
