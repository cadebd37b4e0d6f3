package dev.attune.facades.etcd;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.NodeAddresses;
import dev.attune.facades.etcd.wire.WatchRequest;
import dev.attune.facades.unserved.NotServed;
import dev.attune.http.Authorizer;
import dev.attune.http.Facade;
import dev.attune.http.HttpTimeouts;
import dev.attune.http.Json;
import dev.attune.http.Problems;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.grpc.GrpcEndpoint;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;

/** The compatibility API for etcd v3. It serves the same raw keys as REST, gRPC and the Consul API. */
public final class Etcd implements ForeignProtocol {
    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public int defaultPort() {
        return 2379;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(NodeAddresses.SETTING, "");
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        KeyService keys = services.keys();
        List<String> nodes = NodeAddresses.parse(settings.getOrDefault(NodeAddresses.SETTING, ""));
        List<EtcdCall<?, ?>> calls = new ArrayList<>(new KvCalls(keys).all());
        LeaseCalls leases = new LeaseCalls(keys);
        calls.addAll(leases.all());
        BooleanSupplier ready = services.host().ready();
        calls.addAll(new ClusterCalls(keys, services.authorizer(), nodes, ready).all());
        LockCalls locks = new LockCalls(keys);
        calls.addAll(locks.all());
        MemoryPool requests = services.streams().memory().requests();
        List<EtcdStream> streams = new ArrayList<>(locks.streams(requests));
        streams.add(leases.keepAliveStream());
        streams.add(new EtcdStream(
                "Watch/Watch",
                "watch",
                Permission.KNOWN,
                WatchRequest.getDefaultInstance(),
                EtcdStream.Kind.ENDLESS,
                call -> LeaderGuard.guardIfRequested(
                        services.host(), call, new EtcdWatchStream(call, keys, requests))));
        List<GrpcMethod> methods = new ArrayList<>();
        for (EtcdCall<?, ?> each : calls) methods.add(each.overGrpc());
        for (EtcdStream each : streams) methods.add(each.overGrpc());
        RouteTable table = new RouteTable()
                .facade(new Facade("etcd", "/", false, Etcd::caller, EtcdFailures::translateProblem))
                .addStreamingProtocol(new GrpcEndpoint(
                        services.vertx(),
                        services.streams(),
                        HttpTimeouts.usual(),
                        Route.BODY_BYTES_MAX * 2,
                        EtcdFailures::trailers,
                        methods));
        for (EtcdCall<?, ?> each : calls) each.asJson().forEach(table::add);
        for (EtcdStream each : streams) each.asJson(services.streams()).forEach(table::add);
        table.add(Route.getAsync(
                        "/version",
                        Permission.PUBLIC,
                        "etcdVersion",
                        request -> Reply.json(
                                        200,
                                        Json.object()
                                                .put("etcdserver", ClusterCalls.VERSION)
                                                .put("etcdcluster", "3.4.0"))
                                .now())
                .body(1 << 10));
        table.add(Route.getAsync(
                "/health",
                Permission.PUBLIC,
                "etcdHealth",
                request -> health(ready.getAsBoolean()).now()));
        new NotServed(name()).mount(table);
        return new TreeMap<>(Map.of(0, table));
    }

    private static Reply health(boolean ready) {
        return Reply.json(ready ? 200 : 503, Json.object().put("health", Boolean.toString(ready)));
    }

    private static CompletableFuture<Principal> caller(HttpServerRequest request, Authorizer authorizer) {
        return authorizer
                // gRPC clients send the header "token", and HTTP clients "Authorization".
                .authenticate(Optional.ofNullable(request.getHeader("token"))
                        .or(() -> Optional.ofNullable(request.getHeader("Authorization"))))
                .exceptionally(failure -> {
                    if (!(Problems.unwrap(failure) instanceof AttuneException known)
                            || known.code() != ErrorCode.UNAUTHENTICATED) throw new CompletionException(failure);
                    throw new AttuneException(ErrorCode.UNAUTHENTICATED, EtcdFailures.TOKEN, failure);
                });
    }
}
