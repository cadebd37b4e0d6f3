package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.metrics.MetricsText;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.WaitingWrites;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.rollouts.RepeatedWrites;
import dev.attune.services.delivery.rollouts.WriteEnding;
import dev.attune.services.delivery.rollouts.WriteRollouts;
import dev.attune.services.delivery.votes.LocalVoters;
import dev.attune.services.delivery.votes.VotePeers;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.write.DryRunVote;
import dev.attune.services.write.InstanceDelivery;
import dev.attune.services.write.course.Course;
import dev.attune.services.write.course.CourseChooser;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.IncidentRepair;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Carries out the {@link Course} of each write, and decides nothing itself. Thread-safe; blocks. */
public final class CheckedDelivery implements InstanceDelivery {
    private final WriteVotes votes;
    private final WriteRollouts rollouts;
    private final CheckedWrite.Parts parts;
    private final WriteQueue queue;
    private final AffectedApplications applications;
    private final Supplier<TrafficSurvey> survey;
    private final WaitingWrites waiting = new WaitingWrites();

    /**
     * The other parts of the node.
     *
     * @param keepAlive renews a lease
     * @param survey is first called by a write, because it depends on the services that use this delivery
     */
    public record Dependencies(
            Keyspace keyspace,
            LongFunction<CompletableFuture<Long>> keepAlive,
            InstanceDirectory instances,
            Audit audit,
            MemoryBudget memory,
            Supplier<TrafficSurvey> survey) {}

    public CheckedDelivery(Dependencies node, LocalVoters local, VotePeers peers) {
        this(
                node,
                (parts, waiting) -> new PolledVotes(local, peers, parts, node.memory.rollouts(), waiting),
                WriteQueue.TURN_MILLIS);
    }

    /** @param turnMillis how long a write waits for an earlier one before it fails with {@code OVERLOADED} */
    CheckedDelivery(
            Dependencies node, BiFunction<CheckedWrite.Parts, WaitingWrites, WriteVotes> votes, long turnMillis) {
        this.survey = node.survey;
        KeyspaceClient store = new KeyspaceClient(node.keyspace);
        this.rollouts = new WriteRollouts(store, node.instances, node.audit, node.memory.rollouts(), waiting);
        OpenWrites open = new OpenWrites(store, new WriteEnding(store, node.audit));
        this.parts = new CheckedWrite.Parts(store, node.audit, open, rollouts, new Semaphore(1), new DeliveryMetrics());
        this.votes = votes.apply(parts, waiting);
        this.queue = new WriteQueue(node.keyspace, node.keepAlive, waiting, turnMillis);
        this.applications = new AffectedApplications(node.instances);
    }

    @Override
    public Set<Long> collectWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        Optional<Bytes> open = OpenWrites.findHolder(plan);
        if (open.isEmpty()) return rollouts.selectWrites(view, plan);
        if (!queue.awaitChange(view, open.get(), true)) parts.open().handOver(open.get());
        throw view.outdated();
    }

    @Override
    public boolean isInQueue(StoreView view, DeliveryOrder order) {
        return new WriteTurn(queue, applications, view, order).isInQueue();
    }

    @Override
    public Optional<IncidentRepair> findRepair(StoreView view, DeliveryOrder order) {
        return new RepairAdmission(queue, applications, survey).find(view, order);
    }

    @Override
    public PreparedWrite prepare(StoreView view, DeliveryOrder order) {
        WriteTurn turn = new WriteTurn(queue, applications, view, order);
        CourseFactsReader facts = createFacts(view, order, turn);
        PreparedWrite write = turn.leaveIfRefused(() -> switch (awaitTurn(view, order, turn, facts)) {
            case Course.Store(boolean lacksVoters) -> prepareStore(view, order, facts.writes(), lacksVoters);
            case Course.Vote vote -> prepareVote(facts.toBallot(), facts.writes(), vote.inRollout());
            case Course.Test _ -> prepareTest(facts.toBallot());
        });
        PlannedWrites writes = turn.overtake(write.writes());
        IncidentRepair repair = order.repair();
        if (repair != null && !writes.listMoves().isEmpty())
            writes = writes.with(List.of(), repair.announce(order.plan(), parts.audit()));
        if (!turn.isInQueue())
            return new PreparedWrite(order.plan(), writes, write.statusWithoutVote(), write.committer());
        return new PreparedWrite(
                order.plan(), writes, (all, onRefusal) -> turn.leaveAfter(() -> commit(view, write, all, onRefusal)));
    }

    private static DeliveryStatus commit(
            StoreView view, PreparedWrite write, PlannedWrites all, Function<String, List<Operation>> onRefusal) {
        PreparedWrite.Committer committer = write.committer();
        if (committer != null) return committer.commit(all, onRefusal);
        return write.statusWithoutVote()
                .at(all.operations().isEmpty() ? view.revision() : view.commit(all.conditions(), all.operations()));
    }

    @Override
    public <T> T startRollout(StoreView view, DeliveryOrder order, RolloutStarter<T> starter) {
        WriteTurn turn = new WriteTurn(queue, applications, view, order);
        return turn.leaveAfter(() -> starter.start(
                order,
                awaitTurn(view, order, turn, createFacts(view, order, turn)) instanceof Course.Test
                        ? Optional.of(WriteRollouts.planTest(order, survey.get().steps()))
                        : Optional.empty()));
    }

    private CourseFactsReader createFacts(StoreView view, DeliveryOrder order, WriteTurn turn) {
        CanarySurvey canaries =
                new CanarySurvey(survey, applications, order.plan().files());
        return new CourseFactsReader(view, order, turn, rollouts, votes, canaries);
    }

    /** Returns the course of a write whose turn has come, and tells its writer. Any other course ends the attempt. */
    private Course.Proceed awaitTurn(StoreView view, DeliveryOrder order, WriteTurn turn, CourseFactsReader facts) {
        turn.renew();
        while (true) {
            switch (new CourseChooser(order, facts).choose()) {
                case Course.Wait(var overlap) -> facts.findBlocker(overlap).ifPresent(turn::await);
                case Course.Displace(var rollout) -> throw displace(view, order.plan(), turn, rollout);
                case Course.Refuse(String message) -> throw new AttuneException(ErrorCode.FAILED_PRECONDITION, message);
                case Course.Proceed course -> {
                    RequestWarnings.addDeliveryNote(course.note());
                    return course;
                }
            }
        }
    }

    /** Rolls a test or a staged tuning step back, or waits for a step that ends within seconds. */
    private RuntimeException displace(
            StoreView view, ReleaseGate.AdmittedPlan plan, WriteTurn turn, RolloutRecord step) {
        boolean isStaged = step.plan().strategy() instanceof Strategy.Progressive
                && (step.phase() == Phase.PENDING || step.phase() == Phase.CAN_COMMIT || step.phase() == Phase.STAGE);
        if (isStaged) rollouts.displace(view, plan, step.number());
        else turn.await(new WriteTurn.Blocker.OpenWrite(RolloutKeys.record(plan.environment(), step.number())));
        return view.outdated();
    }

    private static PreparedWrite prepareStore(
            StoreView view, DeliveryOrder order, PlannedWrites writes, boolean lacksVoters) {
        if (lacksVoters) RepeatedWrites.requireNew(view, order, writes);
        return new PreparedWrite(order.plan(), writes, lacksVoters ? DeliveryStatus.NO_VOTERS : DeliveryStatus.NONE);
    }

    private PreparedWrite prepareVote(WriteVotes.Ballot ballot, PlannedWrites writes, boolean inRollout) {
        if (!inRollout)
            return new PreparedWrite(
                    ballot.order().plan(), writes, (all, onRefusal) -> votes.deliver(ballot, all, onRefusal));
        votes.warnOfUnannounced(ballot.view(), ballot.scope());
        return rollouts.prepare(ballot.view(), ballot.order(), ballot.scope(), writes);
    }

    /** The instances vote as on any write, so a refusal is as quick and leaves no rollout. */
    private PreparedWrite prepareTest(WriteVotes.Ballot ballot) {
        Strategy.Progressive test =
                WriteRollouts.planTest(ballot.order(), survey.get().steps());
        PlannedWrites writes = rollouts.planCanary(ballot.view(), ballot.order(), test);
        return new PreparedWrite(ballot.order().plan(), writes, (all, onRefusal) -> {
            FleetTally tally = votes.vote(ballot, all, onRefusal);
            IncidentRepair.noteTest(test);
            long revision = ballot.view().commit(all.conditions(), all.operations());
            return rollouts.toOpen(Objects.requireNonNull(writes.rollout()), revision)
                    .afterVote(tally.countAgreed());
        });
    }

    @Override
    public DryRunVote voteOnDryRun(
            List<FileSnapshot> files, ProposedWrite proposal, long revision, boolean editsRule, Set<String> expected) {
        Optional<String> excess = CanarySurvey.findExcess(proposal);
        if (excess.isPresent()) return DryRunVote.unchecked(excess.get()).withoutCanary(excess.get());
        FileSnapshot first = files.getFirst();
        InstanceScope scope = new InstanceScope(first.file().environment(), "");
        WriteVotes.DryRunResult result = votes.runDry(scope, proposal, revision, WriteTimeouts.DRY_RUN);
        DryRunVote vote = new DryRunTally(result.votes(), result.forecasts(), expected).toVote();
        if (!first.environment().delivery().protect()) return vote;
        CanarySurvey canaries = new CanarySurvey(survey, applications, files);
        return canaries.findTrafficGap()
                .or(() -> canaries.forecastTest(
                                result, proposal, editsRule, first.environment().restart())
                        .obstacle())
                .map(vote::withoutCanary)
                .orElse(vote);
    }

    /** Hands the writes of failed nodes over to rollouts. The leader calls this every second. */
    public void adoptAbandonedWrites() {
        parts.open().adoptAbandoned();
    }

    public void writeTo(MetricsText out) {
        out.gauge("attune_writes_waiting", "Writes that wait for instances, or for an earlier write", waiting.count());
        parts.metrics().writeTo(out);
    }
}
