package dev.attune.autopilot.tuning.describe;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.tuning.PolicyDescription;
import dev.attune.api.tuning.PolicyMeasurements;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** The routes that describe a policy. */
public final class PolicyDescriptionRoutes implements Routes {
    private static final String PATH = "/api/v1/envs/{env}/apps/{app}/tune/policies/{policy}";
    private static final int MEASUREMENTS_MAX = 2_000;

    private final PolicyDescriptionService descriptions;

    public PolicyDescriptionRoutes(PolicyDescriptionService descriptions) {
        this.descriptions = descriptions;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(PATH + "/description", Permission.READ, "describePolicy", this::describe)
                .needs(Verb.READ)
                .returns(200, PolicyDescription.class)
                .summary("Returns a policy with its preset expanded, and its metric, goal and declared value."));
        table.add(Route.get(PATH + "/measurements", Permission.READ, "listPolicyMeasurements", this::listMeasurements)
                .needs(Verb.READ)
                .query("limit", "how many of the newest decisions to read; 2000 when absent, and at most")
                .returns(200, PolicyMeasurements.class)
                .summary("Returns the values of a policy's expression that its decisions have stored."));
    }

    private Reply describe(Request request) {
        return Reply.json(200, descriptions.describe(request.principal(), readId(request)));
    }

    private Reply listMeasurements(Request request) {
        int limit = (int) Math.min(MEASUREMENTS_MAX, request.queryLong("limit", MEASUREMENTS_MAX));
        return Reply.json(200, descriptions.listMeasurements(request.principal(), readId(request), limit));
    }

    private static PolicyId readId(Request request) {
        return FileRequests.checked(
                () -> new PolicyId(request.path("env"), request.path("app"), request.path("policy")));
    }
}
