package dev.attune.workflows.history;

import dev.attune.config.change.Change;
import dev.attune.model.config.Release;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.ChangeSuffix;
import java.util.HashMap;
import java.util.Map;

/** Finds the change requests that have made releases. One instance serves one request. Not thread-safe; blocks. */
public final class ReleaseChanges {
    private static final int SCANNED_MAX = 1_000;

    private final KeyspaceClient store;
    private final Map<Long, String> byRevision = new HashMap<>();

    public ReleaseChanges(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns the id of the change that has made a release; empty for none. Reads locally. */
    public String find(String environment, Release release) {
        // Most releases need no search of the audit log.
        return ChangeSuffix.findCandidate(release.message())
                .map(candidate -> byRevision.computeIfAbsent(
                        release.revision(),
                        revision -> new Transactions(store)
                                .read(
                                        ReadLevel.atLeast(revision),
                                        view -> read(view, environment, revision, candidate))))
                .orElse("");
    }

    /** The audit log may have lost the write, and a queued rollout makes its releases later than its write. */
    private static String read(StoreView view, String environment, long revision, String candidate) {
        return new AuditScanner(view, revision + 1, 0, '"' + environment)
                .next(SCANNED_MAX)
                .filter(each -> each.revision() == revision)
                .flatMap(each -> AuditedWrite.read(view, environment, each))
                .map(AuditedWrite::change)
                .orElseGet(() -> view.get(Change.key(environment, candidate)).isPresent() ? candidate : "");
    }
}
