package dev.attune.health.verdict;

import dev.attune.signals.statistic.CountSeries;
import java.util.List;

/** The measurements of one guard in a stage. */
public sealed interface GuardEvidence {
    Guard guard();

    /** Returns whether enough of the window was observed on both sides. */
    boolean covered();

    /**
     * The value of each instance at each time; NaN if unknown. The instances have the same order before and after.
     *
     * @param gap the distance in points from the last point before the change to the first after it; at least 1
     */
    record Levels(
            Guard guard,
            boolean covered,
            double gap,
            List<double[]> canaryBefore,
            List<double[]> baselineBefore,
            List<double[]> canaryAfter,
            List<double[]> baselineAfter)
            implements GuardEvidence {
        public Levels {
            if (!(gap >= 1)) throw new IllegalArgumentException("gap: " + gap + " (expected: >= 1)");
            canaryBefore = List.copyOf(canaryBefore);
            baselineBefore = List.copyOf(baselineBefore);
            canaryAfter = List.copyOf(canaryAfter);
            baselineAfter = List.copyOf(baselineAfter);
        }
    }

    /**
     * The events of both groups over time.
     *
     * @param baseline has no points if every instance has the change
     * @param earlier the evidence of earlier stages
     */
    record Counts(
            Guard guard, boolean covered, GroupCounts canary, GroupCounts baseline, int stepsPerPoint, double earlier)
            implements GuardEvidence {}

    /** The events of one group, before and after the change. */
    record GroupCounts(CountSeries before, CountSeries after) {}
}
