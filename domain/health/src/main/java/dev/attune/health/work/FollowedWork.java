package dev.attune.health.work;

import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The operations of the few instances that a {@link TrafficLog} follows, for one kind of work. Not thread-safe. */
final class FollowedWork {

    // By step, instance and operation.
    private final NavigableMap<Long, Map<String, Map<String, Work>>> steps = new TreeMap<>();

    void add(long step, String instance, String operation, Work work) {
        steps.computeIfAbsent(step, _ -> new TreeMap<>())
                .computeIfAbsent(instance, _ -> new TreeMap<>())
                .merge(operation, work, Work::plus);
    }

    void finishStep(long step) {
        steps.headMap(step - TrafficLog.RECORDED_STEPS_MAX).clear();
    }

    /** Returns the operations of some instances in a step. */
    Map<String, Work> read(long step, Collection<String> names) {
        Map<String, Work> sum = new TreeMap<>();
        steps.getOrDefault(step, Map.of()).forEach((instance, own) -> {
            if (names.contains(instance)) own.forEach((operation, work) -> sum.merge(operation, work, Work::plus));
        });
        return sum;
    }

    long countRows() {
        return steps.values().stream()
                .flatMap(each -> each.values().stream())
                .mapToLong(Map::size)
                .sum();
    }
}
