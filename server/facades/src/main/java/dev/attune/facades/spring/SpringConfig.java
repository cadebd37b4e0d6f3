package dev.attune.facades.spring;

import dev.attune.access.Permission;
import dev.attune.facades.FollowedFiles;
import dev.attune.facades.PollingInstances;
import dev.attune.http.Credential;
import dev.attune.http.Facade;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The compatibility API for Spring Cloud Config clients. */
public final class SpringConfig implements ForeignProtocol {
    /** Clients send requests only at startup and on refresh, and do not report when they stop. */
    private static final Duration INSTANCE_EXPIRY = Duration.ofDays(1);

    private static final String BASIC = "Basic ";
    private static final String BOOLEANS = "booleans";
    private static final String VERBATIM = "verbatim";

    @Override
    public String name() {
        return "spring-config";
    }

    @Override
    public int defaultPort() {
        return 8888;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("env", "prod", BOOLEANS, "");
    }

    @Override
    public boolean servesFiles(Map<String, String> settings, String environment) {
        return environment.equals(settings.get("env"));
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        String environment = Names.require("env", settings.getOrDefault("env", ""));
        String booleans = settings.getOrDefault(BOOLEANS, "");
        if (!List.of("", "normalized", VERBATIM).contains(booleans))
            throw new IllegalArgumentException(BOOLEANS + ": " + booleans + " (expected: normalized or verbatim)");
        Credential credential = Credential.token(SpringConfig::token);
        RouteTable table = new RouteTable()
                .facade(new Facade(name(), "/", false, credential, SpringConfigErrors::translateProblem));
        new EnvironmentRoutes(
                        environment,
                        new PropertySources(new FollowedFiles(services), booleans.equals(VERBATIM)),
                        new PollingInstances(services, INSTANCE_EXPIRY))
                .mount(table);
        new EncryptionRoutes(environment, services.files()).mount(table);
        table.add(Route.postAsync("/monitor", Permission.PUBLIC, "monitor", request -> {
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "Attune does not serve /monitor. Add a notification channel of the type spring-cloud-bus instead.");
        }));
        return new TreeMap<>(Map.of(0, table));
    }

    /** Returns the config token, the bearer token, or the Basic password of any user. */
    private static Optional<String> token(HttpServerRequest request) {
        String token = request.getHeader("X-Config-Token");
        if (token != null) return Optional.of(token);
        String authorization = request.getHeader("Authorization");
        if (authorization == null) return Optional.empty();
        if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) return Credential.bearer(authorization);
        try {
            String user = new String(
                    Base64.getDecoder()
                            .decode(authorization.substring(BASIC.length()).trim()),
                    StandardCharsets.UTF_8);
            return Optional.of(user.substring(user.indexOf(':') + 1));
        } catch (IllegalArgumentException e) {
            // No token looks like this, so it is refused as unknown.
            return Optional.of("");
        }
    }
}
