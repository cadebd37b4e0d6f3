package dev.attune.workflows.apply;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DriftResponse;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileSource;
import dev.attune.api.apply.SourceChange;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.apply.SourceState;
import dev.attune.api.apply.SourceStatusRequest;
import dev.attune.api.apply.SourceStopRequest;
import dev.attune.api.apply.SourceStopResponse;
import dev.attune.api.apply.SourceUpdate;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.apply.WithdrawnChanges;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.transfer.ImportCheckResponse;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.stops.Intent;
import java.util.function.Function;

/** Serves the steps of {@code attune apply}. */
public final class ApplyRoutes implements Routes {
    private static final String SOURCE = "/api/v1/envs/{env}/sources/{source}";

    private final ApplyService service;

    public ApplyRoutes(ApplyService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post("/api/v1/envs/{env}/import/check", Permission.PUBLISH, "checkImport", this::checkImport)
                .heavy()
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.EDIT)
                .accepts(ImportCheckRequest.class)
                .returns(200, ImportCheckResponse.class)
                .summary("Reports what releasing the files would do, and changes nothing."));
        table.add(Route.get(
                        SOURCE,
                        Permission.READ,
                        "getSource",
                        request -> Reply.json(200, service.read(request.principal(), source(request))))
                .needs(Verb.READ)
                .returns(200, SourceState.class)
                .summary("Lists the files that a source manages and the changes that it tracks."));
        table.add(FileRequests.onFile(Route.get(
                        FileRequests.FILE + "/source",
                        Permission.READ,
                        "getFileSource",
                        request -> Reply.json(
                                200, service.findSource(request.principal(), FileRequests.coordinate(request)))))
                .needs(Verb.READ)
                .returns(200, FileSource.class)
                .summary("The source that applies a file, and the emergency releases that it must not undo."));
        table.add(postFiles("/compare", "compareSource", DriftRequest.class, service::compare)
                .returns(200, DriftResponse.class)
                .summary("Compares files with their current releases. Changes nothing."));
        table.add(postFiles("/dry-run", "dryRunSource", DryRunRequest.class, service::dryRun)
                .returns(200, DryRunResponse.class)
                .summary("Validates a series of changes, each as if the earlier ones were released. Changes nothing."));
        table.add(postFiles("/vote", "voteOnSource", DryRunRequest.class, service::vote)
                .returns(200, VoteResponse.class)
                .summary("Asks the running instances to validate the result of a series of changes. Changes nothing."));
        table.add(
                DeliveryStatus.declareOn(
                                postFiles("/changes", "submitSourceChange", SourceChangeRequest.class, service::submit))
                        .returns(200, SourceChange.class)
                        .returns(202, SourceChange.class)
                        .summary(
                                "Submits files and their settings as one change, or returns the same change if it is waiting."));
        table.add(post("/stop", "stopSourceRollout", SourceStopRequest.class, service::stop)
                .needs(Verb.RELEASE)
                .returns(200, SourceStopResponse.class)
                .summary("Stops a rollout of the source, whose values the source no longer has."));
        table.add(post("/commit", "recordSourceCommit", AppliedCommit.class, service::recordCommit)
                .returns(200, AppliedCommit.class)
                .summary("Stores the Git commit that the source has applied."));
        table.add(post("/status", "recordSourceStatus", SourceStatusRequest.class, service::recordStatus)
                .returns(200, SourceStatusRequest.class)
                .summary("Reports whether a watched source could be applied. A failure is listed as a problem."));
        table.add(post("", "updateSource", SourceUpdate.class, service::update)
                .returns(200, WithdrawnChanges.class)
                .summary("Updates which files a source manages, and withdraws its obsolete changes."));
    }

    @FunctionalInterface
    private interface Step<T> {
        Object run(Principal caller, SourceRef source, T body);
    }

    private static <T extends Record> Route post(String suffix, String operation, Class<T> type, Step<T> step) {
        return post(suffix, operation, type, step, ApplyRoutes::source);
    }

    private static <T extends Record> Route post(
            String suffix, String operation, Class<T> type, Step<T> step, Function<Request, SourceRef> source) {
        return Route.post(
                        SOURCE + suffix,
                        Permission.PUBLISH,
                        operation,
                        request -> toReply(step.run(request.principal(), source.apply(request), request.json(type))))
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.EDIT)
                .accepts(type);
    }

    /** Declares a step that checks files against the stopped edits. */
    private static <T extends Record> Route postFiles(String suffix, String operation, Class<T> type, Step<T> step) {
        Function<Request, SourceRef> source =
                request -> source(request).withIntent(Intent.of(Intent.isDeclaredIn(request)));
        return Intent.declareOn(post(suffix, operation, type, step, source));
    }

    private static Reply toReply(Object result) {
        return result instanceof Delivered<?> delivered ? delivered.toReply() : Reply.json(200, result);
    }

    private static SourceRef source(Request request) {
        return FileRequests.checked(() -> new SourceRef(request.path("env"), request.path("source")));
    }

    private Reply checkImport(Request request) {
        String environment = FileRequests.name("environment", request.path("env"));
        ImportCheckResponse response =
                service.checkImport(request.principal(), environment, request.json(ImportCheckRequest.class));
        return Reply.json(200, response);
    }
}
