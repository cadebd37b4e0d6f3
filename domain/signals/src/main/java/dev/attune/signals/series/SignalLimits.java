package dev.attune.signals.series;

/**
 * The limits of one application's metric store.
 *
 * @param seriesMax the number of series with history. Totals and the series of policies and guards may exceed it
 * @param discoveredMax the number of series, and of metric names, that are listed although they have no history
 * @param labelsMax the number of labels of one series
 * @param labelBytesMax the UTF-8 length of a metric name, an instance id, a label name or a label value
 * @param lateStepsMax the number of past steps that still accept samples
 */
public record SignalLimits(int seriesMax, int discoveredMax, int labelsMax, int labelBytesMax, int lateStepsMax) {
    /** The default limits. */
    public static final SignalLimits DEFAULT = new SignalLimits(50_000, 5_000, 200, 128, 2);

    public SignalLimits {
        positive("seriesMax", seriesMax);
        positive("discoveredMax", discoveredMax);
        positive("labelsMax", labelsMax);
        positive("labelBytesMax", labelBytesMax);
        positive("lateStepsMax", lateStepsMax);
    }

    /** Returns the number of series of single routes, without those that a rollout compares or a policy reads. */
    int routeSeriesMax() {
        return seriesMax / 10;
    }

    private static void positive(String what, int value) {
        if (value <= 0) throw new IllegalArgumentException(what + ": " + value + " (expected: > 0)");
    }
}
