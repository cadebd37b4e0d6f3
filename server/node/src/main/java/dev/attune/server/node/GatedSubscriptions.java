package dev.attune.server.node;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.subscribe.DeniedSecrets;
import dev.attune.services.instances.subscribe.EffectiveFiles;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Refuses the subscriptions of all protocols with {@code UNAVAILABLE} while the node refuses clients. */
record GatedSubscriptions(SubscriptionService delegate, Supplier<Optional<String>> refusal)
        implements SubscriptionService {
    @Override
    public Function<SubscriptionSink, Subscription> subscribe(Principal caller, Criteria criteria) {
        Optional<String> reason = refusal.get();
        if (reason.isPresent()) throw new AttuneException(ErrorCode.UNAVAILABLE, reason.get());
        return delegate.subscribe(caller, criteria);
    }

    @Override
    public CompletableFuture<Optional<ConfigUpdate>> findCached(Principal caller, Criteria criteria) {
        return refusal.get().isPresent()
                ? CompletableFuture.completedFuture(Optional.empty())
                : delegate.findCached(caller, criteria);
    }

    @Override
    public CompletableFuture<ConfigUpdate> asOf(Principal caller, InstanceSpec instance, long revision) {
        return delegate.asOf(caller, instance, revision);
    }

    @Override
    public <T> CompletableFuture<T> effective(
            Principal caller,
            InstanceSpec instance,
            boolean ownProfile,
            boolean reveal,
            Function<EffectiveFiles, CompletableFuture<T>> encode) {
        return delegate.effective(caller, instance, ownProfile, reveal, encode);
    }

    @Override
    public CompletableFuture<DeniedSecrets> findDeniedSecrets(
            Principal caller, InstanceSpec instance, Set<String> files) {
        return delegate.findDeniedSecrets(caller, instance, files);
    }
}
