package dev.attune.services.instances;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.KeyReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The outcome of a release on a set of instances.
 *
 * @param instances the instances that get the release and report their status
 * @param reasons some of the reasons for rejections
 * @param keys the effect of each changed key, the most severe first
 * @param keysUnknown the instances that received the release and report no key statuses, observers included
 * @param earlierKeys the keys of earlier releases that are still not live
 */
public record ReleaseTally(
        int instances,
        int applied,
        int rejected,
        List<String> reasons,
        List<KeyOutcome> keys,
        int keysUnknown,
        List<KeyOutcome> earlierKeys) {
    static final ReleaseTally EMPTY = new ReleaseTally(0, 0, 0, List.of(), List.of(), 0, List.of());
    private static final int REASONS_MAX = 5;

    public ReleaseTally {
        reasons = reasons.stream().distinct().sorted().limit(REASONS_MAX).toList();
        keys = KeyOutcome.sum(keys);
        earlierKeys = KeyOutcome.sum(earlierKeys);
    }

    static ReleaseTally count(List<InstanceRecord> instances, String file, long release, int copies) {
        int observers = 0;
        Map<InstanceRecord.State, Integer> alike = new LinkedHashMap<>();
        for (InstanceRecord each : instances) {
            InstanceRecord.State state = each.states().get(file);
            if (each.follower()) observers++;
            else if (state != null && state.release() >= release && state.release() <= release + copies)
                alike.merge(state, 1, Integer::sum);
        }
        ReleaseTally tally = new ReleaseTally(
                instances.size() - observers, 0, 0, List.of(), List.of(), observers, findEarlierKeys(instances, file));
        for (var each : alike.entrySet()) tally = tally.plus(of(each.getKey(), each.getValue()));
        return tally;
    }

    /** An instance that has rejected a later release still runs with these keys. */
    private static List<KeyOutcome> findEarlierKeys(List<InstanceRecord> instances, String file) {
        Map<KeyReport, Integer> alike = new LinkedHashMap<>();
        for (InstanceRecord each : instances) {
            InstanceRecord.State state = each.states().get(file);
            if (state != null && state.keys() != null) alike.merge(state.keys(), 1, Integer::sum);
        }
        return alike.entrySet().stream()
                .flatMap(report -> report.getKey().earlier().stream()
                        .map(each -> new KeyOutcome(each.key(), each.effect(), report.getValue(), each.detail())))
                .toList();
    }

    private static ReleaseTally of(InstanceRecord.State state, int count) {
        KeyReport report = state.keys();
        List<KeyOutcome> keys = report == null
                ? List.of()
                : report.changed().stream()
                        .map(each -> new KeyOutcome(each.key(), each.effect(), count, each.detail()))
                        .toList();
        return state.applied()
                ? new ReleaseTally(0, count, 0, List.of(), keys, report == null ? count : 0, List.of())
                : new ReleaseTally(0, 0, count, List.of(state.reason()), keys, 0, List.of());
    }

    ReleaseTally plus(ReleaseTally other) {
        return new ReleaseTally(
                instances + other.instances,
                applied + other.applied,
                rejected + other.rejected,
                Stream.concat(reasons.stream(), other.reasons.stream()).toList(),
                Stream.concat(keys.stream(), other.keys.stream()).toList(),
                keysUnknown + other.keysUnknown,
                Stream.concat(earlierKeys.stream(), other.earlierKeys.stream()).toList());
    }
}
