package dev.attune.workflows.access;

import dev.attune.access.Permission;
import dev.attune.api.access.AccessReview;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** Serves the access review of a file. */
public final class AccessReviewRoutes implements Routes {
    private final AccessReviewService service;

    public AccessReviewRoutes(AccessReviewService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(FileRequests.onFile(
                        Route.get(FileRequests.FILE + "/access", Permission.ADMIN, "reviewAccess", this::review))
                .heavy()
                .returns(200, AccessReview.class)
                .summary("Lists who can read or change a file, also through the files that import it."));
    }

    private Reply review(Request request) {
        return Reply.json(200, service.review(request.principal(), FileRequests.coordinate(request)));
    }
}
