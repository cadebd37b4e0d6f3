package dev.attune.services.files.imports;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.ProfileFiles;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the keys whose values change for instances when one file changes, also through overlays, imports and placeholders. Used by one
 * thread at a time.
 */
public final class EffectiveChange {
    private final ImportGraph graph;
    private final UnaryOperator<String> toComparable;
    private final FileSnapshot changed;
    private final Optional<Layer> next;
    private final LayerMeter meter = new LayerMeter();

    private final Set<FileName> loadedNames = new HashSet<>();
    private final Map<Coordinate, Layer> current = new HashMap<>();
    private final Map<Coordinate, Layer> pendingImports = new HashMap<>();
    private boolean loadsChangedFile;

    /** @param next empty if the file is deleted */
    public EffectiveChange(UnaryOperator<String> toComparable, FileSnapshot changed, Optional<Layer> next) {
        this.graph = new ImportGraph(changed.view(), changed.file().environment());
        this.toComparable = toComparable;
        this.changed = changed;
        this.next = next;
    }

    /**
     * Reads the files of an application, and all files that they import before or after the change.
     *
     * @param pending returns the overlays of a file that the same write releases, which a new import means
     */
    public void load(String application, Function<FileName, List<Layer>> pending) {
        List<FileName> own = graph.files(application).keySet().stream()
                .map(EffectiveChange::nameOf)
                .toList();
        ImportGraph.follow(own, loadedNames, this::loadOverlays);
        loadsChangedFile = loadedNames.contains(nameOf(changed.file()));
        ImportGraph.follow(next.map(Layer::imports).orElse(List.of()), loadedNames, name -> {
            List<FileName> imports = new ArrayList<>(loadOverlays(name));
            for (Layer each : pending.apply(name)) {
                pendingImports.put(each.file(), meter.count(each));
                imports.addAll(each.imports());
            }
            return imports;
        });
    }

    /** Returns whether the loaded application has or imports the changed file before the change. */
    public boolean loadsChangedFile() {
        return loadsChangedFile;
    }

    /** Returns what the overlays import. */
    private List<FileName> loadOverlays(FileName name) {
        List<FileName> imports = new ArrayList<>();
        graph.files(name.application()).forEach((file, pointer) -> {
            if (!file.file().equals(name.file()) || pointer.isDeleted()) return;
            graph.readRelease(file, pointer.stable()).ifPresent(stored -> {
                Layer layer = meter.count(ReferenceBinder.layer(file, stored));
                current.put(file, layer);
                imports.addAll(layer.imports());
            });
        });
        return imports;
    }

    /** Returns the overlays that the loaded files are in. */
    public Set<String> clusters() {
        return Stream.concat(current.keySet().stream(), pendingImports.keySet().stream())
                .map(Coordinate::cluster)
                .collect(Collectors.toSet());
    }

    /** Returns those of the wanted keys whose values change for the instances of a loaded application in one overlay. */
    public Set<String> findChangedKeys(String application, String cluster, Predicate<String> wanted) {
        Map<Coordinate, Layer> future = new HashMap<>(current);
        future.putAll(pendingImports);
        future.compute(changed.file(), (file, old) -> next.orElse(null));
        Set<Value> before = resolve(current, application, cluster, wanted);
        Set<Value> after = resolve(future, application, cluster, wanted);
        return Stream.concat(before.stream(), after.stream())
                .filter(value -> before.contains(value) != after.contains(value))
                .map(Value::key)
                .collect(Collectors.toSet());
    }

    private record Value(String file, String key, String text) {}

    private Set<Value> resolve(
            Map<Coordinate, Layer> layers, String application, String cluster, Predicate<String> wanted) {
        Map<FileName, Layer> visible = new HashMap<>();
        for (String overlay : Lookup.order(cluster, ""))
            for (Layer each : layers.values())
                if (each.file().cluster().equals(overlay)) visible.putIfAbsent(each.name(), each);
        Map<String, Layer> files = new TreeMap<>();
        for (Layer each : visible.values())
            if (each.file().application().equals(application))
                files.put(each.file().file(), each);
        // Many files can import the same keys, so only one file's keys are held at a time.
        MergedKeys merged = new MergedKeys();
        List<String> selected = ProfileFiles.selectForMerge(
                files.keySet(), List.of(), changed.file().environment());
        // A reader can ask for the file of another profile, so its placeholders must resolve too.
        Stream.concat(selected.stream(), files.keySet().stream())
                .distinct()
                .map(files::get)
                .forEach(layer ->
                        merged.add(EffectiveKeys.of(layer, visible::get).keys()));
        DerivedMemoryLimit limit = ExpansionLimit.forStoredFiles(NodeLimits.parsing());
        Placeholders placeholders = new Placeholders(merged.keys()::get)
                .reportMemoryTo(ExpansionLimit.forResolvedValues(NodeLimits.parsing())::count);
        Set<Value> values = new HashSet<>();
        files.forEach((file, layer) -> EffectiveKeys.of(layer, visible::get)
                .keys()
                .forEach((key, value) -> {
                    if (!wanted.test(key)) return;
                    limit.count(LayerMeter.estimateBytes(key, value));
                    values.add(new Value(
                            file,
                            key,
                            toComparable.apply(placeholders.resolve(value).text())));
                }));
        return values;
    }

    private static FileName nameOf(Coordinate file) {
        return new FileName(file.application(), file.file());
    }
}
