package dev.attune.autopilot.tuning.api;

import static dev.attune.api.ApiValues.positiveOrNull;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.tuning.KillSwitchList;
import dev.attune.api.tuning.OverrideInfo;
import dev.attune.api.tuning.PinList;
import dev.attune.api.tuning.PinResponse;
import dev.attune.autopilot.tuning.service.OverrideService;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.tuning.policy.Action;
import java.util.Map;

/** The REST routes for kill switches and pins, which suspend automation. Every node serves them. */
public final class OverrideRoutes implements Routes {
    private static final String CLUSTER = "/api/v1/tune/kill-switch";
    private static final String ENVIRONMENT = "/api/v1/envs/{env}/tune/kill-switch";
    private static final String APPLICATION = "/api/v1/envs/{env}/apps/{app}/tune/kill-switch";
    private static final String PINS = "/api/v1/envs/{env}/apps/{app}/tune/pins";
    private static final String PIN = PINS + "/{key*}";

    private final OverrideService overrides;

    public OverrideRoutes(OverrideService overrides) {
        this.overrides = overrides;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(CLUSTER, Permission.KNOWN, "listKillSwitches", request -> {
                    Map<String, ManualOverride> set = overrides.killSwitches(request.principal());
                    return Reply.json(200, new KillSwitchList(TuneJson.holds(set)));
                })
                .returns(200, KillSwitchList.class)
                .summary("Where automation is switched off: cluster, environments, applications."));
        off(table, CLUSTER, "switchTuningOff", "Switches automation off in the whole cluster.");
        table.add(Route.delete(CLUSTER, Permission.ADMIN, "switchTuningOn", this::on)
                .returns(204)
                .summary("Switches automation on again in the whole cluster."));
        off(table, ENVIRONMENT, "switchEnvironmentTuningOff", "Switches automation off in an environment.");
        table.add(Route.delete(ENVIRONMENT, Permission.ADMIN, "switchEnvironmentTuningOn", this::on)
                .needs(Verb.ADMIN)
                .returns(204)
                .summary("Switches automation on again in an environment."));
        off(table, APPLICATION, "switchApplicationTuningOff", "Switches automation of an application off.");
        table.add(Route.delete(APPLICATION, Permission.PUBLISH, "switchApplicationTuningOn", this::on)
                .needs(Verb.RELEASE)
                .returns(204)
                .summary("Switches automation of an application on again."));
        table.add(Route.get(PINS, Permission.READ, "listPins", this::pins)
                .needs(Verb.READ)
                .returns(200, PinList.class)
                .summary("The keys of an application that people keep from automation."));
        table.add(Route.put(PIN, Permission.PUBLISH, "pinKey", this::pin)
                .needs(Verb.RELEASE)
                .query("seconds", "for how long; until it is unpinned when absent")
                .query("value", "what to set it to first")
                .query("file", "the file that holds it; application.yaml when absent")
                .query("cluster", "cluster of the file; default when absent")
                .query("message", "why, in your words")
                .returns(200, PinResponse.class)
                .headers(ApiHeader.WRITE)
                .summary("Keeps a key from automation, and sets it first when a value is given."));
        table.add(Route.delete(PIN, Permission.PUBLISH, "unpinKey", this::unpin)
                .needs(Verb.RELEASE)
                .returns(204)
                .summary("Gives a key back to automation."));
    }

    private void off(RouteTable table, String path, String operation, String summary) {
        Permission permission = path.equals(APPLICATION) ? Permission.PUBLISH : Permission.ADMIN;
        Route route = Route.put(path, permission, operation, this::off)
                .query("seconds", "for how long; until it is switched on when absent")
                .query("message", "why, in your words")
                .returns(200, OverrideInfo.class)
                .summary(summary);
        if (path.equals(ENVIRONMENT)) route = route.needs(Verb.ADMIN);
        if (path.equals(APPLICATION)) route = route.needs(Verb.RELEASE);
        table.add(route);
    }

    private Reply off(Request request) {
        ManualOverride hold = overrides.switchOff(
                request.principal(),
                place(request, "env"),
                place(request, "app"),
                request.queryLong("seconds", 0),
                FileRequests.message(request));
        return Reply.json(200, TuneJson.hold(hold));
    }

    private Reply on(Request request) {
        overrides.switchOn(request.principal(), place(request, "env"), place(request, "app"));
        return Reply.empty(204);
    }

    private static String place(Request request, String parameter) {
        if (!request.route().pathParameterNames().contains(parameter)) return "";
        return FileRequests.name(parameter, request.path(parameter));
    }

    private Reply pins(Request request) {
        Map<String, ManualOverride> set =
                overrides.pins(request.principal(), place(request, "env"), place(request, "app"));
        return Reply.json(200, new PinList(TuneJson.holds(set)));
    }

    private Reply pin(Request request) {
        OverrideService.Pinned pinned = overrides.pin(
                request.principal(),
                file(request),
                request.path("key"),
                request.query("value"),
                request.queryLong("seconds", 0),
                FileRequests.message(request));
        return Reply.json(200, new PinResponse(TuneJson.hold(pinned.hold()), positiveOrNull(pinned.release())));
    }

    private Reply unpin(Request request) {
        overrides.unpin(request.principal(), place(request, "env"), place(request, "app"), request.path("key"));
        return Reply.empty(204);
    }

    private static Coordinate file(Request request) {
        return FileRequests.checked(() -> new Coordinate(
                request.path("env"),
                request.path("app"),
                request.query("cluster").orElse(Coordinate.DEFAULT_CLUSTER),
                request.query("file").orElse(Action.USUAL_FILE)));
    }
}
