package dev.attune.config.format;

import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the lists whose length changes so much that a generator may have failed. Few edits by hand do that. */
public final class ListLengths {
    private static final int EMPTIED_MIN = 3;
    private static final int LARGE_MIN = 20;
    private static final Pattern INDEX = Pattern.compile("\\[([0-9]{1,9})]");

    private ListLengths() {}

    /** A list and its lengths. */
    public record Change(String key, int before, int after) {}

    /** Returns whether a content has a list, or an empty value that may have been one. Without either, its predecessor need not be read. */
    public static boolean mayHaveLists(Document content) {
        Map<String, String> keys = content.keys();
        if (keys == null) return false;
        for (Map.Entry<String, String> each : keys.entrySet())
            if (each.getKey().indexOf('[') >= 0 || each.getValue().isEmpty()) return true;
        return false;
    }

    /** Returns whether two contents are worth parsing: the part in which they differ has several marks of list entries. That of most writes has none. */
    public static boolean mayDiffer(Bytes before, Bytes after) {
        int shorter = Math.min(before.size(), after.size());
        int prefix = 0;
        while (prefix < shorter && before.at(prefix) == after.at(prefix)) prefix++;
        int suffix = 0;
        while (prefix + suffix < shorter
                && before.at(before.size() - 1 - suffix) == after.at(after.size() - 1 - suffix)) suffix++;
        return Math.max(countMarks(before, prefix, suffix), countMarks(after, prefix, suffix)) >= EMPTIED_MIN - 1;
    }

    private static int countMarks(Bytes content, int prefix, int suffix) {
        int marks = 0;
        for (int i = prefix; i < content.size() - suffix; i++) {
            int next = i + 1 < content.size() ? content.at(i + 1) : 0;
            if (content.at(i) == '[' || content.at(i) == ',' || (content.at(i) == '-' && next >= 0 && next <= ' '))
                marks++;
        }
        return marks;
    }

    /** Returns the lists of three or more that become empty, and those of twenty or more that double or halve. A removed list is neither. */
    public static List<Change> findDrastic(Map<String, String> before, Map<String, String> after) {
        Map<String, Integer> next = measure(after);
        List<Change> found = new ArrayList<>();
        measure(before).forEach((key, length) -> {
            int now = next.getOrDefault(key, 0);
            boolean drastic = now == 0
                    ? length >= EMPTIED_MIN && "".equals(after.get(key))
                    : length >= LARGE_MIN && (now >= 2L * length || 2L * now <= length);
            if (drastic) found.add(new Change(key, length, now));
        });
        return found;
    }

    private static Map<String, Integer> measure(Map<String, String> keys) {
        Map<String, Integer> lengths = new LinkedHashMap<>();
        for (String key : keys.keySet()) {
            if (key.indexOf('[') < 0) continue;
            for (Matcher index = INDEX.matcher(key); index.find(); )
                lengths.merge(key.substring(0, index.start()), Integer.parseInt(index.group(1)) + 1, Math::max);
        }
        return lengths;
    }
}
