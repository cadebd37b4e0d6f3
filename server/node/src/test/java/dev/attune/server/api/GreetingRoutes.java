package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.Bytes;

/** What a module beside the server adds to every node of these tests. */
public final class GreetingRoutes implements Routes {
    @Override
    public void mount(RouteTable table) {
        table.add(Route.getAsync(
                        "/greeting",
                        Permission.PUBLIC,
                        "greeting",
                        request -> Reply.bytes(200, "text/plain", Bytes.utf8("hello"))
                                .now())
                .returns(200, "text/plain"));
    }
}
