package dev.attune.config.layers;

import dev.attune.config.edit.KeyOutline;
import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The typed values of all profiles of a content, in their order. A comparison needs only these, which cost less than a {@link KeyedText}. */
record KeyedValues(Map<ScopedKey, KeyOutline.Value> entries) {
    static KeyedValues of(Document content) {
        return content.derive(KeyedValues.class, KeyedValues::list);
    }

    private static KeyedValues list(Document content) {
        // If the text must be scanned, a merge that follows shares that.
        List<KeyOutline.Value> values = KeyOutline.findValues(content)
                .orElseGet(() -> KeyedText.of(content).entries().values().stream()
                        .map(KeyOutline.Entry::toValue)
                        .toList());
        Map<ScopedKey, KeyOutline.Value> entries = new LinkedHashMap<>(2 * values.size());
        for (KeyOutline.Value each : values)
            if (!Part.isCondition(each.key())) entries.put(new ScopedKey(each.profile(), each.key()), each);
        return new KeyedValues(entries);
    }

    /** Returns the keys whose value or type differs, and those that only one side has. */
    List<ScopedKey> listDifferences(KeyedValues other) {
        List<ScopedKey> different = new ArrayList<>();
        // Two releases have most keys at the same position, which saves looking them up.
        Iterator<KeyOutline.Value> inOrder = entries.values().iterator();
        int shared = 0;
        for (Map.Entry<ScopedKey, KeyOutline.Value> each : other.entries.entrySet()) {
            KeyOutline.Value theirs = each.getValue();
            KeyOutline.Value own = inOrder.hasNext() ? inOrder.next() : null;
            if (own == null || !own.key().equals(theirs.key()) || !own.profile().equals(theirs.profile()))
                own = entries.get(each.getKey());
            if (own != null) shared++;
            if (own == null || own.type() != theirs.type() || !own.literal().equals(theirs.literal()))
                different.add(each.getKey());
        }
        if (shared < entries.size())
            for (ScopedKey key : entries.keySet()) if (!other.entries.containsKey(key)) different.add(key);
        return different;
    }
}
