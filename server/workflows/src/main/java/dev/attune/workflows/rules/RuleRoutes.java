package dev.attune.workflows.rules;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.catalog.RuleList;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;
import java.util.function.Function;

/** Serves the rules of environments and applications. */
public final class RuleRoutes implements Routes {
    private final RuleService service;

    public RuleRoutes(RuleService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        mount(table, "/api/v1/envs/{env}/rules", "EnvironmentRules", request -> "");
        mount(
                table,
                "/api/v1/envs/{env}/apps/{app}/rules",
                "ApplicationRules",
                request -> FileRequests.name("application", request.path("app")));
    }

    private void mount(RouteTable table, String path, String noun, Function<Request, String> application) {
        table.add(Route.get(
                        path,
                        Permission.READ,
                        "list" + noun,
                        request -> Reply.json(
                                200,
                                service.list(request.principal(), environment(request), application.apply(request))))
                .needs(Verb.READ)
                .returns(200, RuleList.class)
                .summary("Lists the schemas, policies, approvals and other rules, and what each covers."));
        table.add(
                Route.post(path + "/copy", Permission.ADMIN, "copy" + noun, request -> {
                            service.copy(
                                    request.principal(),
                                    environment(request),
                                    application.apply(request),
                                    FileRequests.name("to", request.query("to").orElse("")));
                            return Reply.empty(204);
                        })
                        .needs(Verb.ADMIN)
                        .query("to", "the new name")
                        .returns(204)
                        .summary(
                                "Copies kill switches, pins and pauses to a new name, and an application's approvals and channels. The stricter rule wins."));
    }

    private static String environment(Request request) {
        return FileRequests.name("environment", request.path("env"));
    }
}
