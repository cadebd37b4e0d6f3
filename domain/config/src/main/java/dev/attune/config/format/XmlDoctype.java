package dev.attune.config.format;

/** Hides the document type declaration from XML parsers, so that they cannot fetch or expand anything. */
public final class XmlDoctype {
    private XmlDoctype() {}

    /** Replaces the declaration with spaces and keeps all positions. An unclosed declaration is left to the parser. */
    public static String blank(String text) {
        int start = text.indexOf('<');
        while (start >= 0 && skipComment(text, start) > start) start = text.indexOf('<', skipComment(text, start));
        if (!text.startsWith("<!DOCTYPE", start)) return text;
        int depth = 0;
        int at = start;
        while (at < text.length()) {
            char c = text.charAt(at);
            int next = c == '"' || c == '\'' ? skipPast(text, String.valueOf(c), at + 1) : skipComment(text, at);
            if (next > at) {
                at = next;
                continue;
            }
            at++;
            if (c == '<') depth++;
            if (c != '>' || --depth > 0) continue;
            char[] result = text.toCharArray();
            for (int i = start; i < at; i++) if (result[i] != '\n' && result[i] != '\r') result[i] = ' ';
            return new String(result);
        }
        return text;
    }

    /** Returns the offset after a comment or processing instruction; {@code at} if none starts there. */
    public static int skipComment(String text, int at) {
        if (text.startsWith("<!--", at)) return skipPast(text, "-->", at + 4);
        return text.startsWith("<?", at) ? skipPast(text, "?>", at + 2) : at;
    }

    private static int skipPast(String text, String end, int from) {
        int found = text.indexOf(end, from);
        return found < 0 ? text.length() : found + end.length();
    }
}
