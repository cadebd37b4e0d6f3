package dev.attune.facades.nacos;

import dev.attune.access.Permission;
import dev.attune.facades.nacos.NacosRouter.HttpCall;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.NameListing;
import dev.attune.services.files.read.FileService;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The list of namespaces and the health checks. */
final class ConsoleRoutes {
    private static final int QUOTA = 200;

    private final FileService files;
    private final NacosAddressMapper places;
    private final ConfigSearch search;
    private final BooleanSupplier ready;

    /** @param type 0 for the public namespace, 2 for others */
    record NamespaceEntry(String namespace, String namespaceShowName, int quota, int configCount, int type) {}

    ConsoleRoutes(FileService files, NacosAddressMapper places, ConfigSearch search, BooleanSupplier ready) {
        this.ready = ready;
        this.files = files;
        this.places = places;
        this.search = search;
    }

    void mount(NacosRouter router, RouteTable table) {
        router.get(
                NacosApi.V1,
                "/v1/console/namespaces",
                "nacosNamespaces",
                call -> call.parameters().get("show").equals("all") ? getNamespace(call) : listNamespaces(call));
        router.get(NacosApi.V2, "/v2/console/namespace", "nacosNamespace", this::getNamespace);
        router.get(NacosApi.V3, "/v3/admin/core/namespace", "nacosNamespace", this::getNamespace);
        router.get(NacosApi.V2, "/v2/console/namespace/list", "nacosNamespaces", this::listNamespaces);
        router.get(NacosApi.V3, "/v3/admin/core/namespace/list", "nacosNamespaces", this::listNamespaces);
        mountHealth(table, "/nacos/v1/console/health/", "", NacosConfigRoutes.text(200, "OK"));
        mountHealth(table, "/nacos/v2/console/health/", "2", NacosApi.V2.respond("ok"));
        mountHealth(table, "/nacos/v3/admin/core/state/", "3", NacosApi.V3.respond("ok"));
    }

    private void mountHealth(RouteTable table, String prefix, String version, Reply healthy) {
        table.add(Route.get(prefix + "liveness", Permission.PUBLIC, "nacosAlive" + version, request -> healthy));
        table.add(Route.get(prefix + "readiness", Permission.PUBLIC, "nacosReady" + version, request -> {
            if (!ready.getAsBoolean())
                throw new AttuneException(
                        ErrorCode.UNAVAILABLE, "This node is not ready: it has no leader or is catching up.");
            return healthy;
        }));
    }

    private Reply listNamespaces(HttpCall call) {
        List<NamespaceEntry> entries = new ArrayList<>();
        NameListing found = files.environments(call.caller(), ReadLevel.LINEARIZABLE);
        List<String> environments = Stream.concat(Stream.of(places.publicEnvironment()), found.names().stream())
                .distinct()
                .toList();
        for (String environment : environments)
            entries.add(describe(call.api(), environment, search.count(call.caller(), environment)));
        return call.api().respond(call.api() == NacosApi.V1 ? new NacosApi.Result(200, null, entries) : entries);
    }

    private Reply getNamespace(HttpCall call) {
        String environment = places.environment(call.parameters().get("namespaceId"));
        NameListing found = files.environments(call.caller(), ReadLevel.LINEARIZABLE);
        if (!environment.equals(places.publicEnvironment()) && !found.names().contains(environment))
            throw new AttuneException(ErrorCode.NOT_FOUND, "There is no namespace " + environment + ".");
        int count = search.count(call.caller(), environment);
        return call.api().respond(describe(call.api(), environment, count));
    }

    private NamespaceEntry describe(NacosApi api, String environment, int count) {
        String tenant = places.tenant(environment);
        return new NamespaceEntry(
                api.showNamespace(tenant),
                tenant.isEmpty() ? "public" : tenant,
                QUOTA,
                count,
                tenant.isEmpty() ? 0 : 2);
    }
}
