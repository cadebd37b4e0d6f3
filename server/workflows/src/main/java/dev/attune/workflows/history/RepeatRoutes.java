package dev.attune.workflows.history;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.config.change.Change;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.delivery.changes.ChangeJson;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.stops.Intent;

/** The HTTP route that repeats a stopped write. */
public final class RepeatRoutes implements Routes {
    private final RepeatService service;

    public RepeatRoutes(RepeatService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Intent.declareOn(
                        Route.post("/api/v1/envs/{env}/repeat", Permission.PUBLISH, "repeatWrite", this::submit))
                .query("write", "revision of the write, from the history")
                .query("rollout", "instead of write: number of its rollout")
                .query("message", "why, in your words")
                .needs(Verb.EDIT)
                .returns(201, ChangeInfo.class)
                .summary("Submits the edits of a write that Attune has stopped or undone as a change request."));
    }

    private Reply submit(Request request) {
        long revision = request.queryLong("write", 0);
        long rollout = request.queryLong("rollout", 0);
        if ((revision > 0) == (rollout > 0))
            throw FileRequests.invalid("write: missing or ambiguous (expected: exactly one of write and rollout)");
        Change change = service.submit(
                request.principal(),
                FileRequests.name("environment", request.path("env")),
                revision > 0 ? new WriteSelector.AtRevision(revision) : new WriteSelector.OfRollout(rollout),
                new RepeatService.Options(FileRequests.message(request), Intent.isDeclaredIn(request)));
        return Reply.json(201, ChangeJson.of(change));
    }
}
