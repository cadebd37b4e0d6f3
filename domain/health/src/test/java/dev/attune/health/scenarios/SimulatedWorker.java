package dev.attune.health.scenarios;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.guards.StageReview;
import dev.attune.health.guards.TrafficHistory;
import dev.attune.health.verdict.StageEvaluator;
import dev.attune.health.verdict.StageEvidence;
import dev.attune.health.work.Conventions;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** A write to consumers, RPC servers or workers, whose timers reach the product's judges as the starter reports them. In virtual time. */
final class SimulatedWorker {
    private static final long WRITE_MILLIS = 1_700_000_400_000L;
    private static final int STEP = 10;
    private static final long WRITE = 1;

    private final SignalStore store = new SignalStore("billing", SignalLimits.DEFAULT);
    private final List<Map<Timer, double[]>> totals = new ArrayList<>();
    private final int instances;
    private final Load load;
    private final boolean servesRequests;
    private final boolean[] isBroken;
    private final TrafficLog log;
    private final TrafficRecorder recorder;
    private List<StageEvidence.NewError> newErrors = List.of();
    private int now;

    /** Records the work of one second. */
    interface Load {
        void run(int time, boolean[] isBroken, WorkerLoad.Timers timers);
    }

    private record Timer(String name, Map<String, String> labels) {}

    /** Runs until the moment of the write. */
    SimulatedWorker(int instances, Load load, boolean servesRequests, int historySeconds) {
        this.instances = instances;
        this.load = load;
        this.servesRequests = servesRequests;
        isBroken = new boolean[instances];
        now = -historySeconds;
        log = new TrafficLog(Steps.DEFAULT, step());
        recorder = new TrafficRecorder(log);
        store.want(GuardMetrics.listHttpSelectors(), List.of());
        store.nameRequests(null, Conventions.listShapes(null));
        store.passRequestsTo(recorder);
        for (int i = 0; i < instances; i++) totals.add(new LinkedHashMap<>());
        while (now < 0) advance();
    }

    TrafficLog log() {
        return log;
    }

    /** Lets the canary log an error that is new, in two minutes. */
    void logNewError() {
        newErrors = List.of(new StageEvidence.NewError("no such queue", 20, true));
    }

    /** Returns the time since the write. */
    int seconds() {
        return now;
    }

    private long millis() {
        return WRITE_MILLIS + now * 1_000L;
    }

    private long step() {
        return Steps.DEFAULT.at(millis());
    }

    /** Runs the first test of a protected write until it is decided. */
    CanaryJudge.Decision runProtected(int canary, boolean isHarmful) {
        isBroken[canary] = isHarmful;
        Set<String> canaries = Set.of("i" + canary);
        long changedStep = step();
        Reference reference = log.readReference(changedStep);
        TrafficHistory before = analyze(canary).readFleetHistory();
        CanaryJudge judge = new CanaryJudge(log, changedStep);
        var evaluator = new StageEvaluator(
                StageEvaluator.DEFAULT.alpha(),
                Steps.DEFAULT.times(CanaryRule.STAGE_STEPS),
                StageEvaluator.DEFAULT.pointsMin());
        while (true) {
            // A canary gets the value in the middle of a step.
            long elapsedMillis = Math.max(0, now - STEP / 2) * 1_000L;
            var stage =
                    new StageEvidence(List.of(), new StageEvidence.Canaries(1, 1, 0, 0), newErrors, elapsedMillis, "");
            CanaryCondition condition = CanaryCondition.read(log, reference, canaries, changedStep);
            StageReview review =
                    analyze(canary).review(evaluator, CanaryJudge.GUARDS, stage, Map.of(), before, condition);
            CanaryJudge.Decision decision = judge.decide(
                    review,
                    log,
                    new CanaryJudge.Stage(canaries, changedStep, true, now >= STEP * CanaryRule.DEADLINE_STEPS, false));
            if (decision.result() != Judgement.WAITING) return decision;
            advance();
        }
    }

    private StageAnalysis analyze(int canary) {
        TreeMap<String, ComparisonSide> sides = new TreeMap<>();
        for (int i = 0; i < instances; i++)
            sides.put("i" + i, i == canary ? ComparisonSide.CANARY : ComparisonSide.BASELINE);
        return new StageAnalysis(
                store,
                new ConnectedInstances(sides),
                new StageReadings.Change(WRITE_MILLIS, WRITE_MILLIS),
                Disturbances.NONE,
                millis());
    }

    /** Gives all instances the value, and returns the bake time, which has not been checked yet. */
    Bake release(boolean isHarmful) {
        Arrays.fill(isBroken, isHarmful);
        Bake bake = new Bake(log, step(), null);
        bake.takeEffect(log, WRITE, step(), Bake.DEFAULT_STEPS, false);
        bake.takeVerdicts();
        return bake;
    }

    /** Runs the bake time until the write has a result. */
    BakeVerdict runBake(Bake bake) {
        while (true) {
            check(bake);
            Map<Long, BakeVerdict> verdicts = bake.takeVerdicts();
            if (!verdicts.isEmpty()) return Objects.requireNonNull(verdicts.get(WRITE));
        }
    }

    /** Runs one step of the bake time. */
    void check(Bake bake) {

        advance();
        bake.check(log, Bake.Deaths.NONE);
    }

    void breakAll() {
        Arrays.fill(isBroken, true);
    }

    void repair() {
        Arrays.fill(isBroken, false);
    }

    private void advance() {
        for (int second = 0; second < STEP; second++, now++) {
            load.run(now, isBroken, this::record);
            // Each instance reports at its own moment of a step.
            for (int i = 0; i < instances; i++) if (second == 3 * i % STEP) report(i);
        }
        log.advanceTo(step());
    }

    private void record(int instance, String timer, Map<String, String> labels, double count, double seconds) {
        if (count == 0) return;
        double[] total = totals.get(instance).computeIfAbsent(new Timer(timer, labels), absent -> new double[2]);
        total[0] += count;
        total[1] += seconds;
    }

    private void report(int instance) {
        String id = "i" + instance;
        List<Measurement> report = new ArrayList<>();
        report.add(Measurement.now("jvm_classes_unloaded_total", Map.of(), Measurement.Counter.of(0)));
        totals.get(instance).forEach((timer, total) -> {
            report.add(Measurement.now(timer.name + "_count", timer.labels, Measurement.Counter.of(total[0])));
            report.add(Measurement.now(timer.name + "_sum", timer.labels, Measurement.Counter.of(total[1])));
        });
        log.noteReport(id);
        recorder.readOtherWork(id, report, true);
        if (!servesRequests) return;
        Map<String, String> labels = Map.of("method", "GET", "uri", "/orders", "status", "200");
        Map.of("_count", 500.0, "_sum", 20.0)
                .forEach((suffix, increase) -> store.offer(
                        "billing",
                        new Sample.Increase(
                                SeriesId.of("http_server_requests_seconds" + suffix, id, labels), millis(), increase),
                        millis()));
    }
}
