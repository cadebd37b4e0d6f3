package dev.attune.services.delivery;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.metrics.MetricsText;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.WriteDecision;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.audit.Audit;
import dev.attune.services.autopilot.TrafficSurvey;
import dev.attune.services.concurrent.CallerDeadline;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.VoterPresence;
import dev.attune.services.keyspace.ClusterFeature;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.DryRunVote;
import dev.attune.services.pipeline.InstanceDelivery;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.pipeline.PreparedWrite;
import dev.attune.services.pipeline.Protection;
import dev.attune.services.pipeline.ReleaseGate;
import dev.attune.services.rollouts.RepeatedWrites;
import dev.attune.services.rollouts.WriteRollouts;
import dev.attune.services.subscribe.ProposedWrite;
import dev.attune.services.votes.LocalVoters;
import dev.attune.services.votes.Poll;
import dev.attune.services.votes.VotePeers;
import dev.attune.services.votes.VoterCensus;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Chooses how a write reaches the instances. Thread-safe; blocks. */
public final class CheckedDelivery implements InstanceDelivery {

    // A larger write is stored first and voted on in a rollout, because every node would have to hold it in memory.
    private static final long PROPOSAL_BYTES_MAX = 2 << 20;
    private static final String TOO_LARGE = "the changed files exceed " + (PROPOSAL_BYTES_MAX >> 20) + " MiB";

    private final KeyspaceClient store;
    private final LocalVoters local;
    private final VotePeers peers;
    private final MemoryPool memory;
    private final WriteRollouts rollouts;
    private final CheckedWrite.Parts parts;
    private final WriteTurns turns;
    private final Supplier<TrafficSurvey> survey;
    private final WaitingWrites waiting = new WaitingWrites();

    /** @param survey is first called by a write, because it depends on the services that use this delivery */
    public CheckedDelivery(
            Keyspace keyspace,
            InstanceDirectory instances,
            LocalVoters local,
            VotePeers peers,
            Audit audit,
            MemoryBudget memory,
            Supplier<TrafficSurvey> survey) {
        this.survey = survey;
        this.store = new KeyspaceClient(keyspace);
        this.local = local;
        this.peers = peers;
        this.memory = memory.rollouts();
        this.rollouts = new WriteRollouts(store, instances, audit, this.memory, waiting);
        this.parts = new CheckedWrite.Parts(
                store, audit, new OpenWrites(store, rollouts), rollouts, new Semaphore(1), new DeliveryMetrics());
        this.turns = new WriteTurns(store, parts.open(), rollouts, waiting);
    }

    @Override
    public Set<Long> findWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return rollouts.selectWrites(view, plan);
    }

    @Override
    public void awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {
        turns.awaitTurn(view, plan);
    }

    @Override
    public void handOverOpenWrite(StoreView view, ReleaseGate.AdmittedPlan plan) {
        turns.handOverOpenWrite(view, plan);
    }

    @Override
    public PreparedWrite prepare(StoreView view, Order order) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        boolean isProtected = order.protection() == Protection.CANARY;
        if (isProtected) turns.awaitCanariesOfFiles(view, plan);
        if (!order.isUrgent()) turns.awaitTurn(view, plan);
        if (order.strategy() == WriteStrategy.IMMEDIATE || !plan.allowsVote())
            return new PreparedWrite(plan, toWrites(view, order), DeliveryStatus.NONE);
        InstanceScope scope = findScope(plan.files());
        if (!mayHaveVoters(view, scope)) {
            PlannedWrites unchecked = toWrites(view, order);
            RepeatedWrites.requireNew(view, order, unchecked);
            return new PreparedWrite(plan, unchecked, DeliveryStatus.NO_VOTERS);
        }

        boolean upgraded = store.supports(ClusterFeature.WRITE_LOCKS);
        if (!upgraded && !order.isUrgent())
            OpenWrites.findWithoutLock(view, listFiles(plan)).ifPresent(record -> turns.awaitRecord(view, record));
        PlannedWrites writes = toWrites(view, order);
        Optional<RolloutPlan> undoable = rollouts.describe(view, order, writes);
        if (undoable.isEmpty() || (!upgraded && !plan.allowsRollout()))
            return new PreparedWrite(plan, writes, DeliveryStatus.NONE);
        ProposedWrite proposal = ProposedWrite.of(writes.operations(), view.revision());
        if (isProtected) {
            Optional<String> obstacle = findObstacleToCanary(view, order, scope, proposal);
            if (obstacle.isEmpty()) return prepareCanary(view, order, scope, undoable.get(), proposal);
            RequestWarnings.addDeliveryNote(ProtectedWrites.NO_CANARY + obstacle.get());
        }
        boolean votesInRollout =
                order.strategy() == WriteStrategy.ATOMIC || proposal.measure() > PROPOSAL_BYTES_MAX || !upgraded;
        if (votesInRollout && plan.allowsRollout()) {
            view.beforeWaiting();
            warnOfUnannounced(view, scope);
            return rollouts.prepare(view, order, scope, writes);
        }
        return new PreparedWrite(
                plan,
                writes,
                (all, onRefusal) -> waiting.run(
                        order.isUrgent(),
                        () -> check(view, order, scope, undoable.get(), proposal, write -> write.run(all, onRefusal))));
    }

    /** Returns why the write of a protected environment gets no canary. It may first wait for the canary of another write. */
    private Optional<String> findObstacleToCanary(
            StoreView view, Order order, InstanceScope scope, ProposedWrite proposal) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        if (plan.files().stream()
                .anyMatch(each -> each.pointer().map(Pointer::hold).isPresent()))
            return Optional.of("a rollout is changing other keys of the file");
        if (proposal.measure() > PROPOSAL_BYTES_MAX) return Optional.of(TOO_LARGE);
        view.beforeWaiting();
        CanaryChoice choice = new CanaryChoice(survey.get().run(scope).orElse(null));
        boolean isShared = scope.application().isEmpty();
        if (!choice.hasCandidate())
            return isShared
                    ? Optional.of("no application has enough instances and requests")
                    : choice.findTrafficGap(scope.application()).map(gap -> scope.application() + " " + gap);
        // The stage gives every affected application a canary, also one whose traffic would not justify it.
        turns.awaitCanaries(view, plan, each -> isShared || each.equals(scope.application()));
        boolean restarts = plan.files().get(0).environment().restart();
        return runDry(
                scope,
                proposal,
                view.revision(),
                (poll, votes) -> choice.findObstacle(votes, poll.listForecasts(), restarts));
    }

    /** The instances vote as on any write, so a refusal is as quick and leaves no rollout. */
    private PreparedWrite prepareCanary(
            StoreView view, Order order, InstanceScope scope, RolloutPlan plan, ProposedWrite proposal) {
        PlannedWrites writes = rollouts.planCanary(view, order, survey.get().steps());
        return new PreparedWrite(order.plan(), writes, (all, onRefusal) -> {
            FleetTally votes = waiting.run(
                    false, () -> check(view, order, scope, plan, proposal, write -> write.vote(all, onRefusal)));
            long revision = view.commit(all.conditions(), all.operations());
            return rollouts.toOpen(Objects.requireNonNull(writes.rollout()), revision)
                    .afterVote(votes.countAgreed());
        });
    }

    private <T> T check(
            StoreView view,
            Order order,
            InstanceScope scope,
            RolloutPlan plan,
            ProposedWrite proposal,
            Function<CheckedWrite, T> run) {
        memory.requireRoom(proposal.measure());
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        if (!order.isUrgent())
            waiting.claim(listFiles(order.plan()), done).ifPresent(earlier -> WriteTurns.awaitLocal(view, earlier));
        try (Poll poll = new Poll(
                local,
                peers,
                scope,
                proposal,
                plan.restarts().scope(),
                now -> new WriteDecision(
                        chooseTimeouts(order, plan),
                        view.seenApplications(),
                        new FileReaders(store, proposal.listFiles())::includes,
                        now))) {
            return run.apply(new CheckedWrite(parts, view, order, plan, poll));
        } finally {
            done.complete(true);
        }
    }

    /** One hung instance may take half of the caller's time. */
    private WriteTimeouts chooseTimeouts(Order order, RolloutPlan plan) {
        long voteMillis = CallerDeadline.limit(2 * plan.lostAfterMillis()) / 2;
        return WriteTimeouts.of(
                voteMillis,
                order.isUrgent(),
                store.compatibilityLevel().enables(CompatibilityLevel.Behavior.SILENCE_REFUSES));
    }

    @Override
    public DryRunVote voteOnDryRun(String environment, List<Operation> writes, long revision) {
        ProposedWrite proposal = ProposedWrite.of(writes, revision);
        if (proposal.measure() > PROPOSAL_BYTES_MAX) return DryRunVote.unchecked(TOO_LARGE);
        if (!store.supports(ClusterFeature.VOTE_QUERIES)) return DryRunVote.unchecked("not all nodes are upgraded");
        return runDry(new InstanceScope(environment, ""), proposal, revision, (poll, votes) -> new DryRunTally(
                        votes, poll.listForecasts(), listUnchecked(proposal, votes))
                .toVote());
    }

    private <T> T runDry(
            InstanceScope scope, ProposedWrite proposal, long revision, BiFunction<Poll, FleetTally, T> result) {
        memory.requireRoom(proposal.measure());
        return waiting.run(false, () -> {
            try (Poll poll = new Poll(
                    local,
                    peers,
                    scope,
                    proposal,
                    RestartScope.NONE,
                    now -> new WriteDecision(
                            WriteTimeouts.DRY_RUN,
                            new HashSet<>(),
                            new FileReaders(store, proposal.listFiles())::includes,
                            now))) {
                return result.apply(poll, poll.voteOnDryRun(revision).tally());
            }
        });
    }

    /** Returns the affected applications without a vote. The owner of a public file often has no instances, and needs none. */
    private Set<String> listUnchecked(ProposedWrite proposal, FleetTally votes) {
        Set<String> applications = FleetRules.listUnvoted(votes, any -> true);
        for (Coordinate file : proposal.listFiles()) {
            if (votes.agreed().containsKey(file.application()) || applications.contains(file.application())) continue;
            boolean shared = store.one(
                            FileSettings.key(file.environment(), file.application(), file.file()), ReadLevel.STALE)
                    .map(stored -> FileSettings.decode(stored.value()).shared())
                    .orElse(false);
            if (!shared) applications.add(file.application());
        }
        return applications;
    }

    /** Hands the writes of failed nodes over to rollouts. The leader calls this every second. */
    public void adoptAbandonedWrites() {
        parts.open().adoptAbandoned(store.supports(ClusterFeature.WRITE_LOCKS));
    }

    public void writeTo(MetricsText out) {
        out.gauge("attune_writes_waiting", "Writes that wait for instances, or for an earlier write", waiting.count());
        parts.metrics().writeTo(out);
    }

    private PlannedWrites toWrites(StoreView view, Order order) {
        return rollouts.endReplaced(view, order, order.plan().toWrites());
    }

    /** An announcement saves the query, but a missing one proves nothing. */
    private boolean mayHaveVoters(StoreView view, InstanceScope scope) {
        if (local.findPresence(scope) != VoterPresence.NONE
                || !view.seenApplications().isEmpty()
                || view.firstKey(InstanceSummary.range(scope)).isPresent()) return true;
        VoterCensus census = peers.census();
        VoterCensus.Count count = view.awaitOrAssume(() -> census.count(scope), census.predictEmpty());
        if (count.withVoters().isEmpty()) Poll.warnOfSilence(count.silent());
        return !count.withVoters().isEmpty();
    }

    /** A rollout finds only the instances of nodes that hold a lease. */
    private void warnOfUnannounced(StoreView view, InstanceScope scope) {
        VoterCensus.Count count = Futures.await(peers.census().count(scope));
        Poll.warnOfSilence(count.silent());
        for (String node : count.withVoters())
            if (view.get(InstanceSummary.nodeKey(node)).isEmpty())
                RequestWarnings.add(
                        WarningCode.NOT_CHECKED,
                        "the instances on node " + node + " have just connected, and may not have checked the release");
    }

    /** Only a public file can reach another application. */
    private static InstanceScope findScope(List<FileSnapshot> files) {
        Coordinate first = files.get(0).file();
        for (FileSnapshot each : files)
            if (each.settings().shared() || !each.file().application().equals(first.application()))
                return new InstanceScope(first.environment(), "");
        return new InstanceScope(first.environment(), first.application());
    }

    private static List<Coordinate> listFiles(ReleaseGate.AdmittedPlan plan) {
        return plan.files().stream().map(FileSnapshot::file).toList();
    }
}
