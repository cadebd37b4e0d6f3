package dev.attune.autopilot.verdicts;

import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.LeaderTraffic;
import dev.attune.autopilot.signals.SignalNode;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.InstanceScope;
import dev.attune.health.guards.GuardMetrics;
import dev.attune.health.guards.GuardSpec;
import dev.attune.health.guards.StageAnalysis;
import dev.attune.health.guards.StageReadings;
import dev.attune.health.work.TrafficLog;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.Disturbances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.Steps;
import dev.attune.signals.statistic.Points;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that there is enough history to evaluate guards. A comparison needs the instances' metrics from before the
 * change, at times when no other rollout made them differ. The guards' series are recorded for a day from the check on,
 * so that a refused caller can retry a little later.
 */
public final class GuardHistoryCheck implements GuardCheck {
    /** The points before the change that each expression needs, on half of the instances and at least two. */
    static final int POINTS_MIN = 30;

    private static final long KEPT_MILLIS = 24L * 3_600_000;
    private static final String ASK = "guards";

    private final SignalNode node;
    private final Guards guards;
    private final RolloutTimes times;
    private final Clock clock;

    public GuardHistoryCheck(SignalNode node, Guards guards, RolloutTimes times, Clock clock) {
        this.node = node;
        this.guards = guards;
        this.times = times;
        this.clock = clock;
        node.answer(
                ASK,
                this::listImported,
                (scope, asked) -> answer(scope, asked.path(ASK).asString("")));
    }

    @Override
    public void check(String environment, Collection<String> applications, String text) {
        Futures.await(PolicyTexts.compile(text.length(), () -> guards.read(text)));
        for (String application : applications) check(new SignalScope(environment, application), text);
    }

    private void check(SignalScope scope, String text) {
        ObjectNode question = Json.object()
                .put("ask", ASK)
                .put("environment", scope.environment())
                .put("application", scope.application())
                .put(ASK, text);
        var answer = Futures.await(node.ask(Json.write(question)));
        for (JsonNode each : Json.tree(answer).path("unknown"))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "guard " + each.path("guard").asString("") + " cannot be evaluated for " + scope + ": "
                            + each.path("problem").asString("") + ". Run `attune metrics list " + scope
                            + "` to see all metrics.");
        for (JsonNode each : Json.tree(answer).path("cold"))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "guard " + each.path("guard").asString("") + " needs " + POINTS_MIN
                            + " data points from before the change, and " + scope + " has "
                            + each.path("points").asInt(0) + ". Recording has started; try again in "
                            + each.path("seconds").asLong(0)
                            + " s. Default, counting and PromQL guards need no history.");
    }

    private List<SignalScope> listImported(SignalScope scope, JsonNode asked) {
        boolean judgesWork =
                guards.read(asked.path(ASK).asString("")).stream().anyMatch(GuardSpec.Http.class::isInstance);
        return judgesWork ? List.of(scope) : List.of();
    }

    private ObjectNode answer(SignalScope scope, String text) {
        List<GuardSpec> specs = guards.read(text);
        long now = clock.millis();
        node.signals().want(scope, "guards/" + text.hashCode(), Guards.selectors(specs), now + KEPT_MILLIS);
        Disturbances disturbances = times.findDisturbances(scope, 0);
        boolean hasOtherWork = new LeaderTraffic(node.signals())
                .read(new InstanceScope(scope.environment(), scope.application()), now, TrafficLog::hasOtherWork);
        // The default guards judge that work too, so they need no requests.
        List<GuardSpec> checked = specs.stream()
                .filter(each -> !(hasOtherWork && each instanceof GuardSpec.Http))
                .toList();
        return node.signals().ask(scope, now, view -> findUnready(view, checked, disturbances));
    }

    private static ObjectNode findUnready(
            LeaderSignalStore.View view, List<GuardSpec> specs, Disturbances disturbances) {
        ObjectNode json = Json.object();
        ArrayNode cold = json.putArray("cold");
        // Without instances there is nothing to compare, and nothing can go wrong.
        if (view.fleet().size() == 0) return json;
        ArrayNode unknown = json.putArray("unknown");
        SentMetrics sent = view.store().metricNames(view.nowMillis());
        for (GuardSpec each : specs) {
            int known = each instanceof GuardSpec.Level level ? countPointsBefore(view, level, disturbances) : 0;
            // An expression can have values without one of its metrics, as with absent() or ratio().
            if (known >= POINTS_MIN) continue;
            GuardMetrics.findProblem(each, sent)
                    .ifPresent(problem -> unknown.addObject()
                            .put("guard", each.guard().name())
                            .put("problem", problem));
            if (!(each instanceof GuardSpec.Level)) continue;
            Steps steps = view.store().steps();
            long point = StageAnalysis.pointMillis(each, steps);
            long starting = known == 0 ? steps.times(StageReadings.STARTING_STEPS) : 0;
            cold.addObject()
                    .put("guard", each.guard().name())
                    .put("points", known)
                    .put("seconds", ((POINTS_MIN - known + 2) * point + starting) / 1_000);
        }
        return json;
    }

    /**
     * Returns how many known, undisturbed points before a change at the view's time at least half of the instances
     * have. The other instances may be young, and are left out of the comparison.
     */
    private static int countPointsBefore(
            LeaderSignalStore.View view, GuardSpec.Level guard, Disturbances disturbances) {
        Steps steps = view.store().steps();
        long nowMillis = view.nowMillis();
        long newest = steps.windowEndMillis(nowMillis);
        long pointMillis = StageAnalysis.pointMillis(guard, steps);
        long[] ends = StageReadings.endsBefore(newest, pointMillis, disturbances);
        List<Integer> all = new ArrayList<>();
        SignalQuery query = new SignalQuery(view.store(), view.fleet(), new Quality(0.8, 1), nowMillis);
        for (String instance : view.fleet().cohorts().keySet()) {
            SignalQuery alone = query.onInstance(instance);
            double[] points = new double[ends.length];
            for (int k = 0; k < ends.length; k++)
                points[k] = guard.expression()
                        .evaluate(alone.at(steps.evaluationMillis(ends[k])), Facts.NONE)
                        .value();
            all.add(Points.known(StageReadings.withoutStart(points, pointMillis, steps)).length);
        }
        if (all.isEmpty()) return 0;
        all.sort(Comparator.reverseOrder());
        int enough = Math.min(all.size(), Math.max(2, (all.size() + 1) / 2));
        return all.get(enough - 1);
    }
}
