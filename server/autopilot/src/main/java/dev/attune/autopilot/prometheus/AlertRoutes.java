package dev.attune.autopilot.prometheus;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.signals.AlertList;
import dev.attune.api.signals.AlertReceipt;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;

/** The webhook for an Alertmanager, and the list of firing alerts. */
public final class AlertRoutes implements Routes {
    private static final String PATH = "/api/v1/envs/{env}/apps/{app}/alerts";

    private final AlertService alerts;

    public AlertRoutes(AlertService alerts) {
        this.alerts = alerts;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(
                Route.post(PATH, Permission.PUBLISH, "receiveAlerts", this::receive)
                        .needs(Verb.REPORT)
                        .accepts("application/json")
                        .returns(200, AlertReceipt.class)
                        .summary(
                                "Receives the webhook of an Alertmanager. Firing alerts can fail guards and trigger policies."));
        table.add(Route.get(PATH, Permission.READ, "listAlerts", this::list)
                .needs(Verb.READ)
                .returns(200, AlertList.class)
                .summary("Lists the firing alerts of an application."));
    }

    private Reply receive(Request request) {
        AlertNotification notification = AlertNotification.parse(Json.tree(request.body()));
        alerts.receive(request.principal(), scope(request), notification);
        return Reply.json(200, new AlertReceipt(notification.alerts().size()));
    }

    private Reply list(Request request) {
        return Reply.json(200, toResponse(alerts.list(request.principal(), scope(request))));
    }

    private static SignalScope scope(Request request) {
        return FileRequests.checked(() -> new SignalScope(request.path("env"), request.path("app")));
    }

    private static AlertList toResponse(FiringAlerts firing) {
        return new AlertList(
                firing.alerts().stream()
                        .map(each -> new AlertList.Entry(each.id(), each.name(), each.receivedMillis()))
                        .toList(),
                firing.known());
    }
}
