package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.health.verdict.StageEvidence.Canaries;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.signals.series.ComparisonSide;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The comparison groups of a stage. The instances that the stage added are the canaries, and those that still have the
 * previous release are the baseline. Instances that got the release in an earlier stage are on neither side. A stage
 * that adds no instance keeps the groups of the stage before it. Dropped and abstaining instances are in no group.
 *
 * @param byScope the sides, by application
 * @param canaries the status of the canaries
 */
record ComparisonGroups(SortedMap<SignalScope, SortedMap<String, ComparisonSide>> byScope, Canaries canaries) {
    static ComparisonGroups of(RolloutRecord record, Map<InstanceRef, Target> all) {
        Map<InstanceRef, Target> targets = new TreeMap<>(all);
        targets.values()
                .removeIf(each -> each.progress().dropped() || each.progress().abstains());
        String environment = record.environment();
        long before = boundBefore(record, targets);
        SortedMap<SignalScope, SortedMap<String, ComparisonSide>> byScope = new TreeMap<>();
        int[] counts = new int[4];
        targets.forEach((instance, target) -> {
            long place = CohortOrder.of(record, instance, target.progress());
            ComparisonSide side = place > record.at().bound()
                    ? ComparisonSide.BASELINE
                    : place > before ? ComparisonSide.CANARY : ComparisonSide.OTHER;
            byScope.computeIfAbsent(new SignalScope(environment, instance.application()), none -> new TreeMap<>())
                    .put(instance.id(), side);
            if (side == ComparisonSide.CANARY) count(counts, target.progress().state());
        });
        return new ComparisonGroups(byScope, new Canaries(Math.max(1, counts[0]), counts[1], counts[2], counts[3]));
    }

    private static void count(int[] counts, InstanceState state) {
        counts[0]++;
        if (state == InstanceState.APPLIED) counts[1]++;
        if (state == InstanceState.LOST) counts[2]++;
        if (state == InstanceState.REJECTED || state == InstanceState.FAILED) counts[3]++;
    }

    /** Returns the last position that had the release before the latest stage that added instances; -1 for none. */
    private static long boundBefore(RolloutRecord record, Map<InstanceRef, Target> targets) {
        if (record.at().stage() < 1
                || record.isSecondTest()
                || !(record.plan().strategy() instanceof Strategy.Progressive progressive)) return -1;
        long[] places = targets.entrySet().stream()
                .mapToLong(each ->
                        CohortOrder.of(record, each.getKey(), each.getValue().progress()))
                .sorted()
                .toArray();
        for (int stage = record.at().stage() - 1; stage >= 0; stage--) {
            int count = Math.min(progressive.limit(stage, places.length), places.length);
            if (count == 0) break;
            // The first canaries of several applications share one position.
            while (count < places.length && places[count] == places[count - 1]) count++;
            if (count < places.length && places[count] <= record.at().bound()) return places[count - 1];
        }
        return -1;
    }

    /** Returns whether every canary has applied the release, rejected it or been lost; true without canaries. */
    boolean settled() {
        if (byScope.values().stream().noneMatch(each -> each.containsValue(ComparisonSide.CANARY))) return true;
        return canaries.acknowledged() + canaries.lost() + canaries.rejected() >= canaries.planned();
    }

    /** Returns how many instances of an application are on a side. */
    long count(SignalScope scope, ComparisonSide side) {
        return list(scope, side).size();
    }

    SortedSet<String> list(SignalScope scope, ComparisonSide side) {
        SortedSet<String> ids = new TreeSet<>();
        byScope.getOrDefault(scope, new TreeMap<>()).forEach((id, own) -> {
            if (own == side) ids.add(id);
        });
        return ids;
    }
}
