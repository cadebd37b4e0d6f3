package dev.attune.workflows.bulk;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.files.ExposedReleases;
import dev.attune.api.files.PurgeResponse;
import dev.attune.api.files.RetentionResponse;
import dev.attune.api.transfer.SearchResponse;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;

/** The HTTP routes for search, export, import checks and retention. */
public final class BulkFileRoutes implements Routes {
    private final BulkFileService service;

    public BulkFileRoutes(BulkFileService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/search", Permission.READ, "search", this::search)
                .needs(Verb.READ)
                .query("q", "text to find in names, keys, values and lines, in any letter case")
                .query("env", "only this environment")
                .query("app", "only this application")
                .query("tag", "only files with this tag")
                .query("owner", "only files of this owner")
                .query("after", "the start of the page, from the previous page")
                .query("limit", "the maximum page size, 1 to 10000; 200 when absent")
                .returns(200, SearchResponse.class)
                .summary("Finds keys and values in the current files that the caller may see."));
        table.add(Route.get("/api/v1/envs/{env}/export", Permission.READ, "exportEnvironment", this::export)
                .needs(Verb.READ)
                .query("app", "only this application")
                .query("settings", "true: also attune.json, with the settings of the files and of the environment")
                .returns(200, "application/zip")
                .headers(ApiHeader.FILES)
                .summary("The current files as a zip: application/cluster/file; secret values stay sealed."));

        table.add(Route.delete(FileRequests.FILE + "/releases/{release}", Permission.ADMIN, "purgeRelease", this::purge)
                .needs(Verb.ADMIN)
                .query("cluster", "cluster of the file; default when absent")
                .query("message", "the reason, shown in the audit log")
                .returns(200, PurgeResponse.class)
                .headers(ApiHeader.REVISION)
                .summary("Deletes one release for good. A release that instances get is refused."));
        table.add(FileRequests.onFile(Route.get(
                        FileRequests.FILE + "/exposed", Permission.READ, "listExposedReleases", this::findExposed))
                .needs(Verb.READ)
                .query("key", "the key to look for instead of the current secrets")
                .query("copies", "true: also search other files for the values")
                .returns(200, ExposedReleases.class)
                .summary("Lists the releases that have a current secret of the file in plaintext."));
        table.add(FileRequests.onFile(Route.delete(
                        FileRequests.FILE + "/exposed/changes",
                        Permission.ADMIN,
                        "purgeRejectedChanges",
                        this::purgeRejected))
                .needs(Verb.ADMIN)
                .query("key", "the key to look for instead of the current secrets")
                .query("message", "the reason, shown in the audit log")
                .returns(204)
                .summary("Deletes the file's content from the rejected changes that have a secret in plaintext."));
        table.add(Route.post("/api/v1/envs/{env}/retention", Permission.ADMIN, "runRetention", this::retain)
                .needs(Verb.ADMIN)
                .query("maxMillis", "stop after about this time, and return next; no limit when absent")
                .query("from", "next of the previous response")
                .returns(200, RetentionResponse.class)
                .summary("Removes old releases now, as the environment's settings say; active ones stay."));
    }

    private Reply retain(Request request) {
        String environment = FileRequests.name("environment", request.path("env"));
        Coordinate from =
                request.query("from").map(text -> parseFrom(environment, text)).orElse(null);
        return Reply.json(
                200,
                service.retain(request.principal(), environment, from, request.queryLong("maxMillis", Long.MAX_VALUE)));
    }

    private static Coordinate parseFrom(String environment, String text) {
        String[] parts = text.split("/", 3);
        if (parts.length < 3)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "from: " + text + " (expected: next of the previous response)");
        return new Coordinate(environment, parts[0], parts[1], parts[2]);
    }

    private Reply findExposed(Request request) {
        return Reply.json(
                200,
                service.findExposed(
                        request.principal(),
                        FileRequests.coordinate(request),
                        request.query("key").orElse(""),
                        request.queryFlag("copies")));
    }

    private Reply purgeRejected(Request request) {
        service.purgeRejected(
                request.principal(),
                FileRequests.coordinate(request),
                request.query("key").orElse(""),
                FileRequests.message(request));
        return Reply.empty(204);
    }

    private Reply purge(Request request) {
        String release = request.path("release");
        if (!release.matches("[0-9]{1,18}")) throw FileRequests.invalid("release: not a number");
        PurgeResponse purged = service.purge(
                request.principal(),
                FileRequests.coordinate(request),
                Long.parseLong(release),
                FileRequests.message(request));
        return Reply.json(200, purged).revision(purged.revision());
    }

    private Reply search(Request request) {
        FileSearch.Criteria criteria = new FileSearch.Criteria(
                request.query("q").orElse(""),
                request.query("env").map(each -> FileRequests.name("environment", each)),
                request.query("app").map(each -> FileRequests.name("application", each)),
                request.query("tag"),
                request.query("owner"),
                request.query("after").map(SearchCursor::parse),
                Math.clamp(request.queryLong("limit", FileSearch.HITS_DEFAULT), 1, FileSearch.HITS_MAX));
        return Reply.json(200, service.search(request.principal(), criteria));
    }

    private Reply export(Request request) {
        EnvironmentExporter.Criteria criteria = new EnvironmentExporter.Criteria(
                FileRequests.name("environment", request.path("env")),
                request.query("app").map(each -> FileRequests.name("application", each)),
                request.queryFlag("settings"));
        return service.export(request.principal(), criteria, request.responseMemory());
    }
}
