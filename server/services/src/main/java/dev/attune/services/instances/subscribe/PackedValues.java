package dev.attune.services.instances.subscribe;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.PackedKeys;
import dev.attune.services.instances.subscribe.EffectiveFiles.Value;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The effective values of a large file, without objects per key. Millions of live objects make a garbage collection slow. Immutable. */
final class PackedValues extends AbstractList<Value> {
    private final PackedKeys keys;
    private final List<Attributes> attributes;

    /** The rest of a value, which most keys of a file share. */
    private record Attributes(@Nullable Coordinate source, String layer, Set<String> unresolved, boolean masked) {}

    private PackedValues(PackedKeys keys, List<Value> values) {
        this.keys = keys;
        Map<Attributes, Attributes> distinct = new HashMap<>();
        this.attributes = values.stream()
                .map(each -> new Attributes(each.source(), each.layer(), each.unresolved(), each.masked()))
                // Users choose the names of placeholders, so their hash codes could collide.
                .map(each -> each.unresolved.isEmpty() ? distinct.computeIfAbsent(each, same -> same) : each)
                .toList();
    }

    /** Returns an unmodifiable copy, packed under the conditions of {@link PackedKeys#pack}. The keys must be distinct. */
    static List<Value> copyOf(List<Value> values, String sha256) {
        Map<String, String> keys = new LinkedHashMap<>();
        for (Value each : values) keys.put(each.key(), each.value());
        return PackedKeys.pack(keys, sha256) instanceof PackedKeys packed
                ? new PackedValues(packed, values)
                : List.copyOf(values);
    }

    @Override
    public Value get(int index) {
        Attributes rest = attributes.get(index);
        Map.Entry<String, String> entry = keys.entryAt(index);
        return new Value(entry.getKey(), entry.getValue(), rest.source, rest.layer, rest.unresolved, rest.masked);
    }

    @Override
    public int size() {
        return attributes.size();
    }
}
