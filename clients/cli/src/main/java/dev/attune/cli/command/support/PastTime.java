package dev.attune.cli.command.support;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A time in the past, as people type it: {@code 02:00}, {@code 90m}, {@code yesterday 23:30}, a date, or ISO 8601. A clock time without a date
 * means its last occurrence.
 */
public record PastTime(ZonedDateTime time, Duration age) {
    /** The accepted forms, for help and errors. */
    public static final String EXAMPLES = "02:00, 90m, 'yesterday 23:30', 2026-12-24 or 2026-12-24T18:00:00Z";

    private static final int LENGTH_MAX = 100;
    private static final Pattern AMOUNT =
            Pattern.compile("(\\d{1,5}) ?(seconds?|secs?|s|minutes?|mins?|m|hours?|h|days?|d|weeks?|w) ?");
    private static final Pattern AGE = Pattern.compile("(?:" + AMOUNT + ")+(?:ago)?");
    private static final Pattern CALENDAR = Pattern.compile(
            "(?:(?<date>\\d{4}-\\d\\d-\\d\\d|today|yesterday)(?:[T ]|$))?"
                    + "(?:(?<clock>\\d?\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) ?(?<half>[ap]m\\b)? ?(?<zone>[a-z+-]\\S*)?)?",
            Pattern.CASE_INSENSITIVE);
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT);

    /** Parses the value of an option, by default in the local time zone. Fails with {@code IllegalArgumentException}. */
    public static PastTime parse(String option, String text) {
        return parse(option, text, ZonedDateTime.now(ZoneId.systemDefault()));
    }

    static PastTime parse(String option, String text, ZonedDateTime now) {
        ZonedDateTime time = read(text.strip().replaceAll("\\s+", " "), now)
                .filter(each -> each.toEpochSecond() > 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        option + ": " + text + " (expected: a time such as " + EXAMPLES + ")"));
        if (time.isAfter(now))
            throw new IllegalArgumentException(
                    option + ": " + format(time) + " is in the future (expected: before " + format(now) + ")");
        return new PastTime(time, Duration.between(time, now));
    }

    private static Optional<ZonedDateTime> read(String text, ZonedDateTime now) {
        if (text.isEmpty() || text.length() > LENGTH_MAX) return Optional.empty();
        if (AGE.matcher(text).matches())
            return Optional.of(now.minusSeconds(AMOUNT.matcher(text)
                    .results()
                    .mapToLong(PastTime::toSeconds)
                    .sum()));
        Matcher parts = CALENDAR.matcher(text);
        try {
            return parts.matches() ? readCalendar(parts, now) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static long toSeconds(MatchResult amount) {
        char unit = amount.group(2).charAt(0);
        return unit == 'w'
                ? 7 * Durations.seconds("", amount.group(1) + "d")
                : Durations.seconds("", amount.group(1) + unit);
    }

    private static Optional<ZonedDateTime> readCalendar(Matcher parts, ZonedDateTime now) {
        String name = parts.group("zone");
        ZoneId zone =
                name == null ? now.getZone() : ZoneId.of(name.contains("/") ? name : name.toUpperCase(Locale.ROOT));
        LocalDate today = now.withZoneSameInstant(zone).toLocalDate();
        List<LocalDate> days =
                switch (Objects.toString(parts.group("date"), "").toLowerCase(Locale.ROOT)) {
                    case "" -> List.of(today.minusDays(1), today);
                    case "today" -> List.of(today);
                    case "yesterday" -> List.of(today.minusDays(1));
                    default -> List.of(LocalDate.parse(parts.group("date")));
                };
        if (parts.group("clock") == null) return Optional.of(days.get(0).atStartOfDay(zone));
        LocalTime clock = readClock(parts.group("clock"), parts.group("half"));
        // When the clocks change, a local time occurs twice or never.
        ZonedDateTime last = null;
        for (LocalDate day : days) {
            LocalDateTime local = day.atTime(clock);
            for (ZoneOffset offset : zone.getRules().getValidOffsets(local)) {
                ZonedDateTime each = ZonedDateTime.ofStrict(local, offset, zone);
                if (last == null || !each.isAfter(now)) last = each;
            }
        }
        return Optional.ofNullable(last);
    }

    private static LocalTime readClock(String text, @Nullable String half) {
        LocalTime clock = LocalTime.parse((text.charAt(1) == ':' ? "0" : "") + text.replace(',', '.'));
        if (half == null) return clock;
        if (clock.getHour() > 12) throw new DateTimeException("hour: " + clock.getHour() + " (expected: <= 12)");
        return clock.withHour(clock.getHour() % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0));
    }

    public Instant instant() {
        return time.toInstant();
    }

    /** Returns the time with its zone and age, so that a person can see how it was understood. */
    public String describe() {
        return format(time) + ", " + describeAge() + " ago";
    }

    private String describeAge() {
        if (age.toDays() >= 2) return age.toDays() + " days";
        if (age.toHours() >= 2) return age.toHours() + " hours";
        if (age.toMinutes() >= 2) return age.toMinutes() + " minutes";
        return age.toSeconds() == 1 ? "1 second" : age.toSeconds() + " seconds";
    }

    private static String format(ZonedDateTime time) {
        return FORMAT.format(time) + (time.getZone() instanceof ZoneOffset ? "" : " (" + time.getZone() + ")");
    }
}
