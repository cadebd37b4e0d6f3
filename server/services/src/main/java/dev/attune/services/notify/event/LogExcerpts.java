package dev.attune.services.notify.event;

import java.util.regex.Pattern;

/** Quotes the text of a log template in a reason, and removes it again for a channel, because it may contain personal data. */
public final class LogExcerpts {
    // The text can contain anything, so it reaches to the last count of lines, or to the end of a truncated reason.
    private static final Pattern QUOTE = Pattern.compile("(?s)(template [0-9a-f]{8,}) \\((?:.*\\)(?=, \\d+ lines)|.*)");

    private LogExcerpts() {}

    /** Returns the name of a template, which follows the word "template" in a reason. */
    public static String quote(String id, String text) {
        return id + " (" + text + ")";
    }

    /** Returns the reason with only the id of the template that it quotes. */
    static String remove(String reason) {
        return QUOTE.matcher(reason).replaceFirst("$1");
    }
}
