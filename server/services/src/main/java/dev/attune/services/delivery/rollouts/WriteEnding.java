package dev.attune.services.delivery.rollouts;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.StepCause;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.rollouts.execution.ChangeCompletion;
import dev.attune.services.delivery.rollouts.execution.MoveRecorder;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.stops.StoppedWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plans the transactions that end the delivery of an ordinary write outside the coordinator's steps. Thread-safe; blocks. */
public final class WriteEnding {
    private final Audit audit;
    private final ChangeCompletion changes;

    public WriteEnding(KeyspaceClient store, Audit audit) {
        this.audit = audit;
        this.changes = new ChangeCompletion(store);
    }

    /**
     * Plans a rollout for a published write. One that an earlier version stored has no lock, so its releases may have been replaced.
     *
     * @param failure why the write is rolled back at once; empty if the rollout takes it over
     */
    public Transition.Part planStart(StoreView view, RolloutRecord write, Optional<String> failure) {
        RolloutPlan written = write.plan();
        long number = write.number();
        Map<FileMove, Pointer> current = new LinkedHashMap<>();
        for (FileMove each : written.files()) {
            Pointer pointer = StoredPointers.read(view, each.file());
            if (pointer.hold() == null && pointer.stable() == each.after())
                pointer = pointer.withLock(RolloutLock.of(number, each.after(), each.before()));
            if (pointer.findLock(number).isPresent()) current.put(each, pointer);
        }
        if (current.isEmpty()) return join(List.of());
        RolloutCounter counter = RolloutCounter.read(view, written.environment());
        RolloutRecord started = RolloutRecord.created(
                        counter.next(), written.withFiles(List.copyOf(current.keySet())), Phase.PENDING, audit.millis())
                .withReason(write.reason());
        RolloutRecord record = failure.map(reason -> started.movedTo(Phase.ROLLED_BACK, reason, audit.millis()))
                .orElse(started);
        List<Transition.Part> parts = new ArrayList<>();
        parts.add(new Transition.Part(List.of(counter.unchanged()), counter.store(record)));
        current.forEach((move, pointer) -> parts.add(StoredPointers.planMove(
                view,
                move.file(),
                failure.isPresent()
                        ? pointer.endChanges(Set.of(number), true, StoredPointers.findHashes(view, move.file()))
                        : pointer.withoutLock(number)
                                .withLock(pointer.findLock(number).orElseThrow().passTo(record.number())),
                audit.millis())));
        ChangeCompletion.planReopening(view, record).ifPresent(parts::add);
        if (failure.isPresent()) {
            parts.add(recordEnd("rollout", record));
            parts.add(
                    new Transition.Part(List.of(), StoppedWrite.planRecords(view, List.of(record), StopCause.FAILURE)));
        }
        return join(parts);
    }

    /** Plans the unlocking of the files of a write that has succeeded. */
    public Transition.Part planUnlock(StoreView view, RolloutRecord write) {
        return join(write.plan().files().stream()
                .map(each -> StoredPointers.planMove(
                        view,
                        each.file(),
                        StoredPointers.read(view, each.file()).withoutLock(write.number()),
                        audit.millis()))
                .toList());
    }

    /** Returns the moves of an urgent write from the releases before those that it replaces, so that its rollback does not bring them back. */
    static List<FileMove> skipReplaced(StoreView view, List<FileMove> moves, Set<Long> replaced) {
        List<FileMove> undoable = new ArrayList<>();
        for (FileMove each : moves) {
            long before = view.get(FileKeys.pointer(each.file()))
                    .map(stored -> StoredPointers.readUndone(view, each.file(), replaced)
                            .stable())
                    .orElse(each.before());
            if (before != each.after() || each.before() == each.after())
                undoable.add(new FileMove(each.file(), before, each.after()));
        }
        return undoable;
    }

    /** Plans the end of the rollouts that an urgent write replaces. Their other files return to their earlier releases. */
    Transition.Part planReplacement(
            StoreView view, ReleaseGate.AdmittedPlan plan, PlannedWrites writes, Set<Long> replaced) {
        String reason = "an urgent write by " + plan.metadata().author() + " replaced it";
        return planReplacement(view, plan, writes.moves(), replaced, reason);
    }

    /** Plans the rollback of a tuning step or of a test, after which a write is planned again. It makes no stopped edit. */
    Transition.Part planGivingWay(StoreView view, ReleaseGate.AdmittedPlan plan, long step) {
        return planReplacement(
                view,
                plan,
                List.of(),
                Set.of(step),
                StepCause.GAVE_WAY.encode() + plan.metadata().author());
    }

    private Transition.Part planReplacement(
            StoreView view,
            ReleaseGate.AdmittedPlan plan,
            List<PlannedWrites.Move> moves,
            Set<Long> replaced,
            String reason) {
        List<Transition.Part> parts = new ArrayList<>();
        Set<Coordinate> files = new LinkedHashSet<>();
        List<RolloutRecord> stopped = new ArrayList<>();
        for (long number : replaced) {
            KeyValue stored =
                    view.get(RolloutKeys.record(plan.environment(), number)).orElseThrow(view::outdated);
            RolloutRecord running = RolloutRecordCodec.decodeRecord(stored.value());
            if (running.phase() != Phase.QUEUED) running.plan().files().forEach(each -> files.add(each.file()));
            RolloutRecord ended = toReplaced(running, reason);
            parts.add(planEnd(view, stored, ended, plan.metadata().author()));
            if (!running.phase().isUndo() && ended.cause() != StepCause.GAVE_WAY) stopped.add(ended);
        }
        parts.add(new Transition.Part(List.of(), StoppedWrite.planRecords(view, stopped, StopCause.PERSON)));
        Map<Coordinate, PlannedWrites.Move> urgent = new HashMap<>();
        moves.forEach(each -> urgent.put(each.file(), each));
        for (Coordinate file : files) {
            PlannedWrites.Move own = urgent.get(file);
            if (own != null && !(own.plan() instanceof FilePlan.Unchanged)) continue;
            Pointer pointer = StoredPointers.read(view, file);
            boolean stays = own != null && own.before() == pointer.stable();
            parts.add(StoredPointers.planMove(
                    view,
                    file,
                    pointer.endChanges(replaced, !stays, StoredPointers.findHashes(view, file)),
                    audit.millis()));
        }
        return join(parts);
    }

    private RolloutRecord toReplaced(RolloutRecord running, String reason) {
        boolean used = running.kind() == RolloutKind.PUBLISHED_WRITE
                || running.phase() == Phase.STAGE
                || running.phase() == Phase.DO_COMMIT
                || running.phase() == Phase.ROLLING_BACK;
        return running.movedTo(
                used ? Phase.ROLLED_BACK : Phase.ABORTED,
                running.phase().isUndo() ? running.reason() : reason,
                audit.millis());
    }

    private Transition.Part planEnd(StoreView view, KeyValue stored, RolloutRecord ended, String author) {
        Bytes key = stored.key();
        List<Transition.Part> parts = new ArrayList<>();
        parts.add(new Transition.Part(
                List.of(Compare.modRevisionIs(key, stored.modRevision())),
                List.of(
                        Operation.Put.of(key, RolloutRecordCodec.encode(ended)),
                        MoveRecorder.planReplaced(view, ended, author))));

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

    private static Transition.Part join(List<Transition.Part> parts) {
        return new Transition.Part(
                parts.stream().flatMap(each -> each.compares().stream()).toList(),
                parts.stream().flatMap(each -> each.writes().stream()).toList());
    }
}
