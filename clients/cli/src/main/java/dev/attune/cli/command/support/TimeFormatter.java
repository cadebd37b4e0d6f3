package dev.attune.cli.command.support;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/** Formats timestamps for display. */
public final class TimeFormatter {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private TimeFormatter() {}

    /**
     * Formats an ISO 8601 timestamp in the local time zone. Other text is returned unchanged, or as a dash if empty.
     */
    public static String show(String time) {
        try {
            return FORMAT.format(Instant.parse(time).atZone(ZoneId.systemDefault()));
        } catch (DateTimeParseException e) {
            return time.isEmpty() ? "-" : time;
        }
    }
}
