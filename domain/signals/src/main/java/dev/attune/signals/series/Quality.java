package dev.attune.signals.series;

/**
 * The minimum completeness of the data for a query to have a result.
 *
 * @param coverageMin the share of a window that an instance must have reported, 0..1; other instances are left out
 * @param instancesMin how many instances must remain; 0 for half of the connected ones but at least two, or one if only
 *     one is connected
 */
public record Quality(double coverageMin, int instancesMin) {
    /** 80% of the window, on half of the instances and at least two. */
    public static final Quality DEFAULT = new Quality(0.8, 0);

    public Quality {
        if (!(coverageMin >= 0 && coverageMin <= 1))
            throw new IllegalArgumentException("coverageMin: " + coverageMin + " (expected: 0..1)");
        if (instancesMin < 0) throw new IllegalArgumentException("instancesMin: " + instancesMin + " (expected: >= 0)");
    }

    int required(int expected) {
        if (instancesMin > 0) return instancesMin;
        return expected == 1 ? 1 : Math.max(2, (expected + 1) / 2);
    }
}
