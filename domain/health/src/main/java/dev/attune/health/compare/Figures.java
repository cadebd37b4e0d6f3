package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.health.work.WorkOutcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** One kind of work in some consecutive steps, and what it is compared with. Adding up all operations is expensive, and waits for a need. Not thread-safe. */
public final class Figures {
    private static final int SUCCESSES_KNOWN_MIN = 10;

    final WorkKind kind;
    final Observed observed;
    final Reference reference;
    final Thresholds thresholds;
    private final Reference known;
    private final boolean hasOthers;
    private final int from;
    private final int to;
    // Shared by all figures of one comparison.
    private final Map<Integer, Figures> ranges;
    private @Nullable Period ownSum;
    private @Nullable Period otherSum;

    /** Creates the figures of all steps. */
    Figures(WorkKind kind, Observed observed, Reference reference, Thresholds thresholds) {
        Reference own =
                observed.hasOwnPast() ? reference.limitTo(each -> each.limitTo(observed.instances())) : reference;
        // An instance that was idle or has just started may stay idle, but its work is compared with that of the
        // others.
        boolean isNew = observed.hasOwnPast() && own.usual().sumKinds().done() < SUCCESSES_KNOWN_MIN;
        this.kind = kind;
        this.observed = observed.select(kind);
        this.reference = own.select(kind);
        this.thresholds = thresholds;
        known = isNew ? reference.limitTo(each -> each.withoutOperations().select(kind)) : this.reference;
        hasOthers = this.observed.others().stream().anyMatch(each -> each.exposure() > 0);
        from = 0;
        to = observed.steps().size();
        ranges = new TreeMap<>();
    }

    private Figures(Figures all, int from, int to) {
        kind = all.kind;
        observed = all.observed;
        reference = all.reference;
        thresholds = all.thresholds;
        known = all.known;
        hasOthers = all.hasOthers;
        ranges = all.ranges;
        this.from = from;
        this.to = to;
    }

    /** Returns the figures of some of all observed steps, counted back from the newest. */
    Figures select(int length, int stepsAgo) {
        int size = observed.steps().size();
        int end = size - stepsAgo;
        return ranges.computeIfAbsent(
                length * (size + 1) + stepsAgo, _ -> new Figures(this, Math.max(0, end - length), end));
    }

    List<Period> listSteps() {
        return observed.steps().subList(from, to);
    }

    /** Returns the time that it covers. An observed period can be a sum of steps. */
    int countSteps() {
        int steps = 0;
        for (Period each : listSteps()) steps += each.steps();
        return steps;
    }

    Proof proof() {
        return thresholds.proof();
    }

    /** Returns whether it is other work than requests over minutes. Instances share that unevenly, so its reference is the past. */
    boolean isLastingOtherWork() {
        return kind != WorkKind.REQUESTS && kind.isOwn() && proof() == Proof.LASTING;
    }

    /** Returns whether the reference is the other instances. */
    boolean isBeside() {
        return hasOthers && !isLastingOtherWork();
    }

    Work get(String operation) {
        return Period.total(listSteps(), each -> each.get(operation));
    }

    Period sum() {
        if (ownSum == null) ownSum = to - from == 1 ? observed.steps().get(from) : Period.sum(listSteps());
        return ownSum;
    }

    Period sumOthers() {
        if (otherSum == null)
            otherSum = hasOthers ? Period.sum(observed.others().subList(from, to)) : Period.NONE;
        return otherSum;
    }

    /** Returns what the work is compared with. */
    Period usual() {
        return isBeside() ? sumOthers() : known.usual();
    }

    Work readUsual(String operation) {
        Work work = (isLastingOtherWork() && !known.covers(operation) ? sumOthers() : usual()).get(operation);
        // A wrong address is a new callee, which is compared with those that it may have replaced, or else with
        // success.
        boolean isNewCallee =
                !kind.isOwn() && work.all() == 0 && known.usual().get(operation).all() == 0;
        if (!isNewCallee) return work;
        return usual().total().all() > 0
                ? usual().total()
                : Work.of(WorkOutcome.DONE, get(operation).all(), 0);
    }

    /** Returns the second reference. What it shows already is no harm: the write may be an attempt to end an incident. */
    Period earlier() {
        return isBeside() ? known.usual() : known.latest();
    }

    boolean knowsOperations() {
        return listSteps().stream().allMatch(Period::knowsOperations) && usual().knowsOperations();
    }

    /** Returns whether the proof needs no earlier successes, or has them. */
    boolean isComparable(String operation) {
        return proof() != Proof.LASTING
                || known.covers(kind.isOwn() ? operation : Period.ALL)
                || sumOthers().get(operation).done() >= SUCCESSES_KNOWN_MIN;
    }

    /** Returns the work to expect for each piece of an earlier period, at the same load. Fewer instances share that of a whole application. */
    double scaleTime(Period then) {
        return observed.instances().isEmpty() ? (double) countSteps() / then.steps() : sumExposure() / then.exposure();
    }

    private double sumExposure() {
        double exposure = 0;
        for (Period each : listSteps()) exposure += each.exposure();
        return exposure;
    }

    /** Fewer requests show that the load fell, but only more successes show that it rose. */
    private double scaleLoad(Period then) {
        if (!proof().isStatistical()) return scaleTime(then);
        Work now = sum().total();
        return Math.min(
                now.all() / then.total().all(),
                Math.max(now.done() / Math.max(1, then.total().done()), scaleTime(then)));
    }

    /** Returns the work to expect for each piece of the {@link #usual} period. */
    double scale() {
        if (!isBeside()) return scaleLoad(usual());
        double equal = sumExposure() / usual().exposure();
        // Others that were nearly idle before would make any expectation possible.
        double most = Math.max(
                equal, earlier().successRate() * sumExposure() / usual().total().done());
        return observed.weight() * equal > most ? most : observed.weight() * equal;
    }

    double countSuccesses(String operation) {
        return countSuccesses(operation, get(operation));
    }

    private double countSuccesses(String operation, Work work) {
        return operation.equals(Period.ALL) ? work.done() : work.countSuccesses(usual().get(operation));
    }

    double expectSuccesses(String operation) {
        if (!isLastingOtherWork() || observed.instances().isEmpty())
            return expect(operation, work -> countSuccesses(operation, work));
        int size = observed.instances().size();
        if (!known.covers(operation))
            return readUsual(operation).done()
                    * size
                    / (size + sumOthers().instances().names().size());
        Period before = known.usual();
        double share = before.limitTo(observed.instances()).total().done()
                / before.total().done();
        return readUsual(operation).done()
                * countSteps()
                / before.steps()
                * (share > 0 ? share : Math.min(1, size * before.steps() / before.exposure()));
    }

    /** A client may call only some instances, or have left, so a group needs no more work than it plausibly had before. */
    double expect(String operation, ToDoubleFunction<Work> count) {
        double expected = scale() * count.applyAsDouble(usual().get(operation));
        if (isLastingOtherWork() || !(earlier().knowsOperations() || operation.equals(Period.ALL))) return expected;
        double before = count.applyAsDouble(earlier().get(operation));
        double most = (before + 2 * StrictMath.sqrt(before) + 2)
                * (isBeside()
                        ? scale() * usual().total().done() / earlier().total().done()
                        : scaleLoad(earlier()));
        return most < expected ? most : expected;
    }

    /**
     * Returns the responses with a symptom that no route has. Some libraries report the plain path, so a route that never succeeds counts too. That
     * needs a statistical proof, because a crawler also moves on to new paths.
     */
    double countUnmatched(Symptom symptom, Period period) {
        if (!knowsOperations()) return thresholds.count(symptom, period.total());
        double count = 0;
        for (String each : period.operations().names())
            if (each.equals(Period.UNMATCHED)
                    || (proof().isStatistical() && usual().get(each).served() == 0))
                count += thresholds.count(symptom, period.get(each));
        return count;
    }

    double countUnmatchedExcess(Symptom symptom) {
        return countUnmatched(symptom, sum()) - scale() * countUnmatched(symptom, usual());
    }

    Harm toHarm(Symptom symptom, String operation, double before, double after, double count) {
        return new Harm(symptom, operation, List.of(), before, after, Math.round(count), thresholds.isSure(), kind);
    }
}
