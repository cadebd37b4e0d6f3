package dev.attune.config.format;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Parses properties as the JDK does: a repeated key has its last value, at the position of its first occurrence. As in
 * Spring, a line {@code #---} or {@code !---} separates documents, unless a comment directly precedes or follows it.
 */
final class PropertiesDocument {
    private static final TextPosition NOWHERE = new TextPosition(0, 0);

    private final String text;
    private final List<int[]> sections = new ArrayList<>();
    private int start;
    private boolean hasKeys;
    private char lastComment;
    // After a separator with trailing blanks, Spring miscounts columns and treats the next separator as a comment.
    private boolean miscounted;

    private PropertiesDocument(String text) {
        this.text = text;
    }

    static List<Part> parts(String text, ParseLimits limits) {
        List<Part> parts = new ArrayList<>();
        FlatKeys.Size size = new FlatKeys.Size(limits);
        List<int[]> sections = new PropertiesDocument(text).sections();
        if (sections.isEmpty()) sections = List.of(new int[] {0, text.length()});
        for (int[] each : sections) {
            FlatKeys keys = new FlatKeys(size);
            load(text, each[0], each[1], keys);
            parts.add(new Part(keys.toMap(), each[0], each[1]));
            Documents.requireFew(parts, TextPosition.of(text, each[0]));
        }
        return parts;
    }

    private static void load(String text, int from, int to, FlatKeys keys) {
        String section = text.substring(from, to);
        if (section.indexOf('\\') < 0) {
            loadWithoutEscapes(section, keys);
            return;
        }
        try {
            new Ordered(keys).load(new StringReader(section));
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot fail to be read", e);
        } catch (InvalidDocumentException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw TextPosition.of(text, from + firstBadEscape(section))
                    .invalid("\\u must be followed by four hexadecimal digits");
        }
    }

    /** Most files have no backslash, and the JDK's reader allocates 18 KB of buffers for each. */
    private static void loadWithoutEscapes(String text, FlatKeys keys) {
        for (int line = 0, end; line < text.length(); line = end + 1) {
            end = line;
            while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') end++;
            int key = skipBlanks(text, line, end);
            if (key == end || text.charAt(key) == '#' || text.charAt(key) == '!') continue;
            int keyEnd = key;
            while (keyEnd < end && "=: \t\f".indexOf(text.charAt(keyEnd)) < 0) keyEnd++;
            int value = skipBlanks(text, keyEnd, end);
            if (value < end && (text.charAt(value) == '=' || text.charAt(value) == ':'))
                value = skipBlanks(text, value + 1, end);
            keys.put(text.substring(key, keyEnd), text.substring(value, end), NOWHERE);
        }
    }

    private static int skipBlanks(String text, int from, int end) {
        int at = from;
        while (at < end && " \t\f".indexOf(text.charAt(at)) >= 0) at++;
        return at;
    }

    /** Returns the start and end offsets of the documents that have keys. */
    private List<int[]> sections() {
        if (text.indexOf("---") < 0) return List.of(new int[] {0, text.length()});
        for (int at = 0; at < text.length(); ) {
            int first = at;
            while (first < text.length() && " \t\f".indexOf(text.charAt(first)) >= 0) first++;
            char c = first < text.length() ? text.charAt(first) : '\n';
            int end = lineEnd(first);
            if (c == '#' || c == '!') {
                comment(at, first, end, c);
            } else {
                lastComment = 0;
                miscounted = false;
                while (c != '\n' && c != '\r' && continues(first, end) && end < text.length()) {
                    first = end;
                    end = lineEnd(end);
                }
                hasKeys |= c != '\n' && c != '\r';
            }
            at = end;
        }
        if (hasKeys) sections.add(new int[] {start, text.length()});
        return sections;
    }

    private void comment(int line, int first, int end, char sign) {
        if (miscounted && line != first) {
            miscounted = false;
            lastComment = 0;
            return;
        }
        boolean parts = line == first
                && !miscounted
                && lastComment != sign
                && text.startsWith("---", first + 1)
                && text.substring(Math.min(end, first + 4), end).isBlank();
        if (parts) {
            if (hasKeys) sections.add(new int[] {start, line});
            start = end;
            hasKeys = false;
            miscounted = end > first + 4 && " \t\f".indexOf(text.charAt(first + 4)) >= 0;
            return;
        }
        miscounted = false;
        lastComment = sign;
        if (!hasKeys && !sections.isEmpty()) {
            // A comment directly after a separator cancels it, so the previous document continues.
            start = sections.remove(sections.size() - 1)[0];
            hasKeys = true;
        }
    }

    private int lineEnd(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') at++;
        if (text.startsWith("\r\n", at)) return at + 2;
        return Math.min(text.length(), at + 1);
    }

    /** Returns whether the line ends with an odd number of backslashes, and so continues on the next line. */
    private boolean continues(int from, int end) {
        int last = end;
        while (last > from && (text.charAt(last - 1) == '\n' || text.charAt(last - 1) == '\r')) last--;
        int slashes = 0;
        while (last - slashes > from && text.charAt(last - slashes - 1) == '\\') slashes++;
        return slashes % 2 == 1;
    }

    private static int firstBadEscape(String text) {
        int i = text.indexOf('\\');
        while (i >= 0 && i + 1 < text.length()) {
            if (text.charAt(i + 1) == 'u' && !isHex(text, i + 2)) return i;
            i = text.indexOf('\\', i + 2);
        }
        return text.length();
    }

    private static boolean isHex(String text, int from) {
        if (from + 4 > text.length()) return false;
        for (int i = from; i < from + 4; i++) {
            if (Character.digit(text.charAt(i), 16) < 0) return false;
        }
        return true;
    }

    /** Forwards each entry in document order instead of storing it. */
    private static final class Ordered extends Properties {
        private static final long serialVersionUID = 1L;

        private final transient FlatKeys keys;

        Ordered(FlatKeys keys) {
            this.keys = keys;
        }

        @Override
        public synchronized Object put(Object key, Object value) {
            keys.put((String) key, (String) value, NOWHERE);
            return value;
        }
    }
}
