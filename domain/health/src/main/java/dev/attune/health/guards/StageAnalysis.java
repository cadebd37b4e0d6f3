package dev.attune.health.guards;

import dev.attune.health.verdict.BeforeAfter;
import dev.attune.health.verdict.GuardEvidence;
import dev.attune.health.verdict.GuardVerdict;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.verdict.StageVerdict;
import dev.attune.health.verdict.Verdict;
import dev.attune.model.rollout.Judgement;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates all guards of a rollout stage for one application. The canaries are compared with the baseline group, or with their own
 * history if every instance has the release. A view of the store. Not thread-safe.
 *
 * @param fleet the side of each instance
 * @param change when the canaries got the release
 * @param disturbances when other rollouts ran
 */
public record StageAnalysis(
        SignalStore store,
        ConnectedInstances fleet,
        StageReadings.Change change,
        Disturbances disturbances,
        long nowMillis) {
    private static final int POINT_STEPS_MAX = 6;

    /** Returns the distance between two points of a guard: its longest window, so that points overlap little. */
    public static long pointMillis(GuardSpec guard, Steps steps) {
        if (!(guard instanceof GuardSpec.Level level)) return steps.millis();
        long window = level.expression().longestWindowMillis();
        return Math.max(steps.millis(), Math.min(steps.times(POINT_STEPS_MAX), window));
    }

    /** Returns how far the first value of a guard after a change reaches back to before the change. */
    static long lookBackMillis(GuardSpec guard, Steps steps) {
        if (guard instanceof GuardSpec.PromQl promQl) return promQl.query().longestWindowMillis();
        if (!(guard instanceof GuardSpec.Level level)) return 0;
        return Math.max(0, level.expression().longestWindowMillis() - pointMillis(guard, steps));
    }

    /**
     * Returns the verdict on the stage.
     *
     * @param stage what is known of the stage apart from metrics
     * @param earlier the evidence that earlier stages left for counting guards, by name
     */
    public StageVerdict evaluate(
            StageEvaluator evaluator, List<GuardSpec> guards, StageEvidence stage, Map<String, Double> earlier) {
        return review(evaluator, guards, stage, earlier, TrafficHistory.UNKNOWN, CanaryCondition.UNKNOWN)
                .stage();
    }

    /**
     * Like {@link #evaluate}, but the HTTP guards also compare the fleet with its state before the rollout. They also read the
     * canaries' readiness, their work in progress and their work other than requests.
     */
    public StageReview review(
            StageEvaluator evaluator,
            List<GuardSpec> guards,
            StageEvidence stage,
            Map<String, Double> earlier,
            TrafficHistory beforeRollout,
            CanaryCondition condition) {
        OtherWorkGuard otherWork = condition.otherWork();
        List<GuardSpec> ofRequests = guards.stream()
                .filter(each -> !(otherWork.replacesRequests() && each instanceof GuardSpec.Http))
                .toList();
        StageReview review = otherWork.applyTo(
                reviewRequests(evaluator, ofRequests, stage, earlier, beforeRollout, condition.isIdle()),
                guards,
                !stage.changedBeside().isEmpty());
        return guards.stream().anyMatch(each -> each instanceof GuardSpec.Http && isCritical(each))
                ? condition.applyTo(review)
                : review;
    }

    private StageReview reviewRequests(
            StageEvaluator evaluator,
            List<GuardSpec> guards,
            StageEvidence stage,
            Map<String, Double> earlier,
            TrafficHistory beforeRollout,
            boolean isIdle) {
        SentMetrics sent = store.metricNames(nowMillis);
        Map<GuardSpec, GuardVerdict> unjudged = new LinkedHashMap<>();
        for (GuardSpec guard : guards) evaluateDropped(guard, sent).ifPresent(each -> unjudged.put(guard, each));
        boolean lacksSeries = unjudged.keySet().stream().anyMatch(StageAnalysis::isCritical);
        for (GuardSpec guard : guards)
            GuardMetrics.evaluateUnsent(guard, sent).ifPresent(each -> unjudged.putIfAbsent(guard, each));
        List<GuardSpec> judged =
                guards.stream().filter(each -> !unjudged.containsKey(each)).toList();
        DefaultGuards requests = judged.stream().anyMatch(GuardSpec.Http.class::isInstance)
                ? new DefaultGuards(groups(change), HttpMetrics.find(sent).orElseThrow(), sent, isIdle)
                : null;
        StageReview review = StageReview.of(evaluateMeasured(evaluator, judged, stage, earlier, requests));
        for (GuardSpec guard : judged)
            if (requests != null && guard instanceof GuardSpec.Http http)
                review = requests.review(
                        review,
                        http,
                        fleet.on(ComparisonSide.OTHER),
                        beforeRollout,
                        isCritical(guard) && stage.changedBeside().isEmpty());
        StageVerdict verdict = review.stage();
        // No other reason to wait is as lasting.
        if (lacksSeries && verdict.verdict() == Verdict.INCONCLUSIVE && review.concern() == Judgement.WAITING)
            verdict = new StageVerdict(Verdict.OK, "", verdict.tiles());
        for (Map.Entry<GuardSpec, GuardVerdict> each : unjudged.entrySet())
            verdict = verdict.with(each.getValue(), isCritical(each.getKey()));
        if (requests == null || requests.knowsRoutes()) return review.with(verdict);
        String reason = verdict.reason() + "; routes were not compared: " + query().describeRouteLoss();
        return review.with(new StageVerdict(verdict.verdict(), reason, verdict.tiles()));
    }

    private Optional<GuardVerdict> evaluateDropped(GuardSpec guard, SentMetrics sent) {
        List<String> compared = new ArrayList<>(fleet.on(ComparisonSide.CANARY));
        compared.addAll(fleet.on(ComparisonSide.BASELINE));
        return GuardMetrics.evaluateDropped(guard, query(), sent, compared, change.beforeMillis(store.steps()));
    }

    /** Returns the HTTP traffic of all instances before the change. */
    public TrafficHistory readFleetHistory() {
        List<String> instances = List.copyOf(fleet.cohorts().keySet());
        SentMetrics sent = store.metricNames(nowMillis);
        return HttpMetrics.find(sent)
                .map(metrics -> new TrafficReader(query(), metrics, sent))
                .map(reader -> TrafficHistory.of(
                        reader.read(instances, groups(change).endsOfHistory()), reader.countStepsPerReport(instances)))
                .orElse(TrafficHistory.UNKNOWN);
    }

    private StageGroups groups(StageReadings.Change seen) {
        return new StageGroups(
                query(), fleet.on(ComparisonSide.CANARY), fleet.on(ComparisonSide.BASELINE), seen, disturbances);
    }

    private static boolean isCritical(GuardSpec guard) {
        return guard.guard().critical();
    }

    /** @param requests null without a guard of HTTP requests */
    private StageVerdict evaluateMeasured(
            StageEvaluator evaluator,
            List<GuardSpec> guards,
            StageEvidence stage,
            Map<String, Double> earlier,
            @Nullable DefaultGuards requests) {
        boolean hasBaseline = !fleet.on(ComparisonSide.BASELINE).isEmpty();
        List<GuardEvidence> compared = new ArrayList<>();
        List<GuardSpec.Level> uncompared = new ArrayList<>();
        String stalled = "";
        for (GuardSpec named : guards) {
            GuardSpec guard = requests != null && named instanceof GuardSpec.Http http
                    ? requests.resolve(http).orElse(named)
                    : named;
            if (guard instanceof GuardSpec.Level level && !hasBaseline) {
                uncompared.add(level);
                continue;
            }
            Optional<GuardEvidence> evidence = new StageReadings(
                            store,
                            fleet,
                            facts(),
                            change.seenBy(guard, store.steps()),
                            pointMillis(guard, store.steps()),
                            disturbances)
                    .read(guard, earlier.getOrDefault(guard.guard().name(), 0.0), nowMillis);
            if (evidence.isEmpty()) continue;
            compared.add(evidence.get());
            if (isCritical(guard)
                    && !(requests != null && requests.isIdleFor(guard))
                    && hasStalled(guard, evidence.get()))
                stalled = guard.guard().name();
        }
        StageVerdict verdict = evaluator.evaluate(new StageEvidence(
                compared, stage.canaries(), stage.newErrors(), stage.elapsedMillis(), stage.changedBeside()));
        for (GuardSpec.Level level : uncompared) verdict = addResult(verdict, level, compareWithHistory(level));
        ExternalGuardEvaluator external = new ExternalGuardEvaluator(
                query(), fleet.on(ComparisonSide.CANARY), fleet.on(ComparisonSide.BASELINE), change);
        for (GuardSpec guard : guards)
            if (guard instanceof GuardSpec.External each) verdict = addResult(verdict, guard, external.evaluate(each));
        // A deployment also takes instances out of service.
        if (stalled.isEmpty() || !stage.changedBeside().isEmpty()) return verdict;
        return query().mayLackReports(StallDetector.SILENT_MILLIS)
                ? verdict.atLeast(Verdict.INCONCLUSIVE, StallDetector.REPORTS_REFUSED)
                : verdict.atLeast(Verdict.FAST_FAIL, stalled + ": the canaries stopped responding");
    }

    private static StageVerdict addResult(StageVerdict verdict, GuardSpec guard, GuardVerdict result) {
        return verdict.with(result, guard.enforces(result));
    }

    private boolean hasStalled(GuardSpec guard, GuardEvidence evidence) {

        if (evidence instanceof GuardEvidence.Levels levels)
            return StallDetector.hasStalled(levels, pointMillis(guard, store.steps()));
        Selector total = guard instanceof GuardSpec.Events events ? events.exposure() : null;
        return total != null && new StallDetector(groups(change)).hasStalled(total);
    }

    private GuardVerdict compareWithHistory(GuardSpec.Level level) {
        Steps steps = store.steps();
        long begin = change.seenBy(level, steps).afterMillis(steps);
        long point = steps.times(POINT_STEPS_MAX);
        long[] after = LongStream.rangeClosed(1, (steps.windowEndMillis(nowMillis) - begin) / point)
                .map(each -> begin + each * point)
                .toArray();
        long[] before = StageReadings.endsBefore(change.beforeMillis(steps), point, disturbances);
        return BeforeAfter.evaluate(level.guard(), evaluate(level, before), evaluate(level, after));
    }

    private double[] evaluate(GuardSpec.Level level, long[] ends) {
        return LongStream.of(ends)
                .mapToDouble(end -> level.expression()
                        .evaluate(query().at(store.steps().evaluationMillis(end)), facts())
                        .value())
                .toArray();
    }

    SignalQuery query() {
        return new SignalQuery(store, fleet, new Quality(Quality.DEFAULT.coverageMin(), 1), nowMillis);
    }

    Facts facts() {
        return Facts.changedAt(change.settledMillis());
    }
}
