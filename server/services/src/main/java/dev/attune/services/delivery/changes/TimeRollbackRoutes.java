package dev.attune.services.delivery.changes;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.config.change.Change;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.record.DeliveryStatus;

/** The HTTP routes for a rollback to a time. */
public final class TimeRollbackRoutes implements Routes {
    private static final String PATH = "/api/v1/envs/{env}/rollback";

    private final TimeRollbackService service;

    public TimeRollbackRoutes(TimeRollbackService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(withScope(Route.get(PATH, Permission.READ, "previewRollbackToTime", this::preview))
                .needs(Verb.READ)
                .returns(200, RollbackPlan.class)
                .summary("What an undo back to a time would change, and what it would leave."));
        table.add(DeliveryStatus.declareOn(
                        withOptions(Route.post(PATH, Permission.PUBLISH, "rollbackToTime", this::release)))
                .query(
                        "emergency",
                        "true to release past approvals and freezes; needs a message and the permission emergency")
                .query("strategy", "checked, immediate or atomic; the default of the environment when absent")
                .needs(Verb.ROLLBACK)
                .returns(200, ChangeInfo.class)
                .returns(202, ChangeInfo.class)
                .summary("Puts the files back as they were at a time, as one change."));
        table.add(withOptions(Route.post(PATH + "/submit", Permission.PUBLISH, "submitRollbackToTime", this::submit))
                .needs(Verb.EDIT)
                .returns(201, ChangeInfo.class)
                .summary("Submits that undo as a change request."));
    }

    private static Route withScope(Route route) {
        return route.query("to", "undo what was released at or after this time, as in 2026-12-24T18:00:00Z")
                .query("app", "only this application")
                .query("shared", "true to include files that other applications read")
                .query("secrets", "true to restore secrets that were rotated since")
                .query(
                        "keepSecrets",
                        "true to keep the secrets that changed together with other keys, and their user names")
                .query("deleteNew", "true to delete files that were created since");
    }

    private static Route withOptions(Route route) {
        return withScope(route)
                .query("message", "why, in your words")
                .query("digest", "digest of the plan that you reviewed; another plan is refused");
    }

    private Reply preview(Request request) {
        return Reply.json(200, service.preview(request.principal(), readScope(request)));
    }

    private Reply release(Request request) {
        WriteStrategy strategy = request.query("strategy")
                .map(word -> FileRequests.checked(() -> WriteStrategy.parse(word)))
                .orElse(null);
        Delivered<Change> result = service.release(
                request.principal(),
                readScope(request),
                new TimeRollbackService.Options(
                        FileRequests.message(request),
                        request.query("digest").orElse(""),
                        request.queryFlag("emergency"),
                        strategy));
        return result.map(ChangeJson::of).toReply();
    }

    private Reply submit(Request request) {
        return Reply.json(
                201,
                ChangeJson.of(service.submit(
                        request.principal(),
                        readScope(request),
                        FileRequests.message(request),
                        request.query("digest").orElse(""))));
    }

    private static RollbackScope readScope(Request request) {
        long time = request.queryTime("to", 0);
        if (time <= 0) throw FileRequests.invalid("to: missing (expected: as in 2026-12-24T18:00:00Z)");
        return new RollbackScope(
                FileRequests.name("environment", request.path("env")),
                request.query("app")
                        .map(name -> FileRequests.name("application", name))
                        .orElse(""),
                time,
                request.queryFlag("shared"),
                readSecrets(request),
                request.queryFlag("deleteNew"));
    }

    private static RollbackScope.Secrets readSecrets(Request request) {
        boolean keep = request.queryFlag("keepSecrets");
        if (!request.queryFlag("secrets"))
            return keep ? RollbackScope.Secrets.KEEP_ALL : RollbackScope.Secrets.KEEP_ROTATED;
        if (keep) throw FileRequests.invalid("secrets, keepSecrets: both (expected: one of them)");
        return RollbackScope.Secrets.RESTORE_ALL;
    }
}
