package dev.attune.autopilot.prometheus;

import dev.attune.api.warnings.WarningCode;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.verdicts.Guards;
import dev.attune.health.guards.GuardSpec;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.PromQlSelectors;
import dev.attune.signals.series.PromQlTemplate;
import dev.attune.signals.series.Reading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Refuses a rollout whose PromQL does not run or has no series, or whose alert is unknown or already firing. Then checks the other guards. */
public record ExternalGuardCheck(
        Guards guards, PrometheusClient prometheus, AlertService alerts, InstanceReader instances, GuardCheck next)
        implements GuardCheck {
    private static final int INSTANCES_MAX = 100;

    // The groups are drawn only when the rollout starts.
    private static final Map<String, String> NO_GROUPS = Map.of(
            "canary", PromQlTemplate.matchAny(List.of()),
            "baseline", PromQlTemplate.matchAny(List.of()),
            "group", PromQlTemplate.matchAny(List.of()));

    @Override
    public void check(String environment, Collection<String> applications, String text) {
        for (GuardSpec guard : guards.read(text))
            if (guard instanceof GuardSpec.External)
                for (String application : applications)
                    refuse(guard, findProblem(new SignalScope(environment, application), guard));
        next.check(environment, applications, text);
    }

    private String findProblem(SignalScope scope, GuardSpec guard) {
        if (guard instanceof GuardSpec.PromQl promQl) {
            PrometheusResponse response = prometheus.query(
                    scope,
                    ExternalQuery.promQl(PromQlTemplate.fill(promQl.query().text(), NO_GROUPS)),
                    List.of());
            return response.failed() ? response.reading().missing() : findAbsentSeries(scope, promQl);
        }
        if (guard instanceof GuardSpec.Alert alert) {
            Reading firing = new AlertReader(alerts, prometheus).read(scope, alert.name());
            return firing.value() > 0
                    ? "the alert " + alert.name() + " is already firing for " + scope
                    : firing.missing();
        }
        return "";
    }

    /** A misspelt metric or a label without the instance id would leave the canaries unguarded until the stage's deadline. */
    private String findAbsentSeries(SignalScope scope, GuardSpec.PromQl guard) {
        List<String> ids = instances.list(scope.environment(), scope.application(), ReadLevel.STALE).value().stream()
                .map(each -> each.spec().id())
                .limit(INSTANCES_MAX)
                .toList();
        String presence = guard.query().toPresenceQuery();
        if (guard.guard().critical()
                && !presence.isEmpty()
                && !ids.isEmpty()
                && query(scope, presence, ids).reading().isMissing()) return ExternalQueryPoller.NO_SERIES;
        return findAbsentMetrics(scope, guard, ids);
    }

    /** Warns of the metrics that do not exist, or returns them if the rollout must be refused. */
    private String findAbsentMetrics(SignalScope scope, GuardSpec.PromQl guard, List<String> ids) {
        String name = guard.guard().name();
        List<String> selectors = PromQlSelectors.list(guard.query(), !ids.isEmpty());
        List<String> absent = new ArrayList<>();
        for (String selector : selectors) {
            PrometheusResponse response = query(scope, "count(" + selector + ")", ids);
            if (response.failed()) {
                RequestWarnings.add(
                        WarningCode.NOT_CHECKED,
                        "The metrics of guard " + name + " were not checked: "
                                + response.reading().missing());
                return "";
            }
            if (response.reading().isMissing()) absent.add(selector);
        }
        boolean all = absent.size() == selectors.size();
        // Another metric as the fallback says that a counter appears only with its first event.
        if (absent.isEmpty() || (!all && !guard.query().text().contains("vector"))) return "";
        String problem = "Prometheus has no series of " + String.join(", ", absent);
        if (all && guard.guard().critical()) return problem;
        RequestWarnings.add(WarningCode.MATCHES_NOTHING, "Guard " + name + " may miss a failure: " + problem + ".");
        return "";
    }

    private PrometheusResponse query(SignalScope scope, String promQl, List<String> ids) {
        String any = PromQlTemplate.matchAny(ids);
        return prometheus.query(
                scope, ExternalQuery.promQl(PromQlTemplate.fill(promQl, Map.of("canary", any, "group", any))), ids);
    }

    private static void refuse(GuardSpec guard, String problem) {
        if (!problem.isEmpty() && guard.guard().critical())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "guard " + guard.guard().name() + " cannot pass: " + problem + ".");
    }
}
