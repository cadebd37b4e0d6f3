package dev.attune.services.notify;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.notify.ChannelListResponse;
import dev.attune.api.notify.ChannelRequest;
import dev.attune.api.notify.ChannelResponse;
import dev.attune.api.notify.DeliveryListResponse;
import dev.attune.api.notify.DeliveryResponse;
import dev.attune.api.notify.Destinations;
import dev.attune.api.notify.SavedChannelResponse;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileRequests;
import java.util.List;

/** The REST routes of notifications. */
public final class NotificationRoutes implements Routes {
    private static final String DESTINATIONS = "/api/v1/notifications/destinations";
    private static final String ENVIRONMENT = "/api/v1/envs/{env}/notifications";
    private static final String CHANNEL = ENVIRONMENT + "/channels/{name}";

    private final NotificationService service;

    public NotificationRoutes(NotificationService service) {
        this.service = service;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(DESTINATIONS, Permission.ADMIN, "listNotificationDestinations", this::listDestinations)
                .returns(200, Destinations.class)
                .summary("Lists the origins that notifications may be sent to."));
        table.add(Route.post(DESTINATIONS, Permission.ADMIN, "allowNotificationDestinations", this::allow)
                .accepts(Destinations.class)
                .returns(200, Destinations.class)
                .summary("Permits more origins."));
        table.add(Route.delete(DESTINATIONS, Permission.ADMIN, "disallowNotificationDestination", this::disallow)
                .query("destination", "the origin to remove")
                .returns(200, Destinations.class)
                .summary("Removes a permitted origin."));
        table.add(Route.get(ENVIRONMENT + "/channels", Permission.ADMIN, "listNotificationChannels", this::listChannels)
                .needs(Verb.ADMIN)
                .returns(200, ChannelListResponse.class)
                .summary("Lists the notification channels, without their URLs and keys."));
        table.add(Preconditions.declareOn(
                        Route.put(CHANNEL, Permission.ADMIN, "putNotificationChannel", this::saveChannel))
                .needs(Verb.ADMIN)
                .accepts(ChannelRequest.class)
                .returns(200, SavedChannelResponse.class)
                .summary("Creates or updates a channel. Absent fields keep their values."));
        table.add(Preconditions.declareOn(
                        Route.delete(CHANNEL, Permission.ADMIN, "deleteNotificationChannel", this::removeChannel))
                .needs(Verb.ADMIN)
                .returns(204)
                .summary("Removes a channel and its pending deliveries."));
        table.add(Route.post(CHANNEL + "/test", Permission.ADMIN, "testNotificationChannel", this::sendTest)
                .needs(Verb.ADMIN)
                .returns(200, DeliveryResponse.class)
                .summary("Sends a test message and returns whether the receiver accepted it."));
        table.add(Route.get(
                        ENVIRONMENT + "/deliveries",
                        Permission.ADMIN,
                        "listNotificationDeliveries",
                        this::listDeliveries)
                .needs(Verb.ADMIN)
                .returns(200, DeliveryListResponse.class)
                .summary("Lists the pending deliveries, then the finished ones, newest first."));
    }

    private Reply listDestinations(Request request) {
        return reply(service.listDestinations(request.principal()));
    }

    private Reply allow(Request request) {
        List<String> origins = request.json(Destinations.class).destinations();
        if (origins == null || origins.isEmpty())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "destinations: missing (expected: a list of origins)");
        return reply(service.allow(request.principal(), origins));
    }

    private Reply disallow(Request request) {
        return reply(service.disallow(
                request.principal(), request.query("destination").orElse("")));
    }

    private static Reply reply(List<String> origins) {
        return Reply.json(200, new Destinations(origins));
    }

    private Reply listChannels(Request request) {
        List<ChannelResponse> channels = service.listChannels(request.principal(), environment(request));
        return Reply.json(200, new ChannelListResponse(channels));
    }

    private Reply saveChannel(Request request) {
        SavedChannelResponse saved = service.saveChannel(
                request.principal(),
                environment(request),
                name(request),
                request.json(ChannelRequest.class),
                request.origin());
        return Reply.json(200, saved);
    }

    private Reply removeChannel(Request request) {
        service.removeChannel(request.principal(), environment(request), name(request));
        return Reply.empty(204);
    }

    private Reply sendTest(Request request) {
        DeliveryResponse result = service.sendTest(request.principal(), environment(request), name(request));
        return Reply.json(200, result);
    }

    private Reply listDeliveries(Request request) {
        List<DeliveryResponse> all = service.listDeliveries(request.principal(), environment(request));
        return Reply.json(200, new DeliveryListResponse(all));
    }

    private static String environment(Request request) {
        return FileRequests.name("environment", request.path("env"));
    }

    private static String name(Request request) {
        return FileRequests.name("channel", request.path("name"));
    }
}
