package dev.attune.tuning.policy;

import dev.attune.signals.expression.CronSchedule;
import java.time.Duration;
import java.util.List;

/**
 * A recurring period in which automation changes nothing.
 *
 * @param cron the start times: minute, hour, day, month, weekday
 * @param forMillis the duration
 * @param zone the time zone of the cron expression
 * @param why the reason that is shown to users
 */
public record FreezeWindow(String cron, long forMillis, String zone, String why) {
    private static final long LONGEST_MILLIS = Duration.ofDays(31).toMillis();

    public FreezeWindow {
        if (forMillis <= 0 || forMillis > LONGEST_MILLIS)
            throw new IllegalArgumentException("for: " + forMillis + " ms (expected: up to 31 days)");
        new CronSchedule(List.of(cron), zone);
    }

    /** Returns whether the window is open. */
    public boolean holds(long nowMillis) {
        return new CronSchedule(List.of(cron), zone).findLastStartMillis(0, nowMillis) > nowMillis - forMillis;
    }
}
