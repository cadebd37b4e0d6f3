package dev.attune.services.files.imports;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.References;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that keep an old value, because a reference is resolved when its own file is released. */
public final class StaleReferences {
    private static final int NAMED_MAX = 10;

    private StaleReferences() {}

    /** Returns a warning if the step from one release of a file to another leaves such files behind. Blocks. */
    public static Optional<String> describe(
            KeyspaceClient store, Principal caller, Coordinate file, long before, long after) {
        if (before == 0 || after == 0) return Optional.empty();
        List<Coordinate> stale;
        Set<Coordinate> older = new LinkedHashSet<>();
        try {
            stale = new Transactions(store).read(ReadLevel.STALE, view -> find(view, file, before, after, older));
        } catch (AttuneException e) {
            // The release is committed, so the request must not fail.
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED, "References to an earlier secret of " + file + " were not checked.");
            return Optional.empty();
        }
        warnOfOthers(caller, file, stale, older);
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

    /** @param older collects the files that missed an earlier rotation */
    private static List<Coordinate> find(
            StoreView view, Coordinate file, long before, long after, Set<Coordinate> older) {
        FileSnapshot snapshot = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
        Set<String> replaced = listSecrets(snapshot, before);
        if (!replaced.isEmpty()) replaced.removeAll(listSecrets(snapshot, after));
        if (replaced.isEmpty()) return List.of();
        KeyRange readers = snapshot.settings().shared()
                ? FileKeys.ofEnvironment(file.environment())
                : FileKeys.ofApplication(file.environment(), file.application());
        List<Coordinate> stale = new ArrayList<>();
        forEachReferrer(view, readers, (other, release) -> {
            if (other.equals(file)) return;
            Map<String, String> secrets = References.foreign(release.bindings());
            secrets.values().removeIf(value -> SecretSyntax.findEncrypted(value).isEmpty());
            if (secrets.values().stream()
                    .flatMap(value -> SecretSyntax.findEncrypted(value).stream())
                    .anyMatch(replaced::contains)) stale.add(other);
            else if (secrets.keySet().stream().anyMatch(name -> refersTo(other, name, file))
                    && listStale(snapshot.readOther(other), release).stream().anyMatch(secrets::containsKey))
                older.add(other);
        });
        return stale;
    }

    private static boolean refersTo(Coordinate referrer, String reference, Coordinate file) {
        return FileName.parse(referrer.application(), reference.substring(0, reference.indexOf('#')))
                .equals(new FileName(file.application(), file.file()));
    }

    /** Visits the current releases that have references, in a range of whole applications. */
    public static void forEachReferrer(StoreView view, KeyRange files, BiConsumer<Coordinate, StoredRelease> visitor) {
        for (Coordinate any : ImportGraph.listApplications(view, files)) {
            ImportGraph graph = new ImportGraph(view, any.environment());
            graph.files(any.application())
                    .forEach((file, pointer) -> graph.readRelease(file, pointer.stable())
                            .filter(StaleReferences::hasReferences)
                            .ifPresent(release -> visitor.accept(file, release)));
        }
    }

    /** Warns if releasing the same content again would change the values of its references. Reads nothing for a release without references. */
    public static void check(KeyspaceClient store, ReadLevel level, Coordinate file, StoredRelease current) {
        if (!hasReferences(current)) return;
        List<String> names = new Transactions(store)
                .read(
                        level,
                        view -> listStale(FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file), current));
        if (!names.isEmpty())
            RequestWarnings.add(
                    WarningCode.REFERENCE_STALE,
                    file + " keeps an old value of " + String.join(", ", names)
                            + " until you release it again with attune put.");
    }

    private static boolean hasReferences(StoredRelease release) {
        return !References.foreign(release.bindings()).isEmpty();
    }

    private static List<String> listStale(FileSnapshot file, StoredRelease release) {
        Map<String, String> bound = References.foreign(release.bindings());
        try {
            bound.entrySet()
                    .removeAll(ReferenceBinder.bind(file, file.parse(release), PendingFiles.NONE)
                            .bindings()
                            .values()
                            .entrySet());
        } catch (AttuneException e) {
            // If a target is gone, no reference of the file can be refreshed.
            if (e.code() != ErrorCode.INVALID_ARGUMENT && e.code() != ErrorCode.TOO_LARGE) throw e;
        }
        return List.copyOf(bound.keySet());
    }

    /** Names the files that the warning of {@link #describe} omits. */
    private static void warnOfOthers(Principal caller, Coordinate file, List<Coordinate> stale, Set<Coordinate> older) {
        Predicate<Coordinate> visible = each -> caller.rights().allows(Verb.READ, each);
        List<String> names = Stream.concat(
                        stale.stream().filter(visible).skip(NAMED_MAX),
                        older.stream().filter(visible))
                .map(Coordinate::toString)
                .collect(Collectors.toCollection(ArrayList::new));
        long hidden = older.stream().filter(visible.negate()).count();
        if (hidden > 0) names.add(hidden + " more");
        for (int from = 0; from < names.size(); from += NAMED_MAX)
            RequestWarnings.add(
                    WarningCode.REFERENCE_STALE,
                    "These files keep an earlier secret of " + file + " until you release them again: "
                            + String.join(", ", names.subList(from, Math.min(from + NAMED_MAX, names.size()))));
    }

    private static Set<String> listSecrets(FileSnapshot snapshot, long release) {
        return new HashSet<>(SecretSyntax.findEncrypted(
                TextFile.shown(snapshot.readRelease(release).release().text())));
    }
}
