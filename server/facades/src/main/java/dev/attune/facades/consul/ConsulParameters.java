package dev.attune.facades.consul;

import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds routes that refuse the parameters which Consul applies to every call and Attune cannot apply. */
final class ConsulParameters {
    private static final List<String> UNSUPPORTED = List.of("peer", "sameness-group", "filter");

    private final RouteTable table;
    private final String datacenter;

    ConsulParameters(RouteTable table, String datacenter) {
        this.table = table;
        this.datacenter = datacenter;
    }

    /** Adds the route. Its handler runs only for requests that pass the check. */
    void add(Route route) {
        Route checked = route.handledBy(request -> handle(route, request))
                .query("dc", "the datacenter")
                .query("ns", "the namespace")
                .query("partition", "the admin partition")
                .query("stale", "allows a stale read")
                .query("consistent", "requires a linearizable read")
                .query("index", "waits for a change after this index");
        for (String name : UNSUPPORTED) checked = checked.query(name, "not supported");
        table.add(checked);
    }

    private CompletableFuture<Reply> handle(Route route, Request request) {
        String wanted = request.query("dc").orElse("");
        if (!wanted.isEmpty() && !wanted.equalsIgnoreCase(datacenter))
            return ConsulReplies.text(500, "No path to datacenter (this one is " + datacenter + ")")
                    .now();
        requireDefault("namespace", request.query("ns"));
        requireDefault("namespace", request.header("X-Consul-Namespace"));
        requireDefault("partition", request.query("partition"));
        requireDefault("partition", request.header("X-Consul-Partition"));
        for (String name : UNSUPPORTED)
            if (!request.query(name).orElse("").isEmpty())
                throw ConsulReplies.invalid("Attune does not support the parameter " + name);
        if (request.query("stale").isPresent() && request.query("consistent").isPresent())
            throw ConsulReplies.invalid("Cannot specify ?stale with ?consistent, conflicting semantics.");
        // Consul ignores the index of a write too.
        boolean cannotBlock = route.method().equals("GET") && !route.query().containsKey("index");
        if (cannotBlock && !request.query("index").orElse("").matches("0*"))
            throw ConsulReplies.invalid("Attune supports blocking queries only for keys");
        return route.handler().handle(request);
    }

    /** Refuses any namespace or partition other than the default one. */
    static void requireDefault(String what, Optional<String> value) {
        if (!List.of("", "default").contains(value.orElse("")))
            throw ConsulReplies.invalid("Invalid " + what + " (expected: default)");
    }
}
