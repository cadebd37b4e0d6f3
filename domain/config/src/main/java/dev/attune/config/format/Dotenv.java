package dev.attune.config.format;

import dev.attune.model.config.Placeholders;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Parses {@code .env} files: {@code NAME=value} lines with an optional {@code export}, {@code #} comments, literal
 * single quotes, and double quotes with backslash escapes. Quoted values may span lines. As in a shell, text directly
 * after a quote belongs to the value. Nothing is expanded.
 */
public final class Dotenv {
    private enum Purpose {
        RUN,
        CHECK,
        IMPORT
    }

    /** The start of {@code ${NAME:-default}} or a variant, with the default in group 2 if it is quoted. {@code ${my-app.url}} is a key. */
    private static final Pattern DEFAULT =
            Pattern.compile("(?<![$\\\\])\\$\\{(\\w++)(?::?=|:-|-(?![\\w/-]*+\\.[a-zA-Z]))(?:\"([^\"]*+)\"(?=}))?");

    private static final Pattern REQUIRED = Pattern.compile("(?<![$\\\\])\\$\\{(\\w++):?\\?[^{}]*+");
    private static final Pattern OTHER_OPERATOR =
            Pattern.compile("(?<![$\\\\])\\$\\{(?:[#!]|\\w++(?::?\\+|[#%^,]|/[^}#]*+}))");

    private final String text;
    private final Purpose purpose;
    private int at;
    private OptionalInt firstExpansion = OptionalInt.empty();

    private Dotenv(String text, Purpose purpose) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.purpose = purpose;
    }

    /** Returns whether the file's variables are used without being asked for, unlike those of {@code .env.example}. */
    public static boolean isDotenv(String file) {
        return file.toLowerCase(Locale.ROOT).endsWith(".env");
    }

    /** Returns the variables, or throws an {@link InvalidDocumentException}, which quotes nothing of the text. */
    public static Map<String, String> parse(String text) {
        return new Dotenv(text, Purpose.RUN).read();
    }

    /** Works like {@link #parse}, but writes the values so that placeholders resolve as they would in a shell. */
    public static Map<String, String> parseForImport(String text) {
        return new Dotenv(text, Purpose.IMPORT).read();
    }

    /** Returns the line of the first variable whose value a shell would expand with {@code ${…}}. */
    public static OptionalInt findExpansion(String text) {
        var parser = new Dotenv(text, Purpose.IMPORT);
        try {
            parser.read();
            return parser.firstExpansion;
        } catch (InvalidDocumentException notImportable) {
            return parser.firstExpansion;
        }
    }

    /** Fails if a new content is a {@code .env} file that is invalid or ambiguous. Hidden secrets are taken to be valid. */
    public static void check(Document content) {
        if (!isDotenv(content.file()) || content.keys() != null || content.format() == Format.BINARY) return;
        // A mark without a value stands for a stored secret.
        String text = content.text().replaceAll("(?m)\\{secret}$", SecretSyntax.ENCRYPTED_START);
        new Dotenv(text.replace(SecretSyntax.MARK, ""), Purpose.CHECK).read();
    }

    private Map<String, String> read() {
        if (text.indexOf('\0') >= 0) throw invalid(text.indexOf('\0'), "a zero byte (expected: text)");
        var keys = new LinkedHashMap<String, String>();
        for (skipBlanks(); at < text.length(); skipBlanks()) {
            if (text.charAt(at) == '\n') at++;
            else if (text.charAt(at) == '#' || isAtSecret()) skipLine();
            else {
                int start = at;
                keys.put(name(), purpose == Purpose.IMPORT ? toPlaceholders(value(), start) : value());
            }
        }
        return keys;
    }

    /** A secret reaches to the end of its line, so it can hide a name or a closing quote. */
    private boolean isAtSecret() {
        return purpose == Purpose.CHECK && text.startsWith(SecretSyntax.ENCRYPTED_START, at);
    }

    private String toPlaceholders(String value, int start) {
        // With a '#', it is a reference to another file.
        if (firstExpansion.isEmpty()
                && Placeholders.in(value).stream().anyMatch(each -> !each.name().contains("#")))
            firstExpansion = OptionalInt.of(TextPosition.of(text, start).line());
        if (OTHER_OPERATOR.matcher(value).find())
            throw invalid(
                    start, "a shell expansion that no placeholder can express (expected: ${NAME} or ${NAME:-default})");
        return REQUIRED.matcher(DEFAULT.matcher(value).replaceAll("\\${$1:$2")).replaceAll("\\${$1");
    }

    private String name() {
        int start = at;
        skipLine();
        int equals = text.indexOf('=', start, at);
        if (equals < 0) throw invalid(start, "no '=' (expected: NAME=value)");
        String name = text.substring(start, equals).strip();
        if (name.matches("export\\s.*"))
            name = name.substring("export".length()).strip();
        if (name.isEmpty() || name.chars().anyMatch(Character::isWhitespace))
            throw invalid(start, "not a name (expected: NAME=value)");
        at = equals + 1;
        return name;
    }

    private String value() {
        int start = at;
        skipBlanks();
        if (at >= text.length()) return "";
        if (isQuote(text.charAt(at))) return pieces();
        // Stored files keep their backticks.
        if (text.charAt(at) == '`' && purpose != Purpose.RUN)
            throw invalid(
                    at,
                    "a backtick, which is a quote for some programs and a command for others (expected: single quotes)");
        skipLine();
        // As in a shell, a comment starts only after a blank.
        return text.substring(start, at).split("[ \t]#", 2)[0].strip();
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
            throw invalid(at, "more text behind a quoted value (expected: all of it in the quotes)");
        skipLine();
        return value.toString();
    }

    private static boolean isQuote(char c) {
        return c == '\'' || c == '"';
    }

    private String quoted(char quote) {
        int start = at - 1;
        var value = new StringBuilder();
        while (at < text.length()) {
            if (isAtSecret()) {
                skipLine();
                return "";
            }
            char c = text.charAt(at++);
            if (c == quote) return value.toString();
            if (c == '\\' && quote == '"' && at < text.length()) {
                char escaped = text.charAt(at++);
                switch (escaped) {
                    case 'n' -> value.append('\n');
                    case 't' -> value.append('\t');
                    case 'r' -> value.append('\r');
                    case '\n' -> {}
                    case '"', '\\', '$', '`' -> appendLiteral(value, escaped);
                    default -> value.append('\\').append(escaped);
                }
            } else if (quote == '\'') {
                appendLiteral(value, c);
            } else {
                value.append(c);
            }
        }
        throw invalid(start, "a quote that does not end");
    }

    private void appendLiteral(StringBuilder value, char c) {
        if (purpose == Purpose.IMPORT && c == '$' && text.startsWith("{", at)) value.append('$');
        value.append(c);
    }

    private void skipBlanks() {
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) at++;
    }

    private void skipLine() {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
    }

    private InvalidDocumentException invalid(int offset, String problem) {
        return TextPosition.of(text, offset).invalid(problem);
    }
}
