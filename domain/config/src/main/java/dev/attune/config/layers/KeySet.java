package dev.attune.config.layers;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.Document;
import dev.attune.config.record.Excerpts;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys of a write, a rollout or a canary rule. A list is one key, and so are a flag and a file without keys. Immutable. */
public final class KeySet {
    public static final KeySet NONE = new KeySet(Stream.empty());
    public static final KeySet WHOLE_FILE = new KeySet(Stream.of(ScopedKey.ROOT));

    private static final int NAMED_MAX = 5;
    private static final int NAME_LENGTH_MAX = 200;
    private static final String PROFILE_START = " (profile ";
    private static final Pattern FLAG_FIELD = Pattern.compile(
            "(?s)^(flags[.\\[].+?)\\.(?:state|defaultVariant|(?:variants|targeting|metadata)(?:[.\\[].*)?)$");

    private final Set<ScopedKey> keys;

    private KeySet(Stream<ScopedKey> keys) {
        this.keys = keys.map(ScopedKey::toUnit).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the keys in which two contents differ; the whole file if they cannot be compared by keys. */
    public static KeySet between(Document one, Document other) {
        if (one.format() == other.format() && one.bytes().equals(other.bytes())) return NONE;
        if (!KeyedText.areComparable(one, other)) return WHOLE_FILE;
        return KeyedText.attempt(() -> KeyedValues.of(one).listDifferences(KeyedValues.of(other)))
                .map(changed -> new KeySet(
                        changed.stream().anyMatch(key -> key.key().startsWith("flags"))
                                        && (hasFlags(one) || hasFlags(other))
                                ? changed.stream().map(KeySet::toFlag)
                                : changed.stream()))
                .orElse(WHOLE_FILE);
    }

    /** Flags in flagd's format may also be in a YAML file that an agent writes for flagd. */
    private static boolean hasFlags(Document content) {
        return Objects.requireNonNull(content.keys()).keySet().stream()
                .anyMatch(key -> key.startsWith("flags") && key.contains(".variants."));
    }

    /** Returns the keys that these edits name, whether or not they change them. */
    public static KeySet of(List<KeyEdit> edits) {
        return new KeySet(edits.stream()
                .map(each -> new ScopedKey(Objects.requireNonNullElse(each.profile(), ""), each.key())));
    }

    /** Returns these keys of the document for all profiles. */
    public static KeySet ofNames(Collection<String> names) {
        return new KeySet(names.stream().map(each -> new ScopedKey("", each)));
    }

    /** Returns the keys of these values, which are named {@code KEY} or {@code KEY (profile SCOPE)}. */
    public static KeySet ofValues(Collection<String> names) {
        return new KeySet(names.stream().map(each -> {
            int at = each.endsWith(")") ? each.indexOf(PROFILE_START) : -1;
            return at < 0
                    ? new ScopedKey("", each)
                    : new ScopedKey(
                            each.substring(at + PROFILE_START.length(), each.length() - 1), each.substring(0, at));
        }));
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    public boolean isWholeFile() {
        return keys.contains(ScopedKey.ROOT);
    }

    /** Returns whether this set has a key of the document for all profiles. */
    public boolean contains(String key) {
        return contains("", key);
    }

    public boolean contains(String profile, String key) {
        return contains(new ScopedKey(profile, key));
    }

    boolean contains(ScopedKey key) {
        return isWholeFile() || keys.contains(key.toUnit()) || keys.contains(toFlag(key));
    }

    /** Works like {@link #contains}, and also holds for a flag of which this set has single keys, as an author names them. */
    private Predicate<ScopedKey> touches() {
        Set<ScopedKey> flags = keys.stream().map(KeySet::toFlag).collect(Collectors.toSet());
        return key -> contains(key) || flags.contains(key);
    }

    public boolean overlaps(KeySet other) {
        return !intersect(other).isEmpty();
    }

    public KeySet intersect(KeySet other) {
        return isWholeFile() ? other : new KeySet(keys.stream().filter(other.touches()));
    }

    public KeySet union(KeySet other) {
        return new KeySet(Stream.concat(keys.stream(), other.keys.stream()));
    }

    public KeySet without(KeySet other) {
        return new KeySet(keys.stream().filter(other.touches().negate()));
    }

    /** Returns those keys whose {@link #names} are among these. */
    public KeySet retainNames(Collection<String> names) {
        Set<String> wanted = new LinkedHashSet<>(names);
        return new KeySet(keys.stream().filter(each -> wanted.contains(toName(each))));
    }

    /** Returns this set without the keys that are named, or have an element that is. A name without a profile stands for all profiles. */
    public KeySet withoutNames(Collection<String> names) {
        KeySet named = ofNames(names);
        return new KeySet(keys.stream().filter(each -> !named.contains(each.key()) && !named.contains(toName(each))));
    }

    /** Returns this set with those keys of a content that are above or below one of its own. Most formats cannot have both. */
    public KeySet withRelatives(Document content) {
        Set<ScopedKey> parents = keys.stream().flatMap(ScopedKey::listParents).collect(Collectors.toSet());
        return union(new KeySet(content.documents().stream()
                .flatMap(part -> part.keys().keySet().stream().map(key -> new ScopedKey(part.scope(), key).toUnit()))
                .filter(each -> parents.contains(each) || each.listParents().anyMatch(keys::contains))));
    }

    /** Returns those of the keys that are no single values in a content: its lists, or the whole file. */
    public KeySet retainLists(Document content) {
        if (isWholeFile() || isEmpty()) return this;
        return intersect(new KeySet(content.documents().stream()
                .flatMap(part -> part.keys().keySet().stream().map(key -> new ScopedKey(part.scope(), key)))
                .filter(each -> !each.toUnit().equals(each))));
    }

    /** Returns the flags that these keys of a flag file belong to. The fields of a flag decide its value together. */
    public KeySet toFlags() {
        return new KeySet(keys.stream().map(KeySet::toFlag));
    }

    private static ScopedKey toFlag(ScopedKey key) {
        return key.key().startsWith("flags")
                ? new ScopedKey(key.profile(), FLAG_FIELD.matcher(key.key()).replaceFirst("$1"))
                : key;
    }

    /** Returns each key as {@code KEY} or {@code PROFILE:KEY}. The name of the whole file is empty. */
    public List<String> names() {
        return keys.stream().map(KeySet::toName).toList();
    }

    private static String toName(ScopedKey key) {
        return key.profile().isEmpty() ? key.key() : key.profile() + ":" + key.key();
    }

    public void write(Encoder out) {
        out.varint(keys.size());
        keys.forEach(each -> out.text(each.profile()).text(each.key()));
    }

    public static KeySet read(Decoder in) {
        List<ScopedKey> keys = new ArrayList<>();
        for (int left = in.count(2); left > 0; left--) keys.add(new ScopedKey(in.text(), in.text()));
        return new KeySet(keys.stream());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeySet set && keys.equals(set.keys);
    }

    @Override
    public int hashCode() {
        return keys.hashCode();
    }

    /** Returns the first few names, for a message. */
    @Override
    public String toString() {
        if (isWholeFile()) return "the content";
        return names().stream()
                        .limit(NAMED_MAX)
                        .map(each -> Excerpts.truncate(each, NAME_LENGTH_MAX))
                        .collect(Collectors.joining(", "))
                + (keys.size() > NAMED_MAX ? " and " + (keys.size() - NAMED_MAX) + " more" : "");
    }
}
