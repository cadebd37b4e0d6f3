package dev.attune.services.instances.subscribe;

import dev.attune.config.release.FileKeys;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.keyspace.Keyspace;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Remembers the applications whose files each application reads, because finding them parses all its files. Thread-safe. */
final class ImportSourceCache {
    private static final int NAMES_MAX = 20_000;

    private final Keyspace keyspace;

    // Guarded by this.
    private final Map<Reader, Sources> entries = new HashMap<>();
    private int names;

    private record Reader(String environment, String application) {}

    private record Sources(long revision, Set<String> applications) {}

    ImportSourceCache(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    synchronized void put(String environment, String application, ApplicationReader.Result read) {
        if (names > NAMES_MAX) {
            entries.clear();
            names = 0;
        }
        Sources sources = new Sources(read.revision(), Set.copyOf(read.applications()));
        Sources replaced = entries.put(new Reader(environment, application), sources);
        names += sources.applications.size() - (replaced == null ? 0 : replaced.applications.size());
    }

    /** Completes with true only if it is certain that, at this revision or a later one, the application reads no file of the others. */
    CompletableFuture<Boolean> isIndependent(
            String environment, String application, Set<String> others, long revision) {
        Sources known = find(new Reader(environment, application));
        if (known == null || !Collections.disjoint(known.applications, others))
            return CompletableFuture.completedFuture(false);
        List<KeyRange> pointers = known.applications.stream()
                .map(each -> FileKeys.pointers(environment, each))
                .toList();
        // Compaction can hide a delete, but that adds no import.
        return keyspace.lastChanges(pointers, revision)
                .handle((changes, failure) -> failure == null && Collections.max(changes) <= known.revision);
    }

    private synchronized @Nullable Sources find(Reader reader) {
        return entries.get(reader);
    }
}
