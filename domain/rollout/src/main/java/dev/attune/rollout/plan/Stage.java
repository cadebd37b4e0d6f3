package dev.attune.rollout.plan;

/**
 * One stage of a progressive rollout. Its cohort is a prefix of the targets in cohort order, so a later stage includes
 * the instances of all earlier ones.
 *
 * @param count the number of instances; 0 if a share is given
 * @param basisPoints the share of the targets in hundredths of a percent; 0 if a count is given
 * @param minimumMillis the minimum duration
 * @param judged whether the stage needs a passing verdict to advance
 */
public record Stage(int count, int basisPoints, long minimumMillis, boolean judged) {
    private static final int COUNT_MAX = 1_000_000;

    public Stage {
        boolean byCount = count >= 1 && count <= COUNT_MAX && basisPoints == 0;
        boolean byShare = count == 0 && basisPoints >= 1 && basisPoints <= 10_000;
        if (!byCount && !byShare)
            throw new IllegalArgumentException("stage: count " + count + " and basisPoints " + basisPoints
                    + " (expected: one of 1.." + COUNT_MAX + " and 1..10000, the other 0)");
        Deadlines.requireMillis("minimumMillis", 0, minimumMillis);
    }

    /** A stage of {@code count} instances. */
    public static Stage count(int count, long minimumMillis, boolean judged) {
        return new Stage(count, 0, minimumMillis, judged);
    }

    /** Returns a stage of {@code percent} percent of the targets. */
    public static Stage percent(int percent, long minimumMillis, boolean judged) {
        return new Stage(0, percent * 100, minimumMillis, judged);
    }

    /**
     * Returns the maximum number of {@code targets} that have the new release in this stage. A share is rounded down,
     * but not below 1.
     */
    public int limit(int targets) {
        if (count > 0) return Math.min(count, targets);
        return Math.min(targets, (int) Math.max(1, (long) targets * basisPoints / 10_000));
    }
}
