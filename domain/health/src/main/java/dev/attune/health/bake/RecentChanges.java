package dev.attune.health.bake;

import dev.attune.health.bake.BakedChange.Kind;
import dev.attune.health.work.Symptom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writes and tuning steps of a {@link Bake}, with their verdicts and their rank as suspects. Not thread-safe. */
final class RecentChanges {
    private static final int SIZE_MAX = 50;

    private final Map<Long, BakedChange> changes = new LinkedHashMap<>();
    private final Map<Long, BakeVerdict> verdicts = new LinkedHashMap<>();

    /** Returns a live view, in the order in which they began. */
    Collection<BakedChange> values() {
        return changes.values();
    }

    @Nullable BakedChange get(long number) {
        return changes.get(number);
    }

    boolean contains(long number) {
        return changes.containsKey(number);
    }

    boolean has(Predicate<BakedChange> condition) {
        return values().stream().anyMatch(condition);
    }

    List<Long> list(Predicate<BakedChange> condition) {
        return values().stream().filter(condition).map(each -> each.number).toList();
    }

    boolean hasIntendedWrite() {
        return has(each -> each.facts.excuse().isIntended());
    }

    boolean hasWriteSince(long step) {
        return has(each -> each.isWrite() && each.sinceStep() >= step);
    }

    /** A tuning step counts only beside a write in progress, which would otherwise be rolled back for the step's harm. */
    boolean isBaking(long now) {
        boolean hasOpenWrite = has(BakedChange::isOpen);
        return has(
                each -> !each.isOpen() && !each.hasEnded(now - 1) && (hasOpenWrite || each.kind != Kind.TUNING_STEP));
    }

    /** Returns a change, which it adds if that is new. */
    BakedChange add(long number) {
        if (changes.size() == SIZE_MAX && !contains(number))
            values().stream()
                    .min(Comparator.comparing(each -> each.kind != Kind.TUNING_STEP))
                    .ifPresent(oldest -> drop(oldest.number, "too many writes followed it"));
        return changes.computeIfAbsent(number, BakedChange::new);
    }

    /** @param reason why it is not judged, if it awaits its verdict */
    void drop(long number, String reason) {
        BakedChange change = changes.remove(number);
        if (change != null && change.verdictStep != BakedChange.NEVER) decide(number, BakeVerdict.notJudged(reason));
    }

    void awaitVerdict(BakedChange change, long step) {
        change.verdictStep = step;
        verdicts.put(change.number, new BakeVerdict(BakeVerdict.Result.BAKING, ""));
    }

    void decide(long number, BakeVerdict verdict) {
        BakedChange change = changes.get(number);
        if (change != null) change.verdictStep = BakedChange.NEVER;
        verdicts.put(number, verdict);
    }

    void markWorse(List<Long> numbers, String detail) {
        numbers.forEach(each -> decide(each, new BakeVerdict(BakeVerdict.Result.WORSE, detail)));
    }

    Map<Long, BakeVerdict> takeVerdicts() {
        Map<Long, BakeVerdict> changed = new LinkedHashMap<>(verdicts);
        verdicts.clear();
        return changed;
    }

    /**
     * Returns the suspects for some harm, the likeliest first. That is the newest write that fits the start of the harm, but a tuning step is cheaper to take back. If the harm
     * began with a released write, the writes that had run well until then are left out.
     */
    List<BakedChange> rank(Sighting found) {
        long onset = found.onsetStep();
        Symptom symptom = found.harm().symptom();
        List<BakedChange> fitting = values().stream()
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
    List<WriteExcuse> listExcuses(Sighting found) {
        return Stream.concat(
                        rank(found).stream(),
                        values().stream().filter(each -> each.isHidden && each.fits(found.onsetStep())))
                .map(each -> each.facts.excuse())
                .toList();
    }
}
