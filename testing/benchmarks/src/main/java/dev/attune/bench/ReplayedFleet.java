package dev.attune.bench;

import dev.attune.health.canary.CanaryCandidates;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.canary.Visibility;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.guards.TrafficHistory;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.work.Conventions;
import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.model.rollout.Judgement;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Instances that share the requests of a trace, by their clients or at random, and the leader's metrics of them, in virtual time. Not thread-safe. */
final class ReplayedFleet {
    /** The guards and the bake time's rule read at most an hour of history. */
    static final int HISTORY_STEPS = 360;

    private static final int REPLACEMENTS_MAX = 2;
    private static final String APPLICATION = "recorded";
    private static final String METRIC = "http_server_requests_seconds";
    private static final Steps STEPS = Steps.DEFAULT;
    private static final StageEvaluator EVALUATOR = new StageEvaluator(
            StageEvaluator.DEFAULT.alpha(), STEPS.times(CanaryRule.STAGE_STEPS), StageEvaluator.DEFAULT.pointsMin());

    private final List<GuardSpec> guards = CanaryJudge.GUARDS;
    private final SignalStore store = new SignalStore(APPLICATION, SignalLimits.DEFAULT);
    private final Map<Source, RequestTimer> timers = new LinkedHashMap<>();
    private final RecordedTrace trace;
    private final List<String> instances;
    private final SplittableRandom random;
    private final TrafficLog log;

    /** The last decision on a write, and how long the writer has waited for it. */
    record Ending(Decision decision, boolean hasFailedATest, long seconds) {
        boolean isReleased() {
            return decision.result() == Judgement.PASSED || decision.result() == Judgement.NOT_JUDGED;
        }
    }

    private record Source(String instance, String route, String status) {}

    ReplayedFleet(RecordedTrace trace, int size, long firstStep, SplittableRandom random) {
        this.trace = trace;
        this.instances = IntStream.range(0, size).mapToObj(i -> "i" + i).toList();
        this.random = random;
        this.log = new TrafficLog(Steps.DEFAULT, firstStep);
        store.want(guards.stream().flatMap(each -> each.selectors().stream()).toList(), List.of());
        store.nameRequests(null, Conventions.listShapes(null));
        store.passRequestsTo(new TrafficRecorder(log));
    }

    long step() {
        return log.step();
    }

    void advanceTo(long step) {
        while (log.step() < step) advance();
    }

    /** Returns whether a protected write would now get a canary stage. */
    boolean allowsStage() {
        return Visibility.of(log) == Visibility.CANARY;
    }

    /** Runs the tests of a write that changes nothing. */
    Ending runWrite() {
        long first = log.step();
        List<String> candidates = new ArrayList<>(instances);
        Collections.rotate(candidates, random.nextInt(instances.size()));
        List<String> tested = new ArrayList<>();
        TrafficHistory before = analyze(listSides(""), first, first).readFleetHistory();
        CanaryJudge judge = new CanaryJudge(log, first);
        int failures = 0;
        while (true) {
            Set<String> busy = CanaryCandidates.listBusy(log);
            String canary = Collections.min(
                    candidates,
                    Comparator.comparing((String each) -> !busy.contains(each)).thenComparing(tested::contains));
            boolean mayReplace = tested.size() - failures < REPLACEMENTS_MAX;
            tested.add(canary);
            Decision decision = runTest(judge, canary, before, first, mayReplace);
            if (decision.result() == Judgement.DOUBT) failures++;
            long withdrawn = log.step();
            if (decision.result() == Judgement.IDLE || (decision.result() == Judgement.DOUBT && failures == 1))
                decision = await(() -> judge.awaitRecovery(log, withdrawn, tested));
            if (decision.result() != Judgement.WELL)
                return new Ending(decision, failures > 0, STEPS.times((int) (log.step() - first)) / 1_000);
        }
    }

    private Decision runTest(CanaryJudge judge, String canary, TrafficHistory before, long first, boolean mayReplace) {
        SortedMap<String, ComparisonSide> sides = listSides(canary);
        store.compare(sides);
        long changed = log.step();
        Decision decision = await(() -> {
            int steps = (int) (log.step() - changed);
            var evidence = new StageEvidence(
                    List.of(), new StageEvidence.Canaries(1, 1, 0, 0), List.of(), STEPS.times(steps), "");
            return judge.decide(
                    analyze(sides, first, changed)
                            .review(EVALUATOR, guards, evidence, Map.of(), before, CanaryCondition.UNKNOWN),
                    log,
                    new CanaryJudge.Stage(
                            Set.of(canary), changed, true, steps >= CanaryRule.DEADLINE_STEPS, mayReplace));
        });
        store.compare(Map.of());
        return decision;
    }

    private Decision await(Supplier<Decision> check) {
        Decision decision = check.get();
        for (; decision.result() == Judgement.WAITING; decision = check.get()) advance();
        return decision;
    }

    private SortedMap<String, ComparisonSide> listSides(String canary) {
        SortedMap<String, ComparisonSide> sides = new TreeMap<>();
        for (String each : instances)
            sides.put(each, each.equals(canary) ? ComparisonSide.CANARY : ComparisonSide.BASELINE);
        return sides;
    }

    private StageAnalysis analyze(SortedMap<String, ComparisonSide> sides, long firstStep, long changedStep) {
        return new StageAnalysis(
                store,
                new ConnectedInstances(sides),
                new StageReadings.Change(firstStep * STEPS.millis(), changedStep * STEPS.millis()),
                Disturbances.NONE,
                log.step() * STEPS.millis());
    }

    private void advance() {
        long step = log.step();
        for (RecordedTrace.Requests each : trace.listRequests(step)) {
            boolean isSticky = each.client() >= 0;
            for (long i = Math.round(each.count()); i > 0; i--) {
                int instance = isSticky ? each.client() % instances.size() : random.nextInt(instances.size());
                var source = new Source(instances.get(instance), each.route(), each.status());
                timers.computeIfAbsent(source, RequestTimer::new).record(each.seconds(), step);
            }
        }
        // The zeros of a timer that has been idle for so long would only slow the replay.
        timers.values().removeIf(each -> step - each.usedStep > HISTORY_STEPS);
        instances.forEach(log::noteReport);
        timers.values().forEach(each -> each.report(store, step * STEPS.millis() + STEPS.millis() / 2));
        log.advanceTo(step + 1);
    }

    /** The requests of one source since its last report. */
    private static final class RequestTimer {
        private final SeriesId countSeries;
        private final SeriesId sumSeries;
        private double count;
        private double seconds;
        private long usedStep;

        RequestTimer(Source source) {
            Map<String, String> labels = Map.of(
                    "uri",
                    source.route.equals(Period.UNMATCHED) ? "NOT_FOUND" : source.route,
                    "status",
                    source.status.equals("499") ? "UNKNOWN" : source.status);
            countSeries = SeriesId.of(METRIC + "_count", source.instance, labels);
            sumSeries = SeriesId.of(METRIC + "_sum", source.instance, labels);
        }

        void record(double durationSeconds, long step) {
            count++;
            seconds += durationSeconds;
            usedStep = step;
        }

        void report(SignalStore store, long millis) {
            store.offer(APPLICATION, new Sample.Increase(countSeries, millis, count), millis);
            store.offer(APPLICATION, new Sample.Increase(sumSeries, millis, seconds), millis);
            count = 0;
            seconds = 0;
        }
    }
}
