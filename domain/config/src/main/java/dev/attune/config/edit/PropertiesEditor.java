package dev.attune.config.edit;

import dev.attune.config.format.ParseLimits;
import java.io.IOException;
import java.io.StringReader;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Edits properties files. The last line with a key takes effect, so that line is changed; a removal deletes them all.
 */
public final class PropertiesEditor extends KeyEditor {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final Pattern PLAIN_KEY = Pattern.compile(" *+([\\w.\\[\\]-]++)[=: \\n]");
    /** The entries that have a key and no separator. */
    private final Set<SourceNode> bare = new LinkedHashSet<>();

    PropertiesEditor(String text, ParseLimits limits) {
        super(text, limits);
        for (int at = 0; at < text.length(); ) {
            int end = logicalEnd(text, at);
            String key = key(text.substring(at, end));
            if (key != null) scanValue(add(root, key, at), end);
            at = end;
        }
    }

    @Override
    LiteralType classify(String literal) {
        return LiteralType.STRING;
    }

    @Override
    TextEdit replace(SourceNode node, String value, LiteralType type) {
        boolean signed = text.substring(node.entryStart, node.start).matches("(?s).*[^\\\\][=:]\\s*");
        String escape = !signed && (value.startsWith("=") || value.startsWith(":")) ? "\\" : "";
        return new TextEdit(node.start, node.end, (bare.contains(node) ? "=" : escape) + escaped(value, false));
    }

    @Override
    String insert(String key, String value, LiteralType type) {
        return Splice.closed(text) + escaped(key, true) + "=" + escaped(value, false) + "\n";
    }

    @Override
    String remove(SourceNode node) {
        return Splice.removeLines(text, node.entryStart, node.end);
    }

    private static int logicalEnd(String text, int from) {
        int first = from;
        while (first < text.length() && (text.charAt(first) == ' ' || text.charAt(first) == '\t')) first++;
        boolean comment = first < text.length() && (text.charAt(first) == '#' || text.charAt(first) == '!');
        int at = from;
        while (true) {
            int end = Splice.lineEnd(text, at);
            int last = end;
            while (last > at && (text.charAt(last - 1) == '\n' || text.charAt(last - 1) == '\r')) last--;
            int slashes = 0;
            while (last - slashes > at && text.charAt(last - slashes - 1) == '\\') slashes++;
            if (comment || slashes % 2 == 0 || end >= text.length()) return end;
            at = end;
        }
    }

    private static @Nullable String key(String line) {
        // Each call of the JDK's parser allocates large buffers.
        Matcher plain = PLAIN_KEY.matcher(line);
        if (plain.lookingAt()) return plain.group(1);
        Properties one = new Properties();
        try {
            one.load(new StringReader(line));
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot fail to be read", e);
        }
        return one.stringPropertyNames().stream().findFirst().orElse(null);
    }

    private void scanValue(SourceNode node, int end) {
        int at = node.entryStart;
        while (at < end && Character.isWhitespace(text.charAt(at))) at++;
        while (at < end && "=: \t\f\r\n".indexOf(text.charAt(at)) < 0) at += text.charAt(at) == '\\' ? 2 : 1;
        int valueEnd = end;
        while (valueEnd > at && (text.charAt(valueEnd - 1) == '\n' || text.charAt(valueEnd - 1) == '\r')) valueEnd--;
        int value = Math.min(at, valueEnd);
        boolean sign = false;
        while (value < valueEnd) {
            char c = text.charAt(value);
            if (c == ' ' || c == '\t' || c == '\f') value++;
            else if (!sign && (c == '=' || c == ':')) {
                sign = true;
                value++;
            } else break;
        }
        if (value <= at) bare.add(node);
        node.start = value;
        node.end = valueEnd;
    }

    private String escaped(String raw, boolean isKey) {
        return output.escape(raw, listEscapes(isKey, isAscii));
    }

    /** Returns the line for a key, with its line feed. */
    public static String formatLine(String key, String value) {
        return EditOutput.FILE.escape(key, listEscapes(true, false)) + "="
                + EditOutput.FILE.escape(value, listEscapes(false, false)) + "\n";
    }

    private static EditOutput.Escapes listEscapes(boolean isKey, boolean ascii) {
        return (c, i) -> switch (c) {
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case '\f' -> "\\f";
            case ' ' -> isKey || i == 0 ? "\\ " : null;
            case '=', ':', '#', '!' -> isKey ? "\\" + c : null;
            // Unescaped, these could be mistaken for UTF-16 or a byte order mark.
            case '\0' -> "\\u0000";
            case '\uFEFF' -> "\\uFEFF";
            default -> ascii && c > 0x7f ? "\\u" + HEX.toHexDigits(c) : null;
        };
    }
}
