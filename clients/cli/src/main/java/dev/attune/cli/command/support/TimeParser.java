package dev.attune.cli.command.support;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses times as people type them, and as Attune and monitoring tools print them. */
final class TimeParser {
    private static final int LENGTH_MAX = 120;
    private static final Pattern AMOUNT =
            Pattern.compile("(\\d{1,6}) ?(seconds?|secs?|s|minutes?|mins?|m|hours?|h|days?|d|weeks?|w) ?");
    // The units are case-sensitive, because 1M is a month in Grafana.
    private static final Pattern RELATIVE =
            Pattern.compile("(?:(?i:now) ?(?<sign>[+-]) ?)?(?:" + AMOUNT + ")+(?<ago>ago)?");
    /** Seconds have ten digits from 2001 to 2286, so that a release number is never read as a time. */
    private static final Pattern EPOCH = Pattern.compile("(\\d{10})(\\.\\d{1,9}|(?:\\d{3}){0,3})");

    private static final Pattern CALENDAR = Pattern.compile(
            "(?:(?<date>\\d{4}[-/]\\d\\d[-/]\\d\\d|today|yesterday|tomorrow)(?:[T ]|$))?"
                    + "(?:(?<clock>\\d?\\d(?::\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?|(?= ?[ap]m\\b)))"
                    + " ?(?<half>[ap]m\\b)? ?(?<zone>[a-z+-]\\S*)?)?",
            Pattern.CASE_INSENSITIVE);
    /** The zone's name and the age, which follow the offset in the headings of commands. */
    private static final Pattern REMARKS =
            Pattern.compile("(?<=[+-]\\d\\d:\\d\\d)(?: \\(\\S+\\))?(?:, \\d+ [a-z]+ ago)?$");
    /** The time in the name of a backup. */
    private static final DateTimeFormatter COMPACT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
    /** Omits CST, IST and BST, each of which is common for several zones. */
    private static final Map<String, String> ABBREVIATIONS = Map.of(
            "EST", "-05", "EDT", "-04", "CDT", "-05", "MST", "-07", "MDT", "-06", "PST", "-08", "PDT", "-07", "CEST",
            "+02", "EEST", "+03", "JST", "+09");

    /** The meaning of a duration such as {@code 2h}, and of a clock time without a date. */
    enum Direction {
        PAST("02:00, 90m, now-6h, 'yesterday 2am' or 2026-12-24T18:00:00Z"),
        FUTURE("02:00, now+6h, 'tomorrow 2am' or 2026-12-24T18:00:00Z"),
        /** A clock time is today's, and a duration needs a sign. */
        EITHER("now, now+6h, 2026-12-24 or 2026-12-24T18:00:00Z");

        private final String examples;

        Direction(String examples) {
            this.examples = examples;
        }
    }

    /** @param alternative the other meaning of a clock time that occurs twice; null if there is none */
    record ParsedTime(Instant instant, @Nullable Instant alternative) {}

    private final ZonedDateTime now;
    private final Direction direction;

    /** @param now the current time, in the zone of the times that name none */
    TimeParser(ZonedDateTime now, Direction direction) {
        this.now = now;
        this.direction = direction;
    }

    /** Parses a time, or fails with an {@code IllegalArgumentException} whose message says what is expected. */
    ParsedTime parse(String given) {
        if (given.length() > LENGTH_MAX) throw notATime();
        String plain = given.replace('−', '-').replaceAll("[\\s\\h]+", " ").strip();
        String text = REMARKS.matcher(plain).replaceFirst("");
        Optional<Instant> exact = readInstant(text)
                .or(() -> read(text, COMPACT))
                .or(() -> readEpoch(text))
                .or(() -> readRelative(text));
        if (exact.isPresent()) return new ParsedTime(exact.get(), null);
        Matcher parts = CALENDAR.matcher(text);
        if (text.isEmpty() || !parts.matches()) throw notATime();
        try {
            return readCalendar(parts);
        } catch (DateTimeException e) {
            throw notATime();
        }
    }

    private IllegalArgumentException notATime() {
        return new IllegalArgumentException("expected: a time such as " + direction.examples);
    }

    /** Reads the form of the REST API: ISO 8601 with an offset. */
    static Optional<Instant> readInstant(String text) {
        return read(text, DateTimeFormatter.ISO_INSTANT);
    }

    private static Optional<Instant> read(String text, DateTimeFormatter format) {
        try {
            return Optional.of(format.parse(text, Instant::from));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> readEpoch(String text) {
        Matcher parts = EPOCH.matcher(text);
        if (!parts.matches()) return Optional.empty();
        String nanos = (parts.group(2).replace(".", "") + "000000000").substring(0, 9);
        return Optional.of(Instant.ofEpochSecond(Long.parseLong(parts.group(1)), Long.parseLong(nanos)));
    }

    private Optional<Instant> readRelative(String text) {
        if (text.equalsIgnoreCase("now")) return Optional.of(now.toInstant());
        Matcher parts = RELATIVE.matcher(text);
        if (!parts.matches()) return Optional.empty();
        String sign = Objects.toString(parts.group("sign"), "") + (parts.group("ago") == null ? "" : "-");
        if (sign.length() > 1 || (sign.isEmpty() && direction == Direction.EITHER)) throw notATime();
        boolean back = sign.isEmpty() ? direction == Direction.PAST : sign.equals("-");
        long seconds =
                AMOUNT.matcher(text).results().mapToLong(TimeParser::toSeconds).sum();
        return Optional.of(now.toInstant().plusSeconds(back ? -seconds : seconds));
    }

    private static long toSeconds(MatchResult amount) {
        char unit = amount.group(2).charAt(0);
        return unit == 'w'
                ? 7 * Durations.seconds("", amount.group(1) + "d")
                : Durations.seconds("", amount.group(1) + unit);
    }

    private ParsedTime readCalendar(Matcher parts) {
        ZoneId zone = readZone(parts.group("zone"));
        List<LocalDate> days =
                listDays(parts.group("date"), now.withZoneSameInstant(zone).toLocalDate());
        if (parts.group("clock") == null)
            return new ParsedTime(days.get(0).atStartOfDay(zone).toInstant(), null);
        LocalTime clock = readClock(parts.group("clock"), parts.group("half"));
        List<Instant> all = List.of();
        for (LocalDate day : days) {
            // When the clocks change, a local time occurs twice or never.
            LocalDateTime local = day.atTime(clock);
            all = zone.getRules().getValidOffsets(local).stream()
                    .map(local::toInstant)
                    .toList();
            List<Instant> fitting = all.stream().filter(this::fitsDirection).toList();
            if (!fitting.isEmpty())
                return new ParsedTime(fitting.get(fitting.size() - 1), fitting.size() > 1 ? fitting.get(0) : null);
            // Skipping to the next day would delay a release by 24 hours.
            if (all.isEmpty()
                    && direction == Direction.FUTURE
                    && fitsDirection(local.atZone(zone).toInstant())) break;
        }
        if (all.isEmpty())
            throw new IllegalArgumentException(
                    "does not exist in " + zone + " on that day, because the clocks go forward");
        return new ParsedTime(all.get(0), null);
    }

    private boolean fitsDirection(Instant time) {
        return direction == Direction.EITHER || time.isAfter(now.toInstant()) == (direction == Direction.FUTURE);
    }

    /** Returns the days that a date can mean, nearest first. */
    private List<LocalDate> listDays(@Nullable String date, LocalDate today) {
        if (date == null)
            return switch (direction) {
                case PAST -> List.of(today, today.minusDays(1));
                case FUTURE -> List.of(today, today.plusDays(1));
                case EITHER -> List.of(today);
            };
        return List.of(
                switch (date.toLowerCase(Locale.ROOT)) {
                    case "today" -> today;
                    case "yesterday" -> today.minusDays(1);
                    case "tomorrow" -> today.plusDays(1);
                    default -> LocalDate.parse(date.replace('/', '-'));
                });
    }

    private ZoneId readZone(@Nullable String name) {
        if (name == null) return now.getZone();
        try {
            return ZoneId.of(name.contains("/") ? name : name.toUpperCase(Locale.ROOT), ABBREVIATIONS);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("expected: a zone such as UTC, +08:00 or America/Chicago", e);
        }
    }

    private static LocalTime readClock(String given, @Nullable String half) {
        String text = given.contains(":") ? given : given + ":00";
        LocalTime clock = LocalTime.parse((text.charAt(1) == ':' ? "0" : "") + text.replace(',', '.'));
        if (half == null) return clock;
        if (clock.getHour() > 12) throw new DateTimeException("hour: " + clock.getHour() + " (expected: <= 12)");
        return clock.withHour(clock.getHour() % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0));
    }
}
