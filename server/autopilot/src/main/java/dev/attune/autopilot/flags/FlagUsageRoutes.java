package dev.attune.autopilot.flags;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.flags.FlagUsageResponse;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** The HTTP route for the use of flags. */
public final class FlagUsageRoutes implements Routes {
    private final FlagUsageService service;

    public FlagUsageRoutes(FlagUsageService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(
                Route.get("/api/v1/envs/{env}/apps/{app}/flags/usage", Permission.READ, "getFlagUsage", this::read)
                        .needs(Verb.READ)
                        .returns(200, FlagUsageResponse.class)
                        .summary(
                                "Returns which applications use the flags of this one, and how the users of each variant fare."));
    }

    private Reply read(Request request) {
        return Reply.json(
                200,
                service.read(
                        request.principal(),
                        FileRequests.name("environment", request.path("env")),
                        FileRequests.name("application", request.path("app"))));
    }
}
