package dev.attune.autopilot.signals;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.signals.SignalSettingsRequest;
import dev.attune.api.signals.SignalSettingsResponse;
import dev.attune.http.ApiHeader;
import dev.attune.http.Json;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.files.FileRequests;

/** The REST routes for an application's metric settings. */
public final class SignalSettingsRoutes implements Routes {
    private static final String PATH = "/api/v1/envs/{env}/apps/{app}/signals/settings";

    private final SignalService signals;

    public SignalSettingsRoutes(SignalService signals) {
        this.signals = signals;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(PATH, Permission.READ, "getSignalSettings", this::get)
                .needs(Verb.READ)
                .returns(200, SignalSettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("Which series are always kept, and where signals are fetched."));
        table.add(Preconditions.declareOn(Route.put(PATH, Permission.ADMIN, "putSignalSettings", this::put))
                .needs(Verb.ADMIN)
                .accepts(SignalSettingsRequest.class)
                .returns(200, SignalSettingsResponse.class)
                .headers(ApiHeader.REVISION)
                .headers(ApiHeader.ETAG)
                .summary("Replaces the metric settings of an application."));
    }

    private Reply get(Request request) {
        SignalSettings settings = signals.settings(request.principal(), SignalRoutes.scope(request));
        return Reply.json(200, settings.json()).tag(EditedValue.tagOf(settings));
    }

    private Reply put(Request request) {
        SignalSettings settings = FileRequests.checked(() -> SignalSettings.parseRequest(Json.tree(request.body())));
        long revision = signals.put(request.principal(), SignalRoutes.scope(request), settings);
        return Reply.json(200, settings.json()).tag(EditedValue.tagOf(settings)).revision(revision);
    }
}
