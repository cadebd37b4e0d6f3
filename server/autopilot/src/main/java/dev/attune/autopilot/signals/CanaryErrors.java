package dev.attune.autopilot.signals;

import dev.attune.signals.template.LogSignals;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the error templates that only canaries have ever logged. An error that rolled back a release is known
 * afterwards but still not normal, so it must also roll back the next release that causes it. Not thread-safe.
 */
final class CanaryErrors {
    /** For this long after an instance was last a canary, it may still send lines from that time. */
    private static final long LATE_MILLIS = 60_000;

    private static final int TEMPLATES_MAX = 4_096;
    private static final int INSTANCES_MAX = 1_000;
    private static final long USUAL_MILLIS = 3_600_000;

    /** For each error template, the instances that logged it while they were not canaries, and since when. */
    private final Map<String, Map<String, Long>> others = new HashMap<>();

    /** Includes instances that left, because they may only have lost their connection. */
    private final Map<String, Long> canaryUntil = new HashMap<>();

    private final Set<String> failed = new HashSet<>();

    /** Records an error line. */
    void add(LogSignals.Mined mined, String instance, boolean isCanary, long nowMillis) {
        if (isCanary) canary(instance, nowMillis);
        if (mined.isNew() && others.size() < TEMPLATES_MAX) others.put(mined.template(), new HashMap<>());
        Map<String, Long> had = others.get(mined.template());
        if (had != null && !mayBeLate(instance, nowMillis)) had.putIfAbsent(instance, nowMillis);
    }

    /** Records that an instance is still a canary. */
    private void canary(String instance, long nowMillis) {
        if (canaryUntil.size() >= INSTANCES_MAX) canaryUntil.values().removeIf(each -> each <= nowMillis);
        canaryUntil.merge(instance, nowMillis + LATE_MILLIS, Math::max);
    }

    /** Returns whether a line from the instance may date from when it was a canary. */
    boolean mayBeLate(String instance, long nowMillis) {
        return nowMillis < canaryUntil.getOrDefault(instance, Long.MIN_VALUE);
    }

    /**
     * Starts a comparison. Its canaries may have had the release for a short time already.
     *
     * @param sinceMillis since when they may have had it
     * @param known the ids of the existing templates
     */
    void begin(Set<String> canaries, long sinceMillis, Collection<String> known) {
        others.keySet().retainAll(known);
        for (Map<String, Long> had : others.values())
            had.entrySet().removeIf(each -> each.getValue() >= sinceMillis && canaries.contains(each.getKey()));
    }

    /** Ends a comparison. Lines from its canaries may keep arriving for a while. */
    void end(Set<String> canaries, long nowMillis) {
        for (String each : canaries) canary(each, nowMillis);
    }

    /**
     * Removes the templates that a non-canary logged long ago. No later comparison can attribute those to its canaries.
     */
    void expire(long nowMillis) {
        others.values().removeIf(had -> had.values().stream().anyMatch(since -> since < nowMillis - USUAL_MILLIS));
    }

    /** Records that a template has failed a comparison. */
    void noteFailure(String template) {
        failed.add(template);
    }

    /** Returns those templates, unless another instance has logged them since. */
    Set<String> listFailed() {
        failed.removeIf(each -> !has(each));
        return Set.copyOf(failed);
    }

    int countEntries() {
        return failed.size()
                + canaryUntil.size()
                + others.values().stream().mapToInt(had -> 1 + had.size()).sum();
    }

    /** Returns whether only canaries have ever logged this error template. */
    boolean has(String template) {
        Map<String, Long> had = others.get(template);
        return had != null && had.isEmpty();
    }
}
