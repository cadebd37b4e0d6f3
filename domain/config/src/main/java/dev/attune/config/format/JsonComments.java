package dev.attune.config.format;

/** Turns JSON with comments into strict JSON in which every value has the same position. */
public final class JsonComments {
    private JsonComments() {}

    /**
     * Replaces comments with spaces. A file with comments is meant for a lenient parser, so its trailing commas are
     * replaced too. In any other file they remain an error.
     */
    public static String blank(String text) {
        if (!text.contains("//") && !text.contains("/*")) return text;
        char[] result = text.toCharArray();
        boolean commented = false;
        int comma = -1;
        char previous = '[';
        for (int at = 0; at < result.length; at++) {
            char c = result[at];
            int end = findCommentEnd(text, at);
            if (end < 0) break;
            if (end > at) {
                commented = true;
                for (int i = at; i < end; i++) if (result[i] != '\n' && result[i] != '\r') result[i] = ' ';
                at = end - 1;
            } else if (!Character.isWhitespace(c)) {
                if (comma >= 0 && (c == '}' || c == ']')) result[comma] = ' ';
                comma = c == ',' && previous != '[' && previous != '{' ? at : -1;
                previous = c;
                if (c == '"') at = findClosingQuote(text, at);
            }
        }
        return commented ? new String(result) : text;
    }

    /** Returns the offset after a comment; {@code at} if none starts there, and -1 if it is never closed. */
    public static int findCommentEnd(String text, int at) {
        if (text.startsWith("/*", at)) {
            int close = text.indexOf("*/", at + 2);
            return close < 0 ? -1 : close + 2;
        }
        int end = at;
        if (text.startsWith("//", at))
            while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') end++;
        return end;
    }

    private static int findClosingQuote(String text, int open) {
        int at = open + 1;
        while (at < text.length() && text.charAt(at) != '"') at += text.charAt(at) == '\\' ? 2 : 1;
        return at;
    }
}
