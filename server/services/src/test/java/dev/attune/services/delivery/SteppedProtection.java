package dev.attune.services.delivery;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.services.audit.Audit;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.DryRunVote;
import dev.attune.services.pipeline.InstanceDelivery;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.pipeline.PreparedWrite;
import dev.attune.services.pipeline.Protection;
import dev.attune.services.pipeline.ReleaseGate;
import dev.attune.services.rollouts.WriteRollouts;
import dev.attune.signals.series.Steps;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;

/**
 * Delivers writes like {@link CheckedDelivery}, with its turns and its canary rollouts, but without a vote. Every application has enough traffic
 * for a stage. A write returns when its rollout is stored, and fails at once if it would have to wait.
 */
public final class SteppedProtection implements InstanceDelivery {
    /** The message of a write that would have to wait. */
    public static final String WAITS = "the write waits for its turn";

    private final WriteRollouts rollouts;
    private final WriteTurns turns;

    public SteppedProtection(Keyspace keyspace, InstanceDirectory instances, Audit audit) {
        KeyspaceClient store = new KeyspaceClient(keyspace);
        WaitingWrites waiting = new WaitingWrites();
        rollouts =
                new WriteRollouts(store, instances, audit, MemoryBudget.ofHeap().rollouts(), waiting);
        turns = new WriteTurns(
                new KeyspaceClient(refuseWatches(keyspace)), new OpenWrites(store, rollouts), rollouts, waiting);
    }

    /** A write waits by watching the record of the earlier one. */
    private static Keyspace refuseWatches(Keyspace keyspace) {
        return (Keyspace) Proxy.newProxyInstance(
                Keyspace.class.getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("watch"))
                        throw new AttuneException(ErrorCode.FAILED_PRECONDITION, WAITS);
                    return method.invoke(keyspace, arguments);
                });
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
        if (order.protection() == Protection.CANARY) turns.awaitCanariesOfFiles(view, plan);
        if (!order.isUrgent()) turns.awaitTurn(view, plan);
        PlannedWrites direct = rollouts.endReplaced(view, order, plan.toWrites());
        if (order.protection() != Protection.CANARY
                || rollouts.describe(view, order, direct).isEmpty())
            return new PreparedWrite(plan, direct, DeliveryStatus.NONE);
        turns.awaitCanaries(view, plan, plan.files().get(0).file().application()::equals);
        return new PreparedWrite(plan, rollouts.planCanary(view, order, Steps.DEFAULT), DeliveryStatus.NONE);
    }

    @Override
    public DryRunVote voteOnDryRun(String environment, List<Operation> writes, long revision) {
        return DryRunVote.NO_VOTERS;
    }
}
