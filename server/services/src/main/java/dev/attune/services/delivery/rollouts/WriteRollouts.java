package dev.attune.services.delivery.rollouts;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.canary.RepairJudge;
import dev.attune.http.CallerDeadline;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.OutcomeMessages;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.concurrent.WaitingWrites;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.rollouts.execution.RolloutSizes;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rollouts that deliver ordinary writes. One takes over a checked write whose outcome stays open. One also holds the vote of a write that
 * is atomic or large, and one takes the write of a protected environment through a canary. The leader runs it like any other rollout. Thread-safe; blocks.
 */
public final class WriteRollouts {
    // A node that is slower than this may have voters, which the rollout then finds.
    private static final long QUERY_MILLIS = 200;

    // The guards of a protected write decide at its deadline. The rollout waits this much longer for them.
    private static final long VERDICT_MARGIN_MILLIS = 30_000;

    private static final Bytes CANARY_GUARDS = Bytes.utf8(CanaryJudge.GUARDS_YAML);

    private final KeyspaceClient store;
    private final InstanceDirectory instances;
    private final RolloutWatcher watcher;
    private final Audit audit;
    private final MemoryPool memory;
    private final WriteEnding endings;
    private final WaitingWrites waiting;

    public WriteRollouts(
            KeyspaceClient store, InstanceDirectory instances, Audit audit, MemoryPool memory, WaitingWrites waiting) {
        this.store = store;
        this.instances = instances;
        this.watcher = new RolloutWatcher(store);
        this.audit = audit;
        this.memory = memory;
        this.endings = new WriteEnding(store, audit);
        this.waiting = waiting;
    }

    /** Returns those of the running rollouts that deliver an ordinary write. */
    public Set<Long> selectWrites(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return plan.findRunningRollouts().stream()
                .filter(number -> view.get(RolloutKeys.record(plan.environment(), number))
                        .filter(each -> RolloutRecordCodec.decodeRecord(each.value())
                                .kind()
                                .isWrite())
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the rollout that a checked write becomes if its outcome stays open; empty if it has nothing to undo. Its {@code lostAfterMillis}
     * is the vote timeout.
     */
    public Optional<RolloutPlan> describe(StoreView view, DeliveryOrder order, PlannedWrites writes) {
        List<FileMove> moves = order.replaced().isEmpty()
                ? writes.listMoves()
                : WriteEnding.skipReplaced(view, writes.listMoves(), order.replaced());
        return moves.isEmpty() ? Optional.empty() : Optional.of(toPlan(order, moves, true));
    }

    private RolloutPlan toPlan(DeliveryOrder order, List<FileMove> moves, boolean checked) {
        boolean restarts = checked && order.plan().files().get(0).environment().restart();
        long voteMillis = TimeUnit.SECONDS.toMillis(
                order.plan().files().get(0).environment().delivery().voteSeconds());
        Deadlines usual = Deadlines.DEFAULT;
        ReleaseMetadata metadata = order.plan().metadata();
        return new RolloutPlan(
                moves,
                checked
                        ? new Strategy.Checked(voteMillis, usual.applyMillis(), usual.undoMillis(), true)
                                .withMajority(order.plan().isUndo())
                        : new Strategy.Atomic(Quorum.ALL, usual),
                metadata.author(),
                Excerpts.truncate(metadata.message(), RolloutPlan.MESSAGE_MAX / 2),
                "",
                checked ? voteMillis : RolloutRequestReader.LOST_MILLIS,
                order.change(),
                restarts && !order.restarts().isRequested() ? RestartDefaults.REQUESTED : order.restarts());
    }

    /**
     * Prepares a write as a rollout that starts with the vote.
     *
     * @param direct the writes that make the releases current at once, for the case that no instance votes
     */
    public PreparedWrite prepare(StoreView view, DeliveryOrder order, InstanceScope scope, PlannedWrites direct) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        if (!hasVoters(view, scope, plan.files())) return new PreparedWrite(plan, direct, DeliveryStatus.NO_VOTERS);
        boolean checked = order.strategy() == WriteStrategy.CHECKED;
        RolloutCounter counter = RolloutCounter.read(view, scope.environment());
        PlannedWrites writes = withEndings(view, order, plan.toWrites(counter.next()));
        RolloutRecord record = createRecord(counter, order, toPlan(order, writes.listMoves(), checked));
        List<Operation> records = planStart(view, order, counter, record);
        if (!checked) records.addAll(audit.recordFiles(record.plan().author(), record, "started"));
        RolloutId id = new RolloutId(scope.environment(), counter.next());
        return new PreparedWrite(
                plan, writes.with(List.of(counter.unchanged()), records).byRollout(id), (all, onRefusal) -> {
                    view.commit(all.conditions(), all.operations());
                    return awaitOutcome(id, checked ? WriteTimeouts.RESPONSE_MILLIS - view.elapsedMillis() : 0);
                });
    }

    private static List<Operation> planStart(
            StoreView view, DeliveryOrder order, RolloutCounter counter, RolloutRecord record) {
        Optional<FollowUpRestart> restart = FollowUpRestart.plan(view, order, counter.next() + 1);
        List<Operation> records = new ArrayList<>(
                restart.isEmpty()
                        ? counter.store(record)
                        : counter.store(record, restart.get().record()));
        restart.ifPresent(each -> records.addAll(each.storeTargets()));
        return records;
    }

    private RolloutRecord createRecord(RolloutCounter counter, DeliveryOrder order, RolloutPlan plan) {
        long nowMillis = order.plan().metadata().timeMillis();
        // The votes of a protected write were only in memory, and its rollout must know which instances are still
        // starting.
        RolloutRecord record = plan.kind() == RolloutKind.PROTECTED_WRITE
                ? RolloutRecord.createdToVote(counter.next(), plan, nowMillis)
                : RolloutRecord.created(counter.next(), plan, Phase.PENDING, nowMillis);
        memory.requireRoom(MemoryPool.SMALL_BYTES + RolloutSizes.estimateRecord(record));
        return record;
    }

    /** Returns the writes that start the rollout of a protected write: one canary of each application, and then everybody. */
    public PlannedWrites planCanary(StoreView view, DeliveryOrder order, Strategy.Progressive test) {
        String environment = order.plan().environment();
        RolloutCounter counter = RolloutCounter.read(view, environment);
        PlannedWrites writes = withEndings(view, order, order.plan().toWrites(counter.next()));
        RolloutPlan checked = toPlan(order, writes.listMoves(), true);
        RolloutPlan plan = new RolloutPlan(
                checked.files(),
                test,
                checked.author(),
                checked.message(),
                "",
                RolloutRequestReader.LOST_MILLIS,
                checked.change(),
                checked.restarts());
        List<Operation> records = planStart(view, order, counter, createRecord(counter, order, plan));
        records.add(Operation.Put.of(RolloutKeys.guards(environment, counter.next()), CANARY_GUARDS));
        return writes.with(List.of(counter.unchanged()), records).byRollout(new RolloutId(environment, counter.next()));
    }

    /** Returns the strategy of a protected write. */
    public static Strategy.Progressive planTest(DeliveryOrder order, Steps steps) {
        Deadlines usual = Deadlines.DEFAULT;
        boolean isShort = order.isRepair();
        long stageMillis = steps.times(isShort ? RepairJudge.STEPS : CanaryRule.STAGE_STEPS);
        return new Strategy.Progressive(
                List.of(Stage.count(1, stageMillis, true)),
                isShort ? new Strategy.Tolerance(Integer.MAX_VALUE, 0) : Strategy.Tolerance.NONE,
                usual.applyMillis(),
                isShort ? 1 : steps.times(CanaryRule.DEADLINE_STEPS) - stageMillis + VERDICT_MARGIN_MILLIS,
                Strategy.Progressive.Undecided.PROCEED,
                usual.undoMillis());
    }

    static Operation markFirstStage(String environment, long number) {
        return Operation.Put.of(RolloutKeys.firstGuards(environment, number), CANARY_GUARDS);
    }

    /** Returns the rollout of a tuning step that holds one of these locks. */
    public Optional<RolloutRecord> findTuningStep(StoreView view, String environment, List<RolloutLock> locks) {
        return readHolders(view, environment, locks)
                .filter(record -> isTuned(view, record.plan().files().get(0)))
                .findFirst();
    }

    /** Returns the protected write that holds one of these locks and has yet to pass its tests, unless it is a repair. */
    public Optional<RolloutRecord> findLongTest(StoreView view, String environment, List<RolloutLock> locks) {
        return readHolders(view, environment, locks)
                .filter(each -> each.kind() == RolloutKind.PROTECTED_WRITE && !each.isShortTest())
                .filter(each -> each.phase() != Phase.DO_COMMIT && !each.phase().isUndo())
                .findFirst();
    }

    /** Returns the rollouts that hold these locks. */
    public static Stream<RolloutRecord> readHolders(StoreView view, String environment, List<RolloutLock> locks) {
        return locks.stream()
                .filter(lock -> !lock.isOfWrite())
                .flatMap(lock -> view.get(RolloutKeys.record(environment, lock.rollout())).stream())
                .map(stored -> RolloutRecordCodec.decodeRecord(stored.value()));
    }

    private static boolean isTuned(StoreView view, FileMove move) {
        return move.after() > move.before()
                && view.get(FileKeys.release(move.file(), move.after()))
                        .filter(stored -> StoredRelease.decode(stored).release().kind() == ReleaseKind.TUNING)
                        .isPresent();
    }

    /** Rolls a tuning step or a test back for the sake of a write, or ends the attempt if it has moved on. */
    public void displace(StoreView view, ReleaseGate.AdmittedPlan plan, long number) {
        Transition.Part end = endings.planGivingWay(view, plan, number);
        if (!store.run(new Operation.Txn(end.compares(), end.writes(), List.of()))
                .succeeded()) throw view.outdated();
    }

    private boolean hasVoters(StoreView view, InstanceScope scope, List<FileSnapshot> files) {
        var affected = new InstanceDirectory.Selection(
                scope, files.stream().map(FileSnapshot::file).toList());
        return Futures.await(instances
                .query(affected, new InstanceQuery.Ids(), view.level())
                .thenApply(found -> !found.pending().isEmpty()
                        || found.value().stream()
                                .anyMatch(part -> !part.result().voting().isEmpty()))
                .completeOnTimeout(true, QUERY_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Returns the writes of an urgent order, together with the end of the rollouts that it replaces. */
    public PlannedWrites endReplaced(StoreView view, DeliveryOrder order, PlannedWrites writes) {
        if (order.replaced().isEmpty()) return writes;
        PlannedWrites ending = withEndings(view, order, writes);
        RolloutCounter counter = RolloutCounter.read(view, order.plan().environment());
        return FollowUpRestart.plan(view, order, counter.next())
                .map(restart -> ending.with(List.of(counter.unchanged()), counter.store(restart.record()))
                        .with(List.of(), restart.storeTargets()))
                .orElse(ending);
    }

    private PlannedWrites withEndings(StoreView view, DeliveryOrder order, PlannedWrites writes) {
        if (order.replaced().isEmpty()) return writes;
        Transition.Part end = endings.planReplacement(view, order.plan(), writes, order.replaced());
        return writes.with(end.compares(), end.writes());
    }

    /** Returns the open outcome of a write that this rollout decides. */
    public DeliveryStatus toOpen(RolloutId id, long revision) {
        return new DeliveryStatus(null, "", new DeliveryStatus.Open(id, millis -> awaitOutcome(id, millis)), revision);
    }

    /** Waits for the rollout of a write, and fails if it is aborted or rolled back. The result is open if the time is over first. */
    public DeliveryStatus awaitOutcome(RolloutId id, long millis) {
        RolloutWatcher.Observation seen;
        try {
            seen = waiting.run(true, () -> watcher.await(id, Phase.ABORTING::equals, CallerDeadline.limit(millis)));
        } catch (AttuneException e) {
            // Other codes would say that nothing was applied.
            throw DeliveryStatus.toUnknownOutcome(id, String.valueOf(e.getMessage()));
        }
        RolloutRecord record = seen.record();
        // Only a successful write is deleted this soon.
        if (record == null) return DeliveryStatus.NONE.at(seen.revision());
        if (record.phase().isFailure()) throw toFailure(record);
        if (!record.phase().isEnd()) return toOpen(id, seen.revision());
        FleetTally reports = FleetTally.of(new Rollout(record, seen.revision(), watcher.readTargets(id, seen)));
        DeliveryStatus status = DeliveryStatus.conclude(reports, seen.revision());
        RequestWarnings.addDeliveryNote(record.reason());
        return status;
    }

    private static AttuneException toFailure(RolloutRecord record) {
        boolean used = record.phase() == Phase.ROLLING_BACK || record.phase() == Phase.ROLLED_BACK;
        String reason = record.reason();
        String message = used ? OutcomeMessages.describeUndone(reason) : OutcomeMessages.describeRefused(reason);
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION, record.isStopped() ? OutcomeMessages.describeStopped(reason) : message);
    }
}
