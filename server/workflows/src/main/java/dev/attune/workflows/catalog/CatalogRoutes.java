package dev.attune.workflows.catalog;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.catalog.CatalogInfo;
import dev.attune.api.catalog.CatalogRequest;
import dev.attune.api.catalog.CatalogSettings;
import dev.attune.api.catalog.ErasureSummary;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.files.FileRequests;
import java.util.Locale;
import java.util.function.Function;

/** Serves environments and applications. */
public final class CatalogRoutes implements Routes {
    private static final String SETTINGS = "/api/v1/catalog/settings";

    private final CatalogService service;
    private final ErasureService erasure;

    public CatalogRoutes(CatalogService service, ErasureService erasure) {
        this.erasure = erasure;
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        mount(table, "/api/v1/envs/{env}", "Environment", request -> "");
        mount(
                table,
                "/api/v1/envs/{env}/apps/{app}",
                "Application",
                request -> FileRequests.name("application", request.path("app")));
        table.add(Route.get(
                        SETTINGS,
                        Permission.KNOWN,
                        "getCatalogSettings",
                        request -> toReply(service.readSettings(request.principal())))
                .returns(200, CatalogSettings.class)
                .headers(ApiHeader.ETAG)
                .summary("Returns whether environments must be created before their first release."));
        table.add(Preconditions.declareOn(Route.put(
                        SETTINGS,
                        Permission.ADMIN,
                        "putCatalogSettings",
                        request ->
                                toReply(service.putSettings(request.principal(), request.json(CatalogSettings.class)))))
                .accepts(CatalogSettings.class)
                .returns(200, CatalogSettings.class)
                .headers(ApiHeader.ETAG)
                .summary("Sets whether environments must be created before their first release."));
    }

    private void mount(RouteTable table, String path, String kind, Function<Request, String> application) {
        String noun = kind.toLowerCase(Locale.ROOT);
        table.add(Route.get(
                        path,
                        Permission.READ,
                        "get" + kind,
                        request -> ok(service.describe(
                                request.principal(), environment(request), application.apply(request))))
                .needs(Verb.READ)
                .returns(200, CatalogInfo.class)
                .summary("Describes an " + noun + "."));
        table.add(Preconditions.declareOn(Route.put(
                        path,
                        Permission.ADMIN,
                        "put" + kind,
                        request -> ok(service.put(
                                request.principal(),
                                environment(request),
                                application.apply(request),
                                request.json(CatalogRequest.class)))))
                .needs(Verb.ADMIN)
                .headers(ApiHeader.WARNING)
                .accepts(CatalogRequest.class)
                .returns(200, CatalogInfo.class)
                .summary("Creates an " + noun + ", or updates its description."));
        table.add(Route.delete(path, Permission.ADMIN, "delete" + kind, request -> {
                    service.delete(request.principal(), environment(request), application.apply(request));
                    return Reply.empty(204);
                })
                .needs(Verb.ADMIN)
                .returns(204)
                .summary("Deletes an " + noun + " that has no current files. Its releases and settings are retained."));
        table.add(Route.get(
                        path + "/erasure",
                        Permission.ADMIN,
                        "preview" + kind + "Erasure",
                        request -> ok(
                                erasure.preview(request.principal(), environment(request), application.apply(request))))
                .returns(200, ErasureSummary.class)
                .summary("Returns what erasing a deleted " + noun + " would remove and leave."));
        table.add(Route.post(
                        path + "/erasure",
                        Permission.ADMIN,
                        "erase" + kind,
                        request -> ok(
                                erasure.erase(request.principal(), environment(request), application.apply(request))))
                .returns(200, ErasureSummary.class)
                .summary("Permanently removes the releases, changes and rules of a deleted " + noun + "."));
    }

    private static Reply toReply(CatalogSettings settings) {
        return ok(settings).tag(EditedValue.tagOf(settings));
    }

    private static Reply ok(Object response) {
        return Reply.json(200, response);
    }

    private static String environment(Request request) {
        return FileRequests.name("environment", request.path("env"));
    }
}
