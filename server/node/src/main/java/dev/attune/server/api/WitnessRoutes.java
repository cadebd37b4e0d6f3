package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.util.function.Supplier;

/** The routes of a witness: a liveness check, and an error that points to other nodes for everything else. */
public final class WitnessRoutes implements Routes {
    private final Supplier<String> elsewhere;

    /** @param elsewhere supplies one line that says why this node serves no clients, and which nodes do */
    public WitnessRoutes(Supplier<String> elsewhere) {
        this.elsewhere = elsewhere;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.getAsync(
                        "/healthz",
                        Permission.PUBLIC,
                        "healthz",
                        request -> Reply.bytes(200, "text/plain; charset=utf-8", Bytes.utf8("up\n"))
                                .now())
                .summary("200 while the process is up"));
        table.add(Route.getAsync(
                        "/readyz",
                        Permission.PUBLIC,
                        "readyz",
                        request -> Reply.bytes(503, "text/plain; charset=utf-8", Bytes.utf8(elsewhere.get() + "\n"))
                                .now())
                .summary("503: a witness never serves"));
        table.refuseOthers(() -> new AttuneException(ErrorCode.UNAVAILABLE, elsewhere.get()));
    }
}
