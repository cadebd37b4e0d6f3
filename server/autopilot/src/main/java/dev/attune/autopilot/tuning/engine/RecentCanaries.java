package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers when each instance last ran the release of a rollout in progress. Like the metrics, this is lost with the leader.
 * Thread-safe.
 */
final class RecentCanaries {
    private record Canary(String environment, String application, String instance) {}

    private final Map<Canary, Long> seenMillis = new HashMap<>();

    synchronized void note(AppView view, long nowMillis) {
        for (String id : view.listCanaries())
            seenMillis.put(new Canary(view.environment(), view.application(), id), nowMillis);
    }

    synchronized void expire(long nowMillis) {
        seenMillis.values().removeIf(seen -> nowMillis - seen > 2 * TuningPolicy.WARM_UP_MILLIS_MAX);
    }

    /** Returns the instances of an application that were canaries at or after a time. */
    synchronized List<String> listSince(AppView view, long sinceMillis) {
        return view.instances().stream()
                .map(each -> each.spec().id())
                .filter(id ->
                        seenMillis.getOrDefault(new Canary(view.environment(), view.application(), id), Long.MIN_VALUE)
                                >= sinceMillis)
                .toList();
    }
}
