package dev.attune.config.edit;

import dev.attune.config.format.SecretSyntax;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line with a secret mark, in a file whose syntax does not delimit the secret. The secret ends with its line only if the line leaves
 * nothing open and the next line is known to start something else. Every other case counts as a continuation.
 */
final class MarkedLine {
    /** A name and its separator: an equals sign, a colon, or else blanks. */
    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*+[^\\s=:]++(?:[ \\t]++[^\\s=:]++)?\\s*+([=:])");

    private static final Pattern DIRECTIVE = Pattern.compile("\\s*+[\\p{L}_][\\w.-]*+[ \\t]++\\S");
    /** An empty line, a comment, a section header or the end of a block. */
    private static final Pattern BOUNDARY =
            Pattern.compile("|(?:[#;]|//|--\\s).*|\\[[^\\]]*+]++|</\\w++>|[\\])}\"';,]++");
    /** The padding of Base64 looks like an assignment without a value. */
    private static final Pattern BASE64_END =
            Pattern.compile("(?=.*[A-Z])(?=.*[a-z])(?:[A-Za-z0-9+/]{4})*+[A-Za-z0-9+/]{3}=|[\\w+/-]++==");

    /** A full line of wrapped Base64, and its last line. Many complete secrets have 64 letters and digits, so they do not match. */
    private static final Pattern WRAPPED_BASE64 = Pattern.compile(
            "(?:[A-Za-z0-9+/]{76}|(?=.*[+/])[A-Za-z0-9+/]{64})\n(?:[A-Za-z0-9+/]{4})*+[A-Za-z0-9+/]{3}=");

    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<[-~]?[ \\t]?[\"']?(\\w++)");

    private final String previous;
    private final String before;
    private final String secret;
    private final String next;
    private final int end;

    MarkedLine(String text, int mark) {
        int start = findStart(text, mark);
        end = findEnd(text, mark);
        before = text.substring(start, mark);
        secret = text.substring(mark + SecretSyntax.MARK.length(), end);
        int nextStart = Math.min(text.length(), end + (text.startsWith("\r\n", end) ? 2 : 1));
        next = text.substring(nextStart, findEnd(text, nextStart));
        int previousEnd = Math.max(0, start - (text.startsWith("\r\n", start - 2) ? 2 : 1));
        previous = text.substring(findStart(text, previousEnd), previousEnd);
    }

    private static int findStart(String text, int from) {
        int at = from;
        while (at > 0 && !isLineEnd(text.charAt(at - 1))) at--;
        return at;
    }

    private static int findEnd(String text, int from) {
        int at = from;
        while (at < text.length() && !isLineEnd(text.charAt(at))) at++;
        return at;
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }

    /** Returns the offset of the line's end. */
    int end() {
        return end;
    }

    boolean endsSecretInText() {
        if (leavesOpen()) return false;
        Matcher opener = HERE_DOCUMENT.matcher(previous);
        if (isBeforeBoundary() || (opener.find() && next.strip().equals(opener.group(1)))) return true;
        return countIndentation(next) <= countIndentation(before) && isBeforeLikeSetting();
    }

    /** After a backslash, the parser itself continues the value. */
    boolean endsSecretInProperties() {
        if (secret.endsWith("\\")) return true;
        return !opensPem()
                && !isWrappedBase64()
                && (isBeforeBoundary()
                        || next.strip().startsWith("!")
                        || isBeforeLikeSetting()
                        || !findSeparator(next).isBlank());
    }

    private boolean isBeforeBoundary() {
        return BOUNDARY.matcher(next.strip()).matches() || next.strip().startsWith(SecretSyntax.MARK);
    }

    private boolean isBeforeLikeSetting() {
        String own = findSeparator(before + SecretSyntax.MARK);
        return own.equals(" ")
                ? DIRECTIVE.matcher(next).lookingAt()
                : !own.isEmpty() && own.equals(findSeparator(next));
    }

    /** Returns what follows the name of a setting; empty if the line is not a setting. */
    private static String findSeparator(String line) {
        if (BASE64_END.matcher(line.strip()).matches()) return "";
        Matcher assignment = ASSIGNMENT.matcher(line);
        if (assignment.lookingAt()) return assignment.group(1);
        return DIRECTIVE.matcher(line).lookingAt() ? " " : "";
    }

    private boolean leavesOpen() {
        String value = secret.strip();
        boolean inQuotes = "\"'`"
                .chars()
                .anyMatch(quote -> before.chars().filter(c -> c == quote).count() % 2 == 1
                        && !closes(value, Character.toString(quote)));
        boolean opensQuote = Stream.of("\"", "'", "`", "\"\"\"", "'''")
                .anyMatch(quote -> value.startsWith(quote) && !closes(value.substring(quote.length()), quote));
        return inQuotes
                || opensQuote
                || opensPem()
                || isWrappedBase64()
                || HERE_DOCUMENT.matcher(value).matches()
                || (value.isEmpty() ? !namesSecret() : value.chars().allMatch(c -> "{[(".indexOf(c) >= 0))
                || secret.endsWith("\\");
    }

    /** A mark without a value, as in {@code TOKEN={secret}}, leaves the value on the server. */
    private boolean namesSecret() {
        return secret.isEmpty()
                && before.endsWith("=")
                && (next.isBlank() || next.startsWith("# ") || isBeforeLikeSetting());
    }

    private static boolean closes(String text, String quote) {
        return text.replace("\\\\", "").replace("\\" + quote, "").contains(quote);
    }

    private boolean isWrappedBase64() {
        return WRAPPED_BASE64.matcher(secret.strip() + "\n" + next.strip()).matches();
    }

    private boolean opensPem() {
        return secret.lastIndexOf("-----BEGIN") > secret.lastIndexOf("-----END");
    }

    private static int countIndentation(String line) {
        return line.length() - line.stripLeading().length();
    }
}
