package dev.attune.facades.apollo;

import dev.attune.facades.FollowedFiles;
import dev.attune.facades.NodeAddresses;
import dev.attune.facades.PollingInstances;
import dev.attune.facades.unserved.NotServed;
import dev.attune.http.Credential;
import dev.attune.http.Facade;
import dev.attune.http.RouteTable;
import dev.attune.model.config.Names;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The compatibility API for Apollo's config service and meta service. */
public final class Apollo implements ForeignProtocol {
    /** Shorter than the 90 seconds that clients wait, and than the usual timeouts of proxies: 50 in HAProxy and 60 in nginx. */
    static final Duration HOLD = Duration.ofSeconds(45);

    /** After an error, a client waits up to two minutes before it polls again. */
    private static final Duration INSTANCE_EXPIRY = Duration.ofSeconds(200);

    @Override
    public String name() {
        return "apollo";
    }

    @Override
    public int defaultPort() {
        return 8080;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("env", "prod", NodeAddresses.SETTING, "");
    }

    @Override
    public boolean servesFiles(Map<String, String> settings, String environment) {
        return environment.equals(settings.get("env"));
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        String environment = Names.require("env", settings.getOrDefault("env", ""));
        Namespaces namespaces =
                new Namespaces(services.files(), services.settings(), new FollowedFiles(services), services.workers());
        Signature signature = new Signature(environment, services.accessKeys(), Clock.systemUTC());
        RouteTable table =
                new RouteTable().facade(new Facade(name(), "/", false, signature, ApolloErrors::translateProblem));
        new ApolloConfigRoutes(
                        environment,
                        NodeAddresses.parse(settings.getOrDefault(NodeAddresses.SETTING, "")),
                        new NotificationPoll.Dependencies(namespaces, services.vertx(), services.streams(), HOLD),
                        new PollingInstances(services, INSTANCE_EXPIRY))
                .mount(table);
        // Access keys do not protect this API, so it must not fall back to the listener's anonymous token.
        Credential token = (request, authorizer) -> {
            String header = request.getHeader("Authorization");
            return header == null
                    ? Credential.NONE.caller(request, authorizer)
                    : authorizer.authenticate(Optional.of(header.replaceFirst("(?i)^Bearer +", "")));
        };
        table.facade(new Facade(
                name() + "-management", ManagementRoutes.PREFIX, false, token, ApolloErrors::translateProblem));
        new ManagementRoutes(
                        environment,
                        services.files(),
                        services.settings(),
                        new Drafts(services.files(), services.publisher(), services.changes()))
                .mount(table);
        new ApplicationRoutes(environment, services.files()).mount(table);
        new NotServed(name()).mount(table);
        return new TreeMap<>(Map.of(0, table));
    }
}
