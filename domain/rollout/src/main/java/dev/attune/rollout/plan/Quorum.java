package dev.attune.rollout.plan;

/**
 * The share of the targets that must agree.
 *
 * @param basisPoints the share in hundredths of a percent, 1..10000; see also {@link #ALL}
 */
public record Quorum(int basisPoints) {
    /** Requires all targets. A single one that rejects, fails or is lost fails the rollout. */
    public static final Quorum ALL = new Quorum(10_000);

    public Quorum {
        if (basisPoints < 1 || basisPoints > 10_000)
            throw new IllegalArgumentException("basisPoints: " + basisPoints + " (expected: 1..10000)");
    }

    /** Returns a quorum of {@code percent} percent. */
    public static Quorum percent(int percent) {
        if (percent < 1 || percent > 100)
            throw new IllegalArgumentException("percent: " + percent + " (expected: 1..100)");
        return new Quorum(percent * 100);
    }

    /** Returns how many of {@code targets} must agree, rounded up. */
    public int needed(int targets) {
        return (int) (((long) targets * basisPoints + 9_999) / 10_000);
    }

    /** Whether {@code yes} of {@code targets} are enough. */
    public boolean isReached(int yes, int targets) {
        return yes >= needed(targets);
    }

    /** Returns whether the quorum can still be reached if {@code no} of {@code targets} do not agree. */
    public boolean isReachable(int no, int targets) {
        return targets - no >= needed(targets);
    }
}
