package dev.attune.health.verdict;

/**
 * The result of one guard, shown as a tile on the rollout's page.
 *
 * @param guard the guard's name
 * @param change the relative change on the canaries, such as 0.1 for 10% more, or the difference on the plain scale;
 *     NaN if unknown
 * @param lower the change's lower confidence bound, valid at any time; NaN for counts
 * @param upper its upper bound
 * @param evidence the log likelihood ratio for a change beyond the margin
 * @param points the number of points on which the result is based
 * @param reason the explanation for users
 */
public record GuardVerdict(
        String guard,
        Verdict verdict,
        double change,
        double lower,
        double upper,
        double evidence,
        int points,
        String reason) {
    /** Returns a verdict without bounds or evidence. */
    public static GuardVerdict of(Guard guard, Verdict verdict, double change, int points, String reason) {
        return new GuardVerdict(guard.name(), verdict, change, Double.NaN, Double.NaN, Double.NaN, points, reason);
    }

    public GuardVerdict withEvidence(double other) {
        return new GuardVerdict(guard, verdict, change, lower, upper, other, points, reason);
    }
}
