package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.metrics.MetricsText;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.services.audit.Audit;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.DryRunVote;
import dev.attune.services.pipeline.InstanceDelivery;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.pipeline.PreparedWrite;
import dev.attune.services.pipeline.ReleaseGate;
import dev.attune.services.rollouts.WriteRollouts;
import dev.attune.services.subscribe.ProposedWrite;
import dev.attune.services.votes.FleetTally;
import dev.attune.services.votes.LocalVoters;
import dev.attune.services.votes.Poll;
import dev.attune.services.votes.VotePeers;
import dev.attune.services.votes.VoteTimeouts;
import dev.attune.store.WatchSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Chooses how a write reaches the instances, and serializes the writers of a file. Thread-safe; blocks. */
public final class CheckedDelivery implements InstanceDelivery {
    // With a vote and its reports after it, a response still comes within the ten seconds that released clients allow.
    private static final long TURN_MILLIS = 4_000;
    // A larger write is stored first and voted on in a rollout, because every node would have to hold it in memory.
    private static final long PROPOSAL_BYTES_MAX = 2 << 20;
    private static final VoteTimeouts DRY_RUN_TIMEOUTS = new VoteTimeouts(8_000, 2_000);

    private final KeyspaceClient store;
    private final LocalVoters local;
    private final VotePeers peers;
    private final MemoryPool memory;
    private final WriteRollouts rollouts;
    private final CheckedWrite.Parts parts;
    private final WaitingWrites waiting = new WaitingWrites();

    public CheckedDelivery(
            Keyspace keyspace,
            InstanceDirectory instances,
            LocalVoters local,
            VotePeers peers,
            Audit audit,
            MemoryBudget memory) {
        this.store = new KeyspaceClient(keyspace);
        this.local = local;
        this.peers = peers;
        this.memory = memory.rollouts();
        this.rollouts = new WriteRollouts(store, instances, audit, this.memory, waiting);
        this.parts = new CheckedWrite.Parts(
                store, audit, new OpenWrites(store, rollouts), rollouts, new Semaphore(1), new DeliveryMetrics());
    }

    @Override
    public Set<Long> findWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        Set<Long> running = plan.findRunningRollouts();
        return running.isEmpty() ? running : rollouts.selectWrites(view, findEnvironment(plan), running);
    }

    @Override
    public void awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {
        awaitRollout(view, plan);
        awaitOpenWrite(view, plan);
    }

    @Override
    public PreparedWrite prepare(StoreView view, Order order) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        if (!order.isUrgent()) awaitRollout(view, plan);
        if (order.strategy() == WriteStrategy.IMMEDIATE || !plan.allowsVote())
            return new PreparedWrite(plan, toWrites(view, order), DeliveryStatus.NONE);
        InstanceScope scope = findScope(plan.files());
        if (!mayHaveVoters(view, scope))
            return new PreparedWrite(plan, toWrites(view, order), DeliveryStatus.NO_VOTERS);

        view.beforeWaiting();
        if (!order.isUrgent()) awaitOpenWrite(view, plan);
        PlannedWrites writes = toWrites(view, order);
        if (writes.listMoves().isEmpty()) return new PreparedWrite(plan, writes, DeliveryStatus.NONE);
        ProposedWrite proposal = ProposedWrite.of(writes.operations(), view.revision());
        if (order.strategy() == WriteStrategy.ATOMIC || proposal.measure() > PROPOSAL_BYTES_MAX || !canQueryNodes())
            return rollouts.prepare(view, order, scope, writes);
        return new PreparedWrite(
                plan,
                writes,
                (all, onRefusal) -> waiting.run(
                        order.isUrgent(),
                        () -> check(view, order, scope, writes, proposal, write -> write.run(all, onRefusal))));
    }

    private DeliveryStatus check(
            StoreView view,
            Order order,
            InstanceScope scope,
            PlannedWrites writes,
            ProposedWrite proposal,
            Function<CheckedWrite, DeliveryStatus> run) {
        memory.requireRoom(proposal.measure());
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Optional<CompletableFuture<Boolean>> earlier =
                order.isUrgent() ? Optional.empty() : waiting.claim(listFiles(order.plan()), done);
        if (earlier.isPresent()) throw endAttemptAfter(view, earlier.get());
        RolloutPlan plan = rollouts.describe(order, writes);
        try (Poll poll = new Poll(local, peers, scope, proposal, plan.restarts().scope())) {
            return run.apply(new CheckedWrite(parts, view, order, plan, poll));
        } finally {
            done.complete(true);
        }
    }

    @Override
    public DryRunVote voteOnDryRun(String environment, List<Operation> writes, long revision) {
        ProposedWrite proposal = ProposedWrite.of(writes, revision);
        if (proposal.measure() > PROPOSAL_BYTES_MAX)
            return DryRunVote.unchecked("the changed files exceed " + (PROPOSAL_BYTES_MAX >> 20) + " MiB");
        if (!canQueryNodes()) return DryRunVote.unchecked("not all nodes are upgraded");
        memory.requireRoom(proposal.measure());
        FleetTally votes = waiting.run(false, () -> {
            try (Poll poll = new Poll(local, peers, new InstanceScope(environment, ""), proposal, RestartScope.NONE)) {
                return poll.voteOnDryRun(revision, DRY_RUN_TIMEOUTS);
            }
        });
        return describe(votes);
    }

    private static DryRunVote describe(FleetTally votes) {
        Optional<String> objection = votes.findObjection();
        if (objection.isPresent()) return new DryRunVote(DryRunVote.Outcome.REJECTED, objection.get());
        Optional<String> unvoted = votes.findUnvoted();
        if (unvoted.isPresent()) return DryRunVote.unchecked("no response from " + unvoted.get());
        if (votes.countAgreed() == 0)
            return votes.describeAbstentions().map(DryRunVote::unchecked).orElse(DryRunVote.NO_VOTERS);
        return new DryRunVote(
                DryRunVote.Outcome.ACCEPTED,
                "accepted by " + votes.countAgreed() + " of " + votes.countAll() + " instances"
                        + votes.describeAbstentions()
                                .map(others -> "; " + others)
                                .orElse(""));
    }

    /** Hands the writes of failed nodes over to rollouts. The leader calls this every second. */
    public void adoptAbandonedWrites() {
        parts.open().adoptAbandoned();
    }

    public void writeTo(MetricsText out) {
        out.gauge("attune_writes_waiting", "Writes that wait for instances, or for an earlier write", waiting.count());
        parts.metrics().writeTo(out);
    }

    private PlannedWrites toWrites(StoreView view, Order order) {
        return rollouts.endReplaced(view, order, order.plan().toWrites());
    }

    private void awaitRollout(StoreView view, ReleaseGate.AdmittedPlan plan) {
        for (long number : findWritesInFlight(view, plan))
            awaitChange(view, RolloutKeys.record(findEnvironment(plan), number));
    }

    private void awaitOpenWrite(StoreView view, ReleaseGate.AdmittedPlan plan) {
        OpenWrites.find(view, listFiles(plan)).ifPresent(key -> awaitChange(view, key));
    }

    private void awaitChange(StoreView view, Bytes key) {
        view.beforeWaiting();
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        WatchSpec changes = new WatchSpec(KeyRange.key(key), view.revision() + 1, false, true, true, false, 0);
        Keyspace.Watch watch = store.watch(changes, message -> {
            changed.complete(true);
            return true;
        });
        try (watch) {
            throw waiting.run(false, () -> endAttemptAfter(view, changed));
        }
    }

    /** Waits for an earlier write, and returns the exception that retries the attempt or refuses the write. */
    private static RuntimeException endAttemptAfter(StoreView view, CompletableFuture<Boolean> earlier) {
        long left = Math.max(0, TURN_MILLIS - view.elapsedMillis());
        if (Futures.await(earlier.completeOnTimeout(false, left, TimeUnit.MILLISECONDS))) return view.outdated();
        return new AttuneException(
                ErrorCode.OVERLOADED,
                "An earlier write of the file is still being delivered. Try again, or replace it with a rollback or --strategy immediate.");
    }

    /** The other nodes announce their instances in the store, so a write that nobody reads needs no query. */
    private boolean mayHaveVoters(StoreView view, InstanceScope scope) {
        return local.hasVoters(scope)
                || view.firstKey(InstanceSummary.range(scope)).isPresent();
    }

    private boolean canQueryNodes() {
        try {
            store.requireFeature(ClusterFeature.VOTE_QUERIES);
            return true;
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            return false;
        }
    }

    /** Only a public file can reach another application. */
    private static InstanceScope findScope(List<FileSnapshot> files) {
        Coordinate first = files.get(0).file();
        boolean oneApplication = files.stream()
                .allMatch(each ->
                        !each.settings().shared() && each.file().application().equals(first.application()));
        return new InstanceScope(first.environment(), oneApplication ? first.application() : "");
    }

    private static List<Coordinate> listFiles(ReleaseGate.AdmittedPlan plan) {
        return plan.files().stream().map(FileSnapshot::file).toList();
    }

    private static String findEnvironment(ReleaseGate.AdmittedPlan plan) {
        return plan.files().get(0).file().environment();
    }
}
