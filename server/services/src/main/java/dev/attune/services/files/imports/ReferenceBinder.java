package dev.attune.services.files.imports;

import dev.attune.config.format.Document;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Imports;
import dev.attune.config.resolve.Layer;
import dev.attune.config.resolve.ReferenceResolver;
import dev.attune.config.resolve.References;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Resolves a content's imports and references against the current files. The conditions that it returns fail if one of
 * those files changes before the release is committed.
 */
public final class ReferenceBinder {
    /** Environment variables, system properties of the JVM, and the names that Spring supplies. */
    private static final Pattern DEFINED_BY_PROCESS = Pattern.compile("[A-Z][A-Z0-9_]*"
            + "|(random|java|user|os|file|path|line|catalina|local|vcap)\\.[^→]+"
            + "|spring\\.(application|profiles|cloud\\.client)\\.[^→]+|server\\.port");

    private ReferenceBinder() {}

    /** Returns the values of a content's references. Fails with {@code INVALID_ARGUMENT} and the position of one that cannot be resolved. */
    public static TxnAttachments bind(FileSnapshot snapshot, Document content, PendingFiles pending) {
        ReferenceResolver resolver = new ReferenceResolver(snapshot.file(), content);
        if (!resolver.isNeeded()) return TxnAttachments.NOTHING;
        List<Compare> conditions = new ArrayList<>();
        LayerMeter meter = new LayerMeter();
        for (Iterator<FileName> missing = resolver.missing().iterator();
                missing.hasNext();
                missing = resolver.missing().iterator()) {
            FileName name = missing.next();
            resolver.provide(
                    name,
                    findLayer(snapshot, name, pending, conditions)
                            .map(meter::count)
                            .orElse(null));
        }
        return new TxnAttachments(resolver.bind(), conditions, List.of());
    }

    /** Returns the keys of each file that a content imports, also through others. It skips what {@link #bind} refuses. */
    public static List<Map<String, String>> listImportedKeys(FileSnapshot snapshot, Document content) {
        Map<String, String> keys = content.keys();
        if (keys == null || !content.text().contains("import")) return List.of();
        List<Map<String, String>> imported = new ArrayList<>();
        try {
            ImportGraph.follow(Imports.of(snapshot.file().application(), keys), new HashSet<>(), name -> {
                if (imported.size() > ReferenceResolver.FILES_MAX) return List.of();
                Optional<Layer> layer = findLayer(snapshot, name, PendingFiles.NONE, new ArrayList<>());
                layer.ifPresent(found -> imported.add(found.keys()));
                return layer.map(Layer::imports).orElse(List.of());
            });
        } catch (IllegalArgumentException malformed) {
            // Binding the content reports it with its position.
        }
        return imported;
    }

    /** Returns those of a content's open placeholders that neither another file of its application nor the process defines. */
    public static Set<String> findUnresolved(FileSnapshot snapshot, Set<String> open) {
        if (open.isEmpty()) return Set.of();
        Set<String> unresolved = new TreeSet<>(open);
        unresolved.removeIf(DEFINED_BY_PROCESS.asMatchPredicate());
        if (unresolved.isEmpty()) return unresolved;
        Coordinate file = snapshot.file();
        Set<FileName> visited = new HashSet<>(Set.of(new FileName(file.application(), file.file())));
        try {
            List<FileName> names =
                    ImportGraph.readFiles(snapshot.view(), file.environment(), file.application()).keySet().stream()
                            .map(each -> new FileName(each.application(), each.file()))
                            .toList();
            ImportGraph.follow(names, visited, name -> {
                if (unresolved.isEmpty() || visited.size() > ReferenceResolver.FILES_MAX) return List.of();
                Optional<Layer> layer = findLayer(snapshot, name, PendingFiles.NONE, new ArrayList<>());
                layer.ifPresent(found -> unresolved.removeAll(found.keys().keySet()));
                return layer.map(Layer::imports).orElse(List.of());
            });
            return unresolved;
        } catch (AttuneException | IllegalArgumentException e) {
            // The result is only a hint, and must not fail a write.
            return unresolved;
        }
    }

    /** Returns the overlay of a file that the readers of another file get, and adds the conditions under which that holds. */
    private static Optional<Layer> findLayer(
            FileSnapshot reader, FileName name, PendingFiles pending, List<Compare> conditions) {
        StoreView view = reader.view();
        String environment = reader.file().environment();
        Bytes settingsKey = FileSettings.key(environment, name.application(), name.file());
        Optional<KeyValue> settings = readAndGuard(view, settingsKey, conditions);
        boolean own = name.application().equals(reader.file().application());
        if (!own && !pending.isPublic(name, settings.map(reader.cache()::decode).orElse(FileSettings.NONE)))
            return Optional.empty();
        for (String overlay : Lookup.order(reader.file().cluster(), "")) {
            Coordinate file = new Coordinate(environment, name.application(), overlay, name.file());
            Layer planned = pending.findLayer(file);
            if (planned != null) return Optional.of(planned);
            long current = readAndGuard(view, FileKeys.pointer(file), conditions)
                    .map(each -> Pointer.decode(each).stable())
                    .orElse(0L);
            if (current > 0)
                return view.get(FileKeys.release(file, current)).map(each -> layer(file, StoredRelease.decode(each)));
        }
        return Optional.empty();
    }

    private static Optional<KeyValue> readAndGuard(StoreView view, Bytes key, List<Compare> conditions) {
        Optional<KeyValue> found = view.get(key);
        conditions.add(
                Compare.modRevisionIs(key, found.map(KeyValue::modRevision).orElse(0L)));
        return found;
    }

    /** Returns what other files get from a stored release. */
    public static Layer layer(Coordinate place, StoredRelease release) {
        Map<String, String> keys = release.keys(place.file(), NodeLimits.parsing());
        return Layer.of(
                place,
                release.release().number(),
                keys,
                release.pieces(keys.values(), NodeLimits.parsing()),
                release.fixed());
    }

    /** Returns what other files get from a content that is about to be released. */
    public static Layer layer(Coordinate file, Document content, ReferenceResolver.Bindings bindings) {
        Map<String, String> keys = Objects.requireNonNullElse(content.keys(), Map.of());
        return Layer.of(
                file, 0, keys, References.pieces(keys.values(), bindings.values(), false, NodeLimits.parsing()), false);
    }
}
