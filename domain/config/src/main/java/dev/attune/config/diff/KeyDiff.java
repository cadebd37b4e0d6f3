package dev.attune.config.diff;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.Part;
import dev.attune.model.Bytes;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Differences between two flattened key maps: changed and removed keys in old order, then added ones in new order. */
public final class KeyDiff {
    private KeyDiff() {}

    /**
     * One key that differs.
     *
     * @param before null when the key is new
     * @param after null when the key is gone
     * @param profile the scope of the key's document; null for what readers without a profile get
     */
    public record Entry(
            String key,
            @Nullable String before,
            @Nullable String after,
            @Nullable String profile) {
        public Entry(String key, @Nullable String before, @Nullable String after) {
            this(key, before, after, null);
        }

        /** Returns the total length of the key and its values. */
        public int countCharacters() {
            return key.length() + (before == null ? 0 : before.length()) + (after == null ? 0 : after.length());
        }

        /** Returns the entry with {@code change} applied to the values that it has. */
        public Entry mapValues(UnaryOperator<String> change) {
            return new Entry(
                    key,
                    before == null ? null : change.apply(before),
                    after == null ? null : change.apply(after),
                    profile);
        }
    }

    public static List<Entry> between(Map<String, String> before, Map<String, String> after) {
        List<Entry> entries = new ArrayList<>();
        before.forEach((key, old) -> {
            String now = after.get(key);
            if (!old.equals(now)) entries.add(new Entry(key, old, now));
        });
        after.forEach((key, now) -> {
            if (!before.containsKey(key)) entries.add(new Entry(key, null, now));
        });
        return entries;
    }

    /** Compares the documents that only readers with a profile get. Content that cannot be parsed has none. */
    public static List<Entry> betweenProfiles(
            String file, Format format, Bytes before, Bytes after, ParseLimits limits) {
        var older = groupByProfile(file, format, before, limits);
        var newer = groupByProfile(file, format, after, limits);
        return Stream.concat(older.keySet().stream(), newer.keySet().stream())
                .distinct()
                .flatMap(profile ->
                        between(older.getOrDefault(profile, Map.of()), newer.getOrDefault(profile, Map.of())).stream()
                                .filter(each -> !Part.isCondition(each.key()))
                                .map(each -> new Entry(each.key(), each.before(), each.after(), profile)))
                .toList();
    }

    /** Returns the keys of the documents that only some profiles get, by the name of their profile. */
    public static Map<String, Map<String, String>> groupByProfile(
            String file, Format format, Bytes content, ParseLimits limits) {
        if (!format.hasKeys() || !TextFile.shown(content).contains("---")) return Map.of();
        try {
            List<Part> parts = Document.stored(file, format, content, limits).documents();
            Map<String, Map<String, String>> keys = new LinkedHashMap<>();
            for (Part part : parts)
                if (parts.size() > 1 && !part.isForAll())
                    keys.computeIfAbsent(part.scope(), absent -> new LinkedHashMap<>())
                            .putAll(part.keys());
            return keys;
        } catch (InvalidDocumentException e) {
            return Map.of();
        }
    }
}
