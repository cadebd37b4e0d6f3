package dev.attune.workflows.history;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.overview.BakeInfo;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.change.Change;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.BakeRecord;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.UnreadableImports;
import dev.attune.services.files.outcomes.WriteCourses;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Selects the writes of one page for one caller, and folds tuning steps. Not thread-safe; blocks. */
final class HistoryPageBuilder {
    private static final int FILES_MAX = 20;
    private static final int BAKE_RESULTS_MAX = 200;

    private final StoreView view;
    private final FilePermissions permissions;
    private final HistoryQuery query;
    private final WriteResultReader results;
    private final long nowMillis;
    private final Set<Coordinate> imported;
    private final List<Row> rows = new ArrayList<>();
    // For each file, the position of the row into which its next older tuning step is folded.
    private final Map<Coordinate, Integer> folds = new HashMap<>();

    /** @param sinceMillis the time of the oldest of the steps */
    private record Row(
            AuditedWrite write, WriteResult result, int moreFiles, Set<String> authors, int steps, long sinceMillis) {
        Row fold(AuditedWrite older) {
            Edit newest = write.files().get(0);
            Edit all =
                    new Edit(newest.file(), Action.TUNING, older.files().get(0).before(), newest.after());
            Set<String> names = new TreeSet<>(authors);
            names.add(older.who());
            return new Row(write.withFiles(List.of(all)), result, 0, names, steps + 1, older.timeMillis());
        }
    }

    HistoryPageBuilder(
            StoreView view,
            FilePermissions permissions,
            HistoryQuery query,
            WriteResultReader results,
            long nowMillis) {
        this.nowMillis = nowMillis;
        this.view = view;
        this.permissions = permissions;
        this.query = query;
        this.results = results;
        this.imported = followsImports() ? findImported() : Set.of();
    }

    /** Returns the files of other applications that the readable files import. */
    private Set<Coordinate> findImported() {
        return new ImportGraph(view, query.environment())
                        .findReadBy(
                                query.application(),
                                (file, pointer) -> permissions.allows(Verb.READ, file) ? pointer.served() : Set.of())
                        .keySet()
                        .stream()
                        .filter(each -> !isOwn(each))
                        .collect(Collectors.toSet());
    }

    private boolean followsImports() {
        return !query.application().isEmpty() && query.file().isEmpty();
    }

    Set<String> listLabels() {
        return WriteLabels.select(query, imported);
    }

    /** Returns whether the page has a write of a file that the application does not import any more. */
    boolean hasFormerImports() {
        return rows.stream()
                .flatMap(row -> row.write.files().stream())
                .anyMatch(each -> !isOwn(each.file()) && !imported.contains(each.file()));
    }

    boolean isFull() {
        return rows.size() >= query.limit();
    }

    /** Adds the next older write, if it matches. */
    void add(AuditedWrite write) {
        List<Edit> files = select(write);
        if (files.isEmpty()) return;
        WriteResult result = results.read(write);
        if (result.outcome() != Outcome.IN_PROGRESS
                && Math.max(write.timeMillis(), result.timeMillis()) < query.sinceMillis()) return;
        AuditedWrite shown = write.withFiles(files.stream()
                .limit(FILES_MAX)
                .map(each -> EarlierWrites.complete(view, each, write.revision()))
                .toList());
        Edit first = shown.files().get(0);
        if (first.action() == Action.TUNING && result.outcome() == Outcome.RELEASED) {
            Integer position = folds.putIfAbsent(first.file(), rows.size());
            if (position != null) {
                rows.set(position, rows.get(position).fold(shown));
                return;
            }
        } else {
            files.forEach(each -> folds.remove(each.file()));
        }
        rows.add(new Row(
                shown,
                restrict(write, result),
                files.size() - shown.files().size(),
                Set.of(write.who()),
                1,
                write.timeMillis()));
    }

    private List<Edit> select(AuditedWrite write) {
        List<Edit> readable = write.files().stream()
                .filter(each -> permissions.allows(Verb.READ, each.file()))
                .toList();
        if (write.files().get(0).action() == Action.RESTART)
            return readable.stream()
                    .filter(each -> query.file().isEmpty() && isOwn(each.file()))
                    .limit(1)
                    .toList();
        List<Edit> selected = readable.stream()
                .filter(each -> isOwn(each.file()) || imported.contains(each.file()))
                .toList();
        // The application may have imported the file at that time.
        return selected.isEmpty() && followsImports() && results.hasReached(write, query.application())
                ? readable
                : selected;
    }

    private boolean isOwn(Coordinate file) {
        return (query.application().isEmpty() || query.application().equals(file.application()))
                && (query.file().isEmpty() || query.file().equals(file.file()));
    }

    /** Returns a result with only the importers as its applications. Its texts can quote any file of the write, so they need all of them to be readable. */
    private WriteResult restrict(AuditedWrite write, WriteResult result) {
        Set<String> owners =
                write.files().stream().map(each -> each.file().application()).collect(Collectors.toSet());
        List<String> importers = result.applications().stream()
                .filter(each -> !owners.contains(each) && permissions.allows(Verb.READ, query.environment(), each, ""))
                .toList();
        boolean readsAll = write.files().stream().allMatch(each -> permissions.allows(Verb.READ, each.file()));
        return new WriteResult(
                result.outcome(),
                result.timeMillis(),
                result.rollout(),
                readsAll ? result.reason() : "",
                readsAll ? result.delivery() : "",
                importers,
                result.mayLackApplications(),
                readsAll ? result.tests() : List.of(),
                readsAll ? result.stop() : null);
    }

    /**
     * @param continuation the start of the next page; 0 for none
     * @param retainedSinceMillis 0 if no write is missing
     * @param rollbacks reads the rollbacks since a time
     */
    HistoryPage build(long continuation, long retainedSinceMillis, LongFunction<UndoneWrites> rollbacks) {
        UndoneWrites undone =
                rollbacks.apply(rows.stream().mapToLong(Row::sinceMillis).min().orElse(Long.MAX_VALUE));
        EditComparison comparison = new EditComparison(view, query.key());
        List<HistoryPage.Write> writes = new ArrayList<>();
        long before = continuation;
        for (Row row : rows) {
            if (comparison.isFull()) {
                before = row.write.revision() + 1;
                break;
            }
            List<HistoryPage.File> files = row.write.files().stream()
                    .flatMap(each -> comparison.describe(each).stream())
                    .toList();
            if (!files.isEmpty()) writes.add(toResponse(row, files, undone));
        }
        List<String> unreadable = query.file().isEmpty()
                ? UnreadableImports.list(
                        view, permissions, query.environment(), query.application(), query.sinceMillis())
                : List.of();
        return new HistoryPage(
                writes,
                ApiValues.positiveOrNull(before),
                ApiValues.timeOrNull(retainedSinceMillis),
                ApiValues.emptyToNull(unreadable));
    }

    private HistoryPage.Write toResponse(Row row, List<HistoryPage.File> files, UndoneWrites undone) {
        AuditedWrite write = row.write;
        Optional<Change> change = AuditedWrite.readChange(view, query.environment(), write.change());
        var origin = new HistoryPage.Origin(
                ApiValues.emptyToNull(write.change()),
                ApiValues.emptyToNull(change.map(Change::approvers).orElse(List.of())),
                change.filter(each -> !each.author().equals(write.who())).isPresent() ? write.who() : null,
                ApiValues.positiveOrNull(row.result.rollout()),
                write.emergency() ? true : null,
                write.intended() ? true : null,
                write.checks(),
                row.steps > 1 ? row.steps : null,
                row.steps > 1 ? ApiValues.time(row.sinceMillis) : null);
        return new HistoryPage.Write(
                write.revision(),
                ApiValues.time(write.timeMillis()),
                change.map(Change::author).orElse(String.join(", ", row.authors)),
                write.message(),
                origin,
                files,
                ApiValues.positiveOrNull(row.moreFiles),
                toResponse(row.result, write.files().get(0).action()),
                WriteCourses.toResponse(query.environment(), write.revision(), row.result),
                row.result.outcome() == Outcome.RELEASED
                        ? write.findUndo(view, undone).orElse(null)
                        : null,
                ApiValues.emptyToNull(readBake(write)));
    }

    private List<BakeInfo> readBake(AuditedWrite write) {
        boolean showsImporters = write.files().stream().anyMatch(each -> isOwn(each.file()));
        return view.range(BakeRecord.range(write.revision())).stream()
                .map(BakeRecord::decode)
                .filter(each -> permissions.allowsAll(Verb.READ, query.environment(), each.application()))
                .filter(each -> showsImporters || query.application().equals(each.application()))
                .sorted(Comparator.comparing(each -> each.verdict().result() != BakeVerdict.Result.WORSE))
                .limit(BAKE_RESULTS_MAX)
                .map(each -> each.toInfo(nowMillis))
                .toList();
    }

    private HistoryPage.Result toResponse(WriteResult result, Action action) {
        boolean ended = result.outcome() != Outcome.IN_PROGRESS;
        String outcome = result.outcome().word();
        if (action == Action.RESTART && ended) outcome = result.outcome() == Outcome.RELEASED ? "completed" : "failed";
        return new HistoryPage.Result(
                outcome,
                WriteResults.isStopped(view, query.environment(), result) ? true : null,
                ended && result.rollout() > 0 ? ApiValues.time(result.timeMillis()) : null,
                ApiValues.emptyToNull(result.reason()),
                ApiValues.emptyToNull(result.delivery()),
                ApiValues.emptyToNull(result.applications()),
                result.mayLackApplications() ? true : null);
    }
}
