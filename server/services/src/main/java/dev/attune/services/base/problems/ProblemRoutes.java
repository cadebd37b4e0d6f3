package dev.attune.services.base.problems;

import dev.attune.access.Permission;
import dev.attune.api.health.ProblemList;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;

/** The HTTP route for the list of problems. */
public final class ProblemRoutes implements Routes {
    private final ProblemService service;

    public ProblemRoutes(ProblemService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(
                        "/api/v1/problems",
                        Permission.KNOWN,
                        "listProblems",
                        request -> Reply.json(200, service.list(request.principal(), request.queryFlag("fresh"))))
                .query("fresh", "true to check again. Otherwise the list can be a few seconds old.")
                .returns(200, ProblemList.class)
                .summary("What is wrong, since when, and what to do. Needs no majority."));
    }
}
