package dev.attune.autopilot.tuning.engine;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.http.Json;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.tuning.policy.Action;
import java.util.List;
import java.util.Locale;

/**
 * An immediate change that is temporarily withheld from a control group: a fifth of the instances, and at least two. It
 * runs as a one-stage rollout, which canary analysis may roll back, and which completes when its time is up.
 */
final class HoldOut {
    private static final int INSTANCES_MIN = 4;
    private static final int KEPT_MIN = 2;
    private static final double KEPT_SHARE = 0.2;
    private static final int BASIS_POINTS = 10_000;
    private static final int POINTS_MIN = 3;
    private static final long PHASE_MILLIS = 30_000;

    private HoldOut() {}

    /**
     * Returns whether a change uses a holdout.
     *
     * @param urgent whether the change is urgent, in which case all instances get it at once
     */
    static boolean applies(LoadedPolicy policy, AppView view, boolean urgent) {
        return asked(policy) && !urgent && view.countSubscribers(policy.target()) >= INSTANCES_MIN;
    }

    /** Returns whether the policy configures a holdout. */
    static boolean asked(LoadedPolicy policy) {
        Action action = policy.spec().action();
        return action.strategy() == Action.Strategy.IMMEDIATE && action.holdoutMillis() > 0;
    }

    static Strategy.Progressive strategy(LoadedPolicy policy, AppView view) {
        int instances = view.countSubscribers(policy.target());
        int kept = Math.max(KEPT_MIN, (int) StrictMath.ceil(KEPT_SHARE * instances));
        int share = BASIS_POINTS * (instances - kept) / instances;
        Stage stage = new Stage(0, share, policy.spec().action().holdoutMillis(), false);
        return new Strategy.Progressive(
                List.of(stage),
                Strategy.Tolerance.NONE,
                PHASE_MILLIS,
                PHASE_MILLIS,
                Strategy.Progressive.Undecided.UNDO,
                PHASE_MILLIS);
    }

    /**
     * The result of the comparison with the holdout group.
     *
     * @param known whether every guard had enough data
     */
    record Shown(String words, boolean known) {}

    static Shown shown(KeyspaceClient reads, LoadedPolicy policy, PolicyState.Moving moving) {
        String environment = policy.id().environment();
        List<KeyValue> found = reads.range(RolloutKeys.evidence(environment, moving.rollout()), ReadLevel.STALE);
        return shown(policy, moving, found);
    }

    private static Shown shown(LoadedPolicy policy, PolicyState.Moving moving, List<KeyValue> found) {
        if (found.isEmpty()) return new Shown("some were held out, but nobody compared", false);
        JsonNode last = Json.tree(found.get(found.size() - 1).value());
        StringBuilder words = new StringBuilder();
        int kept = 0;
        boolean known = true;
        for (JsonNode application : last.path("applications")) {
            kept += application.path("baseline").size();
            for (JsonNode tile : application.path("guards")) {
                words.append(words.isEmpty() ? "" : "; ").append(words(tile));
                known &= tile.path("points").asInt() >= POINTS_MIN;
            }
        }
        if (kept == 0)
            return new Shown("nobody was held out in the end: before/after, not controlled: " + words, false);
        String seconds = policy.spec().action().holdoutMillis() / 1_000 + " s";
        String against = kept + (kept == 1 ? " instance" : " instances") + " that kept " + moving.from();
        return new Shown("compared for " + seconds + " with " + against + ": " + words, known && !words.isEmpty());
    }

    private static String words(JsonNode tile) {
        String text = tile.path("guard").asText();
        if (tile.has("change"))
            text += String.format(Locale.ROOT, " %+.1f %%", tile.path("change").asDouble() * 100);
        if (tile.has("lower") && tile.has("upper"))
            text += String.format(
                    Locale.ROOT,
                    " (%+.1f to %+.1f)",
                    tile.path("lower").asDouble() * 100,
                    tile.path("upper").asDouble() * 100);
        return text + ", " + tile.path("reason").asText();
    }
}
