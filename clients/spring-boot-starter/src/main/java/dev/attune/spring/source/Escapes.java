package dev.attune.spring.source;

import java.util.Locale;

/** Converts the content of a properties file to equivalent ASCII, with Unicode escapes. */
final class Escapes {
    private Escapes() {}

    static String ascii(String text) {
        StringBuilder out = new StringBuilder(text.length());
        boolean escaped = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            // A backslash before a non-ASCII character has no effect, so it is reused to begin the escape.
            if (c < 128) out.append(c);
            else out.append(escaped ? "u" : "\\u").append(String.format(Locale.ROOT, "%04x", (int) c));
            escaped = c == '\\' && !escaped;
        }
        return out.toString();
    }
}
