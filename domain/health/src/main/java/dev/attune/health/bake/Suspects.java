package dev.attune.health.bake;

import dev.attune.health.bake.BakedChange.Kind;
import dev.attune.health.work.Symptom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Ranks the changes that may have caused some harm. */
final class Suspects {
    private Suspects() {}

    /**
     * Returns the likeliest first. That is the newest write that fits the start of the harm, but a tuning step is cheaper to take back. If the harm
     * began with a released write, the writes that had run well until then are left out.
     */
    static List<BakedChange> rank(Collection<BakedChange> changes, Sighting found) {
        long onset = found.onsetStep();
        Symptom symptom = found.harm().symptom();
        List<BakedChange> fitting = changes.stream()
                .filter(each -> each.kind != Kind.UNDO && each.fits(onset))
                .sorted(Comparator.comparingLong(BakedChange::sinceStep))
                .toList()
                .reversed();
        if (symptom == Symptom.DIES)
            return fitting.stream().filter(each -> each.number == found.write()).toList();
        // A policy may take a step every minute, so an earlier one says little.
        List<BakedChange> ranked = new ArrayList<>(fitting.stream()
                .filter(each -> each.kind == Kind.TUNING_STEP && each.isPrompt(onset))
                .toList());
        List<BakedChange> writes = fitting.stream()
                .filter(each -> each.isWrite() && !each.isHidden)
                .toList();
        boolean hasPrompt = writes.stream().anyMatch(each -> each.kind != Kind.ON_CANARY && each.isPrompt(onset));
        // A canary explains the harm of other instances only if nothing else began with it. The log does not say whose
        // an error is.
        if (!hasPrompt && ranked.isEmpty())
            writes.stream()
                    .filter(each ->
                            each.kind == Kind.ON_CANARY && (each.isPrompt(onset) || symptom == Symptom.NEW_ERROR))
                    .forEach(ranked::add);
        writes.stream()
                .filter(each -> each.kind != Kind.ON_CANARY
                        && (!hasPrompt || each.isPrompt(onset) || each.trend == Trend.WORSE))
                .sorted(Comparator.comparing((BakedChange each) -> !each.isPrompt(onset) || each.trend != Trend.WORSE)
                        .thenComparing(each -> each.number != found.write()))
                .forEach(ranked::add);
        return ranked;
    }

    /** Returns the excuses of the suspects, and of the writes that an incident hides. */
    static List<WriteExcuse> listExcuses(Collection<BakedChange> changes, Sighting found) {
        return Stream.concat(
                        rank(changes, found).stream(),
                        changes.stream().filter(each -> each.isHidden && each.fits(found.onsetStep())))
                .map(each -> each.facts.excuse())
                .toList();
    }
}
