package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Says what the work other than HTTP requests shows after a write that was not found harmful. Idle and unknown work shows nothing. */
record OtherWorkSummary(Reference reference, Period after) {
    private static final int SUCCESSES_MIN = 10;
    private static final int FAILURES_MIN = 5;

    /** Returns the figures of each kind that was seen to succeed, each with a remark on its errors. */
    List<String> listEvidence(Function<WorkKind, String> remark) {
        return WorkKind.OTHERS.stream()
                .filter(kind -> after.select(kind).total().done() >= SUCCESSES_MIN
                        && !after.select(kind).incomplete())
                .map(kind -> describe(kind) + remark.apply(kind))
                .toList();
    }

    private String describe(WorkKind kind) {
        Work now = after.select(kind).total();
        Work before = reference.usual().select(kind).total();
        return Math.round(now.all()) + " " + kind.noun() + ", " + formatFailures(now) + " failed"
                + (before.all() == 0 ? "" : " (before: " + formatFailures(before) + ")");
    }

    private static String formatFailures(Work work) {
        return Harm.formatShare(Symptom.FAILS.measureShare(work));
    }

    /** Returns the failures of an operation that rule out good news, although they did not last or lack a reference. */
    Optional<String> findDoubt() {
        for (WorkKind kind : WorkKind.OTHERS)
            for (String operation : after.select(kind).operations().names()) {
                Work now = after.select(kind).get(operation);
                Work before = reference.usual().select(kind).get(operation);
                boolean failedBefore = before.errors() > before.done();
                if (now.errors() >= FAILURES_MIN
                        && (now.done() == 0 || (now.errors() > now.done() && !failedBefore && !kind.isRetried())))
                    return Optional.of(Math.round(now.errors()) + " of " + Math.round(now.all()) + " "
                            + kind.describe(operation.equals(Period.UNMATCHED) ? Period.ALL : operation)
                            + " failed, which began before the write or did not last");
            }
        return WorkKind.OTHERS.stream().anyMatch(this::failsWithoutReference)
                ? Optional.of(BakeVerdict.TOO_LITTLE_HISTORY)
                : Optional.empty();
    }

    private boolean failsWithoutReference(WorkKind kind) {
        Work now = after.select(kind).total();
        return !reference.select(kind).covers(Period.ALL)
                && now.errors() >= FAILURES_MIN
                && Symptom.FAILS.measureShare(now) >= HarmRule.INCIDENT_RISE;
    }
}
