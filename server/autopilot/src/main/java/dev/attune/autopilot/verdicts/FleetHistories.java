package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings.Change;
import dev.attune.health.routes.TrafficHistory;
import java.util.HashMap;
import java.util.Map;

/** Keeps the traffic of each application from before a rollout, which can outlast both the metrics and the instances. Not thread-safe. */
final class FleetHistories {
    private final Map<SignalScope, TrafficHistory> histories = new HashMap<>();
    private long begunMillis = Long.MAX_VALUE;

    void noteStage(long stageBegunMillis) {
        begunMillis = Math.min(begunMillis, stageBegunMillis);
    }

    /** Returns the history from before the first stage, whichever stage is being analyzed. */
    TrafficHistory read(SignalScope scope, StageAnalysis stage) {
        Change first = new Change(begunMillis, begunMillis, stage.change().calmMillis());
        return histories.computeIfAbsent(scope, absent -> new StageAnalysis(
                        stage.store(), stage.fleet(), first, stage.disturbances(), stage.nowMillis())
                .readFleetHistory());
    }

    boolean isKnown(SignalScope scope) {
        return histories.getOrDefault(scope, TrafficHistory.UNKNOWN).isKnown();
    }
}
