package dev.attune.facades.nacos;

import dev.attune.facades.FollowedFiles;
import dev.attune.facades.PollingInstances;
import dev.attune.facades.unserved.NotServed;
import dev.attune.http.Credential;
import dev.attune.http.Facade;
import dev.attune.http.HttpTimeouts;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.grpc.GrpcEndpoint;
import dev.attune.http.grpc.GrpcStatus;
import dev.attune.model.config.Names;
import dev.attune.services.files.read.FileService;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The compatibility API for Nacos' config service: HTTP on one port, and gRPC on that port plus 1000, as clients
 * expect.
 */
public final class Nacos implements ForeignProtocol {
    private static final String ENVIRONMENT = "env";
    private static final int GRPC_PORT_ABOVE = 1_000;
    /** Longer than a long poll and the pause before the next. */
    private static final Duration INSTANCE_EXPIRY = Duration.ofMinutes(2);

    private final HttpTimeouts timeouts;

    public Nacos() {
        this(HttpTimeouts.usual());
    }

    /** @param timeouts an unconfirmed notification is sent again after the heartbeat interval */
    Nacos(HttpTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    @Override
    public String name() {
        return "nacos";
    }

    @Override
    public int defaultPort() {
        return 8848;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(ENVIRONMENT, "prod");
    }

    @Override
    public boolean servesFiles(Map<String, String> settings, String environment) {
        return true;
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        NacosAddressMapper places =
                new NacosAddressMapper(Names.require(ENVIRONMENT, settings.getOrDefault(ENVIRONMENT, "")));
        FileService files = services.files();
        MetadataStore metadata = new MetadataStore(services.settings());
        ConfigWatcher listening = new ConfigWatcher(new FollowedFiles(services), metadata, services.workers());
        Configs configs = new Configs(files, services.publisher(), services.canaries(), listening, metadata, places);
        ConfigSearch search = new ConfigSearch(files, configs, metadata);
        NacosAuthenticator callers = new NacosAuthenticator(services.authorizer());

        RouteTable http = table();
        for (String prefix : List.of("/nacos/v2/", "/nacos/v3/"))
            http.facade(new Facade(name(), prefix, false, Credential.NONE, NacosErrors::rewriteAsResult));
        NacosRouter router = new NacosRouter(http, callers);
        PollingInstances polling = new PollingInstances(services, INSTANCE_EXPIRY);
        new NacosConfigRoutes(
                        configs,
                        new LongPolls(
                                listening,
                                places,
                                polling,
                                services.streams().memory().subscriptions()),
                        search,
                        services.streams())
                .mount(router);
        new NacosHistoryRoutes(files, configs).mount(router);
        new NacosLoginRoutes(Clock.systemUTC()).mount(router);
        new ConsoleRoutes(files, places, search, services.host().ready()).mount(router, http);
        NotServed notServed = new NotServed(name(), ServiceDiscovery::advise);
        notServed.mount(http);

        RouteTable grpc = table();
        Calls calls = new Calls(configs, listening, callers, services, notServed);
        grpc.addStreamingProtocol(new GrpcEndpoint(
                services.vertx(), services.streams(), timeouts, Route.BODY_BYTES_CAP, GrpcStatus::of, calls.methods()));

        SortedMap<Integer, RouteTable> ports = new TreeMap<>();
        ports.put(0, http);
        ports.put(GRPC_PORT_ABOVE, grpc);
        return ports;
    }

    /** The token is in the parameters or in the message, so the handlers authenticate instead of the listener. */
    private static RouteTable table() {
        return new RouteTable().facade(new Facade("nacos", "/", false, Credential.NONE, NacosErrors::translateProblem));
    }
}
