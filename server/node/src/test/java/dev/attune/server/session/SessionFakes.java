package dev.attune.server.session;

import dev.attune.access.Principal;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.subscribe.EffectiveFiles;
import dev.attune.services.instances.subscribe.OwedDirective;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Stand-ins for what a test of sessions does not look at. */
final class SessionFakes {
    static final SubscriptionService NO_SUBSCRIPTIONS = new SubscriptionService() {
        @Override
        public Function<SubscriptionSink, Subscription> subscribe(Principal caller, Criteria criteria) {
            return sink -> {
                sink.offer(new SubscriptionMessage.Ended(ErrorCode.FAILED_PRECONDITION, "no subscriptions here"));
                return new Nothing();
            };
        }

        @Override
        public CompletableFuture<ConfigUpdate> asOf(Principal caller, InstanceSpec instance, long revision) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletableFuture<T> effective(
                Principal caller,
                InstanceSpec instance,
                boolean ownProfile,
                boolean reveal,
                Function<EffectiveFiles, CompletableFuture<T>> encode) {
            throw new UnsupportedOperationException();
        }
    };

    private static final class Nothing implements SubscriptionService.Subscription {
        @Override
        public void published(long number, long revision) {}

        @Override
        public void withdraw(long number) {}

        @Override
        public void resume() {}

        @Override
        public void direct(OwedDirective directive) {}

        @Override
        public void close() {}
    }

    private SessionFakes() {}
}
