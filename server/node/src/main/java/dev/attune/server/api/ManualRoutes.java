package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.api.cluster.ManualInfo;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import java.net.URI;

/** The route from which the console learns the address of the manual. Thread-safe. */
public final class ManualRoutes implements Routes {
    private volatile ManualInfo manual = new ManualInfo(null);

    /** Sets the address of the site's home page. */
    public void setSite(URI site) {
        manual = new ManualInfo(site.toASCIIString().replaceFirst("/*$", "/"));
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/manual", Permission.KNOWN, "getManual", request -> Reply.json(200, manual))
                .returns(200, ManualInfo.class)
                .summary("Returns the address of the manual."));
    }
}
