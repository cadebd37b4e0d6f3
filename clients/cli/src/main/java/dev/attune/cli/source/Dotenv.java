package dev.attune.cli.source;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses {@code .env} files: {@code NAME=value} lines with an optional {@code export}, {@code #} comments, literal
 * single quotes, and double quotes with backslash escapes. Quoted values may span lines. As in a shell, text directly
 * after a quote belongs to the value. Nothing is expanded.
 */
final class Dotenv {
    private final String text;
    private final boolean escaping;
    private int at;
    private int line = 1;

    private Dotenv(String text, boolean escaping) {
        this.text = text;
        this.escaping = escaping;
    }

    static Map<String, String> parse(String text) {
        return parse(text, false);
    }

    /** @param escaping whether to escape what is literal in a shell but would be a placeholder in Attune */
    static Map<String, String> parse(String text, boolean escaping) {
        return new Dotenv(text.replace("\r\n", "\n").replace('\r', '\n'), escaping).read();
    }

    private Map<String, String> read() {
        var keys = new LinkedHashMap<String, String>();
        while (at < text.length()) {
            skipBlanks();
            if (at >= text.length()) break;
            char c = text.charAt(at);
            if (c == '\n') {
                line++;
                at++;
            } else if (c == '#') {
                skipLine();
            } else {
                String name = name();
                keys.put(name, value());
            }
        }
        return keys;
    }

    private String name() {
        int equals = text.indexOf('=', at);
        int end = text.indexOf('\n', at);
        if (equals < 0 || end >= 0 && end < equals) throw wrong("no '=' (expected: NAME=value)");
        String name = text.substring(at, equals).strip();
        if (name.matches("export\\s.*"))
            name = name.substring("export".length()).strip();
        if (name.isEmpty() || name.chars().anyMatch(Character::isWhitespace)) throw wrong("not a name: '" + name + "'");
        at = equals + 1;
        return name;
    }

    private String value() {
        int start = at;
        skipBlanks();
        if (at >= text.length()) return "";
        if (isQuote(text.charAt(at))) return pieces();
        int end = text.indexOf('\n', at);
        if (end < 0) end = text.length();
        at = end;
        // As in a shell, a comment starts only after a blank.
        return text.substring(start, end).split("[ \t]#", 2)[0].strip();
    }

    /** Reads quoted and unquoted parts up to the first blank. Only a comment may follow. */
    private String pieces() {
        var value = new StringBuilder();
        while (at < text.length() && " \t\n".indexOf(text.charAt(at)) < 0) {
            char c = text.charAt(at++);
            if (isQuote(c)) value.append(quoted(c));
            else if (c == '\\' && at < text.length() && text.charAt(at) != '\n')
                appendLiteral(value, text.charAt(at++));
            else value.append(c);
        }
        skipBlanks();
        if (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '#')
            throw wrong("more text behind a quoted value (expected: all of it in the quotes)");
        skipLine();
        return value.toString();
    }

    private static boolean isQuote(char c) {
        return c == '\'' || c == '"';
    }

    private String quoted(char quote) {
        var value = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == quote) return value.toString();
            if (c == '\n') line++;
            if (c == '\\' && quote == '"' && at < text.length()) {
                char escaped = text.charAt(at++);
                switch (escaped) {
                    case 'n' -> value.append('\n');
                    case 't' -> value.append('\t');
                    case 'r' -> value.append('\r');
                    case '\n' -> line++;
                    case '"', '\\', '$', '`' -> appendLiteral(value, escaped);
                    default -> value.append('\\').append(escaped);
                }
            } else if (quote == '\'') {
                appendLiteral(value, c);
            } else {
                value.append(c);
            }
        }
        throw wrong("a quote that does not end");
    }

    private void appendLiteral(StringBuilder value, char c) {
        if (escaping && c == '$' && text.startsWith("{", at)) value.append('$');
        value.append(c);
    }

    private void skipBlanks() {
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) at++;
    }

    private void skipLine() {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
    }

    private IllegalArgumentException wrong(String what) {
        return new IllegalArgumentException(".env line " + line + ": " + what);
    }
}
