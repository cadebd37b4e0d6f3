package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.InstanceScope;
import dev.attune.health.guards.CanaryCondition;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings.Change;
import dev.attune.health.guards.TrafficHistory;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.signals.series.Steps;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Keeps the traffic of each application from before a rollout, which can outlast both the metrics and the instances. Not thread-safe. */
final class FleetHistories {
    private final Map<SignalScope, TrafficHistory> histories = new HashMap<>();
    private final Map<SignalScope, Reference> references = new HashMap<>();
    private final TrafficSource traffic;
    private long begunMillis = Long.MAX_VALUE;

    FleetHistories(TrafficSource traffic) {
        this.traffic = traffic;
    }

    void noteStage(long stageBegunMillis) {
        begunMillis = Math.min(begunMillis, stageBegunMillis);
    }

    /** Returns the history from before the first stage, whichever stage is being analyzed. */
    TrafficHistory read(SignalScope scope, StageAnalysis stage) {
        Change first = new Change(begunMillis, begunMillis, stage.change().calmMillis());
        return histories.computeIfAbsent(
                scope,
                absent -> new StageAnalysis(
                                stage.store(), stage.fleet(), first, stage.disturbances(), stage.nowMillis())
                        .readFleetHistory());
    }

    /** Returns what some canaries report about themselves, compared with the time before the first stage. */
    CanaryCondition readCondition(SignalScope scope, Set<String> canaries, long changedMillis, long nowMillis) {
        Steps steps = traffic.steps();
        return traffic.read(
                new InstanceScope(scope.environment(), scope.application()),
                nowMillis,
                log -> CanaryCondition.read(
                        log,
                        references.computeIfAbsent(scope, absent -> log.readReference(steps.at(begunMillis))),
                        canaries,
                        steps.at(changedMillis)));
    }

    boolean isKnown(SignalScope scope) {
        Reference reference = references.get(scope);
        return histories.getOrDefault(scope, TrafficHistory.UNKNOWN).isKnown()
                || (reference != null && !reference.covers(Period.ALL) && reference.coversAnyKind());
    }
}
