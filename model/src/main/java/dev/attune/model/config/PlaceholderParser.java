package dev.attune.model.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses a value by Spring's rules. A placeholder ends at its matching brace, and its name ends at the first colon
 * outside a nested placeholder. A backslash escapes the next dollar-brace or colon. As an Attune extension, a second
 * dollar sign also escapes a dollar-brace. Braces are matched in a single pass, whatever the input.
 */
final class PlaceholderParser {
    /** The maximum nesting depth. Deeper placeholders are treated as literal text. */
    private static final int DEPTH_MAX = 64;

    private static final int PLACEHOLDER_BYTES = 300;

    private final String value;
    /** The position of the matching closing brace for each opening brace, or -1 if there is none. */
    private final int[] ends;

    private final LongConsumer memory;
    private long reportedBytes;

    private PlaceholderParser(String value, LongConsumer memory) {
        this.memory = memory;
        this.value = value;
        this.ends = ends(value);
    }

    /**
     * A literal or a placeholder in a value.
     *
     * @param text the literal text, or the text between the placeholder's braces
     * @param name the parts of the placeholder's name; null for a literal
     * @param otherwise the parts of the placeholder's default; null if it has none
     */
    record Part(
            String text,
            @Nullable List<Part> name,
            @Nullable List<Part> otherwise) {
        static Part text(String text) {
            return new Part(text, null, null);
        }

        boolean isText() {
            return name == null;
        }
    }

    /** Parses a value and passes it to the reader. The memory for the parts is reported, and released when the reader returns. */
    static <T> T parse(String value, LongConsumer memory, Function<List<Part>, T> reader) {
        PlaceholderParser parser = new PlaceholderParser(value, memory);
        T result = reader.apply(parser.parts(0, value.length(), 0));
        memory.accept(-parser.reportedBytes);
        return result;
    }

    /** Returns the value with every unescaped occurrence of a key of {@code pieces} replaced. */
    static String filled(String value, Map<String, String> pieces) {
        return new PlaceholderParser(value, bytes -> {}).filled(pieces);
    }

    private String filled(Map<String, String> pieces) {
        StringBuilder out = new StringBuilder();
        // The current nesting depth. Placeholders beyond DEPTH_MAX are not looked up, which limits the work.
        int depth = 0;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean doubled = value.startsWith("$${", i);
            boolean escape = doubled || value.startsWith("\\${", i);
            int open = c == '{' ? i : value.startsWith("${", i) ? i + 1 : -1;
            int end = doubled ? i + 2 : open < 0 || escape || depth > DEPTH_MAX ? -1 : ends[open];
            String piece = end < 0 ? null : pieces.get(value.substring(i, end + 1));
            if (piece != null) {
                out.append(piece);
                i = end;
            } else if (escape) {
                out.append(value, i, i + 3);
                depth += ends[i + 2] < 0 ? 0 : 1;
                i += 2;
            } else {
                out.append(c);
                if (c == '{' && ends[i] >= 0) depth++;
                if (c == '}' && depth > 0) depth--;
            }
        }
        return out.toString();
    }

    private static int[] ends(String value) {
        int[] ends = new int[value.length()];
        Arrays.fill(ends, -1);
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '{') open.push(i);
            else if (c == '}' && !open.isEmpty()) ends[open.pop()] = i;
        }
        return ends;
    }

    private List<Part> parts(int from, int to, int depth) {
        List<Part> parts = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        int position = from;
        for (int start = next(from, to); start >= 0; start = next(position, to)) {
            int end = ends[start + 1];
            boolean doubled = start > position && value.charAt(start - 1) == '$';
            boolean escaped = end >= 0 && start > from && value.charAt(start - 1) == '\\';
            if (doubled || escaped) {
                text.append(value, position, start - 1).append("${");
                position = start + 2;
            } else if (end < 0 || depth == DEPTH_MAX) {
                text.append(value, position, start + 2);
                position = start + 2;
            } else {
                text.append(value, position, start);
                flush(text, parts);
                parts.add(placeholder(start + 2, end, depth + 1));
                position = end + 1;
            }
        }
        text.append(value, position, to);
        flush(text, parts);
        return parts;
    }

    private int next(int from, int to) {
        int start = value.indexOf("${", from);
        return start < 0 || start + 2 > to ? -1 : start;
    }

    private static void flush(StringBuilder text, List<Part> parts) {
        if (text.length() > 0) parts.add(Part.text(text.toString()));
        text.setLength(0);
    }

    private Part placeholder(int from, int to, int depth) {
        // Each level of nesting copies the text inside it.
        long bytes = PLACEHOLDER_BYTES + (depth > 1 ? Placeholders.CHARACTER_BYTES * (to - from) : 0);
        memory.accept(bytes);
        reportedBytes += bytes;
        String text = value.substring(from, to);
        List<Part> parts = parts(from, to, depth);
        List<Part> name = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            int colon = part.isText() ? colon(part.text) : -1;
            name.add(
                    part.isText() ? Part.text(unescaped(colon < 0 ? part.text : part.text.substring(0, colon))) : part);
            if (colon < 0) continue;
            List<Part> otherwise = new ArrayList<>(parts.subList(i, parts.size()));
            otherwise.set(0, Part.text(part.text.substring(colon + 1)));
            return new Part(text, name, otherwise);
        }
        return new Part(text, name, null);
    }

    /** Returns the position of the first unescaped colon, which ends the name, or -1 if there is none. */
    private static int colon(String text) {
        int at = text.indexOf(':');
        while (at > 0 && text.charAt(at - 1) == '\\') at = text.indexOf(':', at + 1);
        return at;
    }

    private static String unescaped(String name) {
        return name.replace("\\:", ":");
    }
}
