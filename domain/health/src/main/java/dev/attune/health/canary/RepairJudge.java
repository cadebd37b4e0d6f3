package dev.attune.health.canary;

import dev.attune.health.bake.IncidentRule;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Proof;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.WorkKind;
import dev.attune.model.rollout.Judgement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Decides the short test of a write in an incident, in which neither the past nor the other instances are well. */
public final class RepairJudge {

    /** The write waits for at most 30 seconds. */
    public static final int STEPS = 3;

    private final TrafficLog log;
    private final Reference past;
    private final Set<String> canaries;
    private final List<Period> all;
    private final List<Period> own = new ArrayList<>();
    private final List<Period> others = new ArrayList<>();
    private final List<String> otherNames;

    private RepairJudge(TrafficLog log, Set<String> canaries, long changedStep) {
        this.log = log;
        this.canaries = canaries;
        past = log.readReference(changedStep);
        all = log.readSince(changedStep + 1);
        otherNames = Period.sum(all).instances().names().stream()
                .filter(each -> !canaries.contains(each))
                .toList();
        own.addAll(log.follow(WorkKind.REQUESTS, canaries, changedStep + 1));
        for (int i = 0; i < all.size(); i++) others.add(all.get(i).minus(own.get(i)));
        for (WorkKind kind : EnumSet.complementOf(EnumSet.of(WorkKind.REQUESTS))) {
            List<Period> followed = log.follow(kind, canaries, changedStep + 1);
            for (int i = 0; i < all.size(); i++) {
                own.set(i, own.get(i).withOther(kind, followed.get(i)));
                others.set(
                        i, others.get(i).withOther(kind, all.get(i).select(kind).minus(followed.get(i))));
            }
        }
    }

    /** Must be called once in each step. The caller releases a write that is still waiting when its time is over. */
    public static Decision decide(TrafficLog log, Set<String> canaries, long changedStep) {
        return new RepairJudge(log, canaries, changedStep).decide();
    }

    private Decision decide() {
        // The past may be the same incident, which would excuse the other instances.
        List<Harm> gains = compare(Observed.beside(otherNames, others, own), past.withUsual(Period.NONE), own);

        Predicate<Harm> counts = each -> gains.stream().noneMatch(gain -> outweighs(gain, each));
        List<Harm> losses = compare(Observed.beside(canaries, own, others), past, others).stream()
                .filter(counts)
                .toList();
        Optional<String> harm = losses.stream()
                .filter(each -> !mayBeLaterMoment(each))
                .findFirst()
                .map(Harm::describeBeside)
                .or(() -> listDecline().stream().filter(counts).findFirst().map(Harm::describe))
                .or(() -> findUnready(canaries)
                        .filter(_ -> findUnready(otherNames).isEmpty())
                        .map(Harm::describe));
        if (harm.isPresent()) return new Decision(Judgement.DOUBT, harm.get());
        if (hasFallenSilent())
            return new Decision(Judgement.DOUBT, "it has stopped reporting, unlike the other instances");
        return losses.isEmpty() && !gains.isEmpty() && hasImproved()
                ? new Decision(Judgement.PASSED, "the canary is clearly better than the other instances")
                : new Decision(
                        Judgement.WAITING, "it is in an incident, and its canary is neither clearly better nor worse");
    }

    /** Nothing is worse than work that never succeeds. */
    private List<Harm> compare(Observed observed, Reference reference, List<Period> beside) {
        // Only strong evidence ends the test before its last step.
        Thresholds limits = all.size() < STEPS - 1 ? Thresholds.SUDDEN.with(Proof.CERTAIN) : Thresholds.SUDDEN;
        return Comparison.compare(observed, reference, limits).stream()
                .map(Found::harm)
                .filter(each ->
                        Period.total(beside, step -> step.select(each.kind()).get(each.subject()))
                                        .done()
                                > 0)
                .toList();
    }

    /** A canary that reports after the others is the first to show that the incident has grown. So it must also be worse than later reports. */
    private boolean mayBeLaterMoment(Harm harm) {
        double phase = canaries.stream().mapToDouble(log::measurePhase).max().orElse(0);
        Predicate<Harm> isSame = each -> each.symptom() == harm.symptom() && each.kind() == harm.kind();
        List<String> later = otherNames.stream()
                .filter(each -> log.measurePhase(each) >= phase)
                .toList();
        List<Period> ofLater = observe(later).steps();
        Observed shifted = Observed.beside(canaries, own.subList(0, all.size() - 1), others.subList(1, all.size()));
        // With rarer reports, the test ends before the next ones.
        return past.stepsPerReport() == 1
                && later.size() < otherNames.size()
                && IncidentRule.find(log).filter(isSame).isPresent()
                && compare(Observed.beside(canaries, own, ofLater), past, ofLater).stream()
                        .noneMatch(isSame)
                && Comparison.compare(shifted, past, Thresholds.GROSS).stream()
                        .map(Found::harm)
                        .noneMatch(isSame);
    }

    /** A longer timeout turns failures into slow successes, and a shorter one turns a hang into failures. */
    private static boolean outweighs(Harm gain, Harm harm) {
        return gain.symptom() != Symptom.SLOWS
                && (harm.symptom() == Symptom.SLOWS
                        || (gain.symptom() != harm.symptom() && gain.subject().equals(harm.subject())));
    }

    /** Returns how canaries that were better than the other instances have got worse, while those have not. */
    private List<Harm> listDecline() {
        // Later reports of the others would only show that the incident had just begun.
        Period earlier = log.readReference(past.step() - past.stepsPerReport()).latest();
        boolean wereBetter = isGross(Observed.of(List.of(earlier.limitTo(otherNames))), recall(canaries));
        return wereBetter && !isGross(observe(otherNames), recall(otherNames))
                ? compare(
                        observe(canaries),
                        recall(canaries),
                        List.of(recall(canaries).usual()))
                : List.of();
    }

    private static boolean isGross(Observed observed, Reference reference) {
        return Comparison.findClearest(observed, reference, Thresholds.GROSS).isPresent();
    }

    private Optional<Harm> findUnready(Collection<String> instances) {
        return Comparison.findClearest(
                observe(instances),
                recall(instances),
                Thresholds.GROSS.only(each -> each.symptom() == Symptom.UNREADY));
    }

    private Observed observe(Collection<String> instances) {
        return Observed.of(all.stream().map(each -> each.limitTo(instances)).toList());
    }

    /** Returns how some instances did in the moments before the write. */
    private Reference recall(Collection<String> instances) {
        return past.withUsual(past.latest().limitTo(instances));
    }

    private boolean hasImproved() {
        return isGross(
                Observed.of(List.of(recall(canaries).usual())),
                past.withUsual(Period.sum(all).limitTo(canaries)));
    }

    /** A late report can leave one step empty. */
    private boolean hasFallenSilent() {
        Period heard = past.latest();
        return all.size() > past.stepsPerReport()
                && heard.limitTo(canaries).isHeard()
                && !Period.sum(own).isHeard()
                && otherNames.size() + canaries.size()
                        >= heard.instances().names().size();
    }
}
