package dev.attune.cli.command.support;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats timestamps in the local time zone, in forms that {@link TimeParser} reads back. */
public final class TimeFormatter {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter WITH_OFFSET =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT);
    private static final String UTC_TIME = "\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]{8,18}Z";
    private static final Pattern IN_SENTENCE = Pattern.compile("(?<=^|until |since )" + UTC_TIME);
    // A tuning decision starts with its time, its policy and the policy's version.
    private static final Pattern IN_MESSAGE = Pattern.compile(
            "(?<=Roll back to |Undo back to |frozen until |freeze until |approved for |token expired at |data only since )"
                    + UTC_TIME + "|(?<=, written by .{1,256} at )" + UTC_TIME + "|" + UTC_TIME
                    + "(?= \\S+ r\\d+-\\p{XDigit}+ )");

    private TimeFormatter() {}

    /**
     * Formats an ISO 8601 timestamp in the local time zone. Other text is returned unchanged, or as a dash if empty.
     */
    public static String show(String time) {
        try {
            return show(Instant.parse(time).atZone(ZoneId.systemDefault()));
        } catch (DateTimeParseException e) {
            return time.isEmpty() ? "-" : time;
        }
    }

    /** Adds the offset only in an hour that occurs twice. */
    static String show(ZonedDateTime time) {
        boolean repeated = time.getZone()
                        .getRules()
                        .getValidOffsets(time.toLocalDateTime())
                        .size()
                > 1;
        return (repeated ? WITH_OFFSET : FORMAT).format(time);
    }

    static String showWithOffset(ZonedDateTime time) {
        return WITH_OFFSET.format(time);
    }

    /** Returns a sentence of the server with its UTC times in the local zone. */
    public static String localizeSentence(String sentence) {
        return localizeSentence(sentence, ZoneId.systemDefault());
    }

    static String localizeSentence(String sentence, ZoneId zone) {
        return localize(IN_SENTENCE, sentence, zone);
    }

    /** Localizes only the times in the server's known phrases, because a message may quote a user's text or value. */
    public static String localizeMessage(String message) {
        return localizeMessage(message, ZoneId.systemDefault());
    }

    static String localizeMessage(String message, ZoneId zone) {
        return localize(IN_MESSAGE, message, zone);
    }

    private static String localize(Pattern times, String text, ZoneId zone) {
        return times.matcher(text)
                .replaceAll(found -> TimeParser.readInstant(found.group().replace(' ', 'T'))
                        .map(time -> time.atZone(zone))
                        .filter(time -> time.getOffset().getTotalSeconds() != 0)
                        .map(TimeFormatter::show)
                        .orElse(found.group()));
    }
}
