package dev.attune.health.guards;

import dev.attune.health.bake.HarmRule;
import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Proof;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import dev.attune.model.rollout.Judgement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the default guards see in the work other than HTTP requests. Beside requests, only its harm counts: idle work makes no stage wait.
 *
 * @param results one for each kind of which the canaries had work
 * @param sharedHarm the harm to the whole application; empty for none
 * @param replacesRequests whether the application has only such work, which the canaries must then be seen to do
 */
public record OtherWorkGuard(List<Result> results, Optional<Harm> sharedHarm, boolean replacesRequests) {
    /** That of an application without other work. */
    public static final OtherWorkGuard NONE = new OtherWorkGuard(List.of(), Optional.empty(), false);

    private static final int SUCCESSES_MIN = 8;

    /**
     * The result for one kind.
     *
     * @param symptom empty if the verdict is {@code OK}
     */
    public record Result(GuardVerdict tile, Optional<Symptom> symptom, boolean sawSuccess) {}

    /** Returns whether a result is that of a kind of work, which is open only if there is a sign of harm. */
    public static boolean isOwn(GuardVerdict tile) {
        return Stream.of(WorkKind.values())
                .anyMatch(kind -> kind != WorkKind.REQUESTS && kind.noun().equals(tile.guard()));
    }

    /** Reads the steps since the canaries got the release. Must be called in each step. */
    static OtherWorkGuard read(TrafficLog log, Reference before, Collection<String> canaries, long changedStep) {
        List<Period> steps = log.readSince(changedStep + 1);
        List<Result> results = new ArrayList<>();
        for (WorkKind kind : WorkKind.OTHERS) {
            List<Period> own = log.follow(kind, canaries, changedStep + 1);
            Work work = Period.total(own, Period::total);
            if (work.all() > work.unknown())
                results.add(evaluate(kind, observe(kind, canaries, own, steps), before, work));
        }
        boolean hasRequests = before.usual().total().all()
                        + Period.total(steps, Period::total).all()
                > 0;
        boolean replacesRequests = !hasRequests && (!results.isEmpty() || before.coversAnyKind());
        List<Period> calls = log.follow(WorkKind.OUTGOING, canaries, changedStep + 1);
        Observed callers = observe(WorkKind.OUTGOING, canaries, calls, steps);
        evaluateCalls(callers.withWeight(measureLoad(canaries, steps)), before, Period.total(calls, Period::total))
                .ifPresent(results::add);
        return new OtherWorkGuard(
                results,
                new HarmRule(before, steps).findOnOtherWork().map(Found::harm).filter(each -> !each.mayBeHarmless()),
                replacesRequests);
    }

    /** Returns the own work of a canary, relative to that of another instance. It is at least 1, because some calls need no work. */
    private static double measureLoad(Collection<String> canaries, List<Period> steps) {
        Period all = Period.sum(steps);
        Period own = all.limitTo(canaries);
        double others = (all.sumKinds().all() - own.sumKinds().all()) / (all.exposure() - own.exposure());
        double load = own.sumKinds().all() / own.exposure() / others;
        return load > 1 ? load : 1;
    }

    /** Returns no result without outgoing calls. They never show that a canary works. */
    private static Optional<Result> evaluateCalls(Observed observed, Reference before, Work work) {
        Optional<Harm> harm = Comparison.findClearest(observed, before, Thresholds.CANARY_CALLS);
        Optional<Harm> sign =
                harm.or(() -> Comparison.findClearest(observed, before, Thresholds.CANARY_CALLS.with(Proof.SUSPECTED)));
        Optional<Harm> stop =
                Comparison.findClearest(observed.takeNewest(TrafficLog.MINUTE_STEPS), before, Thresholds.STOPPED_CALLS);
        if (work.all() == 0 && stop.isEmpty()) return Optional.empty();
        String figures = stop.map(Harm::describe).orElse(describe(WorkKind.OUTGOING, work));
        return Optional.of(toResult(WorkKind.OUTGOING, harm, sign, figures, observed, false));
    }

    private static Observed observe(WorkKind kind, Collection<String> canaries, List<Period> own, List<Period> all) {
        List<Period> others = IntStream.range(0, own.size())
                .mapToObj(
                        i -> Period.NONE.withOther(kind, all.get(i).select(kind).minus(own.get(i))))
                .toList();
        return Observed.beside(
                canaries,
                own.stream().map(each -> Period.NONE.withOther(kind, each)).toList(),
                others);
    }

    private static Result evaluate(WorkKind kind, Observed observed, Reference before, Work work) {

        // A poison message must not hide other harm.
        Optional<Harm> harm = Stream.of(Thresholds.SURE, Thresholds.CANARY_WORK)
                .flatMap(each -> Comparison.findClearest(observed, before, each).stream())
                .min(Comparator.comparing(Harm::mayBeRetries));
        // Work that arrives in batches may fail without lasting.
        Optional<Harm> sign = harm.or(
                        () -> Comparison.findClearest(observed, before, Thresholds.CANARY_WORK.shorten(0.5)))
                .or(() ->
                        Comparison.compare(observed.takeNewest(TrafficLog.MINUTE_STEPS), before, Thresholds.GROSS)
                                .stream()
                                .map(Found::harm)
                                .filter(each -> each.symptom() == Symptom.FAILS && each.after() == 1)
                                .findFirst());
        return toResult(kind, harm, sign, describe(kind, work), observed, work.done() >= SUCCESSES_MIN);
    }

    private static String describe(WorkKind kind, Work work) {
        return Math.round(work.done()) + " of " + Math.round(work.all()) + " " + kind.noun() + " succeeded";
    }

    /** @param figures the reason without a sign of harm */
    private static Result toResult(
            WorkKind kind,
            Optional<Harm> harm,
            Optional<Harm> sign,
            String figures,
            Observed observed,
            boolean sawSuccess) {
        int steps = observed.steps().size();
        Verdict verdict = harm.isPresent() ? Verdict.REGRESSION : sign.isPresent() ? Verdict.INCONCLUSIVE : Verdict.OK;
        String reason = sign.map(each -> each.describe()
                        + (harm.isPresent() || each.mayBeRetries() ? "" : ", but this is not certain yet"))
                .orElse(figures);
        return new Result(
                new GuardVerdict(kind.noun(), verdict, Double.NaN, Double.NaN, Double.NaN, Double.NaN, steps, reason),
                sign.map(Harm::symptom),
                sawSuccess);
    }

    /** Returns a review that counts this work as the HTTP guards count requests. */
    StageReview applyTo(StageReview review, List<GuardSpec> guards, boolean isBesideDeployment) {
        StageVerdict stage = review.stage();
        for (Result each : results) {
            GuardVerdict tile = each.tile;
            stage = stage.with(tile, false);
            if (!isBesideDeployment
                    && each.symptom
                            .filter(symptom -> isEnforced(symptom, guards))
                            .isPresent()) stage = raise(stage, tile.verdict(), tile.reason());
        }
        Optional<Harm> shared = sharedHarm.filter(each -> isEnforced(each.symptom(), guards));
        if (shared.isPresent()
                && stage.verdict().compareTo(Verdict.INCONCLUSIVE) <= 0
                && review.concern() == Judgement.WAITING)
            return new StageReview(
                    raise(
                            stage,
                            Verdict.INCONCLUSIVE,
                            "on all instances together, " + shared.get().describe()),
                    Judgement.HELD,
                    review.charts());
        if (replacesRequests
                && isEnforced(Symptom.SILENT, guards)
                && results.stream().noneMatch(Result::sawSuccess))
            stage = stage.atLeast(Verdict.INCONCLUSIVE, "the canaries have completed too little work");
        return review.with(stage);
    }

    /** A sign of harm says more than any other reason to wait. */
    private static StageVerdict raise(StageVerdict stage, Verdict verdict, String reason) {
        return verdict.compareTo(stage.verdict()) >= 0 ? new StageVerdict(verdict, reason, stage.tiles()) : stage;
    }

    /** Returns whether a critical guard checks requests for such a symptom. Any of them needs work to compare. */
    private static boolean isEnforced(Symptom symptom, List<GuardSpec> guards) {
        return guards.stream()
                .anyMatch(each -> each instanceof GuardSpec.Http http
                        && http.guard().critical()
                        && (symptom == Symptom.SILENT || http.aspect() == GuardSpec.Http.Aspect.of(symptom)));
    }
}
