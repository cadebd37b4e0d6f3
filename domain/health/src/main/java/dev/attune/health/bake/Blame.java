package dev.attune.health.bake;

import dev.attune.health.bake.Bake.Finding;
import dev.attune.health.bake.BakedChange.Kind;
import dev.attune.health.compare.Harm;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Who is blamed for some harm, and who will be if their undo does not end it. Not thread-safe. */
final class Blame {
    private final List<Long> next = new ArrayList<>();
    // The suspects that have been undone, and those among them that were cleared.
    private final SortedSet<Long> undone = new TreeSet<>();
    private final SortedSet<Long> cleared = new TreeSet<>();
    private Finding finding;
    private UndoRule rule;

    Blame(Finding finding, UndoRule rule) {
        this.finding = finding;
        this.rule = rule;
    }

    /** Blames the first of some ranked changes. The present suspects stay, unless the harm has begun or grown with that one. */
    void accuse(List<BakedChange> ranked, UndoRule circumstances) {
        rule = circumstances;

        List<Long> former =
                finding.harm().mayBeHarmless() || !finding.harm().kind().isOwn() ? List.of() : listAccused();
        if (ranked.isEmpty()
                || (!former.isEmpty()
                        && !ranked.getFirst().isPrompt(rule.found().onsetStep()))) return;
        List<Long> steps = ranked.stream()
                .filter(each -> each.kind == Kind.TUNING_STEP)
                .map(each -> each.number)
                .sorted()
                .toList();
        List<Long> first = steps.isEmpty() ? List.of(ranked.getFirst().number) : steps;
        next.clear();
        // An undo in vain speaks for an outage, which must not cost one tested write after the other.
        boolean hasWrite = false;
        for (BakedChange each : ranked) {
            boolean isLikely = each.facts.test() != WriteFacts.Test.PASSED
                    || each.trend == Trend.WORSE
                    || each.isPrompt(rule.found().onsetStep());
            if (isLikely || !hasWrite) next.add(each.number);
            hasWrite |= each.kind == Kind.RELEASED;
        }
        former.stream().filter(each -> !next.contains(each)).forEach(next::add);
        next.removeAll(first);
        blame(first, finding.harm());
    }

    /** Blames the next suspect, and returns whether there is one. */
    boolean moveOn(Harm harm) {
        if (next.isEmpty()) return false;
        blame(List.of(next.removeFirst()), harm);
        return true;
    }

    private void blame(List<Long> suspects, Harm harm) {
        finding = new Finding(harm, suspects, finding.step(), false);
    }

    void update(Harm harm, boolean outlastsUndo) {
        finding = new Finding(harm, finding.suspects(), finding.step(), outlastsUndo);
    }

    /** Notes that a change is no longer in effect. */
    void withdraw(long number) {
        if (finding.suspects().contains(number)) undone.add(number);
        next.remove(Long.valueOf(number));
    }

    /** Returns whether the first of some ranked changes is a further reason for the harm. Any other write just came after its start. */
    boolean hasNewSuspect(List<BakedChange> ranked) {
        return !ranked.isEmpty() && ranked.getFirst().explainsLastingHarm() && !concerns(ranked.getFirst().number);
    }

    /** Returns the suspects that are in effect. */
    List<Long> listAccused() {
        return finding.suspects().stream()
                .filter(each -> !undone.contains(each))
                .toList();
    }

    /** Clears the suspects that have been undone, and returns those that were not cleared yet. The harm that has failed a test clears none. */
    List<Long> clearUndone() {
        List<Long> innocent = finding.suspects().stream()
                .filter(each -> undone.contains(each) && !cleared.contains(each) && !rule.hasComeTwice(each))
                .toList();
        cleared.addAll(innocent);
        return innocent;
    }

    boolean concerns(long number) {
        return finding.suspects().contains(number) || next.contains(number);
    }

    Finding finding() {
        return finding;
    }

    UndoRule rule() {
        return rule;
    }
}
