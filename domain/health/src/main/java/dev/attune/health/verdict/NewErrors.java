package dev.attune.health.verdict;

import dev.attune.health.verdict.StageEvidence.NewError;
import dev.attune.signals.series.ComparisonSide;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tracks the error templates that are new in one application during a rollout stage, and decides which of them fail it. Not thread-safe. */
public final class NewErrors {
    /** The maximum number of tracked templates. More would add no information. */
    public static final int WATCHED_MAX = 200;

    private static final int LINES_MIN = 3;
    // An error that has failed a stage needs only to come back.
    private static final int REPEATED_LINES_MIN = 2;
    // A shorter burst on one instance may be a reconnect, or one bad request.
    private static final int LASTING_STEPS = 3;

    private final TreeSet<String> known;
    private final TreeSet<String> failed;
    private final int canaries;
    private final Map<String, Seen> seen = new TreeMap<>();

    /**
     * @param known the ids of the templates that are not new
     * @param failed those that have failed an earlier stage, and that only canaries have logged
     */
    public NewErrors(Collection<String> known, Collection<String> failed, int canaries) {
        this.known = new TreeSet<>(known);
        this.known.removeAll(failed);
        this.failed = new TreeSet<>(failed);
        this.canaries = canaries;
    }

    private static final class Seen {
        final TreeSet<String> canaries = new TreeSet<>();
        long canaryLines;
        long firstStep = Long.MAX_VALUE;
        long lastStep;
        boolean isOnBaseline;
    }

    /** Counts an error line. Ignores instances on neither side, which may have got the release in an earlier stage. */
    public void add(String template, String instance, ComparisonSide cohort, long step) {
        if (cohort == ComparisonSide.OTHER || known.contains(template)) return;
        if (!seen.containsKey(template) && seen.size() >= WATCHED_MAX) return;
        Seen each = seen.computeIfAbsent(template, _ -> new Seen());
        if (cohort == ComparisonSide.BASELINE) {
            each.isOnBaseline = true;
            return;
        }
        each.canaryLines++;
        each.canaries.add(instance);
        each.firstStep = Math.min(each.firstStep, step);
        each.lastStep = step;
    }

    /** Returns the new errors so far. */
    public List<NewError> evidence() {
        return seen.entrySet().stream()
                .map(each ->
                        new NewError(each.getKey(), each.getValue().canaryLines, fails(each.getKey(), each.getValue())))
                .toList();
    }

    private boolean fails(String template, Seen error) {
        if (error.isOnBaseline) return false;
        boolean isRepeated = failed.contains(template);
        if (error.canaryLines < (isRepeated ? REPEATED_LINES_MIN : LINES_MIN)) return false;
        return canaries > 1
                ? error.canaries.size() > 1
                : isRepeated || error.lastStep - error.firstStep >= LASTING_STEPS;
    }
}
