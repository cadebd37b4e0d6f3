package dev.attune.config.resolve;

import dev.attune.model.config.MergedKeys;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a file merged with those of its imports, each with its source layer. A file overrides its imports, and an
 * earlier import overrides a later one. Maps are merged key by key; a list is taken whole.
 *
 * @param values in document order, highest precedence first
 * @param layers all merged layers, highest precedence first
 */
public record EffectiveKeys(Map<String, Value> values, Set<Layer> layers) {
    /** One value and where it came from. */
    public record Value(String text, Layer layer) {}

    public EffectiveKeys {
        values = Collections.unmodifiableMap(values);
        layers = Collections.unmodifiableSet(layers);
    }

    /** Merges {@code top} with its imports. Imports for which {@code find} returns null are skipped. */
    public static EffectiveKeys of(Layer top, Function<FileName, @Nullable Layer> find) {
        Map<String, Value> values = new LinkedHashMap<>();
        Set<Layer> layers = new LinkedHashSet<>();
        // A repeated import adds nothing, and hashing its layer reads all its keys.
        Set<FileName> seen = new LinkedHashSet<>();
        addLayer(top, name -> seen.add(name) ? find.apply(name) : null, new MergedKeys(), values, layers);
        return new EffectiveKeys(values, layers);
    }

    private static void addLayer(
            Layer layer,
            Function<FileName, @Nullable Layer> find,
            MergedKeys merged,
            Map<String, Value> values,
            Set<Layer> layers) {
        // A layer that was already merged has a higher precedence there. This check also stops cycles.
        if (!layers.add(layer)) return;
        for (String key : merged.add(layer.keys()))
            values.put(key, new Value(layer.keys().getOrDefault(key, ""), layer));
        for (FileName each : layer.imports()) {
            Layer below = find.apply(each);
            if (below != null) addLayer(below, find, merged, values, layers);
        }
    }

    /** Returns the values without their layers. */
    public Map<String, String> keys() {
        Map<String, String> keys = new LinkedHashMap<>();
        values.forEach((key, value) -> keys.put(key, value.text()));
        return keys;
    }
}
