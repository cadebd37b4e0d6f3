package dev.attune.services.delivery.rollouts;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.files.FileRequests;

/** The REST route that starts pending restarts. */
final class RestartRoutes implements Routes {
    private final RestartService restarts;

    RestartRoutes(RestartService restarts) {
        this.restarts = restarts;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post(
                        "/api/v1/envs/{env}/apps/{app}/restart", Permission.PUBLISH, "restartInstances", this::restart)
                .needs(Verb.RELEASE)
                .query("message", "why, in your words")
                .accepts(StartRolloutRequest.Restart.class)
                .headers(ApiHeader.WRITE)
                .returns(201, RolloutInfo.class)
                .summary("Starts a rollout that restarts the instances that wait for a restart, and changes no file."));
    }

    private Reply restart(Request request) {
        var body = request.json(StartRolloutRequest.Restart.class);
        if (Boolean.FALSE.equals(body.enabled())) throw FileRequests.invalid("enabled: false (expected: true or none)");
        RolloutRecord record = restarts.restart(
                request.principal(),
                FileRequests.name("environment", request.path("env")),
                FileRequests.name("application", request.path("app")),
                RolloutRequestReader.toRestarts(body, RestartScope.PENDING),
                FileRequests.message(request));
        return Reply.json(201, RolloutJson.record(record));
    }
}
