package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.ErrorHistory;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether harm calls for an undo. Sure harm does, and harm that has come twice with a value. Other failures, slowness and hangs are more
 * often a coincidence, so they must also fit the instances that have the write.
 *
 * @param isConfined whether one instance has it, and the others do not
 * @param isIdle whether the instances report that no work hangs
 * @param wasWell whether the moments before the write are known and show no symptom. A quiet application can fail without an incident
 * @param mayBeIntended whether {@link WriteExcuse#INTENDED} would cover the harm
 */
record UndoRule(Sighting found, boolean isConfined, boolean isIdle, boolean wasWell, boolean mayBeIntended) {
    /** Three minutes. The later the harm begins, the likelier is another cause. */
    private static final int ONSET_STEPS_MAX = 18;

    /** Returns the rule for harm whose circumstances are unknown. */
    static UndoRule onlyIfSure(Harm harm) {
        return new UndoRule(Sighting.of(harm, BakedChange.NEVER), false, false, false, false);
    }

    /** @param steps those in which the harm was found */
    static UndoRule of(Sighting found, Reference reference, List<Period> steps) {
        Period now = Period.sumNewest(steps, HarmRule.LASTING_STEPS);
        HarmRule rule = new HarmRule(reference, steps);
        return new UndoRule(
                found,
                HarmSpread.isConfined(found.harm(), now, reference.usual()),
                reference.readProgress(Period.sumNewest(steps, TrafficLog.MINUTE_STEPS)) == WorkProgress.IDLE,
                reference.knowsLatest() && !rule.showsSymptom(reference.latest()),
                WriteExcuse.INTENDED.mayCover(found.harm())
                        && rule.beyond(WriteExcuse.INTENDED)
                                .find(new ErrorHistory())
                                .isEmpty());
    }

    /** Returns whether the harm spares some instances. */
    boolean isLimited() {
        return isConfined || !found.harm().instances().isEmpty();
    }

    /** Returns whether the harm has failed a test of a write before. */
    boolean hasComeTwice(long write) {
        return found.write() == write && found.harm().symptom() != Symptom.DIES;
    }

    /**
     * @param change null if its time is over
     * @param isSelective whether the write is meant for only some instances
     */
    UndoChoice choose(long write, @Nullable BakedChange change, boolean isSelective) {
        Harm harm = found.harm();
        if (change != null && change.mayHaveRepaired()) return UndoChoice.refuse("the write may be a repair");
        if (found.isExcused())
            return UndoChoice.refuse("the write turns a switch off, and a disabled feature responds like this");
        if (harm.sure() || hasComeTwice(write)) return UndoChoice.of(write);
        if (!harm.kind().isOwn()) return UndoChoice.refuse("only its calls fail, and the other service may be down");
        if (!harm.isUndoable() || (harm.symptom() == Symptom.SILENT && isIdle))
            return UndoChoice.refuse("this kind of harm is only reported");
        if (isConfined && !isSelective) return UndoChoice.refuse("only one instance is affected");
        if (!wasWell && (change == null || change.trend != Trend.WORSE))
            return UndoChoice.refuse("the harm may have begun before the write");
        if (change == null || found.onsetStep() - change.sinceStep() > ONSET_STEPS_MAX)
            return UndoChoice.refuse("the harm began over three minutes after the write");
        return UndoChoice.of(write);
    }
}
