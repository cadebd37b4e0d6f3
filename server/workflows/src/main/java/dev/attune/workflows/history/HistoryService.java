package dev.attune.workflows.history;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.overview.HistoryPage;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import java.time.Clock;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Lists what changed in an environment. An index finds the writes, so those of other applications are not read. Thread-safe; blocks.
 */
public final class HistoryService {
    private static final int SCANNED_MAX = 20_000;

    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final AuditIndex index;
    private final Clock clock;

    public HistoryService(KeyspaceClient store, RolloutIndexCache rollouts, AuditIndex index, Clock clock) {
        this.store = store;
        this.rollouts = rollouts;
        this.index = index;
        this.clock = clock;
    }

    /** Returns a page of writes, with the files that the caller may read. */
    public HistoryPage list(Principal caller, HistoryQuery query) {
        caller.require(List.of(Verb.READ), query.environment(), query.application(), query.file());
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> readPage(view, caller, query));
    }

    /** Returns the newest events before a time, of those of an application's own files that the caller may read. */
    public TimePage<FileEvent> listEvents(
            Principal caller, String environment, String application, long beforeMillis, int limit) {
        caller.require(List.of(Verb.READ), environment, application, "");
        return readEvents(
                new HistoryQuery(environment, application, "", "", 0, Long.MAX_VALUE, limit),
                beforeMillis,
                file -> file.application().equals(application)
                        && caller.rights().allows(Verb.READ, file));
    }

    /** Returns the newest events of a file, newest first. */
    public List<FileEvent> listEvents(Principal caller, Coordinate file, int limit) {
        caller.require(file, Verb.READ);
        var query = new HistoryQuery(file.environment(), file.application(), file.file(), "", 0, Long.MAX_VALUE, limit);
        return readEvents(query, Long.MAX_VALUE, file::equals).list();
    }

    private TimePage<FileEvent> readEvents(HistoryQuery query, long beforeMillis, Predicate<Coordinate> selected) {
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            TimePage<FileEvent> page = new TimePage<>(beforeMillis, query.limit());
            new FileEventReader(view, rollouts, query, selected, page).read(index);
            return page;
        });
    }

    private HistoryPage readPage(StoreView view, Principal caller, HistoryQuery query) {
        WriteResultReader results = new WriteResultReader(rollouts, view, query.environment());
        HistoryPageBuilder page = new HistoryPageBuilder(view, caller.rights(), query, results, clock.millis());
        AuditScanner log = new AuditScanner(
                        view,
                        query.beforeRevision(),
                        results.findEarliestStart(query.sinceMillis()),
                        '"' + query.environment())
                .select(index, page.listLabels());
        NavigableSet<Long> read = new TreeSet<>();
        while (!page.isFull()) {
            Optional<AuditScanner.Commit> commit = log.next(SCANNED_MAX);
            if (commit.isEmpty()) break;
            read.add(commit.get().revision());
            AuditedWrite.read(view, query.environment(), commit.get()).ifPresent(page::add);
        }
        // A rollback that the scan has skipped changed none of the selected files.
        LongPredicate relevant = page.hasFormerImports()
                ? any -> true
                : revision ->
                        read.contains(revision) || revision >= query.beforeRevision() || read.lower(revision) == null;
        return page.build(
                log.findContinuation(),
                log.findRetentionLimit(),
                sinceMillis -> new UndoneWrites(store, rollouts, view, query.environment(), sinceMillis, relevant));
    }
}
