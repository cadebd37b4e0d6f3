package dev.attune.config.resolve;

import dev.attune.model.config.Coordinate;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.Placeholders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One release of a file, as an input to merging.
 *
 * @param keys the file's own keys without {@code attune.import}, with references to other files substituted
 * @param imports the imported files, highest precedence first
 */
public record Layer(Coordinate file, long release, Map<String, String> keys, List<FileName> imports) {
    public Layer {
        keys = PackedKeys.copyOf(keys);
        imports = List.copyOf(imports);
    }

    public FileName name() {
        return new FileName(file.application(), file.file());
    }

    /**
     * Creates a layer from the keys of a release, as they are written.
     *
     * @param pieces the replacements for parts of the values
     * @param fixed whether all placeholders were resolved at release time, as in the first release format
     */
    public static Layer of(
            Coordinate file, long release, Map<String, String> keys, Map<String, String> pieces, boolean fixed) {
        if (!fixed
                && keys.keySet().stream().noneMatch(Imports::isImport)
                && keys.values().stream()
                        .allMatch(value -> Placeholders.filled(value, pieces).equals(value)))
            return new Layer(file, release, keys, List.of());
        Map<String, String> own = new LinkedHashMap<>();
        keys.forEach((key, value) -> {
            if (Imports.isImport(key)) return;
            String filled = Placeholders.filled(value, pieces);
            own.put(key, fixed ? Placeholders.ofText(filled) : filled);
        });
        return new Layer(file, release, own, Imports.of(file.application(), keys));
    }
}
