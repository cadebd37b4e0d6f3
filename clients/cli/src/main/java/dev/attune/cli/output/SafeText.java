package dev.attune.cli.output;

/**
 * Removes terminal control characters from text. Values and names are untrusted: an escape sequence in them could
 * change the window title, overwrite earlier output, or make some terminals inject input.
 */
public final class SafeText {
    private SafeText() {}

    /**
     * Replaces control characters other than tab and newline, and bidirectional formatting characters, with U+FFFD. A
     * carriage return is kept only before a newline.
     */
    public static String of(String text) {
        int clean = 0;
        while (clean < text.length() && isSafe(text, clean)) clean++;
        if (clean == text.length()) return text;
        var safe = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) safe.append(isSafe(text, i) ? text.charAt(i) : '\uFFFD');
        return safe.toString();
    }

    /** Like {@link #of}, but for a table cell: it also makes newlines and tabs visible. */
    public static String line(String text) {
        return of(text.replace("\r\n", "\n").replace("\n", "\\n").replace("\t", "\\t"));
    }

    private static boolean isSafe(String text, int index) {
        char c = text.charAt(index);
        if (c == '\n' || c == '\t') return true;
        if (c == '\r') return index + 1 < text.length() && text.charAt(index + 1) == '\n';
        if (c < 0x20 || c >= 0x7F && c < 0xA0) return false;
        // Bidirectional overrides and isolates make text read differently from what it is.
        return !(c >= 0x202A && c <= 0x202E || c >= 0x2066 && c <= 0x2069);
    }
}
