package dev.attune.autopilot.tuning.state;

import org.jspecify.annotations.Nullable;

/**
 * The lasting problems of a policy after a decision. Metrics show them, and each new one raises an alert.
 *
 * @param goalLost whether the goal cannot be held
 * @param noDataSinceMillis the time of the first of the consecutive decisions without data; 0 while there is data
 * @param dataGap whether data has been missing for long enough to raise an alert
 * @param blockedSinceMillis since when the goal is missed while the policy may not act; otherwise 0
 * @param goalTime null until a goal has been measured
 */
public record PolicyHealth(
        boolean goalLost,
        long noDataSinceMillis,
        boolean dataGap,
        long blockedSinceMillis,
        @Nullable GoalTime goalTime) {
    public static final PolicyHealth GOOD = new PolicyHealth(false, 0, false, 0, null);

    /** The time after which missing data or a missed goal is a problem, at the default metric step. */
    public static final long PROBLEM_AFTER_MILLIS = 600_000;

    /** Nothing is working towards the goal of a blocked policy, so that is a problem this many times sooner. */
    private static final int BLOCKED_SOONER = 10;

    /** Returns the health after a decision. */
    public PolicyHealth next(boolean lost, boolean blocked, boolean noData, long nowMillis, long problemAfterMillis) {
        if (blocked) {
            long start = blockedSinceMillis == 0 ? nowMillis : blockedSinceMillis;
            return new PolicyHealth(
                    lost || nowMillis - start >= problemAfterMillis / BLOCKED_SOONER, 0, false, start, goalTime);
        }
        if (!noData) return new PolicyHealth(lost, 0, false, 0, goalTime);
        long since = noDataSinceMillis == 0 ? nowMillis : noDataSinceMillis;
        return new PolicyHealth(lost, since, nowMillis - since >= problemAfterMillis, 0, goalTime);
    }

    /** Returns this health after some more time in which the goal was met or missed. */
    public PolicyHealth plusGoalTime(long millis, boolean met) {
        return new PolicyHealth(
                goalLost,
                noDataSinceMillis,
                dataGap,
                blockedSinceMillis,
                (goalTime == null ? GoalTime.NONE : goalTime).plus(millis, met));
    }
}
