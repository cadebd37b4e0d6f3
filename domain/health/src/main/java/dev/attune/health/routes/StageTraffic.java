package dev.attune.health.routes;

import dev.attune.health.work.Period;
import dev.attune.health.work.Slowdown;
import dev.attune.health.work.Symptom;
import dev.attune.signals.statistic.Moments;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

/** Answers the two questions of a stage: are the canaries worse than the baseline, and is the fleet far worse than before the rollout? */
public final class StageTraffic {
    /** A longer window would hold a stage long after a recovery. */
    private static final int FLEET_STEPS_MAX = 36;

    /** Without a history, a healthy canary is assumed to be up to this much slower than the baseline. */
    private static final double UNKNOWN_SLOWNESS = 1.25;

    private final boolean hasBaseline;
    private final boolean beganInIncident;
    private final double slowness;
    private final RouteComparison canariesWithReference;
    private final RouteComparison canariesWithPast;
    private final RouteComparison fleetWithPast;
    private final RouteComparison restWithPast;

    /** The steps of a group before and during the stage, oldest first. All groups have the same steps. */
    public record Group(List<Period> before, List<Period> during) {}

    /** @param earlierCanaries the steps, during this stage, of the instances that got the release in an earlier one */
    public StageTraffic(
            Group canaries,
            Group baseline,
            List<Period> earlierCanaries,
            TrafficHistory beforeRollout,
            int stepsPerReport) {
        int steps = canaries.during.size();
        hasBaseline = isPresent(baseline.during);
        beganInIncident = beforeRollout.endsInIncident();
        slowness = Math.max(
                1,
                estimateRatio(
                        canaries,
                        baseline,
                        (own, other) -> Slowdown.measure(Period.ALL, own, other).factor(),
                        UNKNOWN_SLOWNESS));
        double weight = estimateRatio(canaries, baseline, (own, other) -> own.successRate() / other.successRate(), 1);
        TrafficHistory history = TrafficHistory.of(canaries.before, stepsPerReport);
        canariesWithReference = new RouteComparison(steps, steps, stepsPerReport, (from, to) -> {
            Period own = Period.sum(canaries.during.subList(from, to));
            return hasBaseline
                    ? PeriodComparison.withBaseline(
                            own, Period.sum(baseline.during.subList(from, to)), history.usual(), weight)
                    : PeriodComparison.withHistory(own, history);
        });
        List<Period> rest = merge(baseline.during, earlierCanaries);
        canariesWithPast = compareWithPast(canaries.during, beforeRollout, stepsPerReport);
        fleetWithPast = compareWithPast(merge(canaries.during, rest), beforeRollout, stepsPerReport);
        restWithPast = hasBaseline ? compareWithPast(rest, beforeRollout, stepsPerReport) : fleetWithPast;
    }

    /** Returns the clearest way in which the canaries are worse than the baseline, or than before if there is none. */
    public Optional<RouteFinding> findOnCanaries(List<Symptom> symptoms, double guardMargin) {
        RouteMargins margins = RouteMargins.ofCanaries(guardMargin, slowness);
        return symptoms.stream()
                // Without a baseline, a slow minute can have any cause. It makes the stage wait if it is far slower.
                .filter(each -> hasBaseline || each != Symptom.SLOWS)
                .flatMap(each -> canariesWithReference.find(each, margins).stream())
                // CountComparison judges the total of 5xx responses.
                .filter(each -> each.symptom() != Symptom.FAILS || !each.route().equals(Period.ALL))
                .min(RouteComparison.CLEAREST_FIRST);
    }

    /** Returns the clearest way in which more than the canaries are far worse than before the rollout. */
    public Optional<RouteFinding> findOnFleet(List<Symptom> symptoms, double guardMargin) {
        RouteMargins margins = RouteMargins.ofFleet(guardMargin);
        return symptoms.stream()
                .flatMap(each -> fleetWithPast.find(each, margins).stream())
                .filter(each -> restWithPast.shows(each, margins))
                .filter(each -> !mayBeRepaired(each) || canariesWithPast.shows(each, margins))
                .map(each -> new RouteFinding(
                        each.symptom(),
                        each.route(),
                        each.figures(),
                        each.figures().score() >= PeriodComparison.PROVEN,
                        each.steps()))
                .min(RouteComparison.CLEAREST_FIRST);
    }

    /** An incident that goes on without the release must not hold up its repair. That of one route may be too young to show in the history. */
    private boolean mayBeRepaired(RouteFinding finding) {
        return beganInIncident || !finding.route().equals(Period.ALL);
    }

    private static RouteComparison compareWithPast(List<Period> steps, TrafficHistory before, int stepsPerReport) {
        return new RouteComparison(
                steps.size(),
                FLEET_STEPS_MAX,
                stepsPerReport,
                (from, to) -> PeriodComparison.withHistory(Period.sum(steps.subList(from, to)), before));
    }

    /** Returns the median over the minutes before the stage, which an incident of one group hardly moves. */
    private static double estimateRatio(
            Group canaries, Group baseline, ToDoubleBiFunction<Period, Period> ratio, double unknown) {
        double[] minutes = IntStream.iterate(
                        canaries.before.size(), end -> end > 0, end -> end - RouteComparison.MINUTE_STEPS)
                .mapToDouble(end -> ratio.applyAsDouble(
                        Period.sumNewest(canaries.before.subList(0, end), RouteComparison.MINUTE_STEPS),
                        Period.sumNewest(baseline.before.subList(0, end), RouteComparison.MINUTE_STEPS)))
                .filter(each -> Double.isFinite(each) && each > 0)
                .toArray();
        return minutes.length == 0 ? unknown : Moments.median(minutes);
    }

    private static boolean isPresent(List<Period> steps) {
        return steps.stream().anyMatch(each -> each.exposure() > 0);
    }

    private static List<Period> merge(List<Period> first, List<Period> second) {
        if (!isPresent(second)) return first;
        return IntStream.range(0, first.size())
                .mapToObj(i -> Period.sum(List.of(first.get(i), second.get(i))))
                .toList();
    }
}
