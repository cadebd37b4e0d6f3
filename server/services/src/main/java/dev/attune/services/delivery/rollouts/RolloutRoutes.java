package dev.attune.services.delivery.rollouts;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutInstanceList;
import dev.attune.api.rollouts.RolloutList;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.api.rollouts.WriteCourse;
import dev.attune.config.instance.FleetView;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Release;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.outcomes.RolloutHistory;
import dev.attune.services.instances.InstanceJson;
import dev.attune.services.write.stops.Intent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The HTTP routes for rollouts. */
public final class RolloutRoutes implements Routes {
    private static final String ALL = "/api/v1/envs/{env}/rollouts";
    private static final String ONE = ALL + "/{rollout}";
    private static final int PAGE_MAX = 10_000;
    private static final long WAIT_SECONDS_MAX = 30;

    private final RolloutService rollouts;

    RolloutRoutes(RolloutService rollouts) {
        this.rollouts = rollouts;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Intent.declareOn(Route.postAsync(ALL, Permission.PUBLISH, "startRollout", this::startAndWait))
                .body(Route.BODY_BYTES_CAP)
                .needs(Verb.EDIT, Verb.RELEASE)
                .query("wait", "answer when it has ended, at the latest after so many seconds, at most 30")
                .accepts(StartRolloutRequest.class)
                .headers(ApiHeader.WRITE, ApiHeader.WARNING)
                .returns(201, RolloutResponse.class)
                .summary("Writes releases and rolls them out to the instances."));
        table.add(Route.get(ALL, Permission.READ, "listRollouts", this::list)
                .needs(Verb.READ)
                .query("limit", "most rollouts; 100 when absent")
                .returns(200, RolloutList.class)
                .summary("The rollouts of an environment, newest first."));
        table.add(Route.getAsync(ONE, Permission.READ, "getRollout", this::get)
                .needs(Verb.READ)
                .query("wait", "answer when it has ended, at the latest after so many seconds, at most 30")
                .query("after", "with wait: answer also when it has come to a later step than this")
                .returns(200, RolloutResponse.class)
                .summary("Where a rollout stands, and how many instances are in which state."));
        table.add(Route.get(ONE + "/instances", Permission.READ, "listRolloutInstances", this::instances)
                .needs(Verb.READ)
                .query("state", "only those in this state, as in REJECTED")
                .query("limit", "most instances; 1000 when absent")
                .query("since", "only those that changed after this revision, of an answer before; without notAsked")
                .returns(200, RolloutInstanceList.class)
                .summary("What each targeted instance did, and which connected ones are not asked."));
        command(table, RolloutControl.Kind.PAUSE, "pauseRollout", "Goes no further; still goes back by itself.");
        command(table, RolloutControl.Kind.RESUME, "resumeRollout", "Goes on.");
        command(table, RolloutControl.Kind.PROMOTE, "promoteRollout", "Begins the next stage at once.");
        command(table, RolloutControl.Kind.ABORT, "abortRollout", "Ends it with the former releases.");
        table.add(
                Route.post(ONE + "/cancel", Permission.PUBLISH, "cancelRollout", this::cancel)
                        .needs(Verb.RELEASE)
                        .returns(200, RolloutInfo.class)
                        .summary(
                                "Ends it unless it has gone to all instances. Unlike after a stop, a pipeline may send the same values again."));
    }

    private void command(RouteTable table, RolloutControl.Kind kind, String operation, String summary) {
        String path = ONE + "/" + kind.name().toLowerCase(Locale.ROOT);
        table.add(Route.post(path, Permission.PUBLISH, operation, request -> {
                    RolloutRecord record = rollouts.command(
                            request.principal(),
                            environment(request),
                            number(request),
                            kind,
                            FileRequests.message(request));
                    rollouts.checkCommand(request.principal(), record, kind);
                    return Reply.json(200, RolloutJson.record(record));
                })
                .query("message", "why, in your words")
                .headers(ApiHeader.IF_MATCH, ApiHeader.WARNING)
                .needs(Verb.RELEASE)
                .returns(200, RolloutInfo.class)
                .summary(summary));
    }

    private Reply cancel(Request request) {
        return Reply.json(
                200, RolloutJson.record(rollouts.cancel(request.principal(), environment(request), number(request))));
    }

    private RolloutRecord start(Request request) {
        StartRolloutRequest body = request.json(StartRolloutRequest.class);
        String environment = environment(request);
        String message = body.message() == null ? "" : body.message();
        if (message.length() > Release.MESSAGE_LENGTH_MAX / 2) throw FileRequests.invalid("message: too long");
        var reader = new RolloutRequestReader(body);
        RolloutRequest how = reader.toRequest(message);
        return rollouts.start(
                request.principal(), environment, how, reader.toEdits(environment), Intent.isDeclaredIn(request));
    }

    /** Starts a rollout, and waits for its end if the request asks for that. */
    private CompletableFuture<Reply> startAndWait(Request request) {
        long wait = waitMillis(request);
        return request.onWorker(() -> start(request)).thenCompose(started -> respondToStart(request, started, wait));
    }

    private CompletableFuture<Reply> respondToStart(Request request, RolloutRecord record, long wait) {
        Principal caller = request.principal();
        return wait == 0
                ? Reply.json(
                                201,
                                new RolloutResponse(
                                        RolloutJson.record(record),
                                        rollouts.readWrite(record).number(),
                                        WriteCourse.NONE,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null))
                        .now()
                : afterStep(
                        request,
                        record.number(),
                        Long.MAX_VALUE,
                        () -> Reply.json(
                                201,
                                RolloutJson.toResponse(
                                        rollouts.get(caller, record.environment(), record.number()),
                                        rollouts.readWrite(record),
                                        List.of())));
    }

    /** Waits for a rollout without holding a thread, and then computes the response. */
    private CompletableFuture<Reply> afterStep(Request request, long number, long after, Supplier<Reply> respond) {
        return request.onWorker(() -> rollouts.awaitStep(
                        request.principal(), environment(request), number, after, waitMillis(request)))
                .thenCompose(moved -> moved)
                .thenCompose(moved -> request.onWorker(respond));
    }

    private Reply list(Request request) {
        long limit = request.queryLong("limit", 100);
        RolloutHistory all = rollouts.list(request.principal(), environment(request));
        List<RolloutRecord> shown = all.records().stream().limit(limit).toList();
        return Reply.json(
                200,
                new RolloutList(
                        RolloutJson.toInfos(shown.stream(), request.responseMemory()),
                        all.truncated() || all.records().size() > limit,
                        shown.stream()
                                .collect(Collectors.toMap(
                                        each -> Long.toString(each.number()),
                                        each -> rollouts.readWrite(each).number()))));
    }

    private CompletableFuture<Reply> get(Request request) {
        long wait = waitMillis(request);
        long after = request.queryLong("after", Long.MAX_VALUE);
        Principal caller = request.principal();
        Supplier<Reply> show = () -> {
            Rollout now = rollouts.get(caller, environment(request), number(request));
            return Reply.json(
                    200,
                    RolloutJson.toResponse(
                            now, rollouts.readWrite(now.record()), rollouts.evidence(caller, now.record())));
        };
        return wait == 0 ? request.onWorker(show) : afterStep(request, number(request), after, show);
    }

    private static long waitMillis(Request request) {
        return Math.min(WAIT_SECONDS_MAX, request.queryLong("wait", 0)) * 1000;
    }

    private Reply instances(Request request) {
        Optional<InstanceState> only = request.query("state")
                .map(word -> FileRequests.checked(() -> InstanceState.valueOf(word.toUpperCase(Locale.ROOT))));
        long limit = Math.min(PAGE_MAX, request.queryLong("limit", 1000));
        long since = request.queryLong("since", 0);
        Rollout rollout = rollouts.get(request.principal(), environment(request), number(request));
        FleetView<Set<InstanceRef>> silent = silent(request.principal(), rollout, since);
        List<RolloutInstanceList.Target> targets = new ArrayList<>();
        rollout.targets().forEach((instance, target) -> {
            boolean wanted = target.revision() > since
                    && (only.isEmpty() || only.get() == target.progress().state());
            if (wanted && targets.size() <= limit) targets.add(RolloutJson.toTarget(instance, target.progress()));
        });
        var notAsked = silent.value().stream()
                .filter(each -> !rollout.targets().containsKey(each))
                .limit(limit)
                .map(each -> new RolloutInstanceList.Bystander(each.application(), each.id()))
                .toList();
        return Reply.json(
                200,
                new RolloutInstanceList(
                        rollout.targets().size(),
                        targets.stream().limit(limit).toList(),
                        newest(rollout),
                        since > 0 ? null : notAsked,
                        InstanceJson.toUnreachable(silent),
                        targets.size() > limit || silent.value().size() > limit ? true : null));
    }

    private FleetView<Set<InstanceRef>> silent(Principal caller, Rollout rollout, long since) {
        return since > 0 ? FleetView.complete(Set.of()) : rollouts.silent(caller, rollout.record());
    }

    private static long newest(Rollout rollout) {
        return rollout.targets().values().stream()
                .mapToLong(Target::revision)
                .max()
                .orElse(rollout.recordRevision());
    }

    private static String environment(Request request) {
        return FileRequests.name("environment", request.path("env"));
    }

    private static long number(Request request) {
        try {
            long number = Long.parseLong(request.path("rollout"));
            if (number >= 1) return number;
        } catch (NumberFormatException e) {
            // Reported below, without echoing the input.
        }
        throw FileRequests.invalid("rollout: not a number (expected: 1 or more)");
    }
}
