package dev.attune.signals.series;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The connected instances of an application, each with its side in a comparison. The data comes from the server's own
 * records, never from metric labels.
 *
 * @param cohorts the sides by instance id
 */
public record ConnectedInstances(SortedMap<String, ComparisonSide> cohorts) {
    public ConnectedInstances {
        cohorts = Collections.unmodifiableSortedMap(new TreeMap<>(cohorts));
    }

    /** Returns instances that are not part of a comparison. */
    public static ConnectedInstances of(List<String> instances) {
        SortedMap<String, ComparisonSide> cohorts = new TreeMap<>();
        for (String instance : instances) cohorts.put(instance, ComparisonSide.OTHER);
        return new ConnectedInstances(cohorts);
    }

    /** Returns the side of an instance; {@link ComparisonSide#OTHER} if it is not connected. */
    public ComparisonSide cohort(String instance) {
        return cohorts.getOrDefault(instance, ComparisonSide.OTHER);
    }

    /** Returns the ids of the instances on one side. */
    public List<String> on(ComparisonSide side) {
        return cohorts.keySet().stream().filter(id -> cohort(id) == side).toList();
    }

    public boolean contains(String instance) {
        return cohorts.containsKey(instance);
    }

    public int size() {
        return cohorts.size();
    }
}
