package dev.attune.server.node;

import dev.attune.http.RouteTable;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.notify.NotificationRoutes;
import dev.attune.services.notify.NotificationService;
import dev.attune.services.notify.delivery.NotificationLoop;
import dev.attune.services.notify.delivery.NotificationMetrics;
import dev.attune.services.notify.delivery.NotificationSender;
import java.time.Clock;
import java.time.Duration;

/** Connects notifications to a node. */
final class NotificationWiring {
    private NotificationWiring() {}

    /** Mounts the routes and starts the loop that sends while this node is the leader. */
    static NotificationMetrics mount(RouteTable table, NodeCore core, Secrets secrets, Clock clock) {
        NotificationSender sender =
                new NotificationSender(secrets, clock, Duration.ofSeconds(NotificationSender.TIMEOUT_SECONDS));
        new NotificationRoutes(new NotificationService(new KeyspaceClient(core.keyspace()), secrets, sender, clock))
                .mount(table);
        NotificationMetrics metrics = new NotificationMetrics();
        NotificationLoop loop = new NotificationLoop(
                new NotificationLoop.Dependencies(
                        core.keyspace(),
                        () -> core.status().isLeader(),
                        clock,
                        core.host().memory()),
                sender,
                metrics);
        LeaderTasks.onEveryNode(core.threads()).repeat(NotificationLoop.TICK_MILLIS, "notifications", loop::tick);
        return metrics;
    }
}
