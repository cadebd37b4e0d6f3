package dev.attune.services.delivery.votes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.services.instances.subscribe.SubscriptionService;

/** A subscription of this node that votes. Compared by identity, because several processes can use one instance id. */
final class Voter {
    final InstanceScope scope;
    volatile boolean departed;
    final InstanceRef instance;
    final SubscriptionService.Subscription subscription;
    final boolean isSdk;

    Voter(InstanceSpec spec, SubscriptionService.Subscription subscription, boolean isSdk) {
        this.scope = new InstanceScope(spec.environment(), spec.application());
        this.instance = new InstanceRef(spec.application(), spec.id());
        this.subscription = subscription;
        this.isSdk = isSdk;
    }
}
