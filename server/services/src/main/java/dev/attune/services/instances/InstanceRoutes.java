package dev.attune.services.instances;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.files.GrayRuleRequest;
import dev.attune.api.instances.CanaryPreview;
import dev.attune.api.instances.CrashInfo;
import dev.attune.api.instances.ImpactResponse;
import dev.attune.api.instances.InstanceList;
import dev.attune.api.instances.InstanceSearchResponse;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.api.instances.UnusedKeyList;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.StartFailure;
import dev.attune.config.release.GrayDraft;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.CanaryRuleReader;
import dev.attune.services.files.FileRequests;
import java.util.List;
import java.util.function.ToLongFunction;

/** The HTTP routes for connected instances, the impact and outcome of a release, and unused keys. */
public final class InstanceRoutes implements Routes {
    private final InstanceService fleet;
    private final StartFailureService startFailures;
    private final CrashService crashes;

    public InstanceRoutes(InstanceService fleet, StartFailureService startFailures, CrashService crashes) {
        this.crashes = crashes;
        this.startFailures = startFailures;
        this.fleet = fleet;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/envs/{env}/apps/{app}/instances", Permission.READ, "listInstances", this::list)
                .needs(Verb.READ)
                .query("after", "the start of the page, from the previous page")
                .query("limit", "the page size, 1 to 1000; all instances when absent")
                .returns(200, InstanceList.class)
                .summary("The connected instances of an application and what they did with each release."));
        table.add(Route.get("/api/v1/envs/{env}/instances", Permission.READ, "findInstances", this::find)
                .needs(Verb.READ)
                .query("app", "only those of this application")
                .query("file", "with app: only those that get this file")
                .query("cluster", "cluster of the file; default when absent")
                .query("release", "only those with this release of a file")
                .query("state", "only those where a file is in this state: applied, offered or rejected")
                .query(
                        "effect",
                        "only those where a key has this effect, for example restart_required, which includes unknown")
                .query("q", "text in the name, the address, the data centre or the labels, whatever its case")
                .query("after", "only those behind this one; from the page before")
                .query("limit", "most instances of the page, 1 to 1000; 100 when absent")
                .returns(200, InstanceSearchResponse.class)
                .summary(
                        "The connected instances of an environment by page, and how many have which release of what."));
        table.add(Route.get(FileRequests.FILE + "/blast", Permission.READ, "blast", this::blast)
                .needs(Verb.READ)
                .query("cluster", "cluster of the file; default when absent")
                .returns(200, ImpactResponse.class)
                .summary("The connected instances that a change of the file would touch, also by way of imports."));
        table.add(FileRequests.onFile(Route.post(
                        FileRequests.FILE + "/gray/{rule}/check",
                        Permission.READ,
                        "checkGrayRule",
                        this::previewCanary))
                .needs(Verb.READ)
                .accepts(GrayRuleRequest.class)
                .returns(200, CanaryPreview.class)
                .summary("The connected instances that a canary rule would select. Stores nothing."));
        table.add(Route.get(FileRequests.FILE + "/outcome", Permission.READ, "releaseOutcome", this::outcome)
                .needs(Verb.READ)
                .query("cluster", "cluster of the file; default when absent")
                .query("release", "number of the release")
                .returns(200, OutcomeResponse.class)
                .summary("How many connected instances of the application a release is for, how many applied it and how"
                        + " many rejected it, and why."));
        table.add(Route.get("/api/v1/envs/{env}/apps/{app}/unused-keys", Permission.READ, "unusedKeys", this::unused)
                .heavy()
                .needs(Verb.READ)
                .returns(200, UnusedKeyList.class)
                .summary("Keys of current files that no connected instance has read."));
    }

    private Reply list(Request request) {
        InstancePage.Criteria criteria = InstancePage.Criteria.unfiltered(
                FileRequests.name("application", request.path("app")),
                request.query("after").orElse(""),
                request.query("limit").isPresent() ? readLimit(request) : Integer.MAX_VALUE);
        FleetView<InstancePage> page =
                fleet.find(request.principal(), FileRequests.name("environment", request.path("env")), criteria);
        return Reply.json(
                200,
                InstanceJson.toList(
                        admit(request, page), listStartFailures(request, criteria), listCrashes(request, criteria)));
    }

    private Reply find(Request request) {
        String application = request.query("app").orElse("");
        String file = request.query("file").orElse("");
        if (!file.isEmpty() && application.isEmpty())
            throw FileRequests.invalid("app: missing (expected: the application whose file it is)");
        InstancePage.Criteria criteria = new InstancePage.Criteria(
                application.isEmpty() ? "" : FileRequests.name("app", application),
                file.isEmpty() ? "" : FileRequests.fileName(file),
                FileRequests.name("cluster", request.query("cluster").orElse(Coordinate.DEFAULT_CLUSTER)),
                request.queryLong("release", 0),
                request.query("state").map(InstanceRoutes::state).orElse(null),
                request.query("effect").map(InstanceJson::parseEffect).orElse(null),
                request.query("q").orElse(""),
                request.query("after").orElse(""),
                readLimit(request));
        FleetView<InstancePage> page =
                fleet.find(request.principal(), FileRequests.name("environment", request.path("env")), criteria);
        return Reply.json(
                200,
                InstanceJson.toResponse(
                        admit(request, page), listStartFailures(request, criteria), listCrashes(request, criteria)));
    }

    private List<CrashInfo> listCrashes(Request request, InstancePage.Criteria criteria) {
        return crashes.list(request.principal(), request.path("env"), criteria.application());
    }

    private List<StartFailure> listStartFailures(Request request, InstancePage.Criteria criteria) {
        return startFailures.list(request.principal(), request.path("env"), criteria.application());
    }

    private static FleetView<InstancePage> admit(Request request, FleetView<InstancePage> page) {
        admit(request, page.value().instances(), InstanceSizes::estimateStatus);
        return page;
    }

    /** Reserves the memory for a response, which repeats the statuses that the instances share. */
    private static List<InstanceRecord> admit(
            Request request, List<InstanceRecord> instances, ToLongFunction<InstanceRecord> size) {
        InstanceSizes.reserveList(
                request.responseMemory(), instances.stream().mapToLong(size).sum());
        return instances;
    }

    private static int readLimit(Request request) {
        return (int) Math.max(1, Math.min(request.queryLong("limit", 100), InstancePage.LIMIT_MAX));
    }

    private static FileRolloutStatus.State state(String word) {
        for (FileRolloutStatus.State each : FileRolloutStatus.State.values())
            if (InstanceJson.label(each).equals(word)) return each;
        throw FileRequests.invalid("state: not understood (expected: applied, offered or rejected)");
    }

    private Reply blast(Request request) {
        Coordinate file = FileRequests.coordinate(request);
        FleetView<List<InstanceRecord>> touched = fleet.touched(request.principal(), file);
        return Reply.json(
                200,
                new ImpactResponse(
                        admit(request, touched.value(), InstanceSizes::estimateDescription).stream()
                                .map(InstanceJson::toInfo)
                                .toList(),
                        touched.value().size(),
                        InstanceJson.toUnreachable(touched)));
    }

    private Reply previewCanary(Request request) {
        GrayDraft rule = CanaryRuleReader.read(request.path("rule"), request.json(GrayRuleRequest.class));
        return Reply.json(200, fleet.previewCanary(request.principal(), FileRequests.coordinate(request), rule));
    }

    private Reply outcome(Request request) {
        Coordinate file = FileRequests.coordinate(request);
        long release = request.queryLong("release", 0);
        if (release < 1) throw FileRequests.invalid("release: missing (expected: the number of a release)");
        FleetView<ReleaseTally> view = fleet.outcome(request.principal(), file, release);
        ReleaseTally outcome = view.value();

        return Reply.json(
                200,
                new OutcomeResponse(
                        release,
                        outcome.instances() + view.unknown(),
                        outcome.applied(),
                        outcome.rejected(),
                        outcome.reasons(),
                        outcome.keysUnknown(),
                        InstanceJson.toKeys(outcome.keys()),
                        ApiValues.emptyToNull(InstanceJson.toKeys(outcome.earlierKeys())),
                        InstanceJson.toUnreachable(view)));
    }

    private Reply unused(Request request) {
        FleetView<InstanceService.Unused> unused = fleet.unused(
                request.principal(),
                FileRequests.name("environment", request.path("env")),
                FileRequests.name("application", request.path("app")));
        var keys = unused.value().keys().stream()
                .map(each ->
                        new UnusedKeyList.Entry(each.file().file(), each.file().cluster(), each.key()))
                .toList();
        return Reply.json(200, new UnusedKeyList(unused.value().instances(), keys, InstanceJson.toUnreachable(unused)));
    }
}
