package dev.attune.server.api;

import static java.util.Objects.requireNonNullElse;

import dev.attune.access.Permission;
import dev.attune.api.cluster.HistorySettingsRequest;
import dev.attune.api.cluster.HistorySettingsResponse;
import dev.attune.api.kv.CompactResponse;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.base.compaction.HistoryCompactor;
import dev.attune.services.base.compaction.HistorySettings;
import dev.attune.services.base.keyspace.EditedValue;

/** The routes for history retention and immediate compaction. */
public final class HistoryRoutes implements Routes {
    private final HistoryCompactor history;

    public HistoryRoutes(HistoryCompactor history) {
        this.history = history;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/cluster/history", Permission.ADMIN, "getHistorySettings", this::settings)
                .returns(200, HistorySettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("For how long, and for how many revisions, earlier values of keys are kept"));
        table.add(Preconditions.declareOn(
                        Route.put("/api/v1/cluster/history", Permission.ADMIN, "putHistorySettings", this::put))
                .accepts(HistorySettingsRequest.class)
                .returns(200, HistorySettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("Changes these limits. Absent fields keep their values."));
        table.add(Route.post("/api/v1/cluster/compact", Permission.ADMIN, "clusterCompact", this::compact)
                .returns(200, CompactResponse.class)
                .summary("Deletes earlier values of keys now; releases of files are kept"));
    }

    private Reply settings(Request request) {
        return toReply(history.settings(request.principal()));
    }

    private static Reply toReply(HistorySettings now) {
        return Reply.json(200, new HistorySettingsResponse(now.keepMinutes(), now.keepRevisions()))
                .tag(EditedValue.tagOf(now));
    }

    private Reply put(Request request) {
        HistorySettingsRequest wanted = request.json(HistorySettingsRequest.class);
        return toReply(history.update(
                request.principal(),
                now -> new HistorySettings(
                        requireNonNullElse(wanted.keepMinutes(), now.keepMinutes()),
                        requireNonNullElse(wanted.keepRevisions(), now.keepRevisions()))));
    }

    private Reply compact(Request request) {
        return Reply.json(200, new CompactResponse(history.forget(request.principal())));
    }
}
