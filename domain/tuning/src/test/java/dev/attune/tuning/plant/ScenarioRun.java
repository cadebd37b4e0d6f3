package dev.attune.tuning.plant;

import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Decision;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.policy.PolicyInputs;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The result of a scenario with its policy, compared with fixed values.
 *
 * @param ofDeclared the good responses as a share of those with the declared value
 * @param ofBest the good responses as a share of those with the best fixed value
 * @param recoverySeconds from the end of the incident until 30 seconds have 95% of the good responses of any fixed value
 */
public record ScenarioRun(double ofDeclared, double ofBest, double recoverySeconds, List<Change> changes) {
    /** The value that the key got at a second, and the evidence for it. */
    record Change(int second, double value, Map<String, Double> evidence) {
        @Override
        public String toString() {
            return second + "s:" + Setting.of(value).text();
        }
    }

    private static final long START_MILLIS = 1_700_000_400_000L;
    private static final int STEPS = Scenario.SECONDS / ServiceModel.STEP_SECONDS;
    private static final int FIXED_VALUES = 24;

    /** Returns the decisions that changed the key. */
    static List<Change> listChanges(Scenario scenario) {
        return listChanges(scenario, 0, 0);
    }

    /** @param reports the {@link UnevenReports} per step; 0 for one at the start of each step */
    static List<Change> listChanges(Scenario scenario, long seed, int reports) {
        List<Change> changes = new ArrayList<>();
        runTuned(scenario, seed, reports, changes);
        return changes;
    }

    static ScenarioRun of(Scenario scenario) {
        return of(scenario, 0, 0);
    }

    static ScenarioRun of(Scenario scenario, long seed, int reports) {
        List<Change> changes = new ArrayList<>();
        return compare(scenario, runTuned(scenario, seed, reports, changes), changes, 0, STEPS);
    }

    /** Compares the good responses of each step with those of fixed values, in the steps {@code from <= step < to}. */
    public static ScenarioRun compare(Scenario scenario, double[] tuned, int from, int to) {
        return compare(scenario, tuned, List.of(), from, to);
    }

    private static ScenarioRun compare(Scenario scenario, double[] tuned, List<Change> changes, int from, int to) {
        double[] declared = runFixed(scenario, scenario.declared());
        List<double[]> fixed = new ArrayList<>(List.of(declared));
        for (int i = 1; i <= FIXED_VALUES; i++) {
            double factor = StrictMath.pow((double) scenario.fixedMax() / scenario.low(), (double) i / FIXED_VALUES);
            fixed.add(runFixed(scenario, Math.rint(scenario.low() * factor)));
        }
        int end = scenario.recoverySecond() / ServiceModel.STEP_SECONDS;
        double healthy = findBest(fixed, STEPS - 30, STEPS) / 10;
        int recovered = IntStream.range(end, STEPS - 3)
                .filter(step -> sum(tuned, step, step + 3) >= 0.95 * healthy)
                .findFirst()
                .orElse(STEPS);
        return new ScenarioRun(
                sum(tuned, from, to) / sum(declared, from, to),
                sum(tuned, from, to) / findBest(fixed, from, to),
                end == 0 ? Double.NaN : (double) (recovered - end) * ServiceModel.STEP_SECONDS,
                changes);
    }

    private static double findBest(List<double[]> runs, int from, int to) {
        return runs.stream().mapToDouble(each -> sum(each, from, to)).max().orElseThrow();
    }

    private static double sum(double[] good, int from, int to) {
        return Arrays.stream(good, from, to).sum();
    }

    private static double[] runFixed(Scenario scenario, double value) {
        ServiceModel model = scenario.models().get();
        ServiceModel.Report nowhere = new ServiceModel.Report(START_MILLIS, sample -> {});
        return IntStream.range(0, STEPS)
                .mapToDouble(step -> model.step(step * ServiceModel.STEP_SECONDS, value, nowhere))
                .toArray();
    }

    private static double[] runTuned(Scenario scenario, long seed, int reports, List<Change> changes) {
        UnevenReports uneven = reports == 0 ? null : new UnevenReports(seed, reports);
        TuningPolicy policy =
                (TuningPolicy) PoolFleet.READER.read(scenario.policyText()).get(0);
        SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
        store.want(policy.selectors(), List.of());
        Decider decider = policy.decider("r1");
        Memory memory = Memory.start(policy.rhythm().changesPerHour(), START_MILLIS);
        ServiceModel model = scenario.models().get();
        Setting declared = Setting.of(scenario.declared());
        Setting value = declared;
        double[] good = new double[STEPS];
        for (int step = 0; step < STEPS; step++) {
            int second = step * ServiceModel.STEP_SECONDS;
            long begin = START_MILLIS + second * 1_000L;
            List<Sample> samples = new ArrayList<>();
            good[step] = model.step(second, value.number(), new ServiceModel.Report(begin, samples::add));
            for (Sample each : uneven == null ? samples : uneven.deliver(begin, samples))
                store.offer("orders", each, each.atMillis());
            long now = begin + ServiceModel.STEP_SECONDS * 1_000L;
            if (now % decider.tickMillis() != 0) continue;
            SignalQuery query = new SignalQuery(
                    store,
                    ConnectedInstances.of(ServiceModel.IDS),
                    policy.rhythm().quality(),
                    now);
            PolicyInputs inputs = PolicyInputs.read(policy, query, Facts.NONE).withDeclared(declared);
            Decision decision = decider.decide(
                    new Tick(
                            now,
                            decider.tickMillis(),
                            Mode.AUTO,
                            value,
                            declared,
                            1,
                            inputs.signals(),
                            GuardFacts.none(now)),
                    memory);
            memory = decision.after();
            if (!decision.applies()) continue;
            value = decision.guards().to();
            changes.add(new Change(
                    second + ServiceModel.STEP_SECONDS,
                    value.number(),
                    decision.proposal().evidence()));
        }
        return good;
    }
}
