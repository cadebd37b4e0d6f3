package dev.attune.health.work;

/**
 * The sums of the gauges that an instance has reported about itself.
 *
 * @param progressReports how often it reported its work in progress
 * @param inProgress the sum of those reports
 * @param readinessReports how often it reported its readiness
 * @param unready how many of those reports were negative
 */
public record InstanceState(double progressReports, double inProgress, double readinessReports, double unready)
        implements Table.Row {
    public static final InstanceState NONE = new InstanceState(0, 0, 0, 0);

    /** Reads {@link #toArray}. */
    public static InstanceState of(double[] figures) {
        return new InstanceState(figures[0], figures[1], figures[2], figures[3]);
    }

    @Override
    public double[] toArray() {
        return new double[] {progressReports, inProgress, readinessReports, unready};
    }

    InstanceState plus(InstanceState other) {
        return new InstanceState(
                progressReports + other.progressReports,
                inProgress + other.inProgress,
                readinessReports + other.readinessReports,
                unready + other.unready);
    }

    /** Returns whether it was unready in most of its reports. */
    public boolean isUnready() {
        return 2 * unready > readinessReports;
    }
}
