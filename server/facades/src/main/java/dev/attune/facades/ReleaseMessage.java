package dev.attune.facades;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.FreeText;
import dev.attune.model.config.Release;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A release message with the fields that other config servers store separately: {@code More room [title: 2.1] [by: ci]}.
 *
 * @param operator the user that the client named. It is not authenticated, so it never replaces the author
 */
public record ReleaseMessage(String text, String title, String operator) {
    private static final String VALUE = "((?:[^\\[\\]\\\\]|\\\\.)++)";
    // The release of a change appends its id to the message.
    private static final String CHANGE_ID = "(?: \\(change [0-9a-f]{12}\\))?";
    private static final Pattern FIELDS = Pattern.compile(
            "(?:(?:^| )\\[title: " + VALUE + "])?(?:(?:^| )\\[by: " + VALUE + "])?" + CHANGE_ID + "\\z");

    /** Reads what {@link #format} wrote. Absent fields are empty. */
    public static ReleaseMessage parse(String message) {
        MatchResult fields = FIELDS.matcher(message).results().findFirst().orElseThrow();
        return new ReleaseMessage(
                message.substring(0, fields.start()), unescape(fields.group(1)), unescape(fields.group(2)));
    }

    private static String unescape(@Nullable String value) {
        return value == null ? "" : value.replaceAll("\\\\(.)", "$1");
    }

    /** Returns the message to store. Fails with {@code INVALID_ARGUMENT} if it is too long for a release or has a secret. */
    public String format() {
        String message = append(append(text, "title", title), "by", operator);
        if (message.length() > Release.MESSAGE_LENGTH_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "description, title and user: " + message.length() + " characters (expected: <= "
                            + Release.MESSAGE_LENGTH_MAX + ")");
        return FreeText.requireNoSecret("description, title or user", message);
    }

    private static String append(String message, String name, String value) {
        if (value.isEmpty()) return message;
        return message + (message.isEmpty() ? "[" : " [") + name + ": " + value.replaceAll("[\\[\\]\\\\]", "\\\\$0")
                + "]";
    }

    /** Returns the user that the client named, or else the author. */
    public String operatorOr(String author) {
        return operator.isBlank() ? author : operator;
    }
}
