package dev.attune.services.delivery.votes;

import dev.attune.model.rollout.Answer;
import dev.attune.model.session.ClientFrame;
import dev.attune.rollout.agent.Probe;
import dev.attune.rollout.write.ResultInference;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.OwedDirective;
import dev.attune.services.instances.subscribe.SharedUpdate;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the responses of one subscription on to writes and rollouts. Thread-safe. */
public final class VoterConnection {

    private final InstanceRegistry.Entry entry;
    private final ResultInference inference;
    private final Probe probe = new Probe();
    private volatile Voters.@Nullable Seat seat;

    /** @param receipts whether the client keeps receipts, and so also knows when to abstain */
    public VoterConnection(InstanceRegistry.Entry entry, boolean receipts) {
        this.entry = entry;
        this.inference = new ResultInference(this::listStatuses, receipts ? Set::of : this::listVetoes);
    }

    /** Starts the subscription. Its first message waits for this method, so an instance that has its values is a voter. */
    public synchronized SubscriptionService.Subscription start(
            Function<SubscriptionSink, SubscriptionService.Subscription> subscribe,
            SubscriptionSink sink,
            Function<SubscriptionService.Subscription, Voters.Seat> register) {
        SubscriptionService.Subscription started = subscribe.apply(message -> {
            beforeSending(message);
            boolean taken = sink.offer(message);
            if (taken) message.findDelivered().ifPresent(sent -> entry.offered(sent.update()));
            return taken;
        });

        seat = register.apply(started);
        entry.onRollCall(call -> probe(started, call));
        return started;
    }

    private synchronized boolean probe(SubscriptionService.Subscription subscription, long call) {
        probe.request(call).ifPresent(directive -> subscription.direct(new OwedDirective(directive, null)));
        return probe.hasResponded(call);
    }

    /** Returns the registration; empty before the start. */
    public Optional<Voters.Seat> findSeat() {
        return Optional.ofNullable(seat);
    }

    /** Records the status of the instance's files. */
    public synchronized void report(List<ClientFrame.FileState> states, List<String> readKeys) {
        entry.report(states, readKeys);
        inference.reported().forEach(this::forward);
    }

    /** See {@link Voters.Seat#offer}. */
    public synchronized boolean offer(Answer answer) {
        if (probe.accept(answer)) return true;
        Optional<Answer> judged = inference.answered(answer);
        if (judged.isPresent()) return forward(judged.get());
        CompletableFuture.delayedExecutor(ResultInference.STATUS_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> settle(answer.rollout()));
        return true;
    }

    private synchronized void settle(long rollout) {
        inference.settle(rollout).ifPresent(this::forward);
    }

    private synchronized void beforeSending(SubscriptionMessage message) {
        if (message instanceof SharedUpdate) inference.beforeUpdate();
        else if (message instanceof SubscriptionMessage.Directed directed)
            inference.asked(directed.directive(), directed.effect(), directed.write());
    }

    private boolean forward(Answer answer) {
        return findSeat().map(taken -> taken.offer(inference.excuse(answer))).orElse(true);
    }

    private Set<String> listVetoes() {
        Set<String> reasons = new HashSet<>();
        entry.status()
                .ifPresent(status -> status.states().forEach((file, state) -> {
                    boolean rolledBack = status.offered().getOrDefault(file, Long.MAX_VALUE) < state.release();
                    if (!state.applied() && !rolledBack) reasons.add(state.reason());
                }));
        return Set.copyOf(reasons);
    }

    private List<ClientFrame.FileState> listStatuses() {
        List<ClientFrame.FileState> all = new ArrayList<>();
        entry.status()
                .ifPresent(status -> status.states()
                        .forEach((file, state) -> all.add(new ClientFrame.FileState(
                                file, state.release(), state.applied(), state.reason(), state.keys()))));
        return all;
    }
}
