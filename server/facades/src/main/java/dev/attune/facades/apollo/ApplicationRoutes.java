package dev.attune.facades.apollo;

import dev.attune.access.Permission;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.NameListing;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The applications of Apollo's management API, with their environments and clusters. */
final class ApplicationRoutes implements Routes {
    private static final String APPS = ManagementRoutes.PREFIX + "v1/apps";
    private static final String APP_IDS = "appIds";

    private final String production;
    private final FileService files;

    record ApplicationEntry(String appId, String name) {}

    record EnvironmentEntry(String env, List<String> clusters) {}

    /** @param production the environment that Apollo's {@code PRO} maps to */
    ApplicationRoutes(String production, FileService files) {
        this.production = production;
        this.files = files;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(APPS, Permission.KNOWN, "apolloApps", this::listApplications)
                .query(APP_IDS, "only these applications"));
        table.add(Route.get(APPS + "/authorized", Permission.KNOWN, "apolloOwnApps", this::listApplications)
                .query(APP_IDS, "only these applications"));
        table.add(Route.get(APPS + "/{app}/envclusters", Permission.KNOWN, "apolloClusters", this::listClusters));
    }

    private Reply listApplications(Request request) {
        Set<String> names = new TreeSet<>();
        String wanted = request.query(APP_IDS).orElse("");
        forEachEnvironment(request, environment -> {
            NameListing found = files.applications(request.principal(), environment, ReadLevel.LINEARIZABLE);
            names.addAll(found.names());
        });
        if (!wanted.isBlank()) names.retainAll(List.of(wanted.split("[,\\s]+", -1)));
        return Reply.json(
                200,
                names.stream().map(each -> new ApplicationEntry(each, each)).toList());
    }

    private Reply listClusters(Request request) {
        List<EnvironmentEntry> entries = new ArrayList<>();
        forEachEnvironment(request, environment -> {
            FileListing found =
                    files.list(request.principal(), environment, request.path("app"), ReadLevel.LINEARIZABLE);
            List<String> clusters = found.files().stream()
                    .map(each -> each.file().cluster())
                    .distinct()
                    .toList();
            if (environment.equals(production))
                entries.add(new EnvironmentEntry(ManagementRoutes.PRODUCTION, clusters));
            else if (!clusters.isEmpty()) entries.add(new EnvironmentEntry(environment, clusters));
        });
        return Reply.json(200, entries);
    }

    /** Runs the steps one after another, starting with the production environment. */
    private void forEachEnvironment(Request request, Consumer<String> step) {
        NameListing found = files.environments(request.principal(), ReadLevel.LINEARIZABLE);
        step.accept(production);
        for (String each : found.names()) if (!each.equals(production)) step.accept(each);
    }
}
