package dev.attune.services.files.catalog;

import dev.attune.access.Principal;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.util.Set;

/**
 * Makes reports and rules fail for an environment that does not exist. The routes that applications use stay open, and so do the lists that a
 * client reads before its first write.
 */
public final class KnownEnvironmentRoutes {
    private static final String COMPARISON = "compareEnvironments";
    private static final Set<String> REPORTS = Set.of(
            COMPARISON,
            "exportEnvironment",
            "listEnvironmentRules",
            "listApplicationRules",
            "listWrites",
            "listHarm",
            "timeline");
    private static final Set<String> RULES = Set.of(
            "putEnvironmentSettings",
            "putFileSettings",
            "putNotificationChannel",
            "putSignalSettings",
            "pinKey",
            "switchEnvironmentTuningOff",
            "switchApplicationTuningOff");

    private KnownEnvironmentRoutes() {}

    /** Call it after all routes are mounted. */
    public static void guard(RouteTable table, KeyspaceClient store) {
        for (Route route : table.routes()) {
            boolean isRule = RULES.contains(route.operationId());
            if (!isRule && !REPORTS.contains(route.operationId())) continue;
            table.replace(route.precededBy(request -> {
                check(store, request.principal(), request.path("env"), isRule);
                if (route.operationId().equals(COMPARISON))
                    request.query("from").ifPresent(from -> check(store, request.principal(), from, false));
            }));
        }
    }

    /** The route itself refuses a malformed name, and a caller who must not learn which names exist. */
    private static void check(KeyspaceClient store, Principal caller, String environment, boolean isRule) {
        if (UnknownName.isWellFormed(environment) && caller.rights().sees(environment))
            EnvironmentNames.requireKnown(store, caller, environment, isRule);
    }
}
