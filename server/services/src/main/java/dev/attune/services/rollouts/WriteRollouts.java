package dev.attune.services.rollouts;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.CompatibilityLevel.Behavior;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.audit.Audit;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.InstanceDelivery;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.pipeline.PreparedWrite;
import dev.attune.services.pipeline.ReleaseGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The rollouts that deliver ordinary writes. One takes over a checked write whose outcome stays open. One also holds the vote of a write that
 * is atomic or large, or made while not all nodes are upgraded. The leader runs it like any other rollout. Thread-safe; blocks.
 */
public final class WriteRollouts {
    // A node that is slower than this may have voters, which the rollout then finds.
    private static final long QUERY_MILLIS = 200;
    // Released clients give up after ten seconds.
    private static final long RESPONSE_MILLIS = 6_000;
    private static final long END_MILLIS = 60_000;
    private static final int NAMED_INSTANCES_MAX = 5;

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

    /** A new rollout, and what stores it. */
    public record Start(RolloutId id, Transition.Part part) {}

    /** Returns those of the running rollouts that deliver an ordinary write. */
    public Set<Long> selectWrites(StoreView view, String environment, Set<Long> running) {
        return running.stream()
                .filter(number -> view.get(RolloutKeys.record(environment, number))
                        .filter(each -> RolloutRecordCodec.decodeRecord(each.value())
                                .plan()
                                .isDirect())
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /** Returns the rollout that a checked write becomes if its outcome stays open. Its {@code lostAfterMillis} is the vote timeout. */
    public RolloutPlan describe(InstanceDelivery.Order order, PlannedWrites writes) {
        boolean restarts = order.plan().files().get(0).environment().restart()
                && store.compatibilityLevel().enables(Behavior.WRITES_RESTART);
        return toPlan(order, writes, true).withRestarts(restarts ? RestartDefaults.REQUESTED : RestartPlan.DEFAULT);
    }

    private static RolloutPlan toPlan(InstanceDelivery.Order order, PlannedWrites writes, boolean published) {
        long voteMillis = TimeUnit.SECONDS.toMillis(
                order.plan().files().get(0).environment().delivery().voteSeconds());
        Deadlines usual = Deadlines.DEFAULT;
        boolean checked = order.strategy() == WriteStrategy.CHECKED;
        ReleaseMetadata metadata = order.plan().metadata();
        return new RolloutPlan(
                writes.listMoves(),
                checked
                        ? new Strategy.Checked(voteMillis, usual.applyMillis(), usual.undoMillis(), true, published)
                        : new Strategy.Atomic(Quorum.ALL, usual),
                metadata.author(),
                Excerpts.truncate(metadata.message(), RolloutPlan.MESSAGE_MAX / 2),
                "",
                checked ? voteMillis : RolloutRequestReader.LOST_MILLIS,
                order.change());
    }

    /**
     * Prepares a write as a rollout that starts with the vote.
     *
     * @param direct the writes that make the releases current at once, for the case that no instance votes
     */
    public PreparedWrite prepare(
            StoreView view, InstanceDelivery.Order order, InstanceScope scope, PlannedWrites direct) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        if (!hasVoters(view, scope, plan.files())) return new PreparedWrite(plan, direct, DeliveryStatus.NO_VOTERS);
        boolean checked = order.strategy() == WriteStrategy.CHECKED;
        store.requireFeatureIf(checked, ClusterFeature.CHECKED_DELIVERY);
        RolloutCounter counter = RolloutCounter.read(view, scope.environment());
        PlannedWrites writes = endReplaced(view, order, plan.toWrites(counter.next()));
        RolloutRecord record = RolloutRecord.created(
                counter.next(),
                toPlan(order, writes, false),
                Phase.PENDING,
                plan.metadata().timeMillis());
        memory.requireRoom(MemoryPool.SMALL_BYTES + RolloutSizes.estimateRecord(record));
        List<Operation> records = new ArrayList<>(counter.store(record));
        if (!checked) records.addAll(audit.recordFiles(record.plan().author(), record, "started"));
        RolloutId id = new RolloutId(scope.environment(), counter.next());
        return new PreparedWrite(
                plan, writes.with(List.of(counter.unchanged()), records).byRollout(id), (all, onRefusal) -> {
                    view.commit(all.conditions(), all.operations());
                    return awaitOutcome(id, checked ? RESPONSE_MILLIS - view.elapsedMillis() : 0);
                });
    }

    private boolean hasVoters(StoreView view, InstanceScope scope, List<FileSnapshot> files) {
        var affected = new InstanceDirectory.Selection(
                scope, files.stream().map(FileSnapshot::file).toList());
        return Futures.await(instances
                .query(affected, new InstanceQuery.Ids(), view.level())
                .thenApply(found -> found.value().stream()
                        .anyMatch(part -> !part.result().voting().isEmpty()))
                .completeOnTimeout(true, QUERY_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Returns the writes of an urgent order, together with the end of the rollouts that it replaces. */
    public PlannedWrites endReplaced(StoreView view, InstanceDelivery.Order order, PlannedWrites writes) {
        PlannedWrites all = writes;
        for (long number : order.replaced()) {
            Transition.Part end = endings.planReplacement(view, order.plan(), writes, number);
            all = all.with(end.compares(), end.writes());
        }
        return all;
    }

    /** Plans the rollout that takes over a published write. Returns nothing if later writes have replaced all its releases. */
    public Optional<Start> planTakeover(StoreView view, RolloutPlan plan) {
        return endings.planStart(view, plan, Optional.empty());
    }

    /** Plans like {@link #planTakeover}, for a write that is rolled back in the same transaction. */
    public Optional<Start> planRollback(StoreView view, RolloutPlan plan, String reason) {
        return endings.planStart(view, plan, Optional.of(reason));
    }

    /** Returns the open outcome of a write that this rollout decides. */
    public DeliveryStatus.Open toOpen(RolloutId id) {
        return new DeliveryStatus.Open(id, () -> {
            DeliveryStatus status = awaitOutcome(id, END_MILLIS);
            if (status.open() != null) throw toUnknownOutcome(id, "its rollout has not ended yet");
            return status;
        });
    }

    private DeliveryStatus awaitOutcome(RolloutId id, long millis) {
        RolloutWatcher.Observation seen;
        try {
            seen = waiting.run(true, () -> watcher.await(id, Phase.ABORTING::equals, millis));
        } catch (AttuneException e) {
            // Other codes would say that nothing was applied.
            throw toUnknownOutcome(id, String.valueOf(e.getMessage()));
        }
        RolloutRecord record = seen.record();
        // Only a successful write is deleted this soon.
        if (record == null) return DeliveryStatus.NONE.at(seen.revision());
        if (record.phase().isFailure()) throw toFailure(record);
        if (!record.phase().isEnd()) return new DeliveryStatus(null, "", "", toOpen(id), seen.revision());
        return summarize(record, watcher.readTargets(id, seen), seen.revision());
    }

    private static AttuneException toUnknownOutcome(RolloutId id, String cause) {
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The outcome of the write is unknown: " + cause + ". Run: attune rollout watch " + id.environment()
                        + " " + id.number());
    }

    private static AttuneException toFailure(RolloutRecord record) {
        boolean used = record.phase() == Phase.ROLLING_BACK || record.phase() == Phase.ROLLED_BACK;
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                (used ? "The release was rolled back: " : "Nothing was published: ") + record.reason());
    }

    private static DeliveryStatus summarize(
            RolloutRecord record, Map<InstanceRef, InstanceProgress> targets, long revision) {
        List<String> unresponsive = new ArrayList<>();
        List<String> inactive = new ArrayList<>();
        targets.forEach((instance, progress) -> {
            if (progress.state() == InstanceState.LOST) unresponsive.add(instance.toString());
            if (!progress.notInEffect().isEmpty()) inactive.add(progress.notInEffect());
        });
        String summary =
                "applied on " + (targets.size() - unresponsive.size()) + " of " + targets.size() + " instances";
        if (!inactive.isEmpty()) summary += "; not in effect on " + inactive.size() + " (" + inactive.get(0) + ")";
        List<String> warnings = new ArrayList<>();
        if (!unresponsive.isEmpty())
            warnings.add("no response from "
                    + String.join(", ", unresponsive.subList(0, Math.min(unresponsive.size(), NAMED_INSTANCES_MAX)))
                    + (unresponsive.size() > NAMED_INSTANCES_MAX ? " and others" : "")
                    + ", which will get the release later");
        if (!record.reason().isEmpty()) warnings.add(record.reason());
        return new DeliveryStatus(null, targets.isEmpty() ? "" : summary, String.join("; ", warnings), null, revision);
    }
}
