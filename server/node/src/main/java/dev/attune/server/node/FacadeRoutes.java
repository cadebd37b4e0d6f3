package dev.attune.server.node;

import dev.attune.access.Permission;
import dev.attune.api.cluster.FacadeList;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import java.util.List;
import java.util.Optional;

/** The route from which the console learns whether flag providers can connect. Thread-safe. */
final class FacadeRoutes implements Routes {
    private final List<FacadeOptions> facades;

    FacadeRoutes(List<FacadeOptions> facades) {
        this.facades = List.copyOf(facades);
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/facades", Permission.KNOWN, "listFacades", this::list)
                .query("env", "only those whose setting env has this value")
                .returns(200, FacadeList.class)
                .summary("Lists the compatibility APIs of this node."));
    }

    private Reply list(Request request) {
        Optional<String> environment = request.query("env");
        List<String> names = facades.stream()
                .filter(each -> environment.isEmpty()
                        || environment.get().equals(each.settings().get("env")))
                .map(each -> each.protocol().name())
                .distinct()
                .toList();
        return Reply.json(200, new FacadeList(names));
    }
}
