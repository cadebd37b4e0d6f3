package dev.attune.services.imports;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.resolve.References;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the files that keep an old secret, because a reference is resolved when its own file is released. */
public final class StaleReferences {
    private static final int NAMED_MAX = 10;

    private StaleReferences() {}

    /** Returns a warning if the step from one release of a file to another leaves such files behind. Blocks. */
    public static Optional<String> describe(
            KeyspaceClient store, Principal caller, Coordinate file, long before, long after) {
        if (before == 0 || after == 0) return Optional.empty();
        List<Coordinate> stale;
        try {
            stale = new Transactions(store).read(ReadLevel.STALE, view -> find(view, file, before, after));
        } catch (AttuneException e) {
            // The release is committed, so the request must not fail.
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED, "References to an earlier secret of " + file + " were not checked.");
            return Optional.empty();
        }
        if (stale.isEmpty()) return Optional.empty();
        List<String> names = stale.stream()
                .filter(each -> caller.rights().allows(Verb.READ, each))
                .limit(NAMED_MAX)
                .map(Coordinate::toString)
                .collect(Collectors.toCollection(ArrayList::new));
        if (names.size() < stale.size()) names.add((stale.size() - names.size()) + " more");
        return Optional.of("These files refer to the old secret of " + file + " until you release them again: "
                + String.join(", ", names));
    }

    private static List<Coordinate> find(StoreView view, Coordinate file, long before, long after) {
        FileSnapshot snapshot = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
        Set<String> replaced = listSecrets(snapshot, before);
        if (!replaced.isEmpty()) replaced.removeAll(listSecrets(snapshot, after));
        if (replaced.isEmpty()) return List.of();
        List<Coordinate> applications = snapshot.settings().shared()
                ? ImportGraph.listApplications(view, FileKeys.ofEnvironment(file.environment()))
                : List.of(file);
        List<Coordinate> stale = new ArrayList<>();
        for (Coordinate any : applications) {
            ImportGraph graph = new ImportGraph(view, file.environment());
            graph.files(any.application()).forEach((other, pointer) -> {
                if (pointer.isDeleted() || other.equals(file)) return;
                if (graph.readRelease(other, pointer.stable()).stream()
                        .flatMap(release -> References.foreign(release.bindings()).values().stream())
                        .flatMap(value -> SecretSyntax.findEncrypted(value).stream())
                        .anyMatch(replaced::contains)) stale.add(other);
            });
        }
        return stale;
    }

    private static Set<String> listSecrets(FileSnapshot snapshot, long release) {
        return new HashSet<>(SecretSyntax.findEncrypted(
                TextFile.shown(snapshot.readRelease(release).release().text())));
    }
}
