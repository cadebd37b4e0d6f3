package dev.attune.workflows.history;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.overview.HistoryPage;
import dev.attune.services.audit.AuditScanner;
import dev.attune.services.changes.UndoneWrites;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.outcomes.RolloutIndexCache;
import java.util.List;
import java.util.Optional;

/**
 * Lists what changed in an environment. The time that this takes depends on the audit records of the period, and not on the number of files or
 * releases. Thread-safe; blocks.
 */
public final class HistoryService {
    private static final int SCANNED_MAX = 20_000;

    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;

    public HistoryService(KeyspaceClient store, RolloutIndexCache rollouts) {
        this.store = store;
        this.rollouts = rollouts;
    }

    /** Returns a page of writes, with the files that the caller may read. */
    public HistoryPage list(Principal caller, HistoryQuery query) {
        caller.require(List.of(Verb.READ), query.environment(), query.application(), query.file());
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> readPage(view, caller, query));
    }

    private HistoryPage readPage(StoreView view, Principal caller, HistoryQuery query) {
        WriteResultReader results = new WriteResultReader(store, rollouts, view, query.environment());
        HistoryPageBuilder page = new HistoryPageBuilder(view, caller.rights(), query, results);
        AuditScanner log = new AuditScanner(
                view,
                query.beforeRevision(),
                results.findEarliestStart(query.sinceMillis()),
                '"' + query.environment());
        while (!page.isFull()) {
            Optional<AuditScanner.Commit> commit = log.next(SCANNED_MAX);
            if (commit.isEmpty()) break;
            AuditedWrite.read(view, query.environment(), commit.get()).ifPresent(page::add);
        }
        return page.build(
                log.findContinuation(),
                log.findRetentionLimit(),
                sinceMillis -> new UndoneWrites(store, rollouts, view, query.environment(), sinceMillis));
    }
}
