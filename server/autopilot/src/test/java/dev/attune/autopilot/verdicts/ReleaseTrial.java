package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SimulatedCompany;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** A release of a simulated application to one canary, by default for two minutes, under the default guards. Not thread-safe. */
final class ReleaseTrial {
    static final long STAGE_MILLIS = 60_000 * Long.getLong("attune.stageMinutes", 2);

    private static final Strategy STAGE =
            new Strategy.Progressive(List.of(Stage.count(1, STAGE_MILLIS, true)), Strategy.Tolerance.NONE, 1, 1, 1);

    final SimulatedCompany.Instance canary;

    private final SimulatedCompany company;
    private final RolloutTimes times;
    private final Rollout rollout;
    private final StageWatch watch;
    private StageWatch.Finding finding;

    ReleaseTrial(SimulatedCompany company, RolloutTimes times, SignalScope scope, long number, boolean broken) {
        this.company = company;
        this.times = times;
        long now = company.nowMillis();
        List<SimulatedCompany.Instance> instances = Objects.requireNonNull(company.applications.get(scope));
        ToLongFunction<SimulatedCompany.Instance> place =
                each -> CohortOrder.of("prod", number, new InstanceRef(scope.application(), each.id));
        canary = instances.stream().min(Comparator.comparingLong(place)).orElseThrow();
        canary.broken = broken;
        TreeMap<InstanceRef, Target> targets = new TreeMap<>();
        for (SimulatedCompany.Instance each : instances) {
            InstanceState state = each == canary ? InstanceState.APPLIED : InstanceState.OFFERED;
            targets.put(
                    new InstanceRef(scope.application(), each.id),
                    new Target(new InstanceProgress(state, "", 2, 0), 1));
        }
        FileMove move = new FileMove(new Coordinate("prod", scope.application(), "default", "a.yaml"), 1, 2);
        RolloutPlan plan = new RolloutPlan(List.of(move), STAGE, "ana", "", "", 20_000);
        RolloutRecord record = RolloutRecord.created(number, plan, Phase.PENDING, now)
                .movedToStage(0, place.applyAsLong(canary), "", now);
        rollout = new Rollout(record, 1, targets);
        var guards = new Guards().read("guards: [default]");
        // As the check before a rollout does.
        company.store.want(scope, "guards/default", Guards.selectors(guards), Long.MAX_VALUE);
        watch = new StageWatch(company.store, guards, times);
        finding = watch.check(rollout, now).orElseThrow();
    }

    /** Evaluates the stage, and returns whether it has passed or failed. */
    boolean isDecided() {
        times.note(List.of(rollout), company.nowMillis());
        finding = watch.check(rollout, company.nowMillis()).orElseThrow();
        return judgement() == Judgement.PASSED || judgement() == Judgement.FAILED;
    }

    Judgement judgement() {
        return finding.verdict().judgement();
    }

    String evidence() {
        return finding.evidence().toUtf8();
    }

    String reason() {
        return finding.verdict().reason();
    }

    void end() {
        canary.broken = false;
        if (judgement() != Judgement.PASSED)
            times.noteRollback("prod", rollout.record().number(), company.nowMillis());
        watch.close(company.nowMillis());
    }
}
