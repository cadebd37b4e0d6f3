package dev.attune.rollout.record;

/**
 * The history of a target in a staged rollout whose fleet changes. It is retained when the instance stops and connects again.
 *
 * @param place the position that replaces the hash of {@link CohortOrder}; {@link #BY_HASH} for none
 * @param canaryStops how often the instance stopped in an orderly way while it had the release
 * @param otherStops how often it did so without the release
 */
public record TargetPlacement(long place, int canaryStops, int otherStops) {
    /** The position of a target that was connected when the rollout began. */
    public static final long BY_HASH = -1;

    /** The position of a target that belongs to no stage, and gets the release at the end. */
    public static final long LAST = Long.MAX_VALUE;

    /** The position of a target that has neither voted nor been a canary, because it came too late. It occurs only after the switch. */
    public static final long NEWCOMER = LAST - 1;

    /** The position of a former canary of a protected write. It leaves room for the instances that join later. */
    public static final long TESTED = LAST - (1L << 50);

    /** How far behind the cohort's bound a target is placed so that it becomes the canary of its application. */
    public static final long PROMOTION_GAP = 512;

    /** The placement of a target to which nothing has happened. */
    public static final TargetPlacement INITIAL = new TargetPlacement(BY_HASH, 0, 0);

    public TargetPlacement {
        if (place < BY_HASH) throw new IllegalArgumentException("place: " + place + " (expected: >= -1)");
        if (canaryStops < 0) throw new IllegalArgumentException("canaryStops: " + canaryStops + " (expected: >= 0)");
        if (otherStops < 0) throw new IllegalArgumentException("otherStops: " + otherStops + " (expected: >= 0)");
    }

    /** Returns whether the target has had its position since the first stage began, before which the bound is -1. */
    public boolean isOriginal() {
        return place == BY_HASH || place == PROMOTION_GAP - 1;
    }

    public TargetPlacement withPlace(long other) {
        return new TargetPlacement(other, canaryStops, otherStops);
    }

    /** Returns this placement with one more orderly stop. */
    public TargetPlacement withStop(boolean canary) {
        return new TargetPlacement(place, canaryStops + (canary ? 1 : 0), otherStops + (canary ? 0 : 1));
    }
}
