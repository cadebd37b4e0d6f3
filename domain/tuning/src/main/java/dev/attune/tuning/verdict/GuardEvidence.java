package dev.attune.tuning.verdict;

import dev.attune.tuning.statistic.SequentialCounts.Count;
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
     * The events since the stage began.
     *
     * @param dispersion the dispersion of the counts per minute before the change
     * @param earlier the evidence of earlier stages
     */
    record Counts(Guard guard, boolean covered, Count canary, Count baseline, double dispersion, double earlier)
            implements GuardEvidence {}
}
