package dev.attune.services.delivery.changes;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.changes.ChangeComment;
import dev.attune.api.changes.ChangeDetails;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeList;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.changes.CommentRequest;
import dev.attune.api.changes.GuardReadiness;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Release;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.delivery.rollouts.RolloutJson;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.stops.Intent;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The HTTP routes for changes. */
public final class ChangeRoutes implements Routes {
    private static final String CHANGES = "/api/v1/envs/{env}/changes";
    private static final String CHANGE = CHANGES + "/{change}";

    private final ChangeService changes;

    public ChangeRoutes(ChangeService changes) {
        this.changes = changes;
    }

    @Override
    public void mount(RouteTable table) {
        drafts(table);
        decisions(table);
        releases(table);
    }

    private void drafts(RouteTable table) {
        table.add(Route.post(CHANGES, Permission.PUBLISH, "createChange", this::create)
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.EDIT)
                .query(
                        "revises",
                        "the change that this one retries; the authors of its commits or promoted values may not approve")
                .headers(ApiHeader.WARNING)
                .accepts(ChangeRequest.class)
                .returns(201, ChangeInfo.class)
                .summary("Creates a draft that edits one or more files."));
        table.add(Route.post("/api/v1/envs/{env}/vote", Permission.PUBLISH, "voteOnEdits", this::voteOnEdits)
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.EDIT)
                .accepts(ChangeRequest.class)
                .returns(200, VoteResponse.class)
                .summary("Asks the running instances to validate edits and forecast their effect. Stores nothing."));
        table.add(Route.get(CHANGES, Permission.READ, "listChanges", this::list)
                .needs(Verb.READ)
                .query("state", "only those in one of these states, as in REVIEW,APPROVED")
                .query("reviewer", "only those that request the review of this user")
                .query("before", "only those made before this one; from the page before")
                .query("limit", "most changes of the page; all when absent")
                .returns(200, ChangeList.class)
                .summary("The changes of an environment, newest first."));
        table.add(Route.get(CHANGE, Permission.READ, "getChange", this::get)
                .needs(Verb.READ)
                .returns(200, ChangeDetails.class)
                .summary("A change with its contents, release plan and comments."));
        table.add(Route.get(CHANGE + "/guards", Permission.READ, "checkChangeGuards", this::checkGuards)
                .needs(Verb.READ)
                .returns(200, GuardReadiness.class)
                .summary("Whether the guards of its planned rollout could be evaluated now."));
        table.add(Route.post(CHANGE + "/comments", Permission.PUBLISH, "commentOnChange", this::comment)
                .needs(Verb.READ)
                .accepts(CommentRequest.class)
                .returns(201, ChangeComment.class)
                .summary("Adds a comment; also needs one of edit, approve and release."));
        table.add(Preconditions.declareOn(Route.put(CHANGE, Permission.PUBLISH, "editChange", this::edit))
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.EDIT)
                .accepts(ChangeRequest.class)
                .returns(200, ChangeInfo.class)
                .summary("Replaces the edits of a draft."));
    }

    private void decisions(RouteTable table) {
        table.add(Route.post(
                        CHANGE + "/submit",
                        Permission.PUBLISH,
                        "submitChange",
                        request -> toReply(changes.submit(request.principal(), environment(request), id(request))))
                .needs(Verb.EDIT)
                .returns(200, ChangeInfo.class)
                .summary("Asks for approval."));
        table.add(Route.post(CHANGE + "/approve", Permission.PUBLISH, "approveChange", this::approve)
                .query("message", "a comment, which is added before the approval")
                .query("digest", "digest of the change as you reviewed it; an edited change is refused")
                .headers(ApiHeader.WRITE, ApiHeader.WARNING)
                .needs(Verb.APPROVE)
                .returns(200, ChangeInfo.class)
                .summary(
                        "Approves another user's change. The last approval releases one that has releasesOnApproval."));
        table.add(Route.post(
                        CHANGE + "/reject",
                        Permission.PUBLISH,
                        "rejectChange",
                        request -> toReply(changes.reject(
                                request.principal(), environment(request), id(request), FileRequests.message(request))))
                .query("message", "why, in your words")
                .needs(Verb.APPROVE)
                .returns(200, ChangeInfo.class)
                .summary("Rejects the change."));
        table.add(Route.post(CHANGE + "/close", Permission.PUBLISH, "closeChange", this::close)
                .query("message", "why, in your words")
                .needs(Verb.EDIT)
                .returns(200, ChangeInfo.class)
                .summary("Closes a change that is no longer wanted. It becomes REJECTED."));
        table.add(Route.post(
                        CHANGE + "/reopen",
                        Permission.PUBLISH,
                        "reopenChange",
                        request -> toReply(changes.reopen(request.principal(), environment(request), id(request))))
                .needs(Verb.EDIT)
                .returns(200, ChangeInfo.class)
                .summary("Turns the change into a draft again; its approvals are removed."));
    }

    private void releases(RouteTable table) {
        table.add(Route.post(CHANGE + "/schedule", Permission.PUBLISH, "scheduleChange", this::schedule)
                .query("at", "when, as in 2026-12-24T18:00:00Z; when absent, the schedule is cancelled")
                .needs(Verb.RELEASE)
                .returns(200, ChangeInfo.class)
                .summary("Releases it later, as it is now."));
        table.add(Route.post(
                        CHANGE + "/schedule/rollout",
                        Permission.PUBLISH,
                        "scheduleChangeRollout",
                        this::scheduleRollout)
                .query("at", "when, as in 2026-12-24T18:00:00Z")
                .needs(Verb.RELEASE)
                .accepts(StartRolloutRequest.class)
                .returns(200, ChangeInfo.class)
                .headers(ApiHeader.WARNING)
                .summary("Releases it later by a rollout; the body is that of a rollout without files."));
        table.add(
                DeliveryStatus.declareOn(Intent.declareOn(
                                Route.post(CHANGE + "/release", Permission.PUBLISH, "releaseChange", this::release)))
                        .query(
                                "emergency",
                                "true to release an open change now, past approvals and freezes; needs the permission emergency")
                        .query("message", "the reason for an emergency release")
                        .needs(Verb.RELEASE)
                        .returns(200, ChangeInfo.class)
                        .returns(202, ChangeInfo.class)
                        .summary(
                                "Starts the planned rollout, or that of a rollout policy. Without either, uses the default strategy."));
        table.add(Route.get(CHANGE + "/vote", Permission.READ, "voteOnChange", this::vote)
                .needs(Verb.READ)
                .returns(200, VoteResponse.class)
                .summary("Asks the running instances to validate an open change. Publishes nothing."));
        table.add(Intent.declareOn(Route.post(CHANGE + "/rollout", Permission.PUBLISH, "rollOutChange", this::rollOut))
                .needs(Verb.RELEASE)
                .accepts(StartRolloutRequest.class)
                .headers(ApiHeader.WRITE, ApiHeader.WARNING)
                .returns(201, RolloutInfo.class)
                .summary("Releases every edit by one rollout; the body is that of a rollout without files."
                        + " Without a strategy, the rollout that the author requested is used."
                        + " The change is RELEASING until the rollout ends, then RELEASED or APPROVED again."));
        table.add(DeliveryStatus.declareOn(
                        Route.post(CHANGE + "/rollback", Permission.PUBLISH, "rollbackChange", this::rollback))
                .query("message", "why, in your words")
                .needs(Verb.ROLLBACK)
                .returns(200, ChangeInfo.class)
                .returns(202, ChangeInfo.class)
                .summary("Undoes it as a whole, as a new change, by the default strategy."));
    }

    private Reply create(Request request) {
        ChangeRequest body = request.json(ChangeRequest.class);
        Change change = changes.createWithPlan(
                request.principal(),
                environment(request),
                message(body),
                ChangeJson.readEdits(body),
                ChangeJson.readPlan(body),
                request.query("revises").orElse(""));
        return Reply.json(201, ChangeJson.of(change));
    }

    private Reply edit(Request request) {
        ChangeRequest body = request.json(ChangeRequest.class);
        List<ChangeService.Text> texts = ChangeJson.readEdits(body);
        return toReply(changes.edit(
                request.principal(),
                environment(request),
                id(request),
                message(body),
                texts,
                ChangeJson.readPlan(body)));
    }

    private Reply list(Request request) {
        int limit = (int) Math.min(request.queryLong("limit", ChangePageBuilder.NO_LIMIT), Integer.MAX_VALUE);
        ChangeService.Criteria criteria = new ChangeService.Criteria(
                request.query("state").map(ChangeRoutes::states).orElse(Set.of()),
                request.query("before").orElse(""),
                limit,
                request.query("reviewer").orElse(""));
        ChangeService.Page page = changes.list(request.principal(), environment(request), criteria);
        List<String> outdated = changes.findOutdated(request.principal(), environment(request), page.changes());
        Map<String, String> undone = changes.findUndone(environment(request), page.changes());
        return Reply.json(
                200,
                new ChangeList(
                        page.changes().stream()
                                .map(each -> ChangeJson.of(each, outdated.contains(each.id()), undone.get(each.id())))
                                .toList(),
                        emptyToNull(page.before())));
    }

    private static Set<ChangeState> states(String words) {
        Set<ChangeState> states = EnumSet.noneOf(ChangeState.class);
        for (String word : words.split(",", -1))
            states.add(Stream.of(ChangeState.values())
                    .filter(each -> each.name().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() -> FileRequests.invalid(
                            "state: not understood (expected: one of " + List.of(ChangeState.values()) + ")")));
        return states;
    }

    private Reply get(Request request) {
        return Reply.json(200, changes.review(request.principal(), environment(request), id(request)));
    }

    private Reply checkGuards(Request request) {
        String problem = changes.checkGuards(request.principal(), environment(request), id(request));
        return Reply.json(200, new GuardReadiness(emptyToNull(problem)));
    }

    private Reply comment(Request request) {
        ChangeService.requireCommenter(request.principal(), environment(request));
        String text = orEmpty(request.json(CommentRequest.class).text());
        ChangeComment comment = changes.comment(request.principal(), environment(request), id(request), text);
        return Reply.json(201, comment);
    }

    private Reply release(Request request) {
        boolean intended = Intent.isDeclaredIn(request);
        Delivered<Change> released = request.queryFlag("emergency")
                ? changes.releaseInEmergency(
                        request.principal(), environment(request), id(request), FileRequests.message(request), intended)
                : changes.release(request.principal(), environment(request), id(request), intended);
        changes.checkReferences(request.principal(), environment(request), released.result());
        return released.map(ChangeJson::of).toReply();
    }

    private Reply rollback(Request request) {
        Delivered<Change> result =
                changes.rollback(request.principal(), environment(request), id(request), FileRequests.message(request));
        return result.map(ChangeJson::of).toReply();
    }

    private Reply close(Request request) {
        String reason = FileRequests.message(request);
        String note = "closed by " + request.principal().name() + (reason.isEmpty() ? "" : ": " + reason);
        return toReply(changes.withdraw(request.principal(), environment(request), id(request), note));
    }

    private Reply vote(Request request) {
        return Reply.json(
                200,
                changes.voteOnDryRun(request.principal(), environment(request), id(request))
                        .toResponse(request.principal(), environment(request)));
    }

    private Reply voteOnEdits(Request request) {
        List<ChangeService.Text> edits = ChangeJson.readEdits(request.json(ChangeRequest.class));
        return Reply.json(
                200,
                changes.voteOnEdits(request.principal(), environment(request), edits)
                        .toResponse(request.principal(), environment(request)));
    }

    private Reply rollOut(Request request) {
        StartRolloutRequest body = request.json(StartRolloutRequest.class);
        RolloutRecord record = changes.rollOut(
                request.principal(), environment(request), id(request), body, Intent.isDeclaredIn(request));
        changes.checkStarted(record);
        return Reply.json(201, RolloutJson.record(record));
    }

    private Reply approve(Request request) {
        String comment = FileRequests.message(request);
        if (!comment.isBlank()) changes.comment(request.principal(), environment(request), id(request), comment);
        return toReply(changes.approve(
                request.principal(),
                environment(request),
                id(request),
                request.query("digest").orElse("")));
    }

    private Reply schedule(Request request) {
        long due = request.queryTime("at", 0);
        return toReply(changes.schedule(request.principal(), environment(request), id(request), due, null));
    }

    private Reply scheduleRollout(Request request) {
        long due = request.queryTime("at", 0);
        if (due <= 0) throw FileRequests.invalid("at: missing (expected: as in 2026-12-24T18:00:00Z)");
        StartRolloutRequest rollout = request.json(StartRolloutRequest.class);
        return toReply(changes.schedule(request.principal(), environment(request), id(request), due, rollout));
    }

    private static Reply toReply(Change done) {
        return Reply.json(200, ChangeJson.of(done));
    }

    private static String environment(Request request) {
        return FileRequests.name("environment", request.path("env"));
    }

    private static String id(Request request) {
        return FileRequests.name("change", request.path("change"));
    }

    private static String message(ChangeRequest body) {
        String message = orEmpty(body.message());
        if (message.length() > Release.MESSAGE_LENGTH_MAX / 2) throw FileRequests.invalid("message: too long");
        return message;
    }
}
