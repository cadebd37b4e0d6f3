package dev.attune.services.settings;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.api.settings.EnvironmentSettingsRequest;
import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.api.settings.FileSettingsRequest;
import dev.attune.api.settings.FileSettingsResponse;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileRequests;
import dev.attune.services.rules.RuleChecker;

/** Settings of files (public, owner, tags, schema) and of environments (approvals, freezes, retention) over HTTP. */
public final class SettingsRoutes implements Routes {
    private final SettingsService settings;
    private final RuleChecker rules;

    public SettingsRoutes(SettingsService settings, RuleChecker rules) {
        this.rules = rules;
        this.settings = settings;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(FileRequests.FILE + "/settings", Permission.READ, "getFileSettings", this::getFile)
                .needs(Verb.READ)
                .returns(200, FileSettingsResponse.class)
                .summary("Whether the file is public, who owns it, its tags and its schema; in all clusters."));
        table.add(Route.put(FileRequests.FILE + "/settings", Permission.PUBLISH, "putFileSettings", this::putFile)
                .needs(Verb.EDIT, Verb.RELEASE)
                .accepts(FileSettingsRequest.class)
                .returns(200, FileSettingsResponse.class)
                .query("force", "true to make it private in a strict environment although other applications import it")
                .headers(ApiHeader.REVISION, ApiHeader.WARNING)
                .summary("Replaces the settings of a file."));
        table.add(Route.get(
                        "/api/v1/envs/{env}/settings", Permission.READ, "getEnvironmentSettings", this::getEnvironment)
                .needs(Verb.READ)
                .returns(200, EnvironmentSettingsResponse.class)
                .summary("How many must approve a change, when nothing is released, and what is kept."));
        table.add(Route.put(
                        "/api/v1/envs/{env}/settings", Permission.ADMIN, "putEnvironmentSettings", this::putEnvironment)
                .needs(Verb.ADMIN)
                .accepts(EnvironmentSettingsRequest.class)
                .returns(200, EnvironmentSettingsResponse.class)
                .headers(ApiHeader.REVISION)
                .summary("Replaces the settings of an environment."));
    }

    private Reply getFile(Request request) {
        FileSettings found = settings.file(
                request.principal(),
                FileRequests.name("environment", request.path("env")),
                FileRequests.name("application", request.path("app")),
                FileRequests.fileName(request));
        return Reply.json(200, SettingsJson.toResponse(found));
    }

    private Reply putFile(Request request) {
        FileSettingsRequest body = request.json(FileSettingsRequest.class);
        String environment = FileRequests.name("environment", request.path("env"));
        String application = FileRequests.name("application", request.path("app"));
        String file = FileRequests.fileName(request);
        FileSettings current = settings.file(request.principal(), environment, application, file);
        FileSettings wanted = FileRequests.checked(() -> SettingsJson.toSettings(body, current));
        var address = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, file);
        settings.check(request.principal(), address, wanted, FileRequests.force(request));
        long revision = settings.put(request.principal(), environment, application, file, wanted);
        if (!wanted.schema().isEmpty() || !wanted.environmentKeys().isEmpty())
            rules.checkSaved(request.principal(), environment, application, rule -> rule.file()
                    .equals(file));
        return Reply.json(200, SettingsJson.toResponse(wanted)).revision(revision);
    }

    private Reply getEnvironment(Request request) {
        EnvironmentSettings found =
                settings.environment(request.principal(), FileRequests.name("environment", request.path("env")));
        return Reply.json(200, SettingsJson.toResponse(found));
    }

    private Reply putEnvironment(Request request) {
        EnvironmentSettingsRequest body = request.json(EnvironmentSettingsRequest.class);
        String environment = FileRequests.name("environment", request.path("env"));
        EnvironmentSettings current = settings.environment(request.principal(), environment);
        EnvironmentSettings wanted = FileRequests.checked(() -> SettingsJson.toSettings(body, current));
        long revision = settings.put(request.principal(), environment, wanted);
        rules.checkSaved(request.principal(), environment, current, wanted);
        return Reply.json(200, SettingsJson.toResponse(wanted)).revision(revision);
    }
}
