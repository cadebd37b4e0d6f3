package dev.attune.e2e.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The keys that recorded clients meet on.
 *
 * @param prefix which all of them begin with, and nothing else does
 * @param keys in order; an even number
 * @param groups adjacent keys that are read together
 */
public record WorkloadKeys(String prefix, List<String> keys, List<List<String>> groups) {
    public WorkloadKeys {
        keys = List.copyOf(keys);
        groups = List.copyOf(groups);
    }

    /** {@code count} keys below {@code prefix}, in groups of {@code group}. */
    public static WorkloadKeys of(String prefix, int count, int group) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) keys.add(String.format(Locale.ROOT, "%sk%03d", prefix, i));
        List<List<String>> groups = new ArrayList<>();
        for (int first = 0; first + group <= count; first += group)
            groups.add(List.copyOf(keys.subList(first, first + group)));
        return new WorkloadKeys(prefix, keys, groups);
    }
}
