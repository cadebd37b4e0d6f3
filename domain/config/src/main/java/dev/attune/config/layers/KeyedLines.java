package dev.attune.config.layers;

import dev.attune.config.diff.LineDiff;
import dev.attune.config.format.Document;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lines of a content. A line with a value is identified by its key, so it can be found again after an edit or a move. */
final class KeyedLines {
    static final int ABSENT = -1;

    private static final int LINE_BYTES = 300;
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    private final List<Line> lines = new ArrayList<>();
    private final Map<String, Integer> unique = new LinkedHashMap<>();

    /**
     * @param key the first key whose value starts here; null for none
     * @param tail what follows that value, such as a comment
     */
    record Line(String text, @Nullable ScopedKey key, String tail) {
        String id() {
            if (key != null) return ("key " + key.profile() + ":" + key.key()).replace('\n', ' ');
            String words = text.strip();
            return "text " + (words.endsWith(",") ? words.substring(0, words.length() - 1) : words);
        }

        String indent() {
            return text.substring(0, text.length() - text.stripLeading().length());
        }

        boolean isCommentOrBlank() {
            return key == null
                    && (text.isBlank()
                            || Stream.of("#", "!", "//", "/*", "<!--").anyMatch(text.strip()::startsWith));
        }
    }

    KeyedLines(KeyedText source) {
        String text = source.content().text();
        reserveMemory(source.content());
        for (String each : LINE_END.split(text, -1)) lines.add(new Line(each, null, ""));
        source.entries().forEach((key, entry) -> {
            int index = entry.start().line() - 1;
            Line line = lines.get(index);
            if (line.key != null) return;
            int end = entry.end().line() == entry.start().line() ? entry.end().column() - 1 : Integer.MAX_VALUE;
            lines.set(index, new Line(line.text, key, line.text.substring(Math.min(end, line.text.length()))));
        });
        for (int i = 0; i < lines.size(); i++) unique.merge(lines.get(i).id(), i, (first, second) -> ABSENT);
    }

    static void reserveMemory(Document content) {
        String text = content.text();
        content.limits().limit("Merging the lines", 12).count(text.lines().count() * LINE_BYTES + 2L * text.length());
    }

    int size() {
        return lines.size();
    }

    Line get(int index) {
        return lines.get(index);
    }

    /** Returns the index that a line has in another content, if both have it exactly once; otherwise {@link #ABSENT}. */
    int findUnique(int index, KeyedLines other) {
        String id = lines.get(index).id();
        return unique.getOrDefault(id, ABSENT) == index ? other.unique.getOrDefault(id, ABSENT) : ABSENT;
    }

    /** Returns the index that each line has in another content, or {@link #ABSENT}. */
    int[] align(KeyedLines other) {
        int[] found = new int[lines.size()];
        Arrays.setAll(found, index -> findUnique(index, other));
        for (LineDiff.Line each : LineDiff.between(joinIds(), other.joinIds()))
            if (each.kind() == LineDiff.Kind.SAME) found[each.before() - 1] = each.after() - 1;
        return found;
    }

    private String joinIds() {
        return lines.stream().map(each -> each.id() + "\n").collect(Collectors.joining());
    }
}
