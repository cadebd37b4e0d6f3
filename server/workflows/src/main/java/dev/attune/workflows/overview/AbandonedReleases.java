package dev.attune.workflows.overview;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.instance.StoredRejection;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;

/** Finds current releases that were rejected by instances which have since left. Thread-safe; blocks. */
public final class AbandonedReleases {
    private final KeyspaceClient store;

    public AbandonedReleases(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns those that the caller may read, each with 0 instances. */
    List<Rejection> list(Principal caller, String environment) {
        List<Rejection> found = new ArrayList<>();
        for (KeyValue each : store.range(StoredRejection.range(new InstanceScope(environment, "")), ReadLevel.STALE)) {
            InstanceScope scope = InstanceScope.parse(each.key());
            StoredRejection stored = StoredRejection.decode(each.value());
            if (caller.rights().allows(Verb.READ, environment, scope.application(), stored.file())
                    && store.range(InstanceSummary.range(scope), ReadLevel.STALE).stream()
                            .allMatch(summary ->
                                    InstanceSummary.decode(summary.value()).instances() == 0)
                    && isCurrent(scope, stored))
                found.add(new Rejection(scope.application(), stored.file(), stored.release(), 0, stored.reason()));
        }
        return found;
    }

    private boolean isCurrent(InstanceScope scope, StoredRejection stored) {
        for (String overlay : stored.overlays()) {
            Coordinate file = new Coordinate(scope.environment(), scope.application(), overlay, stored.file());
            long current = store.one(FileKeys.pointer(file), ReadLevel.STALE)
                    .map(each -> Pointer.decode(each).stable())
                    .orElse(0L);
            if (current != 0) return current == stored.release();
        }
        return false;
    }
}
