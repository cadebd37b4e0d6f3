package dev.attune.config.release;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of one release that tuning policies have set, each with the value that people declared. All its other values are declared ones. */
public record TunedValues(Map<String, Entry> entries) {
    public static final TunedValues NONE = new TunedValues(Map.of());

    private static final int EARLIER_MAX = 16;

    /**
     * @param tuned the value in the release. It equals the declared one after the policy has returned to that
     * @param earlier the declared values that a copy of the tuned value has replaced, oldest first. The copy may come from a downloaded file,
     *     while the repository still has one of these
     * @param restored whether a rollback has brought the value back, so that its policy may have forgotten it
     */
    public record Entry(String declared, String tuned, List<String> earlier, boolean restored) {
        public boolean wasDeclared(String value) {
            return declared.equals(value) || earlier.contains(value);
        }

        /** Returns the entry after a whole file has declared the tuned value, or one that such a file had replaced. */
        public Entry withCopied(String value) {
            if (value.equals(declared)) return this;
            Stream<String> others =
                    earlier.stream().filter(each -> !each.equals(value)).limit(EARLIER_MAX - 1);
            return new Entry(
                    value, tuned, Stream.concat(others, Stream.of(declared)).toList(), restored);
        }
    }

    public TunedValues {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    /** Returns the declared value of a key that has this value. */
    public String findDeclared(String key, String value) {
        Entry entry = entries.get(key);
        return entry != null && entry.tuned.equals(value) ? entry.declared : value;
    }

    /** Returns the declared values that the text of the release does not show. */
    public Map<String, String> listHidden() {
        Map<String, String> hidden = new TreeMap<>();
        entries.forEach((key, entry) -> {
            if (!entry.declared.equals(entry.tuned)) hidden.put(key, entry.declared);
        });
        return hidden;
    }

    /** Returns a content with the declared value in each key that has the tuned one. */
    public Document removeFrom(Document content) {
        Map<String, String> values = entries.isEmpty() ? null : content.keys();
        if (values == null) return content;
        Document declared = content;
        for (Map.Entry<String, String> each : retainIn(values).listHidden().entrySet())
            declared = KeyEdits.apply(declared, KeyEdit.set(each.getKey(), each.getValue()), (alias, value) -> true);
        return declared;
    }

    public TunedValues without(Predicate<String> keys) {
        return take(NONE, keys);
    }

    /** Returns the keys that differ in two releases even if their texts agree. */
    public KeySet compare(TunedValues other) {
        Map<String, String> mine = listHidden();
        Map<String, String> theirs = other.listHidden();
        return KeySet.ofNames(Stream.concat(mine.keySet().stream(), theirs.keySet().stream())
                .filter(key -> !Objects.equals(mine.get(key), theirs.get(key)))
                .toList());
    }

    /** Returns the values after a policy has changed a key. */
    public TunedValues tune(String key, String from, String to) {
        Entry last = entries.get(key);
        return with(key, new Entry(findDeclared(key, from), to, last == null ? List.of() : last.earlier, false));
    }

    /** @param entry null if the key has a declared value */
    public TunedValues with(String key, @Nullable Entry entry) {
        Map<String, Entry> next = new TreeMap<>(entries);
        next.compute(key, (same, old) -> entry);
        return new TunedValues(next);
    }

    /** Returns the values that a content with these keys still has. It declares any other. */
    public TunedValues retainIn(Map<String, String> values) {
        Map<String, Entry> next = new TreeMap<>(entries);
        next.entrySet().removeIf(each -> !each.getValue().tuned.equals(values.get(each.getKey())));
        return new TunedValues(next);
    }

    /** Returns the values of a release that takes some keys from another one. */
    public TunedValues take(TunedValues other, Predicate<String> keys) {
        Map<String, Entry> next = new TreeMap<>(entries);
        next.keySet().removeIf(keys);
        other.entries.forEach((key, entry) -> {
            if (keys.test(key)) next.put(key, entry);
        });
        return new TunedValues(next);
    }

    public TunedValues asRestored() {
        Map<String, Entry> next = new TreeMap<>(entries);
        next.replaceAll((key, entry) -> new Entry(entry.declared, entry.tuned, entry.earlier, true));
        return new TunedValues(next);
    }

    void write(Encoder out) {
        out.varint(entries.size());
        entries.forEach((key, entry) -> {
            out.text(key).text(entry.declared).text(entry.tuned).varint(entry.earlier.size());
            entry.earlier.forEach(out::text);
            out.byteValue(entry.restored ? 1 : 0);
        });
    }

    static TunedValues read(Decoder in) {
        Map<String, Entry> entries = new TreeMap<>();
        for (int left = in.count(5); left > 0; left--)
            entries.put(in.text(), new Entry(in.text(), in.text(), readTexts(in), in.byteValue() != 0));
        return entries.isEmpty() ? NONE : new TunedValues(entries);
    }

    private static List<String> readTexts(Decoder in) {
        List<String> texts = new ArrayList<>();
        for (int left = in.count(1); left > 0; left--) texts.add(in.text());
        return List.copyOf(texts);
    }
}
