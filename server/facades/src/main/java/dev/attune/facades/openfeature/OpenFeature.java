package dev.attune.facades.openfeature;

import dev.attune.facades.FollowedFiles;
import dev.attune.facades.PollingInstances;
import dev.attune.facades.unserved.NotServed;
import dev.attune.http.CorsPolicy;
import dev.attune.http.Credential;
import dev.attune.http.Facade;
import dev.attune.http.HttpTimeouts;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.grpc.GrpcEndpoint;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.model.config.Names;
import dev.attune.model.flags.Bucketing;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The OpenFeature Remote Evaluation Protocol on the configured port, and flagd's services on two ports below it. */
public final class OpenFeature implements ForeignProtocol {
    private static final String ENVIRONMENT = "env";
    private static final String APPLICATION = "app";
    private static final String ORIGINS = "origins";
    private static final int SYNC = -1;
    private static final int EVALUATION = -3;
    private static final Duration INSTANCE_EXPIRY = Duration.ofMinutes(10);

    @Override
    public String name() {
        return "openfeature";
    }

    @Override
    public int defaultPort() {
        return 8016;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(ENVIRONMENT, "prod", APPLICATION, "flags", ORIGINS, "", Bucketing.SETTING, "");
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        FlagFiles files = new FlagFiles(
                new FlagFiles.Options(
                        Names.require(ENVIRONMENT, settings.getOrDefault(ENVIRONMENT, "")),
                        Names.require(APPLICATION, settings.getOrDefault(APPLICATION, "")),
                        Bucketing.parse(settings.getOrDefault(Bucketing.SETTING, ""))),
                new FollowedFiles(services, true),
                new PollingInstances(services, INSTANCE_EXPIRY),
                services.streams().memory());
        CorsPolicy cors = CorsPolicy.parse(ORIGINS, settings.getOrDefault(ORIGINS, ""));

        RouteTable ofrep = createTable(OfrepRoutes::rewriteError).cors(cors);
        ContextMemory contexts = new ContextMemory(services.streams().memory().requests());
        new OfrepRoutes(files, contexts).mount(ofrep);

        EvaluationCalls calls = new EvaluationCalls(files);
        RouteTable evaluation = createTable(ConnectError::rewrite)
                .cors(cors)
                .addStreamingProtocol(createEndpoint(services, calls.grpcMethods()))
                .addStreamingProtocol(new ConnectEventStreams(services.vertx(), services.streams(), files));
        new ConnectRoutes(calls, contexts).mount(evaluation);
        new NotServed(name()).mount(evaluation);

        RouteTable sync = createTable(ConnectError::rewrite)
                .addStreamingProtocol(createEndpoint(services, new SyncCalls(files).methods()));
        return new TreeMap<>(Map.of(0, ofrep, SYNC, sync, EVALUATION, evaluation));
    }

    private static GrpcEndpoint createEndpoint(Services services, List<GrpcMethod> methods) {
        return new GrpcEndpoint(
                services.vertx(),
                services.streams(),
                HttpTimeouts.usual(),
                Route.BODY_BYTES_MAX,
                FlagRpcException::toTrailers,
                methods);
    }

    private RouteTable createTable(Facade.FailureForm errors) {
        return new RouteTable()
                .facade(new Facade(name(), "/", false, Credential.token(OpenFeature::findToken), errors));
    }

    private static Optional<String> findToken(HttpServerRequest request) {
        String key = request.getHeader("X-API-Key");
        return key == null ? Credential.bearer(request.getHeader("Authorization")) : Optional.of(key);
    }
}
