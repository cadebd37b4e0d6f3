package dev.attune.model.signal;

import dev.attune.model.config.FreeText;
import java.util.Locale;

/**
 * One line of an instance's log.
 *
 * @param atMillis epoch milliseconds by the sender's clock; 0 for the time of arrival
 * @param level one of TRACE, DEBUG, INFO, WARN and ERROR
 * @param text the message without the level, with marked secrets masked; truncated to {@value #TEXT_MAX} characters
 */
public record LogLine(long atMillis, String level, String text) {
    /** The maximum length of a message, in characters. */
    public static final int TEXT_MAX = 16 << 10;

    public LogLine {
        level = level(level);
        if (text.length() > TEXT_MAX) text = text.substring(0, TEXT_MAX);
        text = FreeText.redact(text);
    }

    /** Maps the level name of a logging library to one of the five levels. Unknown names map to INFO. */
    public static String level(String word) {
        String upper = word.toUpperCase(Locale.ROOT).strip();
        // Some libraries write intermediate levels such as ERROR+2.
        int sign = Math.max(upper.indexOf('+'), upper.indexOf('-'));
        return switch (sign > 0 ? upper.substring(0, sign) : upper) {
            case "TRACE", "FINEST", "FINER", "ALL", "VERBOSE", "SILLY", "TRC", "VRB", "T" -> "TRACE";
            case "DEBUG", "FINE", "CONFIG", "DBG", "D" -> "DEBUG";
            case "WARN", "WARNING", "WRN", "W" -> "WARN";
            case "ERROR", "SEVERE", "FATAL", "CRITICAL", "ALERT", "EMERGENCY", "PANIC", "DPANIC" -> "ERROR";
            case "ERR", "CRIT", "EMERG", "FTL", "PNC", "E", "F", "C" -> "ERROR";
            default -> "INFO";
        };
    }
}
