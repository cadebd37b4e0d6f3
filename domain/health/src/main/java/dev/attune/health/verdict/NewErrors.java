package dev.attune.health.verdict;

import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.signals.series.ComparisonSide;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tracks the error templates that are new in a rollout stage, and on which side they occur. Not thread-safe. */
public final class NewErrors {
    /** The maximum number of tracked templates. More would add no information. */
    public static final int WATCHED_MAX = 200;

    private final TreeSet<String> known;
    private final Map<String, Seen> seen = new TreeMap<>();

    /** @param known the ids of all templates at the start of the stage */
    public NewErrors(List<String> known) {
        this.known = new TreeSet<>(known);
    }

    private static final class Seen {
        long canaryLines;
        long baselineLines;
        final TreeSet<String> canaryInstances = new TreeSet<>();
        final TreeSet<Long> canaryMinutes = new TreeSet<>();
    }

    /** Counts an error line. Ignores instances on neither side, which may have got the release in an earlier stage. */
    public void add(String template, String instance, ComparisonSide cohort, long nowMillis) {
        if (cohort == ComparisonSide.OTHER || known.contains(template)) return;
        if (!seen.containsKey(template) && seen.size() >= WATCHED_MAX) return;
        Seen each = seen.computeIfAbsent(template, id -> new Seen());
        if (cohort == ComparisonSide.BASELINE) {
            each.baselineLines++;
            return;
        }
        each.canaryLines++;
        each.canaryInstances.add(instance);
        each.canaryMinutes.add(Math.floorDiv(nowMillis, 60_000L));
    }

    /** Returns the counts so far, by template. */
    public List<NewError> evidence() {
        List<NewError> evidence = new ArrayList<>();
        seen.forEach((template, each) -> evidence.add(new NewError(
                template,
                each.canaryLines,
                each.canaryInstances.size(),
                each.canaryMinutes.size(),
                each.baselineLines)));
        return evidence;
    }
}
