package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.LeaderSurvey;
import dev.attune.autopilot.signals.LeaderTraffic;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.InstanceScope;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.guards.StageReview;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.VerdictCause;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.record.VerdictRecord.Judgement;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Combines the {@link CanaryJudge}s of the applications that one protected write affects. Not thread-safe. */
final class ProtectedStage {
    private final LeaderTraffic traffic;
    private final Map<SignalScope, CanaryJudge> judges = new HashMap<>();
    private long startMillis = Long.MAX_VALUE;

    ProtectedStage(LeaderSignalStore signals) {
        this.traffic = new LeaderTraffic(signals);
    }

    /**
     * Returns the verdict for the present step.
     *
     * @param reviews what the guards say about each application that has a canary
     * @param changedMillis when the present canaries got the release
     */
    VerdictRecord decide(
            RolloutRecord record,
            ComparisonGroups sides,
            Map<SignalScope, StageReview> reviews,
            long changedMillis,
            long nowMillis) {
        Steps steps = traffic.steps();
        // The time that a canary takes to restart does not count.
        startMillis = Math.min(
                startMillis,
                record.plan().restarts().isRequested()
                        ? changedMillis
                        : record.times().createdMillis());
        // A canary that replaces another one late still gets a whole stage.
        boolean overdue = nowMillis
                >= Math.max(
                        startMillis + steps.times(CanaryRule.DEADLINE_STEPS),
                        changedMillis + steps.times(CanaryRule.STAGE_STEPS));
        boolean hasHistory = traffic.sinceMillis() <= nowMillis - steps.times(LeaderSurvey.HISTORY_STEPS);
        List<String> gaps = new ArrayList<>();
        String awaited = reviews.isEmpty() ? "no instance has the release yet" : "";
        for (Map.Entry<SignalScope, StageReview> each : reviews.entrySet()) {
            SignalScope scope = each.getKey();
            var stage = new CanaryJudge.Stage(
                    sides.list(scope, ComparisonSide.CANARY), steps.at(changedMillis), hasHistory, overdue);
            CanaryJudge.Decision decision = traffic.read(
                    new InstanceScope(scope.environment(), scope.application()),
                    nowMillis,
                    log -> judges.computeIfAbsent(
                                    scope,
                                    none -> new CanaryJudge(
                                            log,
                                            steps.at(Math.min(
                                                    nowMillis, record.times().phaseMillis()))))
                            .decide(each.getValue(), log, stage));
            switch (decision.result()) {
                case FAILED -> {
                    String canary = scope.application() + "/" + String.join(", ", stage.canaries());
                    String reason = "it was stopped on the canary " + canary + ": " + decision.reason();
                    return new VerdictRecord(
                            record.step(),
                            Judgement.FAILED,
                            0,
                            traffic.read(
                                    new InstanceScope(scope.environment(), scope.application()),
                                    nowMillis,
                                    log -> StageAdvice.addTo(reason, record, log, stage)));
                }
                case WAITING -> awaited = decision.reason();
                case NOT_JUDGED ->
                    gaps.add(VerdictCause.UNJUDGED.encode(scope.application() + ": " + decision.reason()));
                case PASSED -> {}
            }
        }
        if (!awaited.isEmpty()) return new VerdictRecord(record.step(), Judgement.UNDECIDED, 0, awaited);
        return new VerdictRecord(
                record.step(),
                Judgement.PASSED,
                0,
                gaps.isEmpty() ? "no guard found a problem" : String.join("; ", gaps));
    }
}
