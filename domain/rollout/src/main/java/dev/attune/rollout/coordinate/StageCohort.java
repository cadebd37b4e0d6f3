package dev.attune.rollout.coordinate;

import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.TargetPlacement;
import dev.attune.rollout.rules.FleetRules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The instances that have the new release in a stage.
 *
 * @param bound the highest position in {@link CohortOrder} that belongs to the cohort; -1 until an instance has had the
 *     release
 * @param members sorted by name
 */
record StageCohort(long bound, List<InstanceRef> members) {
    static final StageCohort EMPTY = new StageCohort(-1, List.of());

    /**
     * Returns the first remaining targets in cohort order: as many as the stage allows (R5), all that have the
     * release, and those that were promoted for their applications.
     */
    static StageCohort of(Rollout rollout, Strategy.Progressive plan, int stage) {
        Map<InstanceRef, Long> remaining = findPlaces(rollout);
        long[] places = remaining.values().stream()
                .mapToLong(Long::longValue)
                .filter(place -> place != TargetPlacement.LAST)
                .sorted()
                .toArray();
        int count = Math.min(plan.limit(stage, remaining.size()), places.length);
        // Targets with the same position are included or excluded together.
        while (count > 0 && count < places.length && places[count - 1] == places[count]) count--;
        while (count < places.length && places[count] <= rollout.record().at().bound() + TargetPlacement.PROMOTION_GAP)
            count++;
        return upTo(rollout, remaining, count == 0 ? -1 : places[count - 1]);
    }

    /** Returns the present cohort without its dropped members. */
    static StageCohort remaining(Rollout rollout) {
        return upTo(rollout, findPlaces(rollout), -1);
    }

    long countApplications() {
        return members.stream().map(InstanceRef::application).distinct().count();
    }

    /** Counts the dropped targets that the files still name as canaries. */
    static long countVacancies(Rollout rollout) {
        return rollout.targets().values().stream()
                .filter(each -> FleetRules.isVacancy(rollout.record(), each.progress()))
                .count();
    }

    private static StageCohort upTo(Rollout rollout, Map<InstanceRef, Long> places, long wanted) {
        long present = rollout.record().at().bound() + (countVacancies(rollout) > 0 ? 1 : 0);
        long bound = Math.max(present, wanted);
        return new StageCohort(
                bound,
                places.entrySet().stream()
                        .filter(each -> each.getValue() <= bound)
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private static Map<InstanceRef, Long> findPlaces(Rollout rollout) {
        Map<InstanceRef, Long> places = new TreeMap<>();
        rollout.targets().forEach((instance, target) -> {
            if (!target.progress().dropped())
                places.put(instance, CohortOrder.of(rollout.record(), instance, target.progress()));
        });
        return places;
    }
}
