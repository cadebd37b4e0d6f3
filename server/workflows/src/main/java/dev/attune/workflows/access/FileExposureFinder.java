package dev.attune.workflows.access;

import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Imports;
import dev.attune.config.resolve.References;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Placeholders;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.imports.ImportGraph;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the served files of an environment that show values of one file, by an import, a reference or a placeholder. Used once; blocks. */
final class FileExposureFinder {
    private final StoreView view;
    private final Coordinate target;
    private final Set<String> targetKeys = new HashSet<>();
    private final Set<String> targetSecretKeys = new HashSet<>();
    private final Set<String> secretOwners = new HashSet<>();
    private final Set<String> targetOverlays = new HashSet<>();
    private final List<Link> links = new ArrayList<>();

    /**
     * A file that takes values from another one.
     *
     * @param source empty for a placeholder, which any file of the application may define
     * @param key the key that it reads; empty for an import, which reads all
     * @param alias the key that gets the value
     * @param secret whether a reference is bound to a secret, which the target may have removed since
     */
    private record Link(Coordinate file, Optional<FileName> source, String key, String alias, boolean secret) {}

    FileExposureFinder(StoreView view, Coordinate target) {
        this.view = view;
        this.target = target;
    }

    /** Fails with {@code NOT_FOUND} if the file never existed. A deleted file still has its history. */
    FileExposure find() {
        readTarget();
        if (secretOwners.isEmpty()) secretOwners.add(target.application());
        for (Coordinate any : ImportGraph.listApplications(view, FileKeys.ofEnvironment(target.environment()))) {
            ImportGraph graph = new ImportGraph(view, target.environment());
            graph.files(any.application()).forEach((file, pointer) -> {
                if (nameOf(file).equals(nameOf(target))) return;
                for (long number : pointer.served())
                    graph.readRelease(file, number).ifPresent(release -> addLinks(file, release));
            });
        }

        return new FileExposure(target, secretOwners, follow(targetKeys), follow(targetSecretKeys));
    }

    private void readTarget() {
        ImportGraph graph = new ImportGraph(view, target.environment());
        Pointer pointer = graph.findPointer(target).orElseThrow(() -> FilePlanner.notFound(target));
        graph.files(target.application()).forEach((file, other) -> {
            if (file.file().equals(target.file()) && !other.isDeleted()) targetOverlays.add(file.cluster());
        });
        for (long number : pointer.served())
            graph.readRelease(target, number).ifPresent(release -> {
                secretOwners.addAll(
                        listSecretOwners(TextFile.shown(release.release().text())));
                release.tryParsing(target.file(), NodeLimits.parsing()).stream()
                        .flatMap(each -> each.documents().stream())
                        .forEach(part -> part.keys().forEach(this::addTargetKey));
            });
    }

    private void addTargetKey(String key, String value) {
        targetKeys.add(key);
        if (value.contains(SecretSyntax.ENCRYPTED_START) || !Placeholders.isPlain(value)) targetSecretKeys.add(key);
    }

    private static List<String> listSecretOwners(String text) {
        return SecretSyntax.ENCRYPTED
                .matcher(text)
                .results()
                .map(each -> each.group(2))
                .toList();
    }

    private void addLinks(Coordinate file, StoredRelease release) {
        String text = TextFile.shown(release.release().text());
        if (!text.contains("import") && Placeholders.isPlain(text)) return;
        Map<String, String> references = References.foreign(release.bindings());
        release.tryParsing(file.file(), NodeLimits.parsing()).ifPresent(content -> {
            if (!isShadowedFor(file))
                for (FileName each : listImports(file, content))
                    links.add(new Link(file, Optional.of(each), "", "", false));
            for (var part : content.documents())
                part.keys()
                        .forEach((alias, value) -> Placeholders.in(value)
                                .forEach(each -> addPlaceholder(file, alias, each.name(), references)));
        });
    }

    /** Returns whether the readers of a file get their own overlay instead of the target. */
    private boolean isShadowedFor(Coordinate file) {
        return target.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                && !file.cluster().equals(target.cluster())
                && targetOverlays.contains(file.cluster());
    }

    private void addPlaceholder(Coordinate file, String alias, String name, Map<String, String> references) {
        String bound = references.get(name);
        if (bound == null) {
            if (!name.isEmpty() && !isShadowedFor(file))
                links.add(new Link(file, Optional.empty(), name, alias, false));
        } else if (Lookup.order(file.cluster(), "").contains(target.cluster())) {
            int sign = name.indexOf('#');
            FileName source = FileName.parse(file.application(), name.substring(0, sign));
            links.add(new Link(
                    file,
                    Optional.of(source),
                    name.substring(sign + 1),
                    alias,
                    !Collections.disjoint(listSecretOwners(bound), secretOwners)));
        }
    }

    private static List<FileName> listImports(Coordinate file, Document content) {
        try {
            return Imports.of(file.application(), Objects.requireNonNullElse(content.keys(), Map.of()));
        } catch (IllegalArgumentException e) {
            // The file was released before imports were validated, and imports nothing in effect.
            return List.of();
        }
    }

    /** Returns the files from which links lead to these keys of the target. In doubt, a file counts. */
    private Set<Coordinate> follow(Set<String> ofTarget) {
        Set<String> keys = new HashSet<>(ofTarget);
        Set<Coordinate> found = new HashSet<>();
        Set<FileName> names = new HashSet<>(Set.of(nameOf(target)));
        Set<String> applications = new HashSet<>(Set.of(target.application()));
        int before;
        do {
            before = found.size() + keys.size();
            for (Link each : links)
                if ((each.key.isEmpty() || each.secret || keys.contains(each.key))
                        && each.source.map(names::contains).orElse(applications.contains(each.file.application()))) {
                    found.add(each.file);
                    keys.add(each.alias);
                    names.add(nameOf(each.file));
                    applications.add(each.file.application());
                }
        } while (found.size() + keys.size() > before);
        return found;
    }

    private static FileName nameOf(Coordinate file) {
        return new FileName(file.application(), file.file());
    }
}
