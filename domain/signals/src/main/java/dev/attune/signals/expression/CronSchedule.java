package dev.attune.signals.expression;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.attune.signals.series.Reading;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;

/** Start times, given as five-field Unix cron expressions in one time zone. */
public final class CronSchedule {
    private static final int CRON_LENGTH_MAX = 100;

    private final List<ExecutionTime> entries = new ArrayList<>();
    private final ZoneId zone;

    /** Parses the expressions. Throws {@link IllegalArgumentException} for an invalid expression or zone. */
    public CronSchedule(List<String> crons, String zone) {
        CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
        for (String cron : crons) {
            if (cron.length() > CRON_LENGTH_MAX)
                throw new IllegalArgumentException("cron: too long (expected: five fields)");
            entries.add(ExecutionTime.forCron(parser.parse(cron)));
        }
        try {
            this.zone = ZoneId.of(zone);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("tz: " + zone + " (expected: a time zone such as Europe/Berlin)", e);
        }
    }

    /** Returns false if an entry names a date that does not exist, such as 30 February. */
    public boolean everStarts() {
        return entries.stream()
                .allMatch(each -> each.nextExecution(Instant.EPOCH.atZone(zone)).isPresent());
    }

    /** Returns the latest start of an entry at or before a time, or {@link Long#MIN_VALUE} if there is none. */
    public long findLastStartMillis(int entry, long nowMillis) {
        // The library returns only earlier times.
        ZonedDateTime after = Instant.ofEpochMilli(nowMillis + 1).atZone(zone);
        return entries.get(entry)
                .lastExecution(after)
                .map(start -> start.toInstant().toEpochMilli())
                .orElse(Long.MIN_VALUE);
    }

    /** Returns the number, from 1, of the entry that started last; the later entry wins a tie. Returns 0 for none. */
    int findActiveEntry(long nowMillis) {
        int active = 0;
        long latest = Long.MIN_VALUE + 1;
        for (int i = 0; i < entries.size(); i++) {
            long start = findLastStartMillis(i, nowMillis);
            if (start < latest) continue;
            latest = start;
            active = i + 1;
        }
        return active;
    }

    /** Implements the expression function {@code schedule}, whose cron expressions are separated by semicolons. */
    static Reading read(String crons, String zone, long nowMillis) {
        try {
            return new Reading(
                    new CronSchedule(List.of(crons.split(";", -1)), zone).findActiveEntry(nowMillis), 1, 0, "");
        } catch (IllegalArgumentException e) {
            return new Reading(Double.NaN, 0, 0, "schedule: " + e.getMessage());
        }
    }
}
