package dev.attune.workflows.history;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.UndoPlan;
import dev.attune.api.changes.UndoResponse;
import dev.attune.config.change.Change;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.delivery.changes.ChangeJson;
import dev.attune.services.delivery.changes.WriteUndoer;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.record.DeliveryStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The HTTP routes for the undo of one write. */
public final class UndoRoutes implements Routes {
    private static final String PATH = "/api/v1/envs/{env}/undo";

    private final UndoService service;

    public UndoRoutes(UndoService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        // Only the preview takes a file, because a retry would undo the undo.
        table.add(withSelector(Route.get(PATH, Permission.READ, "previewUndo", this::preview))
                .query("file", "instead of write: the last write of this file that was not tuning")
                .query("app", "application of the file")
                .query("cluster", "cluster of the file; default when absent")
                .needs(Verb.READ)
                .returns(200, UndoPlan.class)
                .summary("What undoing one write would change."));
        table.add(
                DeliveryStatus.declareOn(withSelector(Route.post(PATH, Permission.PUBLISH, "undoWrite", this::release)))
                        .query("message", "why, in your words")
                        .query(
                                "emergency",
                                "true to release past approvals and freezes; needs a message and the permission emergency")
                        .query("strategy", "checked, immediate or atomic; the default of the environment when absent")
                        .needs(Verb.ROLLBACK)
                        .returns(200, UndoResponse.class)
                        .returns(202, UndoResponse.class)
                        .summary(
                                "Gives the keys of one write their earlier values, as one change. Stops a rollout in progress."));
        table.add(withSelector(Route.post(PATH + "/submit", Permission.PUBLISH, "submitUndo", this::submit))
                .query("message", "why, in your words")
                .needs(Verb.EDIT)
                .returns(201, ChangeInfo.class)
                .summary("Submits that undo as a change request."));
    }

    private static Route withSelector(Route route) {
        return route.query("write", "revision of the write, from the history")
                .query("change", "instead of write: ID of a released change")
                .query("rollout", "instead of write: number of a rollout");
    }

    private Reply preview(Request request) {
        Optional<Coordinate> file = request.query("file").map(name -> readFile(request, name));
        return Reply.json(200, service.preview(request.principal(), environment(request), readSelector(request, file)));
    }

    private Reply release(Request request) {
        WriteStrategy strategy = request.query("strategy")
                .map(word -> FileRequests.checked(() -> WriteStrategy.parse(word)))
                .orElse(null);
        var options = new WriteUndoer.Options(FileRequests.message(request), request.queryFlag("emergency"), strategy);
        return service.release(
                        request.principal(), environment(request), readSelector(request, Optional.empty()), options)
                .toReply();
    }

    private Reply submit(Request request) {
        Change change = service.submit(
                request.principal(),
                environment(request),
                readSelector(request, Optional.empty()),
                FileRequests.message(request));
        return Reply.json(201, ChangeJson.of(change));
    }

    private static WriteSelector readSelector(Request request, Optional<Coordinate> lastOf) {
        List<WriteSelector> given = new ArrayList<>();
        long revision = request.queryLong("write", 0);
        long rollout = request.queryLong("rollout", 0);
        if (revision > 0) given.add(new WriteSelector.AtRevision(revision));
        if (rollout > 0) given.add(new WriteSelector.OfRollout(rollout));
        request.query("change").ifPresent(id -> given.add(new WriteSelector.OfChange(FileRequests.name("change", id))));
        lastOf.ifPresent(file -> given.add(new WriteSelector.LastOfFile(file)));

        if (given.size() != 1)
            throw FileRequests.invalid(
                    "write: missing or ambiguous (expected: exactly one of write, change and rollout)");
        return given.get(0);
    }

    private static Coordinate readFile(Request request, String name) {
        return FileRequests.checked(() -> new Coordinate(
                environment(request),
                request.query("app").orElse(""),
                request.query("cluster").orElse(Coordinate.DEFAULT_CLUSTER),
                name));
    }

    private static String environment(Request request) {
        return FileRequests.name("environment", request.path("env"));
    }
}
