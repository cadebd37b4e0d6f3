package dev.attune.health.work;

/**
 * The sums of the gauges that an instance has reported about itself.
 *
 * @param progressReports how often it reported its work in progress
 * @param inProgress the sum of those reports
 * @param readinessReports how often it reported its readiness
 * @param unready how many of those reports were negative
 */
public record InstanceReadings(double progressReports, double inProgress, double readinessReports, double unready)
        implements PackedTable.Row {
    public static final InstanceReadings NONE = new InstanceReadings(0, 0, 0, 0);

    /** Reads {@link #toArray}. */
    public static InstanceReadings of(double[] figures) {
        return new InstanceReadings(figures[0], figures[1], figures[2], figures[3]);
    }

    @Override
    public double[] toArray() {
        return new double[] {progressReports, inProgress, readinessReports, unready};
    }

    InstanceReadings plus(InstanceReadings other) {
        return new InstanceReadings(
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
