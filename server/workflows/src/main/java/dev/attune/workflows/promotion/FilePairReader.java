package dev.attune.workflows.promotion;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProfileRules;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.TunedKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the files of two environments that a caller may read in both, one pair at a time. Thread-safe; blocks. */
final class FilePairReader {
    private static final int FILES_MAX = 20_000;
    private static final ReadLevel NOW = ReadLevel.LINEARIZABLE;

    private final FileService files;
    private final KeyspaceClient store;
    private final DeclaredValues declared;

    FilePairReader(FileService files, KeyspaceClient store, DeclaredValues declared) {
        this.files = files;
        this.store = store;
        this.declared = declared;
    }

    /**
     * A file in one environment.
     *
     * @param view null if the environment does not have the file
     * @param environmentKeys its own patterns, and those that it inherits
     */
    record Side(
            Coordinate file,
            @Nullable FileView view,
            FileSettings settings,
            List<String> environmentKeys,
            List<TunedKey> tuned) {
        long release() {
            return view == null ? 0 : view.release().number();
        }
    }

    /**
     * Passes the source and the target of each file whose bytes may differ to {@code visitor}. Returns the number of
     * all files. Fails with {@code NOT_FOUND} if the source environment has none.
     */
    int read(Principal caller, FilePairing pairs, BiConsumer<Side, Side> visitor) {
        PromotionScope scope = pairs.scope();
        AtomicLong revision = new AtomicLong();
        Map<Coordinate, Pointer> sources = list(caller, pairs, scope.from(), revision);
        Map<Coordinate, Pointer> targets = list(caller, pairs, scope.to(), revision);
        Set<Coordinate> all = new TreeSet<>(Comparator.comparing(Coordinate::toString));
        all.addAll(sources.keySet());
        all.addAll(targets.keySet());
        if (sources.isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "Environment " + scope.from() + " has no such files that you may read in both environments.");
        ReadLevel level = ReadLevel.atLeast(revision.get());
        for (Coordinate file : all) {
            Pointer source = sources.get(file);
            Pointer target = targets.get(file);
            if (scope.file().isEmpty()
                    && source != null
                    && target != null
                    && source.sha256().equals(target.sha256())) continue;
            Side from = readSide(caller, pairs, pairs.toSource(file), source == null ? 0 : source.stable(), level);
            Side to = readSide(caller, pairs, file, target == null ? 0 : target.stable(), level);
            visitor.accept(from, to);
        }
        return all.size();
    }

    /** Returns a release of a file, from this node's state. */
    Side readRelease(Principal caller, FilePairing pairs, Coordinate file, long release) {
        return readSide(caller, pairs, file, release, ReadLevel.STALE);
    }

    /** Returns a file that exists and that the caller may read, from this node's state. */
    Optional<Side> readCurrent(Principal caller, FilePairing pairs, Coordinate file) {
        if (!caller.rights().allows(Verb.READ, file)) return Optional.empty();
        return findCurrent(caller, file)
                .map(view -> readRelease(caller, pairs, file, view.release().number()));
    }

    /** Returns the current release of a file, from this node's state. */
    Optional<FileView> findCurrent(Principal caller, Coordinate file) {
        try {
            return Optional.of(files.read(caller, file, ReadLevel.STALE));
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.NOT_FOUND) throw e;
            return Optional.empty();
        }
    }

    /** Returns the pointers of an environment by the address in the target, and sets the revision of that read. */
    private Map<Coordinate, Pointer> list(
            Principal caller, FilePairing pairs, String environment, AtomicLong revision) {
        PromotionScope scope = pairs.scope();
        FileListing listing = scope.application().isEmpty()
                ? files.list(caller, environment, null, FILES_MAX + 1, NOW)
                : files.list(caller, environment, scope.application(), NOW);
        revision.set(listing.revision());
        if (listing.files().size() > FILES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, "files: more than " + FILES_MAX + " (expected: one application at a time)");
        Map<Coordinate, Pointer> pointers = new HashMap<>();
        for (FileListing.Entry each : listing.files()) {
            boolean inSource = environment.equals(scope.from());
            Coordinate target = inSource ? pairs.toTarget(each.file()) : each.file();
            if (pairs.includes(target)
                    && !each.pointer().isDeleted()
                    && caller.rights().allows(Verb.READ, target)
                    && caller.rights().allows(Verb.READ, pairs.toSource(target))) pointers.put(target, each.pointer());
        }
        return pointers;
    }

    private Side readSide(Principal caller, FilePairing pairs, Coordinate file, long release, ReadLevel level) {
        // The rules of a base file hold for a caller who may not read it, too.
        Function<String, FileSettings> read =
                name -> store.one(FileSettings.key(file.environment(), file.application(), name), level)
                        .map(each -> FileSettings.decode(each.value()))
                        .orElse(FileSettings.NONE);
        FileSettings stored = read.apply(file.file());
        List<String> environmentKeys = ProfileRules.listEnvironmentKeys(file.file(), pairs.listBases(file), read);
        if (release == 0) return new Side(file, null, stored, environmentKeys, List.of());
        FileView view = files.read(caller, file, release, level);
        List<TunedKey> tuned = declared.findTuned(file, level);
        return new Side(file, view, stored, environmentKeys, tuned);
    }
}
