package dev.attune.services.node.upgrade;

import dev.attune.access.Permission;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;

/** The routes of {@link UpgradeService}. */
public final class UpgradeRoutes implements Routes {
    private final UpgradeService upgrades;

    public UpgradeRoutes(UpgradeService upgrades) {
        this.upgrades = upgrades;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post("/api/v1/cluster/accept-upgrade", Permission.ADMIN, "upgradeAccept", this::accept)
                .returns(204)
                .summary("Removes the notes of the upgrade from the list of problems"));
    }

    private Reply accept(Request request) {
        upgrades.accept(request.principal());
        return Reply.empty(204);
    }
}
