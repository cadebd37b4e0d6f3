package dev.attune.autopilot.signals;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks the known deployments of an application's code: those that a pipeline reported, and instances that appear with
 * a new {@code service.version}. A comparison during a deployment says nothing about a config release. Not thread-safe.
 */
final class Deployments {
    private static final int INSTANCES_MAX = 2_000;
    private static final int KEPT_MAX = 32;
    private static final int ENTRY_BYTES = 150;
    private static final int FORGOTTEN_VERSIONS = 8;

    /** Versions are not reported as deployments for this long after tracking starts, because all of them are new. */
    private static final long WARM_MILLIS = 60_000;

    private final long sinceMillis;
    // By protocol, because one instance may name the same version differently in two protocols.
    private final Map<String, Map<String, String>> versions = new TreeMap<>();
    private final Deque<Deployment> newest = new ArrayDeque<>();
    // The versions of forgotten instances, which are not new when those instances report again.
    private final Set<String> forgotten = new LinkedHashSet<>();
    private int entryLengthMax;

    /** A description of a deployment, and its time. */
    record Deployment(String what, long atMillis) {}

    /** @param sinceMillis when tracking started */
    Deployments(long sinceMillis) {
        this.sinceMillis = sinceMillis;
    }

    /**
     * Records the version that an instance reports.
     *
     * @param door the protocol of the report
     * @param version empty if the instance reports none
     */
    void recordVersion(String door, String instance, String version, long nowMillis) {
        if (instance.isEmpty() || version.isEmpty()) return;
        Map<String, String> known = versions.computeIfAbsent(door, none -> new LinkedHashMap<>(16, 0.75f, true));
        String before = known.get(instance);
        if (version.equals(before)) return;
        boolean isFirst =
                before == null && !known.isEmpty() && !known.containsValue(version) && !forgotten.contains(version);
        known.put(instance, version);
        entryLengthMax = Math.max(entryLengthMax, instance.length() + version.length());
        if (known.size() > INSTANCES_MAX) known.remove(known.keySet().iterator().next());
        if (nowMillis < sinceMillis + WARM_MILLIS) return;
        if (before != null) note(instance + " went from version " + before + " to " + version, nowMillis);
        else if (isFirst) note(instance + " came with version " + version, nowMillis);
    }

    /** Returns the version of each instance that has reported one, through the first protocol that has it. */
    Map<String, String> listVersions() {
        Map<String, String> all = new TreeMap<>();
        versions.values().forEach(known -> known.forEach(all::putIfAbsent));
        return all;
    }

    /** Estimates the memory of the known versions and deployments. */
    long bytes() {
        return (ENTRY_BYTES + 2L * entryLengthMax)
                        * versions.values().stream().mapToLong(Map::size).sum()
                + newest.stream()
                        .mapToLong(each -> ENTRY_BYTES + 2L * each.what.length())
                        .sum();
    }

    /** Forgets the least recently seen instances, then the oldest deployments. One instance per protocol and one deployment stay, for guards. */
    void shrinkTo(long bytesMax) {
        for (Map<String, String> known : versions.values())
            while (known.size() > 1 && bytes() > bytesMax) {
                forgotten.add(Objects.requireNonNull(
                        known.remove(known.keySet().iterator().next())));
                if (forgotten.size() > FORGOTTEN_VERSIONS)
                    forgotten.remove(forgotten.iterator().next());
            }
        while (newest.size() > 1 && bytes() > bytesMax) newest.removeFirst();
    }

    /** Records a deployment that was reported through the API. */
    void recordDeployment(String version, long nowMillis) {
        note("version " + version + " is deployed", nowMillis);
    }

    private void note(String what, long nowMillis) {
        if (newest.size() == KEPT_MAX) newest.removeFirst();
        newest.addLast(new Deployment(what, nowMillis));
    }

    /** Returns the most recent deployments, oldest first. */
    List<Deployment> newest() {
        return List.copyOf(newest);
    }

    /** Returns the description of the first deployment at or after a time. */
    Optional<String> since(long millis) {
        return newest.stream()
                .filter(each -> each.atMillis() >= millis)
                .map(Deployment::what)
                .findFirst();
    }
}
