package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import org.jspecify.annotations.Nullable;

/** Watches what an undo or a rollback does for an application. Not thread-safe. */
final class UndoCheck {
    final long step;
    /** Whether it took back a value that only a canary had. */
    final boolean isOfCanary;
    /** Whether the application has recovered since. */
    boolean hasRecovered;

    private @Nullable Trend trend;
    private boolean sawHarm;

    UndoCheck(long step, boolean isOfCanary) {
        this.step = step;
        this.isOfCanary = isOfCanary;
    }

    /** Looks at the application once the undo has had the time to show. */
    void observe(Harm harm, TrafficLog log, Reference reference) {
        int stepsPerReport = reference.stepsPerReport();
        if (trend != null || log.step() <= step + Trend.countSteps(stepsPerReport)) return;
        trend = Trend.across(log, step, reference, null);
        sawHarm = RecoveryRule.lasts(harm, log, log.step() - Math.max(2, stepsPerReport));
    }

    /** Returns whether harm that remains now has outlasted it. */
    boolean isOverdue(long now) {
        return now > step + HarmRule.LASTING_STEPS;
    }

    /**
     * Returns whether it has made no difference.
     *
     * @param harmRemains whether the harm is still there now that it is overdue
     */
    boolean wasInVain(boolean harmRemains) {
        return trend != Trend.BETTER && (sawHarm || harmRemains);
    }
}
