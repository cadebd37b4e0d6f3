package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.http.CallContext;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.write.InstanceDelivery;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.IncidentRepair;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import dev.attune.signals.series.Steps;
import dev.attune.store.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The product's {@link CheckedDelivery}, with instances that vote at once. The traffic is unknown, so every application gets a stage. A
 * write returns when its rollout is stored, and fails at once if it would have to wait.
 */
public final class SteppedProtection implements InstanceDelivery {
    /** The applications that the leader finds in an incident. */
    public final Map<String, TrafficSurvey.Failure> incidents = new ConcurrentHashMap<>();

    /** Makes a write report its rollout or its wait, as in the product. The test must then end the wait. */
    public volatile boolean reportsWaits;

    /** Lets only one instance respond to a dry run. */
    public volatile boolean hangs;

    private final Keyspace keyspace;
    private final Set<Long> renewed = ConcurrentHashMap.newKeySet();
    private final InstanceDelivery delivery;
    private volatile boolean refuses;

    public SteppedProtection(Keyspace keyspace, InstanceDirectory instances, Audit audit) {
        this.keyspace = keyspace;
        var node = new CheckedDelivery.Dependencies(
                keyspace, this::keepAlive, instances, audit, MemoryBudget.ofHeap(), UnknownTraffic::new);
        this.delivery = new CheckedDelivery(node, (parts, waiting) -> new InstantVotes(), 0);
    }

    @Override
    public Set<Long> collectWritesInFlight(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return delivery.collectWritesInFlight(view, plan);
    }

    @Override
    public boolean isInQueue(StoreView view, DeliveryOrder order) {
        return delivery.isInQueue(view, order);
    }

    @Override
    public Optional<IncidentRepair> findRepair(StoreView view, DeliveryOrder order) {
        return delivery.findRepair(view, order);
    }

    @Override
    public PreparedWrite prepare(StoreView view, DeliveryOrder order) {
        if (reportsWaits) return delivery.prepare(view, order);
        PreparedWrite write = failAtOnce(() -> delivery.prepare(view, order));
        PreparedWrite.Committer committer = write.committer();
        if (committer == null) return write;
        // The CLI would wait for an open outcome.
        return new PreparedWrite(
                write.plan(),
                write.writes(),
                (all, onRefusal) ->
                        DeliveryStatus.NONE.at(committer.commit(all, onRefusal).revision()));
    }

    @Override
    public <T> T startRollout(StoreView view, DeliveryOrder order, RolloutStarter<T> starter) {
        return failAtOnce(() -> delivery.startRollout(view, order, starter));
    }

    /** The CLI would retry {@code OVERLOADED}. */
    private static <T> T failAtOnce(Supplier<T> step) {
        try {
            return step.get();
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.OVERLOADED || CallContext.findIdentity().isEmpty()) throw e;
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, String.valueOf(e.getMessage()), e);
        }
    }

    private CompletableFuture<Long> keepAlive(long lease) {
        renewed.add(lease);
        return CompletableFuture.completedFuture(0L);
    }

    /** Lets an instance reject the later writes, or accept them again. */
    public void refuseWrites(boolean refused) {
        refuses = refused;
    }

    public void forgetRenewals() {
        renewed.clear();
    }

    /** Expires the tickets of the waiting writes that were not retried since {@link #forgetRenewals}. */
    public void expireTickets(String environment) {
        KeyRange tickets = KeyRange.prefix(WriteQueue.toKey(environment, ""));
        for (KeyValue each : new KeyspaceClient(keyspace).range(tickets, ReadLevel.LINEARIZABLE))
            if (!renewed.contains(each.leaseId()))
                keyspace.write(new Command.RevokeLease(each.leaseId())).join();
    }

    private final class UnknownTraffic implements TrafficSurvey {
        @Override
        public Steps steps() {
            return Steps.DEFAULT;
        }

        @Override
        public Optional<Map<String, Application>> run(InstanceScope scope) {
            return Optional.empty();
        }

        @Override
        public Map<String, Failure> findIncidents(String environment, Set<String> applications) {
            Map<String, Failure> found = new HashMap<>(incidents);
            found.keySet().retainAll(applications);
            return found;
        }
    }

    private final class InstantVotes implements WriteVotes {
        @Override
        public boolean mayHaveVoters(StoreView view, InstanceScope scope) {
            return true;
        }

        @Override
        public void warnOfUnannounced(StoreView view, InstanceScope scope) {}

        @Override
        public DryRunResult runDry(InstanceScope scope, ProposedWrite proposal, long revision, WriteTimeouts timeouts) {
            var silent = new Response(scope.application(), "hung", Response.State.SILENT, "");
            return new DryRunResult(
                    hangs ? new FleetTally(Map.of(scope.application(), 1), List.of(silent), 0, "") : accept(scope),
                    List.of());
        }

        @Override
        public FleetTally vote(Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal) {
            if (refuses)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION, "Nothing was published: an instance rejected it");
            return accept(ballot.scope());
        }

        @Override
        public DeliveryStatus deliver(
                Ballot ballot, PlannedWrites writes, Function<String, List<Operation>> onRefusal) {
            vote(ballot, writes, onRefusal);
            return DeliveryStatus.NONE.at(ballot.view().commit(writes.conditions(), writes.operations()));
        }

        private static FleetTally accept(InstanceScope scope) {
            return new FleetTally(Map.of(scope.application(), 2), List.of(), 0, "");
        }
    }
}
