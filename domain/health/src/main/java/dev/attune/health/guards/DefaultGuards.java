package dev.attune.health.guards;

import dev.attune.health.compare.Comparison;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.compare.Observed;
import dev.attune.health.compare.Proof;
import dev.attune.health.compare.Thresholds;
import dev.attune.health.verdict.Guard;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.Symptom;
import dev.attune.model.rollout.Judgement;
import dev.attune.signals.series.SentMetrics;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers the two questions of a stage about HTTP requests: are the canaries worse than the baseline, and is the fleet far worse than before the
 * rollout? Sequential tests judge the totals of errors and latency, and the {@link Comparison} all the rest. A view of the store. Not thread-safe.
 */
final class DefaultGuards {
    private static final String IDLE = "the canaries are idle: nothing hangs, but their callers have left";
    private static final String UNCERTAIN = ", but this is not certain yet";
    /** Independent of the metric step, because a healthy process can pause for seconds. */
    private static final long STALL_MILLIS = 20_000;

    private static final Thresholds STALL = Thresholds.ofThroughput(0.1);
    private static final int DROP_STALL_TIMES = 3;
    /** A longer window would hold a stage long after a recovery. */
    private static final int FLEET_STEPS_MAX = 36;
    /** Without a history, a healthy canary is assumed to be up to this much slower than the baseline. */
    private static final double UNKNOWN_SLOWNESS = 1.25;

    private final StageGroups groups;
    private final TrafficReader reader;
    private final HttpMetrics metrics;
    private final boolean isIdle;
    private final List<Period> canariesBefore;
    private final List<Period> baselineBefore;
    private final Observed canaries;
    private final Reference past;
    private final double usualLoad;
    private final int stallSteps;
    private final Optional<OutageRepair> repair;

    private record Objection(Found found, Verdict verdict, Judgement concern, String reason) {}

    /** @param isIdle whether requests that the canaries lack have just not arrived */
    DefaultGuards(StageGroups groups, HttpMetrics found, SentMetrics sent, boolean isIdle) {
        this.groups = groups;
        this.isIdle = isIdle;
        reader = new TrafficReader(groups.query(), found, sent);
        metrics = reader.hasRoutes() && knowsRoutes() ? found.withRoutes() : found;
        canariesBefore = reader.read(groups.canaries(), groups.endsOfHistory());
        baselineBefore = reader.read(groups.baseline(), groups.endsOfHistory());
        usualLoad = TrafficHistory.estimateRatio(
                canariesBefore, baselineBefore, (own, other) -> own.successRate() / other.successRate());
        canaries = Observed.beside(
                        groups.canaries(),
                        reader.read(groups.canaries(), groups.endsAfter()),
                        reader.read(groups.baseline(), groups.endsAfter()))
                .withWeight(Double.isNaN(usualLoad) ? 1 : usualLoad);
        int stepsPerReport = reader.countStepsPerReport(groups.canaries());
        past = TrafficHistory.of(canariesBefore, stepsPerReport).toReference(stepsPerReport);
        stallSteps =
                Math.max(groups.query().steps().count(STALL_MILLIS), reader.countStepsOfTwoReports(groups.canaries()));
        repair = findRepair();
    }

    /** Returns the verdict of the guard of latency or throughput on a change that all instances have, outside of a rollout. */
    static GuardVerdict evaluateAlone(StageGroups groups, GuardSpec.Http guard, SentMetrics sent) {
        HttpMetrics metrics = HttpMetrics.find(sent).orElseThrow();
        LatencyComparison latency = new LatencyComparison(groups, metrics, guard.guard());
        if (guard.aspect() == GuardSpec.Http.Aspect.LATENCY)
            return latency.checkLimit().orElseGet(latency::evaluate);
        return new DefaultGuards(groups, metrics, sent, false)
                .review(
                        StageReview.of(new StageVerdict(Verdict.OK, "", List.of())),
                        guard,
                        List.of(),
                        TrafficHistory.UNKNOWN,
                        true)
                .stage()
                .tiles()
                .getFirst();
    }

    boolean knowsRoutes() {
        return reader.knowsRoutes(groups);
    }

    private Optional<OutageRepair> findRepair() {
        // Silence is a sign of an outage only if reports were due, and that may have begun only shortly before the
        // release.
        int recent = Math.max(StageGroups.STEPS_LATEST, 2 * past.stepsPerReport());
        Period before = Period.sum(reader.read(groups.canaries(), groups.endsJustBefore(recent)));
        boolean hasBaseline = !groups.baseline().isEmpty();
        if (canaries.steps().size() < recent || !(hasBaseline || before.exposure() > 0)) return Optional.empty();
        return OutageRepair.find(
                Period.sum(canaries.steps()),
                Period.sumNewest(canaries.steps(), recent),
                before,
                hasBaseline ? Period.sum(canaries.others()) : before);
    }

    /** Returns the counting guard that tests the total of errors; empty for another guard, or if it has no valid reference. */
    Optional<GuardSpec> resolve(GuardSpec.Http guard) {
        return Optional.of(metrics.resolve(guard)).filter(each -> !each.equals(guard) && !isExcused(guard));
    }

    /** Returns whether a guard counts requests that are known not to hang. */
    boolean isIdleFor(GuardSpec guard) {
        return isIdle
                && guard instanceof GuardSpec.Events events
                && metrics.all().equals(events.exposure());
    }

    private boolean isExcused(GuardSpec.Http guard) {
        return repair.filter(each -> each.excuses(guard)).isPresent();
    }

    /**
     * Adds a guard to a review, which has the result of its {@linkplain #resolve counting guard} if there is one.
     *
     * @param others the instances that got the release in an earlier stage
     * @param isEnforced whether the guard's verdict counts for the stage. Its limit always does
     */
    StageReview review(
            StageReview given,
            GuardSpec.Http guard,
            List<String> others,
            TrafficHistory beforeRollout,
            boolean isEnforced) {
        String name = guard.guard().name();
        StageReview review = given;
        if (resolve(guard).isEmpty()) {
            GuardVerdict total = evaluateTotal(guard);
            review = review.with(review.stage()
                    .with(total, isEnforced || (guard.limitsLatency() && total.verdict() == Verdict.FAST_FAIL)));
        }
        if (review.stage().tiles().stream()
                .anyMatch(each -> each.guard().equals(name) && each.verdict().rollsBack())) return review;
        Predicate<Thresholds.Line> lines = each -> guard.aspect() == GuardSpec.Http.Aspect.of(each.symptom());
        Objection objection = Stream.concat(
                        findOnCanaries(guard, lines).stream(),
                        findOnFleet(guard, lines, others, beforeRollout).stream())
                .map(this::allowForRefusedReports)
                .max(Comparator.comparing(Objection::verdict).thenComparing(Objection::concern))
                .orElse(null);
        if (objection == null) return review;
        Harm harm = objection.found.harm();
        GuardVerdict tile = GuardVerdict.of(
                guard.guard(),
                objection.verdict,
                measureChange(harm),
                objection.found.stepsSinceOnset() + 1,
                objection.reason);
        return review.overrule(
                tile,
                objection.concern,
                RouteCharts.draw(harm, groups, canariesBefore, baselineBefore, canaries, past.stepsPerReport()),
                isEnforced);
    }

    private static double measureChange(Harm harm) {
        return switch (harm.symptom()) {
            case FAILS -> Double.NaN;
            case SLOWS, SILENT -> harm.after() / harm.before() - 1;
            default -> (1 - harm.after()) / (1 - harm.before()) - 1;
        };
    }

    private GuardVerdict evaluateTotal(GuardSpec.Http spec) {
        Guard guard = spec.guard();
        LatencyComparison latency = new LatencyComparison(groups, metrics, guard);
        return (spec.limitsLatency() ? latency.checkLimit() : Optional.<GuardVerdict>empty())
                .or(() -> repair.map(each -> groups.report(guard, Verdict.OK, Double.NaN, each.reason())))
                .orElseGet(() -> spec.aspect() == GuardSpec.Http.Aspect.LATENCY
                        ? latency.evaluate()
                        : evaluateThroughput(guard));
    }

    private GuardVerdict evaluateThroughput(Guard guard) {
        double expected = Comparison.expectRequests(canaries, past);
        if (!(expected >= STALL.lines().getFirst().work())) return groups.reportMissingData(guard);
        int steps = canaries.steps().size();
        for (int length : new int[] {Math.min(steps, stallSteps), steps}) {
            Harm stall = Comparison.findClearest(canaries.takeNewest(length), past, STALL)
                    .orElse(null);
            if (stall == null) continue;
            if (isIdle) return groups.report(guard, Verdict.INCONCLUSIVE, measureChange(stall), IDLE);
            if (mayLackReports(length))
                return groups.report(guard, Verdict.INCONCLUSIVE, Double.NaN, StallDetector.REPORTS_REFUSED);
            boolean isAlone = steps >= stallSteps
                    && StallDetector.keptServing(canaries.takeNewest(stallSteps).others());
            return groups.report(
                    guard,
                    isAlone ? Verdict.FAST_FAIL : Verdict.INCONCLUSIVE,
                    measureChange(stall),
                    "the canaries stopped responding: " + stall.describe());
        }
        double completed = Period.total(canaries.steps(), Period::total).all();
        double relative = completed / expected - 1;
        String measured =
                StageGroups.describe("the rate of requests", relative, guard, groups.nameReference(usualLoad > 0))
                        + ": " + Math.round(completed) + " completed, " + Math.round(expected) + " expected";
        Thresholds drop = Thresholds.ofThroughput(1 - guard.margin());
        if (isIdle || Comparison.findClearest(canaries, past, drop).isEmpty())
            return groups.report(guard, Verdict.OK, relative, measured);
        if (mayLackReports(steps))
            return groups.report(guard, Verdict.INCONCLUSIVE, Double.NaN, StallDetector.REPORTS_REFUSED);
        // Without a history the instances may always have had unequal shares, and without a baseline the load may have
        // fallen.
        return usualLoad > 0
                        && steps >= DROP_STALL_TIMES * stallSteps
                        && Comparison.findClearest(canaries, past, drop.with(Proof.PROVEN))
                                .isPresent()
                ? groups.report(guard, Verdict.REGRESSION, relative, measured)
                : groups.report(guard, Verdict.INCONCLUSIVE, relative, measured + ", but this may have another cause");
    }

    private boolean mayLackReports(int steps) {
        return groups.query().mayLackReports(groups.query().steps().times(steps));
    }

    /** Requests that seem to vanish may be in reports that the leader has refused. */
    private Objection allowForRefusedReports(Objection objection) {
        return objection.found.harm().symptom() == Symptom.SILENT
                        && mayLackReports(objection.found.stepsSinceOnset() + 1)
                ? new Objection(objection.found, Verdict.INCONCLUSIVE, Judgement.WAITING, StallDetector.REPORTS_REFUSED)
                : objection;
    }

    private Optional<Objection> findOnCanaries(GuardSpec.Http guard, Predicate<Thresholds.Line> lines) {
        boolean hasBaseline = canaries.others().stream().anyMatch(each -> each.exposure() > 0);
        double slowness = guard.aspect() != GuardSpec.Http.Aspect.LATENCY
                ? 1
                : TrafficHistory.estimateRatio(
                        canariesBefore,
                        baselineBefore,
                        (own, other) -> Slowdown.measure(Period.ALL, own, other).factor());
        Thresholds row = Thresholds.CANARY
                .only(lines)
                // Instances in an outage are no reference for the speed or the load of those that work.
                .only(each -> switch (each.symptom()) {
                    // Without a baseline, a slow minute can have any cause. It makes the stage wait if it is far
                    // slower.
                    case SLOWS -> repair.isEmpty() && hasBaseline;
                    case SILENT -> repair.isEmpty() && !isIdle;
                    case REDIRECTS -> repair.isEmpty();
                    default -> true;
                })
                .allowSlowness(
                        1 + guard.guard().margin(), Double.isNaN(slowness) ? UNKNOWN_SLOWNESS : Math.max(1, slowness));
        Function<Found, String> words = each -> "on the canaries, "
                + (hasBaseline ? each.harm().describeBeside() : each.harm().describe());
        Optional<Found> suspected = Comparison.compare(canaries, past, row.with(Proof.SUSPECTED)).stream()
                .findFirst();
        return suspected.map(first -> Comparison.compare(canaries, past, row).stream()
                .findFirst()
                .map(proven -> switch (proven.harm().symptom()) {
                    case REDIRECTS ->
                        new Objection(proven, Verdict.INCONCLUSIVE, Judgement.DOUBTFUL, words.apply(proven));
                    case SILENT ->
                        new Objection(proven, Verdict.INCONCLUSIVE, Judgement.VANISHING, words.apply(proven));
                    default -> new Objection(proven, Verdict.REGRESSION, Judgement.WAITING, words.apply(proven));
                })
                .orElse(new Objection(first, Verdict.INCONCLUSIVE, Judgement.WAITING, words.apply(first) + UNCERTAIN)));
    }

    /** Finds that more than the canaries are far worse than before the rollout. */
    private Optional<Objection> findOnFleet(
            GuardSpec.Http guard, Predicate<Thresholds.Line> lines, List<String> others, TrafficHistory beforeRollout) {
        if (repair.isPresent() || !beforeRollout.isKnown()) return Optional.empty();
        Thresholds row =
                Thresholds.FLEET.only(lines).allowSlowness(1 + guard.guard().margin(), 1);
        List<Period> rest = merge(canaries.others(), reader.read(others, groups.endsAfter()));
        List<Period> all = merge(canaries.steps(), rest);
        BiFunction<List<Period>, Proof, List<Found>> compare = (steps, proof) -> Comparison.compare(
                Observed.beside(groups.canaries(), steps, List.of()).takeNewest(FLEET_STEPS_MAX),
                beforeRollout.toReference(past.stepsPerReport()),
                row.with(proof));
        BiPredicate<List<Period>, Harm> shows = (steps, harm) -> steps.stream().allMatch(each -> each.exposure() == 0)
                || compare.apply(steps, Proof.MEASURED).stream()
                        .anyMatch(each -> each.harm().symptom() == harm.symptom()
                                && each.harm().subject().equals(harm.subject()));
        // An incident that goes on without the release must not hold up its repair. That of one route may be too young
        // to show in the history.
        Function<Proof, Optional<Found>> find = proof -> compare.apply(all, proof).stream()
                .filter(each -> shows.test(rest, each.harm()))
                .filter(each -> (each.harm().subject().isEmpty() && !beforeRollout.endsInIncident())
                        || shows.test(canaries.steps(), each.harm()))
                .findFirst();
        Function<Found, String> words = each ->
                "the fleet is far worse than before the rollout: " + each.harm().describe();
        return find.apply(Proof.SUSPECTED)
                .map(first -> find.apply(Proof.CERTAIN)
                        .map(certain ->
                                new Objection(certain, Verdict.INCONCLUSIVE, Judgement.HELD, words.apply(certain)))
                        .orElse(new Objection(
                                first, Verdict.INCONCLUSIVE, Judgement.WAITING, words.apply(first) + UNCERTAIN)));
    }

    private static List<Period> merge(List<Period> first, List<Period> second) {
        if (second.stream().allMatch(each -> each.exposure() == 0)) return first;
        return IntStream.range(0, first.size())
                .mapToObj(i -> first.get(i).plus(second.get(i)))
                .toList();
    }
}
