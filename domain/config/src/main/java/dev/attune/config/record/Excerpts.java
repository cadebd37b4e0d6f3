package dev.attune.config.record;

/** Shortens users' text for messages, of which one request can produce thousands. */
public final class Excerpts {
    private Excerpts() {}

    /** Returns the text, or its start and an ellipsis if it is longer than the limit. */
    public static String truncate(String text, int lengthMax) {
        if (text.length() <= lengthMax) return text;
        return text.substring(0, text.offsetByCodePoints(lengthMax, -1)) + "…";
    }
}
