package dev.attune.services.files.retention;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.files.ExposedReleases;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.References;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.imports.ImportGraph;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds leaked values outside their file: in its application everywhere, and in the contents and references of each environment that has one. Not thread-safe; blocks. */
final class CopyFinder {
    // A shorter value counts only under the same key, because it can occur by chance.
    private static final int DISTINCTIVE_LENGTH = 8;

    private final KeyspaceClient store;
    private final Coordinate origin;
    private final Set<Map.Entry<String, String>> values = new HashSet<>();
    private final Set<String> digests = new HashSet<>();

    CopyFinder(KeyspaceClient store, Coordinate origin) {
        this.store = store;
        this.origin = origin;
    }

    /** Adds the values of these keys to the search. Of a file without keys, only equal contents are found. */
    void add(StoredRelease release, Document content, List<String> keys) {
        digests.add(release.release().sha256());
        streamPlaintext(content).filter(each -> keys.contains(each.getKey())).forEach(values::add);
    }

    /** Returns the keys of all profiles whose values could be a password in plaintext. */
    static Stream<Map.Entry<String, String>> streamPlaintext(Document content) {
        return content.documents().stream()
                .flatMap(part -> part.keys().entrySet().stream())
                .filter(each -> SecretComparison.isPlaintext(each.getValue()))
                .map(Map.Entry::copyOf);
    }

    /** Skips the files that the caller may not read, because even a count would confirm a guessed value. */
    List<ExposedReleases.Copy> find(FilePermissions caller) {
        if (digests.isEmpty()) return List.of();
        return new Transactions(store).read(ReadLevel.STALE, view -> {
            List<ExposedReleases.Copy> copies = new ArrayList<>();
            Set<String> environments = new HashSet<>(Set.of(origin.environment()));
            // The own application comes first, because a copy in another environment can have references there.
            List<Coordinate> applications = new ArrayList<>(ImportGraph.listApplications(view, FileKeys.all()));
            applications.sort(Comparator.comparing(each -> !isOwn(each)));
            for (Coordinate any : applications) {
                if (!isOwn(any) && !environments.contains(any.environment())) continue;
                new ImportGraph(view, any.environment())
                        .files(any.application())
                        .forEach((file, pointer) -> {
                            if (!caller.allows(Verb.READ, file))
                                RequestWarnings.add(
                                        WarningCode.NOT_CHECKED,
                                        "Files that you may not read were not searched for copies.");
                            else if (!file.equals(origin))
                                search(file, pointer).ifPresent(copy -> {
                                    copies.add(copy);
                                    environments.add(file.environment());
                                });
                        });
            }
            environments.forEach(each -> warnOfChanges(caller, each));
            return copies;
        });
    }

    private void warnOfChanges(FilePermissions caller, String environment) {
        ChangeText.forEachUnreleased(
                store, environment, file -> !file.equals(origin) && caller.allows(Verb.READ, file), text -> {
                    if (matches("", TextFile.shown(text.content())))
                        RequestWarnings.add(
                                WarningCode.SECRET_IN_PLAINTEXT,
                                "Change " + text.change() + " has the value too. Once it is closed, purge "
                                        + text.file() + " with --key.");
                });
    }

    private boolean isOwn(Coordinate file) {
        return file.application().equals(origin.application());
    }

    private Optional<ExposedReleases.Copy> search(Coordinate file, Pointer pointer) {
        Map<Long, Boolean> referenceByRelease = new TreeMap<>();
        store.each(FileKeys.releases(file, 1, pointer.latest() + 1), Integer.MAX_VALUE, ReadLevel.STALE, stored -> {
            StoredRelease release = StoredRelease.decode(stored);
            boolean refers = References.foreign(release.bindings()).entrySet().stream()
                    .anyMatch(each ->
                            matches(each.getKey().substring(each.getKey().indexOf('#') + 1), each.getValue()));
            if (refers || hasInContent(file, release))
                referenceByRelease.put(release.release().number(), refers);
        });
        List<Long> releases = List.copyOf(referenceByRelease.keySet());
        return releases.isEmpty()
                ? Optional.empty()
                : Optional.of(new ExposedReleases.Copy(
                        file.toString(),
                        releases,
                        !Collections.disjoint(releases, pointer.served()),
                        referenceByRelease.containsValue(true)));
    }

    private boolean hasInContent(Coordinate file, StoredRelease release) {
        if (digests.contains(release.release().sha256())
                || matches("", TextFile.shown(release.release().text()))) return true;
        return isOwn(file)
                && release.tryParsing(file.file(), NodeLimits.parsing())
                        .filter(content -> streamPlaintext(content).anyMatch(values::contains))
                        .isPresent();
    }

    private boolean matches(String key, String text) {
        return values.contains(Map.entry(key, text))
                || values.stream()
                        .map(Map.Entry::getValue)
                        .anyMatch(value -> value.length() >= DISTINCTIVE_LENGTH && text.contains(value));
    }
}
