package dev.attune.services.rollouts;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.audit.Audit;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.outcomes.WriteResults;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.pipeline.ReleaseGate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Plans the transactions that end the delivery of an ordinary write outside the coordinator's steps. Thread-safe; blocks. */
final class WriteEnding {
    private final Audit audit;
    private final ChangeCompletion changes;

    WriteEnding(KeyspaceClient store, Audit audit) {
        this.audit = audit;
        this.changes = new ChangeCompletion(store);
    }

    /**
     * Plans a rollout for a published write. That of an earlier version has no lock, so its releases may have been replaced.
     *
     * @param failure why the write is rolled back at once; empty if the rollout takes it over
     */
    Transition.Part planStart(StoreView view, RolloutPlan written, Optional<String> failure) {
        Map<FileMove, Pointer> current = new LinkedHashMap<>();
        for (FileMove each : written.files()) {
            Pointer pointer = readPointer(view, each.file());
            if (pointer.stable() == each.after() && pointer.findRollout() == 0) current.put(each, pointer);
        }
        if (current.isEmpty()) return join(List.of());
        RolloutCounter counter = RolloutCounter.read(view, written.environment());
        RolloutRecord started = RolloutRecord.created(
                counter.next(), written.withFiles(List.copyOf(current.keySet())), Phase.PENDING, audit.millis());
        RolloutRecord record = failure.map(reason -> started.movedTo(Phase.ROLLED_BACK, reason, audit.millis()))
                .orElse(started);
        List<Transition.Part> parts = new ArrayList<>();
        parts.add(new Transition.Part(List.of(counter.unchanged()), counter.store(record.toHistory())));
        current.forEach((move, pointer) -> parts.add(put(
                move.file(),
                pointer,
                failure.isPresent()
                        ? pointer.returnTo(move.before(), readHash(view, move))
                        : pointer.withHold(RolloutLock.of(record.number(), move.after(), move.before())))));
        ChangeCompletion.planReopening(view, record).ifPresent(parts::add);
        if (failure.isPresent()) parts.add(recordEnd("rollout", record));
        return join(parts);
    }

    /** Returns the moves of an urgent write from the releases before those that it replaces, so that its rollback does not bring them back. */
    static List<FileMove> skipReplaced(StoreView view, List<FileMove> moves) {
        List<FileMove> undoable = new ArrayList<>();
        for (FileMove each : moves) {
            long before = view.get(FileKeys.pointer(each.file()))
                    .map(Pointer::decode)
                    .map(Pointer::hold)
                    .map(RolloutLock::former)
                    .orElse(each.before());
            if (before != each.after()) undoable.add(new FileMove(each.file(), before, each.after()));
        }
        return undoable;
    }

    /** Plans the end of a rollout that an urgent write replaces. Its other files return to their earlier releases. */
    Transition.Part planReplacement(StoreView view, ReleaseGate.AdmittedPlan plan, PlannedWrites writes, long number) {
        Bytes key = RolloutKeys.record(plan.files().get(0).file().environment(), number);
        KeyValue stored = view.get(key).orElseThrow();
        RolloutRecord running = RolloutRecordCodec.decodeRecord(stored.value());
        boolean used = running.plan().isPublished()
                || running.phase() == Phase.DO_COMMIT
                || running.phase() == Phase.ROLLING_BACK;
        String author = plan.metadata().author();
        RolloutRecord ended = running.movedTo(
                used ? Phase.ROLLED_BACK : Phase.ABORTED,
                running.phase().isUndo() ? running.reason() : "an urgent write by " + author + " replaced it",
                audit.millis());
        List<Transition.Part> parts = new ArrayList<>();
        parts.add(new Transition.Part(
                List.of(Compare.modRevisionIs(key, stored.modRevision())),
                List.of(
                        Operation.Put.of(key, RolloutRecordCodec.encode(ended.toHistory())),
                        WriteResults.of(ended, WriteResults.NO_REPORTS).store(stored.createRevision()))));
        Map<Coordinate, PlannedWrites.Move> urgent = new HashMap<>();
        writes.moves().forEach(each -> urgent.put(each.file(), each));
        for (FileMove each : running.plan().files()) {
            PlannedWrites.Move own = urgent.get(each.file());
            if (own != null && !(own.plan() instanceof FilePlan.Unchanged)) continue;
            Pointer pointer = readPointer(view, each.file());
            boolean stays = own != null && own.before() == pointer.stable();
            Pointer next = stays ? pointer.withHold(null) : pointer.returnTo(each.before(), readHash(view, each));
            parts.add(put(each.file(), pointer, next));
        }
        changes.ended(ended).ifPresent(parts::add);
        parts.add(recordEnd(author, ended));
        return join(parts);
    }

    private Transition.Part recordEnd(String who, RolloutRecord ended) {
        String event = ended.phase().name().toLowerCase(Locale.ROOT).replace('_', '-');
        List<Operation> records = new ArrayList<>(audit.recordFiles(ended.plan().author(), ended, event));
        records.add(audit.record(
                who, "rollout." + event, ended.environment() + "/rollout " + ended.number(), ended.reason()));
        return new Transition.Part(List.of(), records);
    }

    private static Pointer readPointer(StoreView view, Coordinate file) {
        return Pointer.decode(view.get(FileKeys.pointer(file)).orElseThrow(() -> FilePlanner.notFound(file)));
    }

    private static String readHash(StoreView view, FileMove move) {
        if (move.before() == 0) return "";
        return StoredRelease.decode(view.get(FileKeys.release(move.file(), move.before()))
                        .orElseThrow(() -> FilePlanner.notFound(move.file())))
                .release()
                .sha256();
    }

    private static Transition.Part put(Coordinate file, Pointer read, Pointer next) {
        Operation.Txn move = FilePlanner.settle(file, read, next);
        return new Transition.Part(move.compares(), move.then());
    }

    private static Transition.Part join(List<Transition.Part> parts) {
        return new Transition.Part(
                parts.stream().flatMap(each -> each.compares().stream()).toList(),
                parts.stream().flatMap(each -> each.writes().stream()).toList());
    }
}
