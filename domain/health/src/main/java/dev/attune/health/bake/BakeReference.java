package dev.attune.health.bake;

import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkKind;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The past with which the writes of a {@link Bake} are compared. It is from before the first of them, as long as that is fit. Not thread-safe. */
public final class BakeReference {
    final ExcusedEffects effects = new ExcusedEffects();
    Reference reference;

    private final @Nullable ReferenceSummary stored;
    // The reference already shows the effect of earlier writes.
    private long comparableFromStep = Long.MIN_VALUE;

    BakeReference(TrafficLog log, long step, @Nullable ReferenceSummary stored) {
        this.stored = stored;
        reference = read(log, step, stored);
    }

    private static Reference read(TrafficLog log, long step, @Nullable ReferenceSummary stored) {
        Reference own = log.readReference(step);
        return own.isTooShort() && stored != null && stored.isCurrent(step) ? stored.complete(own) : own;
    }

    void replace(TrafficLog log, long step) {
        reference = read(log, step, stored);
        effects.forget();
    }

    /**
     * A long rollout, or one write after another, must not keep a reference for ever, or one without history. Other work may have begun later than
     * the requests. And a poison message that has arrived since the last write's time ended is already being retried.
     */
    void refresh(TrafficLog log, long step, boolean isWatching) {
        if (step <= reference.step()) return;
        if (reference.isTooShort()) comparableFromStep = step;
        if (reference.isTooShort() || !reference.knowsLatest() || step - reference.step() > TrafficLog.HOUR_STEPS) {
            replace(log, step);
            return;
        }

        Reference fresh = log.readReference(step);
        for (WorkKind kind : WorkKind.OTHERS) {
            boolean isOutdated = !reference.select(kind).covers(Period.ALL) || (kind.isRetried() && !isWatching);
            if (isOutdated && fresh.select(kind).covers(Period.ALL)) reference = reference.withKindOf(fresh, kind);
        }
    }

    /** Returns whether a write in a step has enough history. */
    boolean isFitFor(long writeStep) {
        return !reference.isTooShort() && writeStep >= comparableFromStep;
    }

    /** Returns it for the next leader. */
    public ReferenceSummary summarize() {
        return ReferenceSummary.of(reference);
    }

    /** Returns the step at which it ends. */
    public long step() {
        return reference.step();
    }

    /** Returns whether the application had enough work to compare the writes with. */
    public boolean hasWork() {
        return reference.coversAnyKind();
    }

    /** Returns whether other instances than those before a write in this step serve most requests, as after a deployment. */
    public boolean areInstancesReplaced(TrafficLog log, long writeStep) {
        WorkKind kind = reference.usual().listKinds().stream().findFirst().orElse(WorkKind.REQUESTS);
        Period newest =
                Period.sum(log.readSince(log.step() - TrafficLog.MINUTE_STEPS)).select(kind);
        // A stored reference has only the busiest instances.
        Period usual = reference.usual().select(kind);
        SortedSet<String> known = new TreeSet<>(usual.instances().names());
        double usualShare = usual.total().all() == 0
                ? 1
                : usual.limitTo(known).total().all() / usual.total().all();
        // The reference is from before the first of the recent writes. An instance need not report in every step.
        int stepsPerReport = reference.stepsPerReport();
        List<Period> sinceBefore = log.readSince(writeStep - TrafficLog.MINUTE_STEPS - stepsPerReport + 1);
        sinceBefore.stream()
                .limit(Math.clamp(sinceBefore.size() - (log.step() - writeStep), 0, stepsPerReport))
                .forEach(each -> known.addAll(each.instances().names()));
        return 2 * newest.limitTo(known).total().all()
                        <= usualShare * newest.total().all()
                && newest.total().all() > 0;
    }
}
