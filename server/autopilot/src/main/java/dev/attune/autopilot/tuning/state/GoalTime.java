package dev.attune.autopilot.tuning.state;

/**
 * For how long a policy has met its goal. Time without data does not count, and beyond a day, new time displaces the old in proportion.
 *
 * @param measuredMillis at most a day
 */
public record GoalTime(long metMillis, long measuredMillis) {
    static final GoalTime NONE = new GoalTime(0, 0);

    private static final long DAY_MILLIS = 86_400_000;

    GoalTime plus(long millis, boolean met) {
        long total = measuredMillis + millis;
        double kept = total > DAY_MILLIS ? (double) DAY_MILLIS / total : 1;
        return new GoalTime(Math.round(kept * (metMillis + (met ? millis : 0))), Math.min(total, DAY_MILLIS));
    }

    public double share() {
        return (double) metMillis / Math.max(1, measuredMillis);
    }
}
