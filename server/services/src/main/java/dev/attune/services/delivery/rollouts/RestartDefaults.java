package dev.attune.services.delivery.rollouts;

import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;

/** Decides whether a rollout restarts instances, where its request and its rollout policy have left that open. */
final class RestartDefaults {
    /** The restarts that a rollout policy or an environment requests. */
    static final RestartPlan REQUESTED = RestartPlan.DEFAULT.withScope(RestartScope.CHANGED);

    private RestartDefaults() {}

    /** Returns the request with its restarts. A request with restarts and no chosen strategy gets one canary. */
    static RolloutRequest apply(KeyspaceClient store, String environment, RolloutRequest request) {
        RestartPlan restarts = request.restarts();
        Strategy strategy = request.strategy();
        if (restarts == null)
            restarts = !(strategy instanceof Strategy.Immediate) && restartsByDefault(store, environment)
                    ? REQUESTED
                    : RestartPlan.DEFAULT;
        boolean chosen = request.choice() == RolloutRequest.Choice.GIVEN
                || (strategy instanceof Strategy.Atomic atomic
                        && !atomic.quorum().equals(Quorum.ALL));
        return request.with(restarts.isRequested() && !chosen ? withOneCanary(strategy) : strategy, restarts);
    }

    private static boolean restartsByDefault(KeyspaceClient store, String environment) {
        return store.one(EnvironmentSettings.key(environment), ReadLevel.LINEARIZABLE)
                .map(stored -> EnvironmentSettings.decode(stored.value()).restart())
                .orElse(false);
    }

    /** Until the canary is back, another instance that happens to start gets the earlier release. */
    private static Strategy withOneCanary(Strategy timeouts) {
        return new Strategy.Progressive(
                List.of(Stage.count(1, 0, false)),
                Strategy.Tolerance.NONE,
                timeouts.applyMillis(),
                timeouts.applyMillis(),
                timeouts.undoMillis());
    }
}
