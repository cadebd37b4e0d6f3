package dev.attune.rollout.record;

import dev.attune.model.kv.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A stored rollout with its targets.
 *
 * @param recordRevision the revision of the record's key, which every transition compares (R1)
 * @param targets not copied, so they must not be modified while they are read
 */
public record Rollout(RolloutRecord record, long recordRevision, SortedMap<InstanceRef, Target> targets) {
    public Rollout {
        if (recordRevision < 1)
            throw new IllegalArgumentException("recordRevision: " + recordRevision + " (expected: >= 1)");
    }

    /** Reads the keys of the record and of the targets. */
    public static Rollout decode(KeyValue record, List<KeyValue> instances) {
        TreeMap<InstanceRef, Target> targets = new TreeMap<>();
        for (KeyValue each : instances)
            RolloutKeys.parse(each.key()).ifPresent(address -> {
                if (address instanceof RolloutKeys.Address.OfInstance of)
                    targets.put(of.instance(), Target.decode(each));
            });
        return new Rollout(RolloutRecordCodec.decodeRecord(record.value()), record.modRevision(), targets);
    }

    /** Returns the targets that were not dropped, in order of their names. */
    public List<InstanceRef> listRemaining() {
        return targets.entrySet().stream()
                .filter(each -> !each.getValue().progress().dropped())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether an instance is a target that has the release in the present stage. */
    public boolean isCanary(InstanceRef instance) {
        Target target = targets.get(instance);
        return target != null && PhaseDirectives.inCohort(record, instance, target.progress());
    }

    /** Returns whether a stage began without targets or has lost one. Instances that connect later can then become canaries. */
    public boolean isFleetChanging() {
        return record.phase() == Phase.STAGE
                && (targets.isEmpty()
                        || targets.values().stream()
                                .map(Target::progress)
                                .anyMatch(each ->
                                        each.dropped() || !each.placement().isOriginal()));
    }

    /** Returns whether a target has started with the release, or waits for its restart. */
    public boolean hasRestarts() {
        return targets.values().stream()
                .map(Target::progress)
                .anyMatch(each -> each.mayRunRelease() || each.state() == InstanceState.RESTART_PENDING);
    }

    /** Returns the detail of a verdict {@code WELL}. It changes when an instance joins, which the guards must then see too. */
    public String describeFleet() {
        return ": " + listRemaining().size() + " connected";
    }

    /** Returns a copy that later changes to the targets do not affect. */
    public Rollout copy() {
        return new Rollout(record, recordRevision, new TreeMap<>(targets));
    }
}
