package dev.attune.workflows.bake;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.overview.HarmList;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** The HTTP route for the findings of the bake time. */
public final class HarmRoutes implements Routes {
    private final HarmService service;

    public HarmRoutes(HarmService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/envs/{env}/harm", Permission.READ, "listHarm", this::list)
                .needs(Verb.READ)
                .query("app", "only this application")
                .returns(200, HarmList.class)
                .summary("The applications that are worse since a write, with the figures, the writes and a chart."));
    }

    private Reply list(Request request) {
        String application =
                request.query("app").map(name -> FileRequests.name("app", name)).orElse("");
        return Reply.json(
                200,
                service.list(request.principal(), FileRequests.name("environment", request.path("env")), application));
    }
}
