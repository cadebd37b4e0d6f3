package dev.attune.workflows.history;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.overview.HistoryPage;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** The HTTP route for the history of an environment. */
public final class WriteHistoryRoutes implements Routes {
    private static final int PAGE_MAX = 200;

    private final HistoryService history;

    public WriteHistoryRoutes(HistoryService history) {
        this.history = history;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/envs/{env}/history", Permission.READ, "listWrites", this::list)
                .needs(Verb.READ)
                .query("app", "only the files of this application, and those that it imports")
                .query("file", "with app: only this file, in all overlays")
                .query("key", "only this key and the keys below it")
                .query("since", "only the writes that began or were in progress since this time")
                .query("before", "the start of the page, from the previous page")
                .query("limit", "the maximum page size, 1 to 200; 50 when absent")
                .returns(200, HistoryPage.class)
                .summary("The writes of an environment, newest first, with their authors, changed keys and outcomes."));
    }

    private Reply list(Request request) {
        String application =
                request.query("app").map(name -> FileRequests.name("app", name)).orElse("");
        String file = request.query("file").map(FileRequests::fileName).orElse("");
        if (!file.isEmpty() && application.isEmpty())
            throw FileRequests.invalid("app: missing (expected: the application whose file it is)");
        HistoryQuery query = new HistoryQuery(
                FileRequests.name("environment", request.path("env")),
                application,
                file,
                request.query("key").orElse(""),
                request.queryTime("since", 0),
                request.queryLong("before", Long.MAX_VALUE),
                (int) Math.max(1, Math.min(request.queryLong("limit", 50), PAGE_MAX)));
        return Reply.json(200, history.list(request.principal(), query));
    }
}
