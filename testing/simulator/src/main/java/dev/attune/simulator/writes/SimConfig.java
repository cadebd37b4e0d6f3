package dev.attune.simulator.writes;

import dev.attune.simulator.writes.SimFile.Release;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The configuration of an instance.
 *
 * @param releases those of the files that it reads
 * @param values what the application gets, which leaves out the rejected values that are held back
 * @param openWrites the ids of the undecided writes among the releases
 */
record SimConfig(List<Release> releases, Map<String, String> values, Set<Long> openWrites) {
    static SimConfig of(List<Release> releases, Set<Long> openWrites) {
        Map<String, String> values = new TreeMap<>();
        releases.forEach(each -> values.putAll(each.values()));
        return new SimConfig(releases, values, openWrites);
    }

    SimConfig with(Release next) {
        return of(
                releases.stream()
                        .map(each -> each.file() == next.file() ? next : each)
                        .toList(),
                openWrites);
    }

    SimConfig withValues(Map<String, String> used) {
        return new SimConfig(releases, used, openWrites);
    }

    boolean hasSameReleases(SimConfig other) {
        return releases.equals(other.releases);
    }

    /** Returns whether no value is held back. */
    boolean isWhole() {
        return releases.stream()
                .allMatch(each -> values.entrySet().containsAll(each.values().entrySet()));
    }

    Map<String, String> listChangedValues(SimConfig before) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.entrySet().removeAll(before.values.entrySet());
        return changed;
    }

    List<Long> listWritesSince(SimConfig before) {
        return openWrites.stream()
                .filter(each -> !before.openWrites.contains(each))
                .toList();
    }
}
