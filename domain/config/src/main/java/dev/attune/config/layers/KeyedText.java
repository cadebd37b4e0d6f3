package dev.attune.config.layers;

import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A content with the keys of all its profiles, in their order. */
record KeyedText(Document content, Map<ScopedKey, KeyOutline.Entry> entries) {
    static KeyedText of(Document content) {
        return content.derive(KeyedText.class, KeyedText::scan);
    }

    private static KeyedText scan(Document content) {
        Map<ScopedKey, KeyOutline.Entry> entries = new LinkedHashMap<>();
        for (KeyOutline.Entry each : KeyOutline.of(content))
            if (!Part.isCondition(each.key())) entries.put(new ScopedKey(each.profile(), each.key()), each);
        return new KeyedText(content, entries);
    }

    static boolean areComparable(Document one, Document other) {
        return one.keys() != null && other.keys() != null && one.format() == other.format();
    }

    /** Returns empty if a step cannot list, parse or edit a content. A lack of memory is thrown, because a retry may succeed. */
    static <T> Optional<T> attempt(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (AttuneException e) {
            if (e.code() == ErrorCode.OVERLOADED) throw e;
            return Optional.empty();
        }
    }

    /** Returns the keys whose value or type differs, and those that only one side has. */
    List<ScopedKey> listDifferences(Map<ScopedKey, KeyOutline.Entry> other) {
        List<ScopedKey> different = new ArrayList<>();
        other.forEach((key, entry) -> {
            if (!isSameValue(entries.get(key), entry)) different.add(key);
        });
        for (ScopedKey key : entries.keySet()) if (!other.containsKey(key)) different.add(key);
        return different;
    }

    private static boolean isSameValue(KeyOutline.@Nullable Entry one, KeyOutline.@Nullable Entry other) {
        return one != null
                && other != null
                && one.type() == other.type()
                && one.literal().equals(other.literal());
    }

    /** Returns whether the keys that both have are in the same order. */
    boolean hasOrderOf(KeyedText other) {
        return listShared(other).equals(other.listShared(this));
    }

    private List<ScopedKey> listShared(KeyedText other) {
        return entries.keySet().stream().filter(other.entries::containsKey).toList();
    }
}
