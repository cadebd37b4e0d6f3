package dev.attune.services.write.effect;

import dev.attune.config.instance.FileUse;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Layer;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.LayerMeter;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.files.imports.ReferenceBinder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a write on the applications that do not own its files. An application gets other values through its imports, also indirect
 * ones, unless it overrides the changed keys, and through the files that it is {@linkplain FileUse known to read}, such as the shared flags or
 * a Nacos group. The files of the write count together. An application's files are read only when somebody asks about it. Not thread-safe; blocks.
 */
public final class ReaderEffect {
    private final StoreView view;
    private final String environment;
    private final ImportGraph graph;
    private final Map<Coordinate, ChangedFile> changed = new LinkedHashMap<>();
    private final PendingFiles written = new PendingFiles(new HashMap<>());
    private final Map<String, Set<FileName>> usesByReader = new HashMap<>();
    private final boolean mayBeImported;

    /** @param files at least one, all of one environment and one view */
    public ReaderEffect(List<ChangedFile> files) {
        this.view = files.getFirst().stored().view();
        this.environment = files.getFirst().file().environment();
        this.graph = new ImportGraph(view, environment);

        Map<String, FileSnapshot> owners = new HashMap<>();
        for (ChangedFile each : files) {
            // Several versions of one file, as of canary rules, are not compared one by one.
            changed.merge(each.file(), each, (_, other) -> new ChangedFile.Whole(other.stored()));
            written.contents().put(each.file(), Bytes.EMPTY);
            owners.put(each.file().application(), each.stored());
        }
        for (KeyValue each : view.range(FileUse.range(new InstanceScope(environment, "")))) {
            FileUse use = FileUse.Stored.decode(each).use();
            if (!use.reader().isEmpty())
                usesByReader
                        .computeIfAbsent(use.reader(), _ -> new HashSet<>())
                        .add(new FileName(use.owner(), use.file()));
        }
        // A file with settings may have been public, and any public file can pass on a private one that it imports.
        this.mayBeImported = files.stream().anyMatch(each -> each.stored().settingsRevision() > 0)
                || owners.values().stream().anyMatch(this::hasPublicSibling);
    }

    private boolean hasPublicSibling(FileSnapshot stored) {
        return view.range(FileSettings.all(environment, stored.file().application())).stream()
                .anyMatch(each -> stored.cache().decode(each).shared());
    }

    /** Returns the applications that are worth asking about. */
    public SortedSet<String> listCandidates() {
        SortedSet<String> names = new TreeSet<>(usesByReader.keySet());
        if (mayBeImported)
            ImportGraph.listApplications(view, FileKeys.ofEnvironment(environment))
                    .forEach(each -> names.add(each.application()));
        return names;
    }

    /**
     * Returns a file of the write through which an application gets another value; empty if all its values stay. Values that cannot be
     * compared count as changed, so that such a change can still be read, closed and released.
     */
    public Optional<Coordinate> findCause(String application) {
        try {
            return compare(application);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.TOO_LARGE && e.code() != ErrorCode.INVALID_ARGUMENT) throw e;
            return changed.keySet().stream().findFirst();
        }
    }

    private Optional<Coordinate> compare(String application) {
        Set<FileName> used = usesByReader.getOrDefault(application, Set.of());
        for (ChangedFile each : changed.values())
            if (used.contains(toName(each.file()))
                    && each.mayReach(application)
                    && !removeOverriddenFlags(each, application).isEmpty()) return Optional.of(each.file());
        if (!mayBeImported) return Optional.empty();

        List<Coordinate> read = new ArrayList<>(graph.files(application).keySet());
        used.forEach(each -> read.addAll(listOverlays(each)));
        for (Coordinate file : read)
            for (long release : graph.findPointer(file).map(Pointer::served).orElse(Set.of())) {
                if (graph.listImports(file, release).isEmpty()) continue;
                Optional<Coordinate> cause =
                        readLayer(file, release).flatMap(top -> new Comparison(application, top).findCause());
                if (cause.isPresent()) return cause;
            }
        return Optional.empty();
    }

    /** An application's own flag hides a shared flag of the same name, if all its overlays have it. */
    private KeySet removeOverriddenFlags(ChangedFile change, String application) {
        KeySet keys = change.findKeys();
        Coordinate own = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, FlagSources.FILE);
        if (!FlagSources.isShared(change.file()) || readCurrent(own).isEmpty()) return keys;
        KeySet overridden = KeySet.WHOLE_FILE;
        for (Coordinate each : listOverlays(toName(own))) {
            Optional<Layer> flags = readCurrent(each);
            if (flags.isPresent())
                overridden = overridden.intersect(
                        KeySet.ofNames(flags.get().keys().keySet()).toFlags());
        }
        return keys.without(overridden);
    }

    /** Returns the overlays that a file has had, or that the write creates. */
    private Set<Coordinate> listOverlays(FileName name) {
        Set<Coordinate> overlays = new HashSet<>();
        for (Coordinate each : graph.files(name.application()).keySet())
            if (name.equals(toName(each))) overlays.add(each);
        for (Coordinate each : changed.keySet()) if (name.equals(toName(each))) overlays.add(each);
        return overlays;
    }

    private Optional<Layer> readCurrent(Coordinate file) {
        return graph.findPointer(file)
                .filter(each -> !each.isDeleted())
                .flatMap(each -> readLayer(file, each.stable()));
    }

    private Optional<Layer> readLayer(Coordinate file, long release) {
        return graph.readRelease(file, release).map(each -> ReferenceBinder.layer(file, each));
    }

    private static FileName toName(Coordinate file) {
        return new FileName(file.application(), file.file());
    }

    /** The values of one importing release before and after the write. */
    private final class Comparison {
        private final String application;
        private final Layer top;
        private final LayerMeter meter = new LayerMeter();
        private final Map<Coordinate, Layer> before = new HashMap<>();
        private final Map<Coordinate, Layer> after = new HashMap<>();
        private final Set<String> overlays = new TreeSet<>();
        private final List<ChangedFile> imported = new ArrayList<>();

        Comparison(String application, Layer top) {
            this.application = application;
            this.top = top;
        }

        Optional<Coordinate> findCause() {
            ImportGraph.follow(top.imports(), new HashSet<>(), this::load);
            if (imported.isEmpty()) return Optional.empty();

            overlays.add(top.file().cluster());
            for (String overlay : overlays) {
                if (!isServedIn(overlay)) continue;
                List<ChangedFile> visible = imported.stream()
                        .filter(each ->
                                Lookup.order(overlay, "").contains(each.file().cluster()))
                        .toList();
                if (visible.isEmpty()) continue;
                if (visible.stream().anyMatch(ChangedFile::changesMoreThanLayer)
                        || !resolve(before, overlay).equals(resolve(after, overlay)))
                    return Optional.of(visible.getFirst().file());
            }
            return Optional.empty();
        }

        /** Loads the overlays of a file, and returns what they import before or after the write. */
        private List<FileName> load(FileName name) {
            List<FileName> imports = new ArrayList<>();
            for (Coordinate file : listOverlays(name)) {
                overlays.add(file.cluster());
                Optional<Layer> now = readCurrent(file).map(meter::count);
                Optional<Layer> next = now;
                ChangedFile change = changed.get(file);
                if (change != null && change.mayReach(application)) {
                    imported.add(change);
                    next = change.toLayer(written).map(meter::count);
                }
                now.ifPresent(layer -> before.put(file, layer));
                next.ifPresent(layer -> after.put(file, layer));
                now.ifPresent(layer -> imports.addAll(layer.imports()));
                next.ifPresent(layer -> imports.addAll(layer.imports()));
            }
            return imports;
        }

        /** A default file also serves the instances of each overlay that does not replace it. */
        private boolean isServedIn(String overlay) {
            Coordinate file = top.file();
            return overlay.equals(file.cluster())
                    || (file.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                            && graph.findPointer(new Coordinate(environment, file.application(), overlay, file.file()))
                                    .filter(each -> !each.isDeleted())
                                    .isEmpty());
        }

        /** Placeholders stay as they are written. The value of one changes only if another key of the application does. */
        private Map<String, String> resolve(Map<Coordinate, Layer> layers, String overlay) {
            return EffectiveKeys.of(top, name -> find(layers, name, overlay)).keys();
        }

        private @Nullable Layer find(Map<Coordinate, Layer> layers, FileName name, String overlay) {
            for (String each : Lookup.order(overlay, "")) {
                Layer found = layers.get(new Coordinate(environment, name.application(), each, name.file()));
                if (found != null) return found;
            }
            return null;
        }
    }
}
