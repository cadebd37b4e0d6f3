package dev.attune.autopilot.signals;

import dev.attune.config.instance.InstanceScope;
import dev.attune.health.bake.IncidentRule;
import dev.attune.health.canary.Visibility;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Both ends of a {@link TrafficSurvey}. Thread-safe. */
public final class LeaderSurvey implements TrafficSurvey {
    /** A new leader needs this many steps until every application has reported requests. */
    public static final int HISTORY_STEPS = 7;

    private static final Logger LOG = LoggerFactory.getLogger(LeaderSurvey.class);
    private static final String ASK = "survey";
    private static final String ASK_INCIDENTS = "incidents";
    private static final String ALL = "all";
    private static final String APPLICATIONS = "applications";

    private final SignalNode node;
    private final LeaderTraffic traffic;

    public LeaderSurvey(SignalNode node) {
        this.node = node;
        this.traffic = new LeaderTraffic(node.signals());
        node.answer(ASK, this::listSurveyed, (scope, asked) -> respond(listSurveyed(scope, asked)));
        node.answer(ASK_INCIDENTS, LeaderSurvey::listNamed, (scope, asked) -> listIncidents(listNamed(scope, asked)));
    }

    @Override
    public Steps steps() {
        return traffic.steps();
    }

    @Override
    public Optional<Map<String, Application>> run(InstanceScope scope) {
        boolean all = scope.application().isEmpty();
        ObjectNode query = Json.object()
                .put("ask", ASK)
                .put("environment", scope.environment())
                .put("application", all ? ALL : scope.application())
                .put(ALL, all);
        return ask(query)
                .filter(response -> response.path("complete").asBoolean(false))
                .map(response -> readApplications(response, Application.class));
    }

    @Override
    public Map<String, Failure> findIncidents(String environment, Set<String> applications) {
        ObjectNode query = Json.object()
                .put("ask", ASK_INCIDENTS)
                .put("environment", environment)
                .put("application", ALL)
                .putPOJO(APPLICATIONS, applications);
        return ask(query)
                .map(response -> readApplications(response, Failure.class))
                .orElse(Map.of());
    }

    private Optional<JsonNode> ask(ObjectNode query) {
        try {
            return Optional.of(Json.tree(Futures.await(node.ask(Json.write(query)))));
        } catch (AttuneException e) {
            LOG.debug("event=survey-failed", e);
            return Optional.empty();
        }
    }

    private static <T extends Record> Map<String, T> readApplications(JsonNode response, Class<T> type) {
        Map<String, T> found = new TreeMap<>();
        for (Map.Entry<String, JsonNode> each : response.path(APPLICATIONS).properties())
            found.put(each.getKey(), Json.readLeniently(each.getValue(), type));
        return found;
    }

    private static List<SignalScope> listNamed(SignalScope scope, JsonNode asked) {
        List<SignalScope> scopes = new ArrayList<>();
        asked.path(APPLICATIONS).forEach(each -> scopes.add(new SignalScope(scope.environment(), each.asString(""))));
        return scopes;
    }

    private ObjectNode listIncidents(List<SignalScope> scopes) {
        long now = node.clock().millis();
        ObjectNode response = Json.object();
        ObjectNode applications = response.putObject(APPLICATIONS);
        for (SignalScope each : scopes)
            traffic.read(new InstanceScope(each.environment(), each.application()), now, IncidentRule::find)
                    .ifPresent(found -> applications.putPOJO(each.application(), new Failure(found.describe())));
        return response;
    }

    private List<SignalScope> listSurveyed(SignalScope wanted, JsonNode asked) {
        if (!asked.path(ALL).asBoolean(false)) return List.of(wanted);
        return node.signals().listConnected().stream()
                .filter(each -> each.environment().equals(wanted.environment()))
                .toList();
    }

    private ObjectNode respond(List<SignalScope> scopes) {
        long now = node.clock().millis();
        ObjectNode response =
                Json.object().put("complete", traffic.sinceMillis() <= now - steps().times(HISTORY_STEPS));
        ObjectNode applications = response.putObject(APPLICATIONS);
        scopes.forEach(each -> applications.putPOJO(each.application(), describe(each)));
        return response;
    }

    private Application describe(SignalScope scope) {
        long now = node.clock().millis();
        int instances = node.roster().connected(scope).size();
        MetricCoverage coverage = node.signals().readCoverage(scope, now);
        return traffic.read(
                new InstanceScope(scope.environment(), scope.application()),
                now,
                log -> new Application(
                        instances,
                        Visibility.of(log),
                        new Senders(
                                coverage.matched(),
                                coverage.unmatched(),
                                coverage.ambiguous(),
                                coverage.outage(),
                                coverage.isDown(),
                                coverage.isFromPrometheus(),
                                Visibility.isOnlyLog(log))));
    }
}
