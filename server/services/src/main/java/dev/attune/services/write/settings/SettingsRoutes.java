package dev.attune.services.write.settings;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.settings.EnvironmentSettingsRequest;
import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.api.settings.FileSettingsRequest;
import dev.attune.api.settings.FileSettingsResponse;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.instances.guards.GuardProbe;

/** Settings of files (public, owner, tags, schema) and of environments (approvals, freezes, retention) over HTTP. */
public final class SettingsRoutes implements Routes {
    private final SettingsService settings;
    private final RuleChecker rules;
    private final GuardProbe guards;

    public SettingsRoutes(SettingsService settings, RuleChecker rules, GuardProbe guards) {
        this.guards = guards;
        this.rules = rules;
        this.settings = settings;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(FileRequests.FILE + "/settings", Permission.READ, "getFileSettings", this::getFile)
                .needs(Verb.READ)
                .returns(200, FileSettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("Whether the file is public, who owns it, its tags and its schema; in all clusters."));
        table.add(Preconditions.declareOn(Route.put(
                        FileRequests.FILE + "/settings", Permission.PUBLISH, "putFileSettings", this::putFile))
                .needs(Verb.EDIT, Verb.RELEASE)
                .accepts(FileSettingsRequest.class)
                .returns(200, FileSettingsResponse.class)
                .query("force", "true to make it private although other applications import it")
                .headers(ApiHeader.REVISION, ApiHeader.WARNING)
                .headers(ApiHeader.ETAG)
                .summary("Replaces the settings of a file."));
        table.add(Route.get(
                        "/api/v1/envs/{env}/settings", Permission.READ, "getEnvironmentSettings", this::getEnvironment)
                .needs(Verb.READ)
                .returns(200, EnvironmentSettingsResponse.class)
                .headers(ApiHeader.ETAG)
                .summary("How many must approve a change, when nothing is released, and what is kept."));
        table.add(Preconditions.declareOn(Route.put(
                        "/api/v1/envs/{env}/settings",
                        Permission.ADMIN,
                        "putEnvironmentSettings",
                        this::putEnvironment))
                .needs(Verb.ADMIN)
                .accepts(EnvironmentSettingsRequest.class)
                .returns(200, EnvironmentSettingsResponse.class)
                .headers(ApiHeader.REVISION)
                .headers(ApiHeader.ETAG)
                .summary("Replaces the settings of an environment."));
    }

    private Reply getFile(Request request) {
        FileSettings found = settings.file(
                request.principal(),
                FileRequests.name("environment", request.path("env")),
                FileRequests.name("application", request.path("app")),
                FileRequests.fileName(request));
        return Reply.json(200, SettingsJson.toResponse(found)).tag(EditedValue.tagOf(found));
    }

    private Reply putFile(Request request) {
        FileSettingsRequest body = request.json(FileSettingsRequest.class);
        String environment = FileRequests.name("environment", request.path("env"));
        String application = FileRequests.name("application", request.path("app"));
        String file = FileRequests.fileName(request);
        var address = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, file);
        SettingsService.Updated<FileSettings> done = settings.update(request.principal(), address, current -> {
            FileSettings next = FileRequests.checked(() -> SettingsJson.toSettings(body, current));
            settings.check(request.principal(), address, next, FileRequests.force(request));
            return next;
        });
        FileSettings wanted = done.after();
        if (!wanted.schema().isEmpty() || !wanted.environmentKeys().isEmpty())
            rules.checkSaved(
                    request.principal(),
                    environment,
                    application,
                    rule -> rule.file().equals(file));
        return Reply.json(200, SettingsJson.toResponse(wanted))
                .revision(done.revision())
                .tag(EditedValue.tagOf(wanted));
    }

    private Reply getEnvironment(Request request) {
        EnvironmentSettings found =
                settings.environment(request.principal(), FileRequests.name("environment", request.path("env")));
        return Reply.json(200, SettingsJson.toResponse(found)).tag(EditedValue.tagOf(found));
    }

    private Reply putEnvironment(Request request) {
        EnvironmentSettingsRequest body = request.json(EnvironmentSettingsRequest.class);
        String environment = FileRequests.name("environment", request.path("env"));
        SettingsService.Updated<EnvironmentSettings> done = settings.updateEnvironment(
                request.principal(),
                environment,
                current -> FileRequests.checked(() -> {
                    EnvironmentSettings next = SettingsJson.toSettings(body, current, settings.nowMillis());
                    guards.requireResults(
                            environment,
                            next.delivery().guards().stream()
                                    .filter(each -> !current.delivery().guards().contains(each))
                                    .toList());
                    return next;
                }));
        EnvironmentSettings wanted = done.after();
        rules.checkSaved(request.principal(), environment, done.before(), wanted);
        return Reply.json(200, SettingsJson.toResponse(wanted))
                .revision(done.revision())
                .tag(EditedValue.tagOf(wanted));
    }
}
