package dev.attune.services.upgrade;

import dev.attune.access.Permission;
import dev.attune.api.cluster.LevelInfo;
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
        // The last release's CLI reads this. Without it, that CLI turns off its safety checks.
        LevelInfo level = new LevelInfo(StoredLevel.MIGRATED, StoredLevel.MIGRATED);
        table.add(Route.get("/api/v1/cluster/level", Permission.KNOWN, "getLevel", request -> Reply.json(200, level))
                .returns(200, LevelInfo.class)
                .summary("Returns 6. Only the last release's CLI needs this route"));
    }

    private Reply accept(Request request) {
        upgrades.accept(request.principal());
        return Reply.empty(204);
    }
}
