package dev.attune.facades.consul;

import dev.attune.access.Permission;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.services.node.facade.ClusterView;
import dev.attune.services.node.facade.Services;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/** Reports the leader, the peers and this node, in routes and in the headers of reads. Thread-safe. */
final class ConsulStatusRoutes {
    private final Services.LocalNode host;
    private final String datacenter;
    private volatile long leaderSeenNanos = System.nanoTime();

    ConsulStatusRoutes(Services.LocalNode host, String datacenter) {
        this.host = host;
        this.datacenter = datacenter;
    }

    void mount(ConsulParameters table) {
        table.add(Route.getAsync("/v1/status/leader", Permission.PUBLIC, "consulLeader", request -> leader().now()));
        table.add(Route.get("/v1/status/peers", Permission.READ_KEYS, "consulPeers", request -> peers()));
        table.add(Route.get("/v1/agent/self", Permission.READ_KEYS, "consulAgentSelf", this::self));
        table.add(Route.get(
                "/v1/catalog/datacenters",
                Permission.READ_KEYS,
                "consulDatacenters",
                request -> Reply.json(200, List.of(datacenter))));
    }

    String nodeName() {
        return host.cluster().get().self();
    }

    /** Records the time if the node has a leader. Called periodically. */
    void sample() {
        if (host.ready().getAsBoolean()) leaderSeenNanos = System.nanoTime();
    }

    /** Adds the headers of a read. */
    Reply addHeaders(Request request, Reply reply, long index) {
        // A read that is not stale has just reached the leader.
        boolean known = request.query("stale").isEmpty() || host.ready().getAsBoolean();
        long age = known ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - leaderSeenNanos));
        return reply.header("X-Consul-Index", Long.toString(Math.max(1, index)))
                .header("X-Consul-KnownLeader", Boolean.toString(known))
                .header("X-Consul-LastContact", Long.toString(age));
    }

    private Reply leader() {
        if (!host.ready().getAsBoolean()) return Reply.json(200, "");
        ClusterView cluster = host.cluster().get();
        // A node can know the leader before it has applied the leader's address.
        return Reply.json(
                200,
                cluster.leader()
                        .map(id -> cluster.members().stream()
                                .filter(each -> each.id().equals(id))
                                .map(ClusterView.Peer::address)
                                .filter(address -> !address.isEmpty())
                                .findFirst()
                                .orElse(id))
                        .orElse(""));
    }

    private Reply peers() {
        return Reply.json(
                200,
                host.cluster().get().members().stream()
                        .filter(each -> !each.learner())
                        .map(ClusterView.Peer::address)
                        .toList());
    }

    private Reply self(Request request) {
        String name = nodeName();
        ObjectNode self = Json.object();
        self.putObject("Config")
                .put("Datacenter", datacenter)
                .put("NodeName", name)
                .put("Server", true)
                .put("Version", "1.7.3");
        self.putObject("DebugConfig").put("SessionTTLMin", SessionSettings.TTL_MIN.toSeconds() + "s");
        // A node can have several addresses. This one is known to work for the caller.
        String address = request.origin().replaceAll("^https?://|:[0-9]+$|[\\[\\]]", "");
        self.putObject("Member").put("Name", name).put("Addr", address);
        return Reply.json(200, self);
    }
}
