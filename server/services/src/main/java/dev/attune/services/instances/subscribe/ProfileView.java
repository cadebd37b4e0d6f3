package dev.attune.services.instances.subscribe;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.config.resolve.Imports;
import dev.attune.config.resolve.Layer;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Merges the files of an application as the starter does for some active Spring profiles. Not thread-safe. */
public final class ProfileView {
    private final Set<String> profiles;
    private final MergedKeys merged = new MergedKeys();
    private final DerivedMemoryLimit limit = ExpansionLimit.forResolvedValues(NodeLimits.parsing());
    private final Placeholders placeholders =
            new Placeholders(key -> merged.keys().get(key)).reportMemoryTo(limit::count);
    private final Map<String, Map<String, EffectiveKeys.Value>> byFile = new HashMap<>();

    /** @param label the value of {@link ProfileFiles#LABEL} */
    ProfileView(String label, String environment, List<String> files, Contents contents) {
        profiles = new LinkedHashSet<>(List.of(label.split(" ", -1)));
        List<String> ordered = new ArrayList<>(ProfileFiles.selectShared(files, profiles, environment));
        for (String each : profiles) if (!each.isEmpty()) ordered.addAll(0, ProfileFiles.select(files, each));
        for (String file : ordered) {
            Map<String, EffectiveKeys.Value> values = new LinkedHashMap<>();
            contents.effective(file).map(contents::listLayers).orElse(List.of()).forEach(layer -> add(layer, values));
            byFile.put(file, values);
        }
    }

    /** Returns whether a file may have documents for profiles. A result of false is certain. */
    public static boolean mayHaveProfiles(FileLayer layer) {
        return TextFile.shown(layer.text()).contains("on-profile");
    }

    private void add(FileLayer written, Map<String, EffectiveKeys.Value> values) {
        List<Part> documents = mayHaveProfiles(written)
                ? Document.of(written, NodeLimits.parsing().forDelivery()).documents()
                : List.of(new Part(Objects.requireNonNullElse(written.keys(), Map.of()), 0, 0));
        for (int i = documents.size() - 1; i >= 0; i--) {
            if (!documents.get(i).isActive(profiles)) continue;
            Map<String, String> keys = new LinkedHashMap<>(documents.get(i).keys());
            keys.keySet().removeIf(key -> Part.isCondition(key) || Imports.isImport(key));
            Layer layer = Layer.of(written.file(), written.release(), keys, written.replaced(), written.fixed());
            limit.countText(PackedKeys.countCharacters(layer.keys()));
            for (String key : merged.add(layer.keys()))
                values.put(key, new EffectiveKeys.Value(layer.keys().getOrDefault(key, ""), layer));
        }
    }

    /** Returns the values that the instance takes from a file; none if it belongs to another profile. */
    Map<String, EffectiveKeys.Value> listValues(String file) {
        return byFile.getOrDefault(file, Map.of());
    }

    Placeholders.Resolved resolve(String value) {
        return placeholders.resolve(value);
    }

    /** Returns a file with only these values, from which the reads of secrets are audited. */
    FileContent narrow(FileContent file) {
        if (file.keys() == null) return file;
        Map<String, String> keys = new LinkedHashMap<>();
        listValues(file.file())
                .forEach((key, value) -> keys.put(key, resolve(value.text()).text()));
        return new FileContent(
                file.file(), file.cluster(), file.release(), file.revision(), file.sha256(), file.text(), keys);
    }
}
