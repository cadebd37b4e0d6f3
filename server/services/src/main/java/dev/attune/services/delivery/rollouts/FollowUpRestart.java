package dev.attune.services.delivery.rollouts;

import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.course.DeliveryOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rollout that restarts the instances which have started with the values of a rollout that an urgent write ends.
 *
 * @param instances empty if the rollout finds them itself
 */
record FollowUpRestart(RolloutRecord record, Set<InstanceRef> instances) {
    // Their keys must fit in the transaction of the write. Beyond that, every instance that waits for a restart gets
    // one.
    private static final int TARGETS_MAX = 50;

    /** Returns the rollout with this number; empty if no instance was restarted. Blocks. */
    static Optional<FollowUpRestart> plan(StoreView view, DeliveryOrder order, long number) {
        String environment = order.plan().environment();
        Set<InstanceRef> instances = new TreeSet<>();
        List<RolloutPlan> ended = new ArrayList<>();
        for (long each : order.replaced()) {
            Rollout rollout = Rollout.decode(
                    view.get(RolloutKeys.record(environment, each)).orElseThrow(view::outdated),
                    view.range(RolloutKeys.instances(environment, each)));
            if (!rollout.record().plan().restarts().isRequested()) continue;
            ended.add(rollout.record().plan());
            rollout.targets().forEach((instance, target) -> {
                if (target.progress().mayRunRelease()) instances.add(instance);
            });
        }
        if (instances.isEmpty()) return Optional.empty();
        long now = order.plan().metadata().timeMillis();
        RolloutRecord record = RolloutRecord.created(
                number, toPlan(ended, order.plan().metadata().author()), Phase.PENDING, now);
        return Optional.of(
                instances.size() > TARGETS_MAX
                        ? new FollowUpRestart(record, Set.of())
                        : new FollowUpRestart(
                                record.withTargets(instances.size()).movedTo(Phase.DO_COMMIT, "", now), instances));
    }

    private static RolloutPlan toPlan(List<RolloutPlan> ended, String author) {
        Map<Coordinate, FileMove> unchanged = new LinkedHashMap<>();
        for (RolloutPlan plan : ended)
            for (FileMove each : plan.files()) {
                long release = each.before() == 0 ? each.after() : each.before();
                unchanged.put(each.file(), new FileMove(each.file(), release, release));
            }
        return RestartService.toPlan(
                List.copyOf(unchanged.values()),
                author,
                "restart after a stopped rollout",
                ended.get(0).restarts().withScope(RestartScope.PENDING));
    }

    /** Returns the writes of the targets, which must follow that of the record. */
    List<Operation> storeTargets() {
        InstanceProgress offered = new InstanceProgress(
                InstanceState.OFFERED, "", 1, record.times().createdMillis());
        return instances.stream()
                .<Operation>map(each -> Operation.Put.of(
                        RolloutKeys.instance(record.environment(), record.number(), each),
                        RolloutRecordCodec.encode(offered)))
                .toList();
    }
}
