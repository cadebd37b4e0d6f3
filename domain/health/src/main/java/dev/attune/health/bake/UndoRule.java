package dev.attune.health.bake;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkProgress;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * Decides whether harm calls for an undo. Sure harm does. Failures, slowness and hangs below that are more often a coincidence, so they must
 * also fit the instances that have the write.
 *
 * @param onsetStep when the harm had begun at the latest
 * @param isExcused whether it is only the response of a disabled feature
 * @param isConfined whether one instance has it, and the others do not
 * @param isIdle whether the instances report that no work hangs
 * @param wasWell whether the moments before the write are known and show no symptom. A quiet application can fail without an incident
 */
record UndoRule(long onsetStep, boolean isExcused, boolean isConfined, boolean isIdle, boolean wasWell) {
    /** For a finding whose circumstances are unknown. */
    static final UndoRule ONLY_SURE = new UndoRule(Long.MAX_VALUE, false, false, false, false);

    /** Three minutes. The later the harm begins, the likelier is another cause. */
    private static final int ONSET_STEPS_MAX = 18;

    /** @param steps those in which the harm was found */
    static UndoRule of(Sighting found, Reference reference, List<Period> steps) {
        Period now = Period.sumNewest(steps, HarmRule.LASTING_STEPS);
        return new UndoRule(
                found.onsetStep(),
                found.isExcused(),
                HarmSpread.isConfined(found.harm(), now, reference.usual()),
                reference.readProgress(Period.sumNewest(steps, TrafficLog.MINUTE_STEPS)) == WorkProgress.IDLE,
                reference.knowsLatest() && !new HarmRule(reference, steps).showsSymptom(reference.latest()));
    }

    /** @param changes may lack a suspect whose time is over */
    UndoChoice choose(Harm harm, List<Long> suspects, Map<Long, BakedChange> changes, LongPredicate isSelective) {
        if (suspects.size() != 1) return UndoChoice.refuse("several writes came before the harm");
        long write = suspects.get(0);
        BakedChange change = changes.get(write);
        if (change != null && change.excuse().isRepair()) return UndoChoice.refuse("the write may be a repair");
        if (isExcused)
            return UndoChoice.refuse("the write turns a switch off, and a disabled feature responds like this");
        if (harm.sure()) return UndoChoice.of(write);
        if (!harm.isUndoable() || (harm.symptom() == Symptom.SILENT && isIdle))
            return UndoChoice.refuse("this kind of harm is only reported");
        if (isConfined && !isSelective.test(write)) return UndoChoice.refuse("only one instance is affected");
        if (!wasWell) return UndoChoice.refuse("the harm may have begun before the write");
        if (change == null || onsetStep - change.step() > ONSET_STEPS_MAX)
            return UndoChoice.refuse("the harm began over three minutes after the write");
        return UndoChoice.of(write);
    }
}
