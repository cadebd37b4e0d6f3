package dev.attune.services.files.checks;

import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Imports;
import dev.attune.config.resolve.Layer;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProfileRules;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.LayerMeter;
import dev.attune.services.files.secrets.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Checks the files that have a schema and imports or a base file, as they will be after one release or change. The changed file may be the importing or
 * an imported one. Releases that a rollout or a canary rule serves are checked like the current ones. Used by one thread at a time.
 */
public final class ImportSchemaChecker {
    private static final int COMPARES_MAX = 24;
    private static final String STABLE = "";

    private final StoreView view;
    private final FileSnapshot.SettingsCache cache;
    private final String environment;
    private final ImportGraph graph;
    private final Schemas schemas;
    private final Secrets secrets;
    private final Map<Coordinate, Supplier<Document>> changed = new HashMap<>();
    private final Set<Coordinate> deleted = new HashSet<>();
    private final Set<FileName> consulted = new HashSet<>();
    // The consulted files that the file being checked depends on.
    private final Set<FileName> dependencies = new HashSet<>();
    private final Set<String> changedApplications = new HashSet<>();
    private final Set<String> clusters = new TreeSet<>();

    private final Map<FileName, String> schemaFiles = new LinkedHashMap<>();
    private final Map<FileName, List<FileName>> bases = new HashMap<>();
    private final Set<FileName> inheriting = new HashSet<>();
    private boolean changesPublicFile;

    ImportSchemaChecker(FileSnapshot any, Schemas schemas, Secrets secrets) {
        this.view = any.view();
        this.cache = any.cache();
        this.environment = any.file().environment();
        this.graph = new ImportGraph(view, environment);
        this.schemas = schemas;
        this.secrets = secrets;
    }

    /** Adds a new content, which is parsed only if a schema depends on it. */
    public ImportSchemaChecker add(FileSnapshot snapshot, Supplier<Document> content) {
        changed.put(snapshot.file(), content);
        return note(snapshot);
    }

    /** Adds the deletion of a file. The readers of a deleted overlay get the default file instead. */
    public ImportSchemaChecker delete(FileSnapshot snapshot) {
        deleted.add(snapshot.file());
        return note(snapshot);
    }

    private ImportSchemaChecker note(FileSnapshot snapshot) {
        changedApplications.add(snapshot.file().application());
        clusters.add(snapshot.file().cluster());
        schemaFiles.put(
                new FileName(snapshot.file().application(), snapshot.file().file()),
                snapshot.settings().schema());
        changesPublicFile |= snapshot.settings().shared();
        return this;
    }

    /** Returns the conditions under which the result holds. Fails with {@code INVALID_ARGUMENT} if the changes cause a violation. */
    public List<Compare> check() {
        KeyRange settings = changesPublicFile || changedApplications.size() != 1
                ? FileSettings.all(environment)
                : FileSettings.all(environment, changedApplications.iterator().next());
        for (KeyValue each : view.range(settings)) {
            Coordinate file = FileSettings.file(each.key());
            if (changesPublicFile || changedApplications.contains(file.application()))
                schemaFiles.putIfAbsent(
                        new FileName(file.application(), file.file()),
                        cache.decode(each).schema());
        }
        schemaFiles.values().removeIf(String::isEmpty);
        if (schemaFiles.isEmpty()) return List.of();
        schemaFiles.keySet().stream()
                .map(FileName::application)
                .distinct()
                .toList()
                .forEach(this::addProfileFiles);
        schemaFiles.forEach(this::checkOverlays);
        return listConditions(view.revision());
    }

    private void addProfileFiles(String application) {
        Set<String> names = new TreeSet<>();
        graph.files(application).forEach((file, pointer) -> {
            if (!pointer.served().isEmpty() && !deleted.contains(file)) names.add(file.file());
        });
        for (Coordinate file : changed.keySet()) if (file.application().equals(application)) names.add(file.file());
        ProfileRules.mapBases(names).forEach((file, baseFiles) -> {
            FileName name = new FileName(application, file);
            bases.put(
                    name,
                    baseFiles.stream()
                            .map(each -> new FileName(application, each))
                            .toList());
            for (FileName base : bases.get(name))
                if (schemaFiles.containsKey(base) && schemaFiles.putIfAbsent(name, schemaFiles.get(base)) == null)
                    inheriting.add(name);
        });
    }

    /** Requires that no consulted file has changed and no overlay was added. Many files are covered by a wider range. */
    private List<Compare> listConditions(long revision) {
        Set<String> listedApplications = graph.listedApplications();
        if (listedApplications.size() > COMPARES_MAX)
            return List.of(notAfter(FileKeys.ofEnvironment(environment), Compare.Target.MOD_REVISION, revision));
        List<Compare> files = listedApplications.stream()
                .flatMap(application -> graph.files(application).keySet().stream())
                .filter(file -> consulted.contains(new FileName(file.application(), file.file())))
                .map(file -> notAfter(KeyRange.key(FileKeys.pointer(file)), Compare.Target.MOD_REVISION, revision))
                .toList();
        boolean few = files.size() <= COMPARES_MAX;
        List<Compare> conditions = new ArrayList<>(few ? files : List.of());
        for (String application : listedApplications)
            conditions.add(notAfter(
                    FileKeys.pointers(environment, application),
                    few ? Compare.Target.CREATE_REVISION : Compare.Target.MOD_REVISION,
                    revision));
        return conditions;
    }

    private static Compare notAfter(KeyRange range, Compare.Target target, long revision) {
        return new Compare(range, target, Compare.Relation.LESS, revision + 1, Bytes.EMPTY);
    }

    /** Returns the releases that only some instances get, by a description of these instances. */
    private static Map<String, Long> listVariants(Pointer pointer) {
        Map<String, Long> releases = new HashMap<>();
        for (GrayRule rule : pointer.gray()) releases.put(", with canary rule " + rule.name(), rule.release());
        for (GrayRule rule : pointer.listOtherRules())
            releases.put(", with the edit of canary rule " + rule.name(), rule.release());
        RolloutLock hold = pointer.hold();
        if (hold != null && !hold.isOfWrite()) releases.put(", with rollout " + hold.rollout(), hold.release());
        return releases;
    }

    /** The first check lists the applications that are involved, and so finds their overlays. */
    private void checkOverlays(FileName name, String schemaFile) {
        dependencies.clear();
        checkFile(name, schemaFile, Coordinate.DEFAULT_CLUSTER);
        Set<String> overlays = new TreeSet<>(clusters);
        for (String application : graph.listedApplications())
            graph.files(application).forEach((file, pointer) -> {
                if (!pointer.served().isEmpty()) overlays.add(file.cluster());
            });
        overlays.removeIf(overlay -> overlay.equals(Coordinate.DEFAULT_CLUSTER) || !overridesDependency(overlay));
        for (String overlay : overlays) checkFile(name, schemaFile, overlay);
    }

    /** Returns false if the instances of an overlay get the same files as those of the default overlay. */
    private boolean overridesDependency(String cluster) {
        return dependencies.stream()
                .map(name -> new Coordinate(environment, name.application(), cluster, name.file()))
                .anyMatch(file -> graph.findPointer(file).isPresent() || changed.containsKey(file));
    }

    private FileSchema readSchema(Coordinate file) {
        Supplier<Document> next = changed.get(file);
        return next == null
                ? schemas.schema(view, file, graph.findPointer(file).orElseThrow())
                : FileSchema.of(next.get());
    }

    private void checkFile(FileName name, String schemaFile, String cluster) {
        ImportChain stable = new ImportChain(name, cluster, STABLE, true);
        checkChain(stable, schemaFile);
        for (String variant : stable.otherVariants)
            checkChain(new ImportChain(name, cluster, variant, true), schemaFile);
    }

    private void checkChain(ImportChain after, String schemaFile) {
        FileName name = after.top;
        ImportChain before = new ImportChain(name, after.cluster, after.variant, false);
        after.load();
        if (after.layers.isEmpty() || !after.affected) return;
        Optional<Coordinate> schema =
                new ImportChain(name, after.cluster, STABLE, true).locate(new FileName(name.application(), schemaFile));
        if (schema.isEmpty()) return;
        // A file that violates its schema already must not block other changes to what it imports.
        boolean ownChange = after.locate(name).filter(changed::containsKey).isPresent();
        if (!ownChange) before.load();
        FileSchema compiled = readSchema(schema.get());
        try {
            List<Document> layers = List.copyOf(after.layers.values());
            List<Document> tolerated = List.copyOf(before.layers.values());
            if (ownChange && inheriting.contains(name)) {
                compiled.check(layers.get(0), true);
                compiled.checkOtherSpellings(layers.get(0), true);
            }
            compiled.checkImports(layers, tolerated);
            compiled.checkOtherSpellings(layers, tolerated);
        } catch (InvalidDocumentException e) {
            throw e.and("in application " + name.application() + ", cluster " + after.cluster + after.variant);
        }
    }

    /** A file, what it imports and its base files, for the instances of one overlay. It is empty if the file stands alone. */
    private final class ImportChain {
        private final FileName top;
        private final String cluster;
        private final String variant;
        private final boolean withChanges;
        private final Set<String> otherVariants = new TreeSet<>();
        private final Map<Coordinate, Document> layers = new LinkedHashMap<>();
        private final LayerMeter meter = new LayerMeter();
        private boolean affected;

        ImportChain(FileName top, String cluster, String variant, boolean withChanges) {
            this.top = top;
            this.cluster = cluster;
            this.variant = variant;
            this.withChanges = withChanges;
        }

        Optional<Coordinate> locate(FileName name) {
            consulted.add(name);
            dependencies.add(name);
            for (String each : Lookup.order(cluster, "")) {
                Coordinate file = new Coordinate(environment, name.application(), each, name.file());
                boolean touched = withChanges && (changed.containsKey(file) || deleted.contains(file));
                affected |= touched;
                if (touched ? changed.containsKey(file) : selectRelease(file) > 0) return Optional.of(file);
            }
            return Optional.empty();
        }

        /** Returns 0 if the instances of this variant do not get the file. */
        private long selectRelease(Coordinate file) {
            Pointer pointer = graph.findPointer(file).orElse(null);
            if (pointer == null) return 0;
            Map<String, Long> variants = listVariants(pointer);
            otherVariants.addAll(variants.keySet());
            return variants.getOrDefault(variant, pointer.stable());
        }

        void load() {
            List<FileName> roots = new ArrayList<>(List.of(top));
            if (bases.containsKey(top) && locate(top).isPresent()) roots.addAll(bases.get(top));
            ImportGraph.follow(roots, new HashSet<>(), name -> {
                // Listed even if the file is changed, so that the conditions cover its overlays.
                graph.files(name.application());
                return locate(name)
                        .flatMap(file -> read(file).map(content -> addLayer(file, content)))
                        .orElse(List.of());
            });
        }

        private Optional<Document> read(Coordinate file) {
            Supplier<Document> next = withChanges ? changed.get(file) : null;
            if (next != null) return Optional.of(next.get());
            return graph.readRelease(file, selectRelease(file)).flatMap(stored -> parse(file, stored));
        }

        private Optional<Document> parse(Coordinate file, StoredRelease stored) {
            // Most files with a schema import nothing, and need not be parsed.
            if (isAlone() && !TextFile.shown(stored.release().text()).contains("import")) return Optional.empty();
            try {
                return Optional.of(stored.parse(file.file(), NodeLimits.parsing()));
            } catch (InvalidDocumentException e) {
                // It was released under earlier rules, and gives instances no keys.
                return Optional.empty();
            }
        }

        private boolean isAlone() {
            return layers.isEmpty() && !bases.containsKey(top);
        }

        /** Returns what the file imports. */
        private List<FileName> addLayer(Coordinate file, Document content) {
            Map<String, String> keys = content.keys();
            if (keys == null || (isAlone() && keys.keySet().stream().noneMatch(Imports::isImport))) return List.of();
            Layer layer = meter.count(FileRequests.checked(() -> Layer.of(file, 0, keys, Map.of(), false)));
            // With a pattern, a schema could guess the secrets of another application.
            boolean own = file.application().equals(top.application());
            layers.put(file, own ? secrets.decryptSupplied(file, content) : content);
            return layer.imports();
        }
    }
}
