package dev.attune.services.rollouts;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame;
import dev.attune.rollout.write.ReleaseEvidence;
import dev.attune.rollout.write.SharedFailures;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.subscribe.SharedUpdate;
import dev.attune.services.subscribe.SubscriptionMessage;
import dev.attune.services.subscribe.SubscriptionService;
import dev.attune.services.subscribe.SubscriptionSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the responses of one subscription on to writes and rollouts, as far as they concern the release in question. Thread-safe. */
public final class VoterConnection {
    private final InstanceRegistry.Entry entry;
    private final PriorRejections prior;
    private final ReleaseEvidence evidence = new ReleaseEvidence(this::listStatuses);
    private final SharedFailures shared = new SharedFailures();
    private SubscriptionService.@Nullable Subscription subscription;
    private volatile Voters.@Nullable Seat seat;

    public VoterConnection(InstanceRegistry.Entry entry) {
        this.entry = entry;
        this.prior = new PriorRejections(entry);
    }

    /** Starts the subscription. Its first message waits for this method, so an instance that has its values is a voter. */
    public synchronized SubscriptionService.Subscription start(
            Function<SubscriptionSink, SubscriptionService.Subscription> subscribe,
            SubscriptionSink sink,
            Function<SubscriptionService.Subscription, Voters.Seat> register) {
        SubscriptionService.Subscription started = subscribe.apply(message -> {
            beforeSending(message);
            boolean taken = sink.offer(message);
            if (taken && message instanceof SharedUpdate sent) entry.offered(sent.update());
            return taken;
        });
        subscription = started;
        seat = register.apply(started);
        return started;
    }

    /** Returns the registration; empty before the start. */
    public Optional<Voters.Seat> findSeat() {
        return Optional.ofNullable(seat);
    }

    /** Records the status of the instance's files. */
    public synchronized void report(List<ClientFrame.FileState> states, List<String> readKeys) {
        entry.report(states, readKeys);
        evidence.reported().forEach(this::forward);
    }

    /** See {@link Voters.Seat#offer}. */
    public synchronized boolean offer(Answer answer) {
        Optional<Answer> judged = evidence.answered(answer);
        if (judged.isPresent()) return forward(judged.get());
        runAfter(ReleaseEvidence.STATUS_MILLIS, () -> settle(answer.rollout()));
        return true;
    }

    private synchronized void settle(long rollout) {
        evidence.settle(rollout).ifPresent(this::forward);
    }

    private synchronized void beforeSending(SubscriptionMessage message) {
        prior.beforeSending(message);
        if (message instanceof SubscriptionMessage.Directed directed) {
            evidence.asked(directed.directive(), directed.effect());
            shared.asked(directed.directive(), directed.effect() != null);
        }
    }

    private boolean forward(Answer answer) {
        Optional<Directive> repeat = shared.findRepeat(answer).filter(directive -> hasKeyStatuses());
        if (repeat.isEmpty())
            return findSeat().map(taken -> taken.offer(prior.excuse(answer))).orElse(true);
        runAfter(SharedFailures.PAUSE_MILLIS, () -> askAgain(repeat.get()));
        return true;
    }

    private synchronized void askAgain(Directive directive) {
        if (subscription != null && shared.isOpen(directive)) subscription.direct(directive);
    }

    /** Without them, a second response could be about any later update. */
    private boolean hasKeyStatuses() {
        return entry.status().stream()
                .flatMap(status -> status.states().values().stream())
                .anyMatch(state -> state.keys() != null);
    }

    private static void runAfter(long millis, Runnable task) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    private List<ClientFrame.FileState> listStatuses() {
        List<ClientFrame.FileState> all = new ArrayList<>();
        entry.status().ifPresent(status -> status.states()
                .forEach((file, state) -> all.add(new ClientFrame.FileState(
                        file, state.release(), state.applied(), state.reason(), state.keys()))));
        return all;
    }
}
