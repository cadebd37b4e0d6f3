package dev.attune.workflows.history;

import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.change.Change;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.Promotion;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.outcomes.ErasedName;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.outcomes.ReleaseOutcomes;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Fills one page with the events of an application's files, from the records of their writes. Releases can outlive the audit log, so those without a
 * record are inferred. Not thread-safe; blocks.
 */
final class FileEventReader {
    // A write is dated before its vote, and by the clock of any node, so the log is only roughly in the order of time.
    private static final int OLDER_WRITES_MAX = 100;
    private static final int INFERRED_BATCH = 20;

    private final StoreView view;
    private final RolloutIndexCache rollouts;
    private final HistoryQuery query;
    private final Predicate<Coordinate> selected;
    private final TimePage<FileEvent> page;
    private final WriteResultReader results;
    // The releases for which a record stands. A promotion also stands for the write of its canary rule.
    private final Map<Coordinate, NavigableSet<Long>> recorded = new HashMap<>();
    private final Set<Deleted> deletions = new HashSet<>();

    private record Deleted(Coordinate file, long release) {}

    FileEventReader(
            StoreView view,
            RolloutIndexCache rollouts,
            HistoryQuery query,
            Predicate<Coordinate> selected,
            TimePage<FileEvent> page) {
        this.view = view;
        this.rollouts = rollouts;
        this.query = query;
        this.selected = selected;
        this.page = page;
        this.results = new WriteResultReader(rollouts, view, query.environment());
    }

    void read(AuditIndex index) {
        boolean readAll = readRecords(index);
        ImportGraph.readFiles(view, query.environment(), query.application()).forEach((file, pointer) -> {
            if (selected.test(file) && (readAll || recorded.containsKey(file))) inferUnrecorded(file, pointer, readAll);
        });
    }

    /** Returns whether it has reached the start of the log. */
    private boolean readRecords(AuditIndex index) {
        AuditScanner log = new AuditScanner(view, Long.MAX_VALUE, 0, '"' + query.environment())
                .select(index, WriteLabels.select(query, Set.of()));
        long startMillis = 0;
        for (int older = 0; older < OLDER_WRITES_MAX; ) {
            Optional<AuditScanner.Commit> commit = log.next(Integer.MAX_VALUE);
            if (commit.isEmpty()) return true;
            AuditedWrite write =
                    AuditedWrite.read(view, query.environment(), commit.get()).orElse(null);
            if (write == null) continue;
            if (write.refusal() == null) add(write);
            // A rollout that began earlier may have ended on this page.
            if (startMillis == 0 && write.timeMillis() < page.fromMillis())
                startMillis = results.findEarliestStart(page.fromMillis());
            older = write.timeMillis() < startMillis ? older + 1 : 0;
        }
        return false;
    }

    private void add(AuditedWrite write) {
        List<Edit> edits = write.files().stream()
                .filter(each -> selected.test(each.file()))
                .map(each -> EarlierWrites.complete(view, each, write.revision()))
                .filter(FileEventReader::changesContent)
                .toList();
        if (edits.isEmpty() || ErasedName.isErasedAfter(view, edits.getFirst().file(), write.revision())) return;
        WriteResult result = results.read(write);
        boolean released = result.outcome() == Outcome.RELEASED;
        boolean rolledOut = released && result.rollout() > 0;
        long timeMillis = rolledOut ? Math.max(write.timeMillis(), result.timeMillis()) : write.timeMillis();
        String author = AuditedWrite.readChange(view, query.environment(), write.change())
                .map(Change::author)
                .orElse(write.who());
        boolean stopped = WriteResults.isStopped(view, query.environment(), result);
        for (Edit each : edits) {
            Edit edit = rolledOut ? followMerge(each, result) : each;
            if (!claim(edit, released) || !page.covers(timeMillis)) continue;
            if (edit.after() > 0
                    && view.firstKey(KeyRange.key(FileKeys.release(edit.file(), edit.after())))
                            .isEmpty()) continue;
            page.add(
                    timeMillis,
                    new FileEvent(
                            timeMillis,
                            edit.file(),
                            edit.after(),
                            Math.max(0, edit.before()),
                            edit.action() == Action.CANARY_SET,
                            author,
                            write.message(),
                            result.outcome(),
                            stopped,
                            result.rollout(),
                            write.change()));
        }
    }

    private static boolean changesContent(Edit edit) {
        return switch (edit.action()) {
            case DELETE -> true;
            case RELEASE, TUNING, CANARY_SET, CANARY_RELEASE -> edit.after() > 0 && edit.after() != edit.before();
            // A write that only stops a rollout makes no release.
            case ROLLBACK -> edit.after() > Math.max(0, edit.before());
            case RESTART, CANARY_CHANGE, CANARY_DROP -> false;
        };
    }

    /** A rollout into which other writes were merged makes a copy of its release current. */
    private Edit followMerge(Edit edit, WriteResult result) {
        Coordinate file = edit.file();
        if (edit.after() == 0) return edit;
        return view
                .range(new KeyRange(
                        Promotion.key(file, edit.after() + 1),
                        Promotion.all(file).end()))
                .stream()
                .map(each -> Promotion.decode(each.value()))
                .filter(each -> each.timeMillis() >= result.timeMillis())
                .min(Comparator.comparingLong(Promotion::timeMillis))
                .filter(each -> findOriginal(file, each.release()) == edit.after())
                .map(each -> new Edit(file, Action.CANARY_RELEASE, each.replaced(), each.release()))
                .orElse(edit);
    }

    /** Notes that a record stands for an edit. Returns false if it is no event, or a newer record stands for its release. */
    private boolean claim(Edit edit, boolean released) {
        if (edit.action() == Action.DELETE) {
            if (released) deletions.add(new Deleted(edit.file(), edit.before()));
            return released;
        }
        NavigableSet<Long> numbers = recorded.computeIfAbsent(edit.file(), _ -> new TreeSet<>());
        if (edit.action() != Action.CANARY_RELEASE) return numbers.add(edit.after());
        if (!released) return false;
        numbers.addAll(List.of(edit.after(), findOriginal(edit.file(), edit.after())));
        return true;
    }

    private long findOriginal(Coordinate file, long release) {
        return view.get(FileKeys.release(file, release))
                .map(each -> StoredRelease.decode(each).copyOf())
                .filter(original -> original > 0)
                .orElse(release);
    }

    /** Adds the releases between and below the recorded ones, until they are too old for the page. */
    private void inferUnrecorded(Coordinate file, Pointer pointer, boolean readAll) {
        NavigableSet<Long> known = recorded.getOrDefault(file, new TreeSet<>());
        long lowest = readAll || known.isEmpty() ? 1 : known.first();
        long end = pointer.latest() + 1;
        while (end > lowest) {
            long start = Math.max(end - INFERRED_BATCH, Objects.requireNonNullElse(known.lower(end), 0L) + 1);
            if (start == end) {
                end--;
                continue;
            }
            if (view.firstKey(FileKeys.releases(file, lowest, end)).isEmpty()) return;
            long oldestMillis = infer(file, pointer, start, end);
            end = start;
            if (oldestMillis < page.fromMillis()) break;
        }
        if (!readAll || end <= lowest) return;
        // An older release may have become current during the time that the page covers.
        for (var each : ReleaseOutcomes.readActivations(view.store(), view.level(), rollouts, file, pointer)
                .entrySet())
            if (each.getKey() < end && !known.contains(each.getKey()) && page.covers(each.getValue()))
                infer(file, pointer, each.getKey(), each.getKey() + 1);
    }

    /** Adds consecutive releases, and returns when the oldest was written. */
    private long infer(Coordinate file, Pointer pointer, long start, long end) {
        record Summary(long number, long timeMillis, String author, String message) {}
        ReleaseOutcomes evidence = new ReleaseOutcomes(file, pointer);
        List<Summary> releases = new ArrayList<>();
        view.store().each(FileKeys.releases(file, start, end), INFERRED_BATCH, view.level(), each -> {
            StoredRelease stored = StoredRelease.decode(each);
            evidence.add(stored);
            var release = stored.release();
            releases.add(new Summary(release.number(), release.timeMillis(), release.author(), release.message()));
        });
        Map<Long, ReleaseOutcome> outcomes = evidence.resolve(view.store(), view.level(), rollouts);
        for (Summary each : releases.reversed()) {
            ReleaseOutcome found = Objects.requireNonNull(outcomes.get(each.number));
            ReleaseOutcome.Deletion gone = found.deletion();
            if (gone != null && !deletions.contains(new Deleted(file, gone.release())))
                page.add(
                        gone.timeMillis(),
                        new FileEvent(
                                gone.timeMillis(),
                                file,
                                0,
                                gone.release(),
                                false,
                                gone.author(),
                                gone.message(),
                                Outcome.RELEASED,
                                false,
                                gone.rollout(),
                                ""));
            if (!found.hidden())
                page.add(
                        found.timeMillis(),
                        new FileEvent(
                                found.timeMillis(),
                                file,
                                each.number,
                                found.replaced(),
                                found.state() == ReleaseOutcome.State.GRAY,
                                each.author,
                                each.message,
                                toOutcome(found),
                                found.stopped(),
                                0,
                                ""));
        }
        return releases.isEmpty() ? Long.MAX_VALUE : releases.getFirst().timeMillis;
    }

    private static Outcome toOutcome(ReleaseOutcome found) {
        return switch (found.state()) {
            case RELEASED, GRAY -> Outcome.RELEASED;
            case PENDING -> Outcome.IN_PROGRESS;
            case ABORTED -> Objects.requireNonNullElse(found.result(), Outcome.ROLLED_BACK);
        };
    }
}
