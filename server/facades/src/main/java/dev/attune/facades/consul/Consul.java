package dev.attune.facades.consul;

import dev.attune.facades.unserved.NotServed;
import dev.attune.http.Credential;
import dev.attune.http.Facade;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.services.node.facade.Services;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The compatibility API for Consul's KV store. It serves the same raw keys as REST, gRPC and the etcd API. */
public final class Consul implements ForeignProtocol {
    private static final String DATACENTER = "datacenter";
    private static final long SAMPLE_MILLIS = 250;

    @Override
    public String name() {
        return "consul";
    }

    @Override
    public int defaultPort() {
        return 8500;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(DATACENTER, "");
    }

    @Override
    public SortedMap<Integer, RouteTable> serve(Map<String, String> settings, Services services) {
        RouteTable table = new RouteTable()
                .cleanPaths()
                .facade(new Facade("consul", "/", false, Credential.token(Consul::token), Consul::rewriteError));
        String named = settings.getOrDefault(DATACENTER, "");
        String datacenter = named.isEmpty() ? "dc1" : named;
        ConsulParameters checked = new ConsulParameters(table, datacenter);
        ConsulStatusRoutes status = new ConsulStatusRoutes(services.host(), datacenter);
        status.mount(checked);
        RevisionClock clock = new RevisionClock(System::nanoTime);
        services.vertx().setPeriodic(SAMPLE_MILLIS, tick -> {
            try {
                clock.sample(services.host().cluster().get().revision());
                status.sample();
            } catch (AttuneException e) {
                // The timer outlasts the store when the node stops.
                if (e.code() != ErrorCode.UNAVAILABLE) throw e;
            }
        });
        ConsulTxnRunner transactions = new ConsulTxnRunner(services.keys(), new LockChecker(services.keys(), clock));
        new ConsulKvRoutes(services.keys(), services.streams(), transactions, status).mount(checked);
        new TxnRoutes(transactions, status).mount(checked);
        new ConsulSessionRoutes(services.keys(), services.streams(), status).mount(checked);
        new NotServed(name()).mount(table);
        return new TreeMap<>(Map.of(0, table));
    }

    private static Optional<String> token(HttpServerRequest request) {
        String header = request.getHeader("X-Consul-Token");
        if (header != null && !header.isEmpty()) return Optional.of(header);
        for (String each : Credential.parameter(request, "token")) if (!each.isEmpty()) return Optional.of(each);
        return Credential.bearer(request.getHeader("Authorization"));
    }

    /** Consul reports errors as plain text, and uses 403 also for a missing token. */
    private static Reply rewriteError(Reply problem, @Nullable String contentType) {
        JsonNode document = Json.tree(problem.body());
        int status = document.path("status").asInt(0);
        String reason = document.path("detail").asString("");
        boolean denied = status == 401 || status == 403;
        return denied ? ConsulReplies.text(403, "Permission denied: " + reason) : ConsulReplies.text(status, reason);
    }
}
