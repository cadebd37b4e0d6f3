package dev.attune.config.diff;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Two YAML texts without the entries that are the same in both. Entries are found by their indentation, so only the parser can confirm
 * that the excerpts mean the same as in their texts.
 */
record YamlExcerpts(String older, String newer) {
    private static final int DEPTH_MAX = 6;
    private static final String PREAMBLE = "";
    private static final Pattern NAME = Pattern.compile("(\\w[\\w./-]*+):(?:[ \r\n]|\\z)");
    private static final Pattern PARENT = Pattern.compile(" *+[\\w./-]++: *+\r?\n");
    private static final Pattern ELEMENT = Pattern.compile("-[ \r\n]");
    private static final Pattern DOCUMENT_START = Pattern.compile("---\r?\n");

    /** Returns null if a text is not a map of simple names. */
    static @Nullable YamlExcerpts of(String older, String newer) {
        return hasRareLineBreak(older) || hasRareLineBreak(newer) ? null : reduce(older, newer, 0);
    }

    private static boolean hasRareLineBreak(String text) {
        for (int i = text.indexOf('\r'); i >= 0; i = text.indexOf('\r', i + 1))
            if (!text.startsWith("\n", i + 1)) return true;
        return text.indexOf(0x85) >= 0 || text.indexOf(0x2028) >= 0 || text.indexOf(0x2029) >= 0;
    }

    private static @Nullable YamlExcerpts reduce(String older, String newer, int depth) {
        int indent = findIndent(older);
        if (depth > DEPTH_MAX || indent != findIndent(newer)) return null;
        Map<String, String> before = split(older, indent, depth);
        Map<String, String> after = split(newer, indent, depth);
        if (before == null || after == null) return null;
        for (String name : before.keySet().toArray(String[]::new)) {
            String old = Objects.requireNonNull(before.get(name));
            String now = after.get(name);
            if (old.equals(now)) {
                before.remove(name);
                after.remove(name);
            } else if (now != null) {
                String parent = old.substring(0, old.indexOf('\n') + 1);
                if (!now.startsWith(parent) || !PARENT.matcher(parent).matches()) continue;
                YamlExcerpts below = reduce(old.substring(parent.length()), now.substring(parent.length()), depth + 1);
                if (below == null) continue;
                before.put(name, parent + below.older);
                after.put(name, parent + below.newer);
            }
        }
        return new YamlExcerpts(join(before, indent), join(after, indent));
    }

    /** A name with nothing below it would be a key with an empty value. */
    private static String join(Map<String, String> entries, int indent) {
        String text = String.join("", entries.values());
        return entries.size() > (entries.containsKey(PREAMBLE) ? 1 : 0) ? text : text + " ".repeat(indent) + "{}\n";
    }

    private static int findIndent(String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .findFirst()
                .map(line -> line.length() - line.stripLeading().length())
                .orElse(0);
    }

    /** Returns the lines of each entry by its name, with the comments that follow it; null if the text is no such map. */
    private static @Nullable Map<String, String> split(String text, int indent, int depth) {
        Map<String, String> entries = new LinkedHashMap<>();
        Matcher name = NAME.matcher(text);
        String current = PREAMBLE;
        int start = 0;
        for (int line = 0, next; line < text.length(); line = next) {
            next = text.indexOf('\n', line) + 1;
            if (next == 0) next = text.length();
            int first = line;
            while (first < next && text.charAt(first) == ' ') first++;
            if (first == next || "#\r\n".indexOf(text.charAt(first)) >= 0) continue;
            boolean isInEntry = !current.equals(PREAMBLE);
            if (first - line > indent && isInEntry) continue;
            if (first - line != indent) return null;
            if (name.region(first, next).lookingAt()) {
                if (entries.put(current, text.substring(start, line)) != null) return null;
                current = name.group(1);
                start = line;
            } else if (isInEntry
                    ? !ELEMENT.matcher(text).region(first, next).lookingAt()
                    : depth > 0
                            || !DOCUMENT_START.matcher(text).region(line, next).matches()) return null;
        }
        return current.equals(PREAMBLE) || entries.put(current, text.substring(start)) != null ? null : entries;
    }
}
