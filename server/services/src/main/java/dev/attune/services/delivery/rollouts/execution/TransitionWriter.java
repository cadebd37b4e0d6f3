package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.record.Excerpts;
import dev.attune.config.release.Cohort;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.Promotion;
import dev.attune.config.release.ReadingApplication;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.FilePointerState;
import dev.attune.rollout.coordinate.PointerMove;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.outcomes.RolloutScanner;
import dev.attune.store.StagedTxn;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes transitions. A move is one transaction that updates the record, the pointers of its files and the audit log.
 * A mark may need several transactions, which run one after another. Thread-safe; blocks.
 */
public final class TransitionWriter {

    private static final int POINTER_BYTES = 512;
    private static final int REASON_LENGTH_MAX = 400;

    private final KeyspaceClient reads;
    private final Audit audit;
    private final Clock clock;
    private final RolloutMetrics metrics;
    private final ChangeCompletion changes;
    private final Optional<QueuedStart> queue;
    private final Function<RolloutRecord, Set<InstanceRef>> silent;

    /**
     * @param silent returns the affected instances of a rollout that do not vote
     * @param queue empty if queued rollouts keep their releases
     */
    public TransitionWriter(
            KeyspaceClient reads,
            Audit audit,
            Clock clock,
            RolloutMetrics metrics,
            Function<RolloutRecord, Set<InstanceRef>> silent,
            Optional<QueuedStart> queue) {
        this.queue = queue;
        this.silent = silent;
        this.reads = reads;
        this.changes = new ChangeCompletion(reads);
        this.audit = audit;
        this.clock = clock;
        this.metrics = metrics;
    }

    /**
     * Executes a transition. If the state that it depends on has changed, the result is unsuccessful, and a mark may be
     * partly applied.
     *
     * @param rollout the state that the transition was computed from; must not change until this returns
     * @param who the actor in the audit record
     */
    public KeyspaceClient.Done execute(Rollout rollout, Transition transition, String who) {
        try {
            return write(rollout, transition, who);
        } catch (RuntimeException failure) {
            explainWait(rollout, failure);
            throw failure;
        }
    }

    /** Runs an automatic transition. A stage that is too large to store aborts the rollout, because no retry would succeed. */
    KeyspaceClient.Done executeOrAbort(Rollout rollout, Transition transition) {
        if (transition instanceof Transition.Move step) requireNoOpenWrite(step);
        try {
            return execute(rollout, transition, "rollout");
        } catch (RuntimeException failure) {
            if (!(failure instanceof AttuneException refusal)
                    || refusal.code() != ErrorCode.TOO_LARGE
                    || !(transition instanceof Transition.Move move)
                    || move.next().phase() != Phase.STAGE) throw failure;
            var abort = new RolloutControl(
                    RolloutControl.Kind.ABORT,
                    "Attune",
                    "the next stage is too large to store: " + refusal.getMessage(),
                    StopCause.INCONCLUSIVE);
            return execute(rollout, Coordinator.command(rollout, abort, clock.millis()), "rollout");
        }
    }

    /** An instance that gets two changes in one update fails on both, so the next instances wait until a merged write has ended. */
    private void requireNoOpenWrite(Transition.Move move) {
        Phase phase = move.next().phase();
        if (move.pointers().isEmpty() || (phase != Phase.STAGE && phase != Phase.DO_COMMIT)) return;
        List<Bytes> keys = move.pointers().stream()
                .map(each -> FileKeys.pointer(each.file()))
                .toList();
        for (KeyValue each : reads.keys(keys, ReadLevel.STALE))
            if (each != null && Pointer.decode(each).locks().stream().anyMatch(RolloutLock::isOfWrite))
                throw FilePlanner.refuseAsBusy();
    }

    /** Stores why a rollout cannot start. Writes no audit record, because a full key index accepts only existing keys. */
    private void explainWait(Rollout rollout, Throwable failure) {
        RolloutRecord record = rollout.record();
        if (!(failure instanceof AttuneException refusal)
                || refusal.code() != ErrorCode.NO_SPACE
                || (record.phase() != Phase.PENDING && record.phase() != Phase.QUEUED)
                || !record.reason().isEmpty()) return;
        String reason = "waiting for free space: " + refusal.getMessage();
        RolloutRecord next = new RolloutRecord(
                record.number(), record.plan(), record.at(), record.paused(), reason, record.targets(), record.times());
        reads.run(new Transition.Move(next, List.of(), false).txn(rollout, List.of()));
    }

    private KeyspaceClient.Done write(Rollout rollout, Transition transition, String who) {
        if (transition instanceof Transition.Mark mark) {
            KeyspaceClient.Done done = mark(mark.txns(rollout, Transition.CHANGES_MAX));
            if (done.succeeded()) RolloutLog.logMark(rollout.record(), mark);
            return done;
        }
        Transition.Move move = (Transition.Move) transition;
        return rollout.record().phase() == Phase.QUEUED && move.next().phase() == Phase.PENDING
                ? leaveQueue(rollout, move, who)
                : writeMove(rollout, move, parts(move.next(), move.pointers()), who);
    }

    private KeyspaceClient.Done leaveQueue(Rollout rollout, Transition.Move move, String who) {
        QueuedStart.Planned planned;
        try {
            planned = queue.flatMap(each -> each.plan(rollout.record(), move.next()))
                    .orElse(null);
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            var abort = new RolloutControl(
                    RolloutControl.Kind.ABORT,
                    "Attune",
                    "it cannot start: " + Excerpts.truncate(String.valueOf(e.getMessage()), REASON_LENGTH_MAX),
                    StopCause.INCONCLUSIVE);
            return write(rollout, Coordinator.command(rollout, abort, clock.millis()), who);
        }
        return planned == null
                ? writeMove(rollout, move, parts(move.next(), move.pointers()), who)
                : writeMove(
                        rollout,
                        new Transition.Move(planned.next(), List.of(), false),
                        List.of(planned.releases()),
                        who);
    }

    private KeyspaceClient.Done writeMove(
            Rollout rollout, Transition.Move move, List<Transition.Part> parts, String who) {
        MoveRecorder.Recorded recorded = new Transactions(reads)
                .read(
                        ReadLevel.atLeast(rollout.recordRevision()),
                        view -> new MoveRecorder(view, rollout, move).plan(who));
        RolloutRecord next = recorded.next();
        Optional<Transition.Part> ended = changes.ended(next);
        List<Transition.Part> all = new ArrayList<>(parts);
        ended.ifPresent(all::add);
        String action = "rollout." + describeMove(rollout.record(), next);
        String target = next.environment() + "/rollout " + next.number();
        List<Operation> records = new ArrayList<>();
        if (!isRoutine(next)) records.add(audit.record(who, action, target, next.reason()));
        // An ordinary write has recorded its file, but a change has not.
        if (next.phase().isEnd() && !(isRoutine(next) && next.plan().change().isEmpty()))
            records.addAll(audit.recordFiles(next.plan().author(), next, describeMove(rollout.record(), next)));
        records.addAll(recorded.writes());
        all.add(new Transition.Part(List.of(), records));
        Operation.Txn txn = move.with(next).txn(rollout, all);
        KeyspaceClient.Done done = reads.runWithoutListLimit(txn);
        if (done.succeeded()) reportMove(rollout.record(), next);
        return done;
    }

    /** Returns whether this is a step of an ordinary write that goes well, which the logs omit. */
    private static boolean isRoutine(RolloutRecord next) {
        return next.kind().isWrite() && !next.phase().isFailure();
    }

    private KeyspaceClient.Done mark(List<Operation.Txn> txns) {
        List<KeyspaceClient.Done> all = txns.stream().map(reads::run).toList();
        boolean succeeded = true;
        long revision = 0;
        for (KeyspaceClient.Done each : all) {
            succeeded &= each.succeeded();
            revision = Math.max(revision, each.revision());
        }
        return new KeyspaceClient.Done(succeeded, revision, List.of());
    }

    private static String describeMove(RolloutRecord before, RolloutRecord next) {
        if (next.phase() == before.phase() && next.paused() != before.paused())
            return next.paused() ? "pause" : "resume";
        return next.phase().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void reportMove(RolloutRecord before, RolloutRecord next) {
        metrics.moved(next.phase());
        if (!isRoutine(next)) RolloutLog.logMove(before, next);
    }

    private List<Transition.Part> parts(RolloutRecord next, List<PointerMove> moves) {
        if (moves.isEmpty()) return List.of();
        Set<InstanceRef> others = SilentCanaries.areDrawn(next) ? silent.apply(next) : Set.of();

        long cohortBytes = (long) Long.BYTES * (moves.get(0).cohort().size() + others.size());
        RequestMemory.announce(moves.size() * (POINTER_BYTES + cohortBytes) * MemoryBudget.READ_WEIGHT);

        List<Bytes> keys =
                moves.stream().map(each -> FileKeys.pointer(each.file())).toList();

        // A stale read is enough, because the transaction compares the revisions.
        List<KeyValue> found = reads.keys(keys, ReadLevel.STALE);
        List<Transition.Part> parts = new ArrayList<>();
        Map<Coordinate, FileMove> files =
                next.plan().files().stream().collect(Collectors.toMap(FileMove::file, each -> each));
        // All files of a stage have the same cohort, so it is drawn once.
        Map<Cohort, Cohort> drawn = new HashMap<>();
        var stored = found.iterator();

        for (PointerMove move : moves) {
            UnaryOperator<Cohort> cohort =
                    before -> drawn.computeIfAbsent(before, same -> drawCohort(next, move, others, before));
            parts.add(part(next, move, Objects.requireNonNull(files.get(move.file())), cohort, stored.next()));
        }
        return parts;
    }

    private Transition.Part part(
            RolloutRecord next,
            PointerMove move,
            FileMove file,
            UnaryOperator<Cohort> cohort,
            @Nullable KeyValue pointerKey) {
        Pointer pointer = pointerKey == null ? null : Pointer.decode(pointerKey);
        if (pointer == null || !matches(move.from(), file, pointer))
            throw new AttuneException(
                    ErrorCode.CONFLICT, move.file() + " does not stand where rollout " + next.number() + " left it.");

        ReleaseMetadata metadata =
                new ReleaseMetadata(next.plan().author(), "", clock.millis(), ReleaseMetadata.ANY_BASE, next.number());
        RolloutLock lock = pointer.findLock(next.number())
                .orElseGet(() -> RolloutLock.of(next.number(), file.after(), file.before()));
        boolean committed = next.phase() == Phase.COMMITTED;
        Pointer moved = pointer.withLock(lock.with(cohort.apply(lock.cohort())))
                .switchChange(
                        next.number(),
                        committed || next.phase() == Phase.DO_COMMIT,
                        number -> readRelease(move.file(), number).release().sha256());
        if (move.rollout() == 0) moved = moved.withoutLock(next.number());
        Operation.Txn txn =
                FilePlanner.moveHeld(move.file(), pointer, moved, metadata).transaction();
        List<Operation> writes = new ArrayList<>(txn.then());
        boolean releasesRule = committed && lock.rules() != null && !lock.changesOnlyRules();
        if (moved.hold() == null && (moved.stable() != move.stable() || releasesRule)) {
            // The history must show that the release of a rule is current, or a merged one instead of that of the
            // record.
            StoredRelease current = readRelease(move.file(), moved.stable());
            if (current.gray() || committed)
                writes.add(Promotion.plan(
                        move.file(),
                        moved.stable(),
                        committed ? lock.former() : current.release().parent(),
                        next.times().phaseMillis() + 1));
        }
        return new Transition.Part(txn.compares(), writes);
    }

    private StoredRelease readRelease(Coordinate file, long number) {
        return StoredRelease.decode(reads.one(FileKeys.release(file, number), ReadLevel.STALE)
                .orElseThrow(() -> FilePlanner.notFound(file)));
    }

    /** The record keeps the releases that the rollout started with. After a merged write, the lock has their copies. */
    private static boolean matches(FilePointerState from, FileMove file, Pointer pointer) {
        if (from.rollout() == 0) return pointer.hold() == null && pointer.stable() == from.stable();
        return pointer.findLock(from.rollout())
                .filter(lock -> pointer.stable() == (from.stable() == file.after() ? lock.release() : lock.former()))
                .isPresent();
    }

    private static Cohort drawCohort(RolloutRecord next, PointerMove move, Set<InstanceRef> silent, Cohort before) {
        Cohort cohort =
                Cohort.of(Stream.concat(move.cohort().stream(), SilentCanaries.draw(next, silent, before).stream())
                        .flatMap(each -> listNames(next, each))
                        .toList());
        StagedTxn.requireSize(
                (long) Long.BYTES * cohort.size() * next.plan().files().size());
        return cohort;
    }

    /** A Nacos client reads a file as an instance of the file's group. */
    private static Stream<Cohort.Named> listNames(RolloutRecord rollout, InstanceRef instance) {
        Stream<String> groups = ReadingApplication.isInferred(instance.id())
                ? rollout.plan().files().stream().map(each -> each.file().application())
                : Stream.empty();
        return Stream.concat(Stream.of(instance.application()), groups)
                .distinct()
                .map(each -> new Cohort.Named(each, instance.id()));
    }

    /** Returns the pointer states of a rollout's files, from this node's state. */
    public List<FilePointerState> readPointerStates(RolloutRecord record) {
        List<Bytes> keys = new ArrayList<>();
        for (FileMove each : record.plan().files()) keys.add(FileKeys.pointer(each.file()));
        List<KeyValue> found = reads.keys(keys, ReadLevel.STALE);
        List<FilePointerState> states = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            KeyValue each = found.get(i);
            Optional<Pointer> pointer = Optional.ofNullable(each).map(Pointer::decode);
            long rollout = pointer.map(Pointer::hold).map(RolloutLock::rollout).orElse(0L);
            states.add(new FilePointerState(
                    record.plan().files().get(i).file(),
                    pointer.map(Pointer::stable).orElse(0L),
                    rollout));
        }
        return states;
    }

    /** Deletes the targets of older rollouts, and the oldest rollouts entirely. */
    void applyRetention(RolloutRecord ended) {
        RolloutRetention retention = new RolloutRetention();
        RolloutScanner.scan(
                reads,
                Operation.Range.of(RolloutKeys.records(ended.environment())),
                each -> retention.add(RolloutRecordCodec.decodeRecord(each.value())));
        List<Operation> deletes = retention.outdated();
        if (!deletes.isEmpty()) reads.run(new Operation.Txn(List.of(), deletes, List.of()));
    }
}
