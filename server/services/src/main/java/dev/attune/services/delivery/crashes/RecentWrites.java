package dev.attune.services.delivery.crashes;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.delivery.changes.UndoneWrites;
import dev.attune.services.files.outcomes.WriteResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The writes of an environment that have reached their instances since a time, by any path. Not thread-safe; blocks. */
final class RecentWrites {
    private static final int SCANNED_MAX = 10_000;
    // A rollout's write is in the audit log at the time of its start.
    private static final long ROLLOUT_MILLIS_MAX = Duration.ofDays(7).toMillis();
    // Instances have a release shortly before its rollout ends.
    private static final long LAST_PHASE_MILLIS = 60_000;
    // A process that has reported its failure may still be shutting down after the rollback.
    private static final long EXIT_MILLIS = 5_000;
    // As in server.port, HTTP_PORT and grpcPort, but not in report or attune.import.
    private static final Pattern PORT_KEY = Pattern.compile("Port|(?i:(?<![a-z])port|addr|listen|bind)");

    private static final Set<Action> SUSPECT_ACTIONS = Set.of(Action.RELEASE, Action.DELETE, Action.CANARY_RELEASE);

    private final List<Write> rolledBack = new ArrayList<>();
    // The newest first.
    private final List<Write> writes = new ArrayList<>();

    private record Write(long revision, long reachedMillis, long decidedMillis, WriteRecord record) {
        boolean edits(Set<Coordinate> files) {
            List<Edit> edits = record.files();
            return edits != null
                    && edits.stream().anyMatch(each -> each.action() != Action.TUNING && files.contains(each.file()));
        }

        boolean wasOpenAt(long millis, long marginMillis) {
            return reachedMillis <= millis && millis <= decidedMillis + marginMillis;
        }
    }

    RecentWrites(StoreView view, String environment, long sinceMillis) {
        AuditScanner log = new AuditScanner(view, Long.MAX_VALUE, sinceMillis - ROLLOUT_MILLIS_MAX, '"' + environment);
        for (var commit = log.next(SCANNED_MAX); commit.isPresent(); commit = log.next(SCANNED_MAX)) {
            List<AuditRecord> records = commit.get().records();
            if (records.stream().anyMatch(each -> each.action().equals("file.refused"))) continue;
            for (AuditRecord each : records) {
                WriteRecord write = each.write();
                if (write != null && write.environment().equals(environment))
                    add(view, commit.get().revision(), write, sinceMillis);
            }
        }
        writes.sort(Comparator.comparingLong(Write::decidedMillis).reversed());
    }

    private void add(StoreView view, long revision, WriteRecord write, long sinceMillis) {
        Optional<WriteResult> result = write.awaited()
                ? WriteResults.read(view, write.environment(), revision, write.rollout())
                : Optional.empty();
        result.filter(each -> each.outcome() == WriteResult.Outcome.ROLLED_BACK
                        && each.timeMillis() >= sinceMillis - EXIT_MILLIS)
                .ifPresent(each -> rolledBack.add(new Write(revision, write.timeMillis(), each.timeMillis(), write)));
        // A rollout in progress judges its instances itself.
        if (result.filter(each -> each.outcome() != WriteResult.Outcome.RELEASED)
                .isPresent()) return;
        long decided =
                Math.max(write.timeMillis(), result.map(WriteResult::timeMillis).orElse(0L));
        if (decided >= sinceMillis)
            writes.add(new Write(revision, Math.max(write.timeMillis(), decided - LAST_PHASE_MILLIS), decided, write));
    }

    /** Returns whether a process ended or failed its start during a write of these files that has failed and was rolled back. */
    boolean isExplainedByFailedWrite(LostConnections.Loss loss, Set<Coordinate> files) {
        return rolledBack.stream()
                .filter(each -> each.wasOpenAt(loss.lostMillis(), EXIT_MILLIS)
                        || (loss.failedStart() && each.wasOpenAt(loss.connectedMillis(), 0)))
                // A write that was released meanwhile may be the cause instead, and is still current.
                .anyMatch(each -> each.edits(files) && !hasWriteBetween(files, each.reachedMillis, loss.lostMillis()));
    }

    /** Returns whether one of these files was written between two times, other than by tuning. */
    boolean hasWriteBetween(Set<Coordinate> files, long afterMillis, long untilMillis) {
        return writes.stream()
                .anyMatch(each ->
                        afterMillis < each.reachedMillis && each.reachedMillis <= untilMillis && each.edits(files));
    }

    static boolean mayNamePort(String key) {
        return PORT_KEY.matcher(key).find();
    }

    /** Returns whether a write of one of these files has changed the key of a port or an address, or has changed keys that are not known. */
    boolean mayHaveChangedPort(StoreView view, Set<Coordinate> files) {
        for (Write write : writes) {
            List<Edit> edits = write.record.files();
            if (edits == null) return true;
            for (Edit each : edits) {
                if (!files.contains(each.file()) || each.before() == each.after()) continue;
                List<KeyDiff.Entry> keys = KeyDiff.between(
                        readKeys(view, each.file(), each.before()), readKeys(view, each.file(), each.after()));
                if (keys.isEmpty() || keys.stream().map(KeyDiff.Entry::key).anyMatch(RecentWrites::mayNamePort))
                    return true;
            }
        }
        return false;
    }

    private static Map<String, String> readKeys(StoreView view, Coordinate file, long release) {
        return release <= 0
                ? Map.of()
                : view.get(FileKeys.release(file, release))
                        .map(each -> StoredRelease.decode(each).keys(file.file(), NodeLimits.parsing()))
                        .orElse(Map.of());
    }

    /** Returns the writes of a file that no rollback has undone. */
    List<CrashReport.Suspect> listSuspects(StoreView view, UndoneWrites undone, Coordinate file, long current) {
        return writes.stream()
                .flatMap(write -> findEdit(view, write, file, current)
                        .filter(edit -> SUSPECT_ACTIONS.contains(edit.action())
                                && undone.find(List.of(new FileMove(file, edit.before(), edit.after())))
                                        .isEmpty())
                        .map(edit -> new CrashReport.Suspect(
                                file,
                                edit.after(),
                                write.record.timeMillis(),
                                edit.before() == 0,
                                write.revision,
                                write.reachedMillis))
                        .stream())
                .toList();
    }

    private static Optional<Edit> findEdit(StoreView view, Write write, Coordinate file, long current) {
        List<Edit> edits = write.record.files();
        if (edits != null)
            return edits.stream().filter(each -> each.file().equals(file)).findFirst();
        return view.get(FileKeys.release(file, current))
                .filter(each -> each.createRevision() == write.revision)
                .map(each -> StoredRelease.decode(each).release())
                .map(each -> new Edit(file, Action.of(each.kind()), each.parent(), current));
    }
}
