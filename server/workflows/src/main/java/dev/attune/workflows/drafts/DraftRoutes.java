package dev.attune.workflows.drafts;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.drafts.DraftDiffResponse;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.drafts.DraftResponse;
import dev.attune.api.drafts.FlagDraftRequest;
import dev.attune.api.drafts.FlagDraftResponse;
import dev.attune.api.drafts.PolicyDraftRequest;
import dev.attune.api.drafts.PolicyDraftResponse;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** The REST routes of {@link DraftService}. */
public final class DraftRoutes implements Routes {
    private final DraftService drafts;

    public DraftRoutes(DraftService drafts) {
        this.drafts = drafts;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(createRoute("keys", "listDraftKeys", false)
                .summary("Lists the keys of a content with their values, types, comments and positions."));
        table.add(createRoute("edit", "editDraft", true)
                .summary("Sets or removes keys in a content and returns the result. Releases nothing."));
        table.add(Route.post(FileRequests.FILE + "/draft/diff", Permission.READ, "compareDraft", this::compare)
                .query("cluster", "cluster of the file; default when absent")
                .query("base", "number of the release to compare with")
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.READ)
                .accepts(DraftRequest.class)
                .returns(200, DraftDiffResponse.class)
                .summary("Lists the keys in which a content differs from a release."));
        table.add(Route.post(FileRequests.FILE + "/draft/flags", Permission.READ, "editFlagDraft", this::editFlags)
                .query("cluster", "cluster of the file; default when absent")
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.READ)
                .accepts(FlagDraftRequest.class)
                .returns(200, FlagDraftResponse.class)
                .summary("Edits and describes the feature flags in a content. Releases nothing."));
        table.add(Route.post(FileRequests.FILE + "/draft/policy", Permission.READ, "editPolicyDraft", this::editPolicy)
                .query("cluster", "cluster of the file; default when absent")
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.READ)
                .accepts(PolicyDraftRequest.class)
                .returns(200, PolicyDraftResponse.class)
                .summary("Sets the mode of one policy in the content of a policy file. Releases nothing."));
    }

    private Reply compare(Request request) {
        request.declareReadOnly();
        long base = request.queryLong("base", 0);
        if (base < 1) throw FileRequests.invalid("base: missing (expected: the number of a release)");
        DraftDiffResponse result = drafts.compare(
                request.principal(), FileRequests.coordinate(request), base, request.json(DraftRequest.class));
        return Reply.json(200, result);
    }

    private Reply editPolicy(Request request) {
        request.declareReadOnly();
        PolicyDraftResponse result = drafts.editPolicy(
                request.principal(), FileRequests.coordinate(request), request.json(PolicyDraftRequest.class));
        return Reply.json(200, result);
    }

    private Reply editFlags(Request request) {
        request.declareReadOnly();
        FlagDraftResponse result = drafts.editFlags(
                request.principal(), FileRequests.coordinate(request), request.json(FlagDraftRequest.class));
        return Reply.json(200, result);
    }

    private Route createRoute(String path, String operation, boolean edits) {
        return Route.post(
                        FileRequests.FILE + "/draft/" + path,
                        Permission.READ,
                        operation,
                        request -> handle(request, edits))
                .query("cluster", "cluster of the file; default when absent")
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.READ)
                .accepts(DraftRequest.class)
                .returns(200, DraftResponse.class);
    }

    private Reply handle(Request request, boolean edits) {
        DraftRequest body = request.json(DraftRequest.class);
        if (edits != (body.edits() != null))
            throw FileRequests.invalid(
                    edits ? "edits: missing" : "edits: not accepted here (expected: the route draft/edit)");
        request.declareReadOnly();
        DraftResponse result = drafts.edit(request.principal(), FileRequests.coordinate(request), body);
        return Reply.json(200, result);
    }
}
