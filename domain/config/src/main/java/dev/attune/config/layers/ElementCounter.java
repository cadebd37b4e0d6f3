package dev.attune.config.layers;

import dev.attune.config.format.Document;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Counts the elements of contents: plain keys, list elements, or the lines of a text. Two elements are the same if they have equal values and
 * the same parent, whatever their positions. Not thread-safe.
 */
final class ElementCounter {
    private static final int NO_PARENT = -1;
    private static final int INDEX_DIGITS_MAX = 9;
    private static final Pattern SECTION = Pattern.compile("\\[[^]]++]++");

    private final Map<Element, Integer> ids = new LinkedHashMap<>();

    private record Element(int parent, String name, Map<String, String> fields) {}

    private record Block(int id, int depth) {}

    /** A list element with its own values, and its lists by name and index. */
    private record Node(Map<String, String> fields, Map<String, Map<Integer, Node>> lists) {
        Node() {
            this(new TreeMap<>(), new TreeMap<>());
        }
    }

    /** Returns how often each element occurs, by an id that holds for all calls. Lines, and the elements of a list, are in their order. */
    Map<Integer, Integer> count(Document content) {
        Map<Integer, Integer> counts = new LinkedHashMap<>();
        if (content.keys() == null) countLines(content.text(), counts);
        else countKeys(KeyedValues.of(content), counts);
        return counts;
    }

    /** The parent of a line is the last one with less indentation, or else the header of its INI section. */
    private void countLines(String text, Map<Integer, Integer> counts) {
        Deque<Block> open = new ArrayDeque<>();
        text.lines().forEach(each -> {
            KeyedLines.Line line = new KeyedLines.Line(each, null, "");
            if (line.isCommentOrBlank() || each.chars().noneMatch(Character::isLetterOrDigit)) return;
            int depth = SECTION.matcher(each.stripTrailing()).matches()
                    ? -1
                    : line.indent().length();
            while (!open.isEmpty() && open.getFirst().depth >= depth) open.pop();
            int parent = open.isEmpty() ? NO_PARENT : open.getFirst().id;
            open.push(new Block(add(new Element(parent, each.strip(), Map.of()), counts), depth));
        });
    }

    private void countKeys(KeyedValues content, Map<Integer, Integer> counts) {
        Node root = new Node();
        content.entries().forEach((key, entry) -> {
            String path = key.profile() + ":" + key.key();
            Node node = root;
            int from = 0;
            for (int open = path.indexOf('['); open >= 0; open = path.indexOf('[', open + 1)) {
                int end = ScopedKey.findIndexEnd(path, open);
                if (end < 0 || end - open - 1 > INDEX_DIGITS_MAX) continue;
                node = node.lists
                        .computeIfAbsent(path.substring(from, open), name -> new TreeMap<>())
                        .computeIfAbsent(Integer.parseInt(path, open + 1, end, 10), number -> new Node());
                from = end + 1;
            }
            node.fields.put(path.substring(from), entry.type() + " " + entry.literal());
        });
        root.fields.forEach((key, value) -> add(new Element(NO_PARENT, "", Map.of(key, value)), counts));

        Deque<Map.Entry<Integer, Node>> pending = new ArrayDeque<>();
        pending.add(Map.entry(NO_PARENT, root));
        while (!pending.isEmpty()) {
            Map.Entry<Integer, Node> parent = pending.remove();
            parent.getValue()
                    .lists
                    .forEach((name, list) -> list.forEach((index, node) -> {
                        // In a properties file, a merge can leave a gap in the indexes, which Spring refuses.
                        String place = index == 0 || list.containsKey(index - 1) ? name : name + " after a gap";
                        pending.add(Map.entry(add(new Element(parent.getKey(), place, node.fields), counts), node));
                    }));
        }
    }

    private int add(Element element, Map<Integer, Integer> counts) {
        int next = ids.size();
        int id = Objects.requireNonNullElse(ids.putIfAbsent(element, next), next);
        counts.merge(id, 1, Integer::sum);
        return id;
    }
}
