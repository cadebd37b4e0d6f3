package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.services.instances.subscribe.SharedUpdate;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import dev.attune.services.node.facade.Services;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads and watches an application's files for the clients of compatibility APIs. Thread-safe; does not block. */
public final class FollowedFiles {
    /** The state of an application without files, which also stands for one that the caller may not read. */
    public static final ConfigUpdate NO_FILES = new ConfigUpdate(0, true, List.of(), List.of());

    // Clients wait at least five seconds for a response.
    private static final long STATE_SECONDS_MAX = 4;
    private static final long LARGE_STATE_SECONDS_MAX = 55;

    private final SubscriptionService subscriptions;
    private final boolean allowsMasks;

    public FollowedFiles(Services services) {
        this(services, false);
    }

    /** @param allowsMasks whether the caller handles masked secrets itself. Otherwise, one fails the whole read */
    public FollowedFiles(Services services, boolean allowsMasks) {
        this.subscriptions = services.subscriptions();
        this.allowsMasks = allowsMasks;
    }

    /** Receives the updates. Called by one thread at a time, in order, and must not block. */
    public interface Listener {
        /** Receives the current state, and then each change. */
        void onUpdate(ConfigUpdate update);

        /** No further update follows. */
        void ended(AttuneException why);
    }

    /**
     * Starts a subscription. Close the result to end it.
     *
     * @param files the file names; empty for every file of the instance's application
     * @param after the revision that the client has; 0 to receive the current state first
     * @throws AttuneException {@code NOT_FOUND} if the caller may not see the files
     */
    public SubscriptionService.Subscription follow(
            Principal caller, InstanceSpec instance, Set<String> files, long after, Listener listener) {
        return subscriptions
                .subscribe(caller, new SubscriptionService.Criteria(instance, files, true, after))
                .apply(sink(listener::onUpdate, listener::ended));
    }

    /** Completes with the current state, which is the first update that {@link #follow} would deliver. */
    public CompletableFuture<ConfigUpdate> now(Principal caller, InstanceSpec instance, Set<String> files) {
        var subscription = subscriptions.subscribe(caller, new SubscriptionService.Criteria(instance, files, true, 0));
        CompletableFuture<ConfigUpdate> state = new CompletableFuture<>();
        AtomicReference<SubscriptionService.Subscription> started = new AtomicReference<>();
        afterThisTurn(() -> {
            SubscriptionService.Subscription reading =
                    subscription.apply(sink(state::complete, state::completeExceptionally));
            started.set(reading);
            state.whenComplete((done, failure) -> reading.close());
        });
        return state.copy()
                .orTimeout(STATE_SECONDS_MAX, TimeUnit.SECONDS)
                .exceptionallyCompose(failure -> awaitIfLarge(state, started.get()));
    }

    /** Reads one file like {@link #now}. A small file may complete on the calling event loop, so the caller must do little with it. */
    public CompletableFuture<ConfigUpdate> readFile(Principal caller, InstanceSpec instance, String file) {
        Set<String> files = Set.of(file);
        var cached = subscriptions.findCached(caller, new SubscriptionService.Criteria(instance, files, true, 0));
        return failOnTimeout(cached, STATE_SECONDS_MAX)
                .thenCompose(found -> found.map(this::requireNoMasks)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> now(caller, instance, files)));
    }

    /** A read of large files is refused when it arrives, or else waits for its turn. */
    private static CompletableFuture<ConfigUpdate> awaitIfLarge(
            CompletableFuture<ConfigUpdate> state, SubscriptionService.@Nullable Subscription reading) {
        return failOnTimeout(state, reading != null && reading.isLarge() ? LARGE_STATE_SECONDS_MAX : 0);
    }

    private static <T> CompletableFuture<T> failOnTimeout(CompletableFuture<T> read, long seconds) {
        return read.orTimeout(seconds, TimeUnit.SECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof TimeoutException
                                ? new AttuneException(ErrorCode.UNAVAILABLE, "The files could not be read in time.")
                                : failure));
    }

    /** As {@link SubscriptionService#asOf}. */
    public CompletableFuture<ConfigUpdate> asOf(Principal caller, InstanceSpec instance, long revision) {
        return subscriptions.asOf(caller, instance, revision).thenApply(this::requireNoMasks);
    }

    private ConfigUpdate requireNoMasks(ConfigUpdate update) {
        if (!allowsMasks) MaskedSecrets.requireNone(update.files());
        return update;
    }

    /** Defers a read to the end of the event loop's iteration, so that its reads share one read barrier. */
    private static void afterThisTurn(Runnable start) {
        Context loop = Context.isOnEventLoopThread() ? Vertx.currentContext() : null;
        if (loop != null) loop.runOnContext(next -> start.run());
        else start.run();
    }

    private SubscriptionSink sink(Consumer<ConfigUpdate> gets, Consumer<AttuneException> ends) {
        AtomicBoolean refused = new AtomicBoolean();
        return message -> {
            if (refused.get()) return true;
            if (message instanceof SharedUpdate shared) {
                // These clients would take a mask for the value.
                Optional<String> masked = allowsMasks
                        ? Optional.empty()
                        : MaskedSecrets.find(shared.update().files());
                refused.set(masked.isPresent());
                if (masked.isPresent()) ends.accept(new AttuneException(ErrorCode.PERMISSION_DENIED, masked.get()));
                else gets.accept(shared.update());
            } else if (message instanceof SubscriptionMessage.Ended ended)
                ends.accept(new AttuneException(ended.code(), ended.message()));
            return true;
        };
    }
}
