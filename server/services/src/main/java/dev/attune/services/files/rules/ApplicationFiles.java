package dev.attune.services.files.rules;

import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.Document;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.Part;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Imports;
import dev.attune.config.resolve.Layer;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProfileRules;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicyTexts;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files, settings and policies of an application, before or after a write. A parsed file is retained only while memory allows. Not thread-safe. */
final class ApplicationFiles {
    private static final int KEY_BYTES = 100;

    private final StoreView view;
    private final String environment;
    private final String application;
    private final ImportGraph graph;
    private final Map<Coordinate, NextFile> next;
    private final Map<String, FileSettings> settings = new TreeMap<>();
    private final Map<String, Set<Coordinate>> listings = new HashMap<>();
    private final Map<Coordinate, Outline> outlines = new HashMap<>();
    private final Map<Coordinate, List<FileName>> imports = new HashMap<>();
    private final Map<Coordinate, SoftReference<Document>> parsed = new HashMap<>();
    private final DerivedMemoryLimit memory = NodeLimits.parsing().limit("Matching the rules with the keys", 16);

    /** Null until it is needed. */
    private @Nullable Map<String, List<String>> bases;

    /** The keys of all profiles, and the imports. */
    record Outline(Set<String> keys, List<FileName> imports) {}

    ApplicationFiles(StoreView view, String environment, String application, Map<Coordinate, NextFile> next) {
        this.view = view;
        this.environment = environment;
        this.application = application;
        this.graph = new ImportGraph(view, environment);
        this.next = next;
        for (KeyValue each : view.range(FileSettings.all(environment, application)))
            settings.put(FileSettings.file(each.key()).file(), FileSettings.decode(each.value()));
        next.forEach((file, written) -> {
            if (file.application().equals(application))
                settings.put(file.file(), written.snapshot().settings());
        });
        settings.values()
                .removeIf(each ->
                        each.schema().isEmpty() && each.environmentKeys().isEmpty());
    }

    StoreView view() {
        return view;
    }

    String environment() {
        return environment;
    }

    String application() {
        return application;
    }

    /** Returns the settings that have a rule, by file name. */
    Map<String, FileSettings> settings() {
        return settings;
    }

    Set<Coordinate> list() {
        return listFilesOf(application);
    }

    private Set<Coordinate> listFilesOf(String owner) {
        return listings.computeIfAbsent(
                owner,
                absent -> Stream.concat(graph.files(owner).keySet().stream(), next.keySet().stream())
                        .filter(file -> file.application().equals(owner) && exists(file))
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    boolean exists(Coordinate file) {
        NextFile written = next.get(file);
        return written == null ? findRelease(file) > 0 : written.content().isPresent();
    }

    private long findRelease(Coordinate file) {
        return graph.findPointer(file).map(Pointer::stable).orElse(0L);
    }

    List<Coordinate> listOverlays(String name) {
        return list().stream().filter(each -> each.file().equals(name)).toList();
    }

    /** Returns the base files of each profile's file, by name. */
    Map<String, List<String>> bases() {
        if (bases == null)
            bases = ProfileRules.mapBases(list().stream().map(Coordinate::file).toList());
        return bases;
    }

    /** Returns the overlays of a file, and of the profiles' files that inherit its rules. */
    List<Coordinate> listWithProfiles(String name) {
        return list().stream()
                .filter(each -> each.file().equals(name)
                        || bases().getOrDefault(each.file(), List.of()).contains(name))
                .toList();
    }

    /** Returns the file of this name that the instances of an overlay get. */
    Optional<Coordinate> locate(String name, String overlay) {
        return locate(application, name, overlay);
    }

    Optional<Coordinate> locate(String owner, String name, String overlay) {
        return Lookup.order(overlay, "").stream()
                .map(each -> new Coordinate(environment, owner, each, name))
                .filter(this::exists)
                .findFirst();
    }

    boolean hasHistory(String name) {
        return graph.files(application).keySet().stream()
                .anyMatch(each -> each.file().equals(name));
    }

    /** Returns these files and all that they import. */
    Set<Coordinate> addImports(Collection<Coordinate> files) {
        Set<Coordinate> all = new LinkedHashSet<>(files);
        Deque<Coordinate> open = new ArrayDeque<>(files);
        while (!open.isEmpty())
            for (FileName name : outline(open.remove()).imports())
                for (Coordinate each : listFilesOf(name.application()))
                    if (each.file().equals(name.file()) && all.add(each)) open.add(each);
        return all;
    }

    /** Returns a file and what it imports in its overlay, in order of precedence; nothing if it does not exist. */
    List<Coordinate> listLayers(Coordinate file) {
        if (!exists(file)) return List.of();
        List<Coordinate> layers = new ArrayList<>(List.of(file));
        ImportGraph.follow(listImports(file), new HashSet<>(), name -> {
            Optional<Coordinate> found = locate(name.application(), name.file(), file.cluster());
            found.ifPresent(layers::add);
            return found.map(this::listImports).orElse(List.of());
        });
        return layers;
    }

    List<Document> readLayers(Coordinate file) {
        DerivedMemoryLimit limit = NodeLimits.parsing().limit("Matching the rules with the keys", 16);
        List<Document> layers = new ArrayList<>();
        for (Coordinate each : listLayers(file)) {
            Document content = read(each);
            if (!layers.isEmpty())
                content.documents()
                        .forEach(part ->
                                limit.count((long) KEY_BYTES * part.keys().size()));
            layers.add(content);
        }
        return layers;
    }

    private List<FileName> listImports(Coordinate file) {
        return imports.computeIfAbsent(
                file,
                absent -> mayImport(file)
                        ? Imports.of(
                                file.application(),
                                Objects.requireNonNullElse(read(file).keys(), Map.of()))
                        : List.of());
    }

    private boolean mayImport(Coordinate file) {
        NextFile written = next.get(file);
        if (written != null) return written.mayImport();
        return graph.readRelease(file, findRelease(file))
                .filter(each -> TextFile.shown(each.release().text()).contains("import"))
                .isPresent();
    }

    /** Returns the settings of a file of any application. */
    FileSettings readSettings(Coordinate file) {
        NextFile written = next.get(file);
        if (written != null) return written.snapshot().settings();
        return view.get(FileSettings.key(environment, file.application(), file.file()))
                .map(each -> FileSettings.decode(each.value()))
                .orElse(FileSettings.NONE);
    }

    /** Parses a file that {@link #exists}. */
    Document read(Coordinate file) {
        NextFile written = next.get(file);
        if (written != null) return written.content().orElseThrow().get();
        Document content =
                Optional.ofNullable(parsed.get(file)).map(SoftReference::get).orElse(null);
        if (content != null) return content;
        StoredRelease stored = graph.readRelease(file, findRelease(file)).orElseThrow(() -> FilePlanner.notFound(file));
        content = Document.storedOrBinary(
                file.file(), stored.formatOf(file.file()), stored.release().text(), NodeLimits.parsing());
        parsed.put(file, new SoftReference<>(content));
        return content;
    }

    Outline outline(Coordinate file) {
        return outlines.computeIfAbsent(
                file, absent -> exists(file) ? readOutline(file) : new Outline(Set.of(), List.of()));
    }

    private Outline readOutline(Coordinate file) {
        Document content = read(file);
        Map<String, String> common = content.keys();
        if (common == null) return new Outline(Set.of(KeyPatterns.WHOLE_FILE), List.of());
        Set<String> keys = new LinkedHashSet<>();
        for (Part part : content.documents())
            for (String key : part.keys().keySet())
                if (!Part.isCondition(key) && keys.add(key)) memory.count((long) KEY_BYTES + key.length());
        if (keys.stream().noneMatch(Imports::isImport)) return new Outline(keys, List.of());
        return new Outline(
                keys,
                FileRequests.checked(() -> Layer.of(file, 0, common, Map.of(), false))
                        .imports());
    }

    List<PolicyFiles.Found> listPolicies(PolicyFiles policies) {
        List<PolicyFiles.Found> found = new ArrayList<>(policies.findAll(view, environment, Optional.of(application)));
        found.removeIf(each -> next.containsKey(each.file()));
        for (Coordinate file : list())
            if (PolicyTexts.isPolicy(file) && next.containsKey(file))
                found.addAll(policies.parse(file, read(file).text()));
        return found;
    }

    /** Returns the reason for each stored policy file that this version cannot read. Call it after {@link #listPolicies}, which limits their size. */
    Map<Coordinate, String> findUnreadable(PolicyFiles policies) {
        Map<Coordinate, String> problems = new LinkedHashMap<>();
        for (Coordinate file : list())
            if (PolicyTexts.isPolicy(file) && !next.containsKey(file))
                problems.put(file, policies.findProblem(file, findRelease(file)));
        problems.values().removeIf(String::isEmpty);
        return problems;
    }
}
