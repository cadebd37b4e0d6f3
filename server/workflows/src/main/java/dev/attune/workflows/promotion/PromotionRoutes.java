package dev.attune.workflows.promotion;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.promotion.CompareResponse;
import dev.attune.api.promotion.PromoteRequest;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.record.DeliveryStatus;

/** The REST routes of {@link PromotionService}. */
public final class PromotionRoutes implements Routes {
    private final PromotionService promotions;

    public PromotionRoutes(PromotionService promotions) {
        this.promotions = promotions;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/envs/{env}/compare", Permission.READ, "compareEnvironments", this::compare)
                .heavy()
                .query("from", "the source environment")
                .query("application", "only this application")
                .query("cluster", "only this overlay")
                .query("file", "only this file of the application")
                .needs(Verb.READ)
                .returns(200, CompareResponse.class)
                .summary("Lists the files and keys that differ from another environment."));
        table.add(DeliveryStatus.declareOn(Route.post(
                        "/api/v1/envs/{env}/promote", Permission.PUBLISH, "promoteEnvironment", this::promote))
                .heavy()
                .needs(Verb.EDIT)
                .accepts(PromoteRequest.class)
                .returns(200, PromoteResponse.class)
                .returns(202, PromoteResponse.class)
                .summary("Copies files or keys from another environment as one change, or only plans that."));
    }

    private Reply compare(Request request) {
        PromotionScope scope = FileRequests.checked(() -> new PromotionScope(
                request.query("from").orElse(""),
                request.path("env"),
                request.query("application").orElse(""),
                request.query("cluster").orElse(""),
                request.query("file").orElse("")));
        return Reply.json(200, promotions.compare(request.principal(), scope));
    }

    private Reply promote(Request request) {
        return promotions
                .promote(request.principal(), request.path("env"), request.json(PromoteRequest.class))
                .toReply();
    }
}
