package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.release.Cohort;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Selects the non-voting instances that get the release in a stage: clients of compatibility APIs and event
 * streams. The stage's size is computed over the whole fleet, and they fill the slots that voting instances leave.
 * If any stage has guards, {@link Enrolment} makes targets of those that can be judged instead, and the others get the
 * release at the end.
 */
final class SilentCanaries {
    private SilentCanaries() {}

    /** Returns whether non-voting instances are selected when the rollout enters this state. */
    static boolean areDrawn(RolloutRecord next) {
        return next.phase() == Phase.STAGE
                && next.plan().strategy() instanceof Strategy.Progressive progressive
                && progressive.stages().stream().noneMatch(Stage::judged);
    }

    /**
     * @param before the instances that already have the release, and keep it
     */
    static List<InstanceRef> draw(RolloutRecord next, Set<InstanceRef> silent, Cohort before) {
        if (silent.isEmpty() || !(next.plan().strategy() instanceof Strategy.Progressive progressive)) return List.of();
        int stage = next.at().stage();
        int room = Math.min(Cohort.SIZE_MAX, progressive.limit(stage, next.targets() + silent.size()))
                - progressive.limit(stage, next.targets());
        List<InstanceRef> drawn = new ArrayList<>();
        Map<Long, InstanceRef> others = new TreeMap<>();
        for (InstanceRef each : silent) {
            if (before.contains(InstanceSpec.of(each.id(), next.environment(), each.application()))) drawn.add(each);
            else others.put(CohortOrder.of(next.environment(), next.number(), each), each);
        }
        others.values().stream().limit(Math.max(0, room - drawn.size())).forEach(drawn::add);
        return drawn;
    }
}
