package dev.attune.services.write;

import dev.attune.config.settings.WriteStrategy;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.record.PreparedWrite;
import java.util.Set;

/** A write that has passed the gate, and takes its course when the caller goes on. It is valid only in the attempt of its view. Blocks. */
public final class SubmittedWrite {
    private final WritePipeline pipeline;
    private final StoreView view;
    private final DeliveryOrder order;

    SubmittedWrite(WritePipeline pipeline, StoreView view, DeliveryOrder order) {
        this.pipeline = pipeline;
        this.view = view;
        this.order = order;
    }

    public ReleaseGate.AdmittedPlan plan() {
        return order.plan();
    }

    /** Takes the write up to its commit, to which the caller adds its own records. */
    public PreparedWrite prepare() {
        return pipeline.delivery.prepare(view, requireTestable(order)).with(order.checks());
    }

    /**
     * Takes a rollout up to its start.
     *
     * @param staged whether its strategy has stages, which it keeps in an incident
     * @param awaitsOthers whether it begins only when the running rollouts of its files have ended by themselves
     */
    public <T> T startRollout(
            WriteStrategy agreement,
            boolean staged,
            boolean awaitsOthers,
            RestartPlan restarts,
            InstanceDelivery.RolloutStarter<T> starter) {
        RequiredChecks checks = staged ? RequiredChecks.ofStaged(plan()) : RequiredChecks.of(plan(), agreement);
        var own = new DeliveryOrder(plan(), order.request(), agreement, Set.of(), restarts, checks, null);
        if (!staged && !awaitsOthers) own = own.asRepair(pipeline.delivery.findRepair(view, own));
        return pipeline.delivery.startRollout(view, requireTestable(own), starter);
    }

    private DeliveryOrder requireTestable(DeliveryOrder tested) {
        if (tested.checks().hasTest()) pipeline.admitter.effects.requireVisible(view, plan().unwrap());
        return tested;
    }
}
