package dev.attune.cli.command.support;

import dev.attune.cli.command.support.TimeParser.Direction;
import dev.attune.cli.command.support.TimeParser.ParsedTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the options that take a time, and reports in the local zone how it was understood. Invalid values fail with {@code IllegalArgumentException}. */
public final class TimeArguments {
    /** Examples of past times, for the help. */
    public static final String EXAMPLES = "2am, 90m, now-6h, 'yesterday 23:30' or 2026-12-24";

    private final ZonedDateTime now;
    private final Consumer<String> messages;

    TimeArguments(ZonedDateTime now, Consumer<String> messages) {
        this.now = now;
        this.messages = messages;
    }

    public static TimeArguments of(CommandContext context) {
        String variable = context.environment().getOrDefault("TZ", "");
        if (variable.matches("GMT[+-]0?[1-9].*") && !context.json())
            context.terminal()
                    .say("warning: Java and the date command read TZ=" + variable
                            + " with opposite signs. Use the name of a region, as in TZ=Asia/Shanghai.");
        return new TimeArguments(ZonedDateTime.now(ZoneId.systemDefault()), context.terminal()::say);
    }

    /** Reads a time that has passed. */
    public Instant readPast(String option, String text) {
        Instant time = requirePassed(option, read(option, text, Direction.PAST));
        if (time.getEpochSecond() <= 0)
            throw new IllegalArgumentException(option + ": " + text + " (expected: a time after 1970)");
        return time;
    }

    /** Reads a time that has passed, and returns the seconds since then. */
    public long readSecondsSince(String option, String text) {
        return Duration.between(requirePassed(option, read(option, text, Direction.PAST)), now)
                .toSeconds();
    }

    /** Reads the start or end of a search through the past, and returns it for the API. Empty text stays empty. */
    public String readFilter(String option, String text) {
        return isForApi(text) ? text : announce(option, read(option, text, Direction.PAST));
    }

    /** Reads the time of a release, and returns it for the API; null for null. A past time releases at once, so only ISO 8601 may name one. */
    public @Nullable String readSchedule(String option, @Nullable String text) {
        if (text == null || isForApi(text)) return text;
        return announce(option, requireAhead(option, read(option, text, Direction.FUTURE)));
    }

    /** Reads the start of a period that may have begun already, and returns it for the API. */
    public String readBoundary(String option, String text) {
        return read(option, text, Direction.EITHER).toString();
    }

    /** Reads the end of a period that must not be over, and returns it for the API. */
    public String readEnd(String option, String text) {
        return requireAhead(option, read(option, text, Direction.EITHER)).toString();
    }

    private Instant requireAhead(String option, Instant time) {
        if (time.isBefore(now.toInstant()))
            throw new IllegalArgumentException(
                    option + ": " + format(time) + " is in the past (expected: after " + format(now.toInstant()) + ")");
        return time;
    }

    /** Returns a past time with its zone and age. */
    public String describe(Instant time) {
        return format(time) + ", " + describeAge(Duration.between(time, now)) + " ago";
    }

    private static boolean isForApi(String text) {
        return text.isEmpty() || TimeParser.readInstant(text).isPresent();
    }

    private String announce(String option, Instant time) {
        messages.accept(option + " is " + format(time));
        return time.toString();
    }

    private Instant read(String option, String text, Direction direction) {
        ParsedTime parsed;
        try {
            parsed = new TimeParser(now, direction).parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + ": " + text + " (" + e.getMessage() + ")", e);
        }
        Instant earlier = parsed.alternative();
        if (earlier == null) return parsed.instant();
        String twice = option + ": " + text + " occurs twice, because the clocks go back. ";
        if (direction != Direction.PAST)
            throw new IllegalArgumentException(
                    twice + "Pass " + quote(earlier) + " or " + quote(parsed.instant()) + ".");
        messages.accept(
                "warning: " + twice + "The later time is used. For the earlier one, pass " + quote(earlier) + ".");
        return parsed.instant();
    }

    private Instant requirePassed(String option, Instant time) {
        if (time.isAfter(now.toInstant()))
            throw new IllegalArgumentException(option + ": " + format(time) + " is in the future (expected: before "
                    + format(now.toInstant()) + ")");
        return time;
    }

    private static String describeAge(Duration age) {
        if (age.toDays() >= 2) return age.toDays() + " days";
        if (age.toHours() >= 2) return age.toHours() + " hours";
        if (age.toMinutes() >= 2) return age.toMinutes() + " minutes";
        return age.toSeconds() == 1 ? "1 second" : age.toSeconds() + " seconds";
    }

    private String quote(Instant time) {
        return "'" + TimeFormatter.showWithOffset(time.atZone(now.getZone())) + "'";
    }

    private String format(Instant time) {
        return TimeFormatter.showWithOffset(time.atZone(now.getZone())) + " (" + now.getZone() + ")";
    }
}
