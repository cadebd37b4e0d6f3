package dev.attune.services.files.read;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.config.release.FileKeys;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.Caches;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.CatalogEntry;
import dev.attune.services.files.read.ApplicationSummaries.Summary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Summarizes the applications of an environment once for all callers, and reads an application again only after it has changed. Checks no
 * permissions. Thread-safe; blocks.
 */
final class ApplicationSummaryCache {
    private static final int ENVIRONMENTS_MAX = 256;
    private static final ApplicationSummaries NONE = new ApplicationSummaries(0, List.of());

    private final KeyspaceClient reads;
    private final ApplicationListings listings;
    private final Function<String, List<String>> listNames;
    private final Cache<String, ApplicationSummaries> cached = Caches.createSoft(ENVIRONMENTS_MAX);

    /** @param listNames returns the applications of an environment in this node's state */
    ApplicationSummaryCache(
            KeyspaceClient reads, ApplicationListings listings, Function<String, List<String>> listNames) {
        this.reads = reads;
        this.listings = listings;
        this.listNames = listNames;
    }

    /** Returns summaries that include every write that was committed before the call. */
    ApplicationSummaries get(String environment) {
        Operation.Range anyKey = Operation.Range.of(KeyRange.key(CatalogEntry.key(environment, "")));
        long revision = reads.found(anyKey, ReadLevel.LINEARIZABLE).revision();
        return RequestMemory.runShared(() -> update(environment, revision));
    }

    private synchronized ApplicationSummaries update(String environment, long revision) {
        ApplicationSummaries old = cached.asMap().getOrDefault(environment, NONE);
        if (old.revision() >= revision) return old;
        List<KeyRange> sources =
                List.of(FileKeys.ofEnvironment(environment), KeyRange.prefix(CatalogEntry.folder(environment)));
        boolean changed = Collections.max(reads.findLastChanges(sources, revision)) > old.revision();
        var current = new ApplicationSummaries(
                revision, changed ? readChanged(environment, old, revision) : old.applications());
        cached.put(environment, current);
        return current;
    }

    private List<Summary> readChanged(String environment, ApplicationSummaries old, long revision) {
        Map<String, Summary> known = new HashMap<>();
        old.applications().forEach(each -> known.put(each.name(), each));
        List<String> names = listNames.apply(environment);
        List<Long> changes = reads.findLastChanges(
                names.stream().map(name -> FileKeys.pointers(environment, name)).toList(), revision);
        List<Summary> summaries = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            Summary unchanged = changes.get(i) <= old.revision() ? known.get(name) : null;
            summaries.add(
                    unchanged != null ? unchanged : Summary.of(name, listings.of(environment, name, ReadLevel.STALE)));
        }
        return summaries;
    }
}
