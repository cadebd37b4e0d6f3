package dev.attune.workflows.overview;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.files.FileLocation;
import dev.attune.api.overview.OverviewResponse;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.memory.Caches;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.secrets.Secrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the current releases that have a secret without a value. It reads a file again only after it has changed. Thread-safe; blocks. */
public final class UnsetSecrets {
    private static final int ENVIRONMENTS_MAX = 256;
    private static final int FILES_MAX = 100;
    private static final int KEYS_MAX = 10;
    private static final int KEY_LENGTH_MAX = 100;

    private final KeyspaceClient store;
    private final Cache<String, Scan> scans = Caches.createSoft(ENVIRONMENTS_MAX);

    private record Scan(long revision, Map<Coordinate, List<String>> keys) {}

    public UnsetSecrets(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns the first files that the caller may read, and adds a gap if there are more. */
    List<OverviewResponse.UnsetSecret> list(Principal caller, String environment, Set<String> gaps) {
        List<OverviewResponse.UnsetSecret> found = update(environment).keys.entrySet().stream()
                .filter(each -> caller.rights().allows(Verb.READ, each.getKey()))
                .limit(FILES_MAX + 1)
                .map(each -> new OverviewResponse.UnsetSecret(locate(each.getKey()), each.getValue()))
                .toList();
        if (found.size() <= FILES_MAX) return found;
        gaps.add("More files of " + environment + " have secrets without a value.");
        return found.subList(0, FILES_MAX);
    }

    private static FileLocation locate(Coordinate file) {
        return new FileLocation(file.environment(), file.application(), file.cluster(), file.file());
    }

    private Scan update(String environment) {
        Scan old = scans.asMap().getOrDefault(environment, new Scan(0, Map.of()));
        long revision = store.readRevision(ReadLevel.STALE);
        KeyRange all = FileKeys.ofEnvironment(environment);
        if (store.findLastChanges(List.of(all), revision).get(0) <= old.revision) return old;
        List<KeyRange> applications = new Transactions(store)
                .read(ReadLevel.STALE, view -> ImportGraph.listApplications(view, all)).stream()
                        .map(each -> FileKeys.pointers(environment, each.application()))
                        .toList();
        List<Long> changes = store.findLastChanges(applications, revision);
        Map<Coordinate, List<String>> keys = new LinkedHashMap<>(old.keys);
        keys.keySet()
                .removeIf(file ->
                        store.one(FileKeys.pointer(file), ReadLevel.STALE).isEmpty());
        for (int i = 0; i < applications.size(); i++) {
            if (changes.get(i) <= old.revision) continue;
            store.each(applications.get(i), Integer.MAX_VALUE, ReadLevel.STALE, pointer -> {
                if (pointer.modRevision() > old.revision)
                    keys.compute(
                            FileKeys.parse(pointer.key()).file(),
                            (file, before) -> ApiValues.emptyToNull(
                                    readUnset(file, Pointer.decode(pointer).stable())));
            });
        }
        Scan next = new Scan(revision, keys);
        scans.put(environment, next);
        return next;
    }

    private List<String> readUnset(Coordinate file, long release) {
        return store.one(FileKeys.release(file, release), ReadLevel.STALE).map(StoredRelease::decode).stream()
                .flatMap(each -> Secrets.listUnset(
                        file, each.formatOf(file.file()), each.release().text())
                        .stream())
                .limit(KEYS_MAX)
                .map(key -> Excerpts.truncate(key, KEY_LENGTH_MAX))
                .toList();
    }
}
