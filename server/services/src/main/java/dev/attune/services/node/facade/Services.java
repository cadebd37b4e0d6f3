package dev.attune.services.node.facade;

import dev.attune.http.Authorizer;
import dev.attune.http.LiveStreams;
import dev.attune.services.auth.AccessKeys;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.files.read.FileService;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.write.publish.CanaryService;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.settings.SettingsService;
import io.vertx.core.Vertx;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The services that a compatibility API calls. REST and the SDK's sessions use the same ones.
 *
 * @param authorizer authenticates tokens, and determines the permissions of callers without a credential
 */
public record Services(
        Authorizer authorizer,
        AccessKeys accessKeys,
        KeyService keys,
        FileService files,
        PublishService publisher,
        CanaryService canaries,
        ChangeService changes,
        SettingsService settings,
        SubscriptionService subscriptions,
        InstanceRegistry instances,
        LocalNode host) {
    /**
     * The node that runs the protocol.
     *
     * @param vertx has the event loops and timers
     * @param streams closes a stream when its caller's permissions end
     * @param ready returns whether the node knows a leader and can serve, as {@code /readyz} reports it
     * @param cluster returns the node's current view without blocking
     * @param workers runs calls of the blocking services
     */
    public record LocalNode(
            Vertx vertx, LiveStreams streams, BooleanSupplier ready, Supplier<ClusterView> cluster, Executor workers) {}

    public Executor workers() {
        return host.workers();
    }

    public Vertx vertx() {
        return host.vertx();
    }

    public LiveStreams streams() {
        return host.streams();
    }

    /** Returns a copy that uses another authorizer. */
    public Services withAuthorizer(Authorizer other) {
        return new Services(
                other, accessKeys, keys, files, publisher, canaries, changes, settings, subscriptions, instances, host);
    }
}
