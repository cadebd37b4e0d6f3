package dev.attune.services.delivery.rollouts.execution;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.agent.Agent;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.rollout.agent.InstanceWrite;
import dev.attune.rollout.agent.PendingDirective;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.rules.Departure;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.instances.subscribe.OwedDirective;
import dev.attune.services.instances.subscribe.SubscriptionService;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends rollout directives to this node's subscriptions, and stores their responses. Responses that arrive while the
 * maximum number of writes is in progress form the next batch; there is no batching timer. Call only on the lane of
 * {@link RolloutNode}.
 */
final class RolloutAgent {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutAgent.class);
    /** A batch needs one compare per write and one for the record. The store allows 128 compares. */
    private static final int BATCH = 100;

    private static final int IN_FLIGHT_MAX = 2;

    private final KeyspaceClient reads;
    private final Clock clock;
    private final Executor lane;
    private final BiConsumer<Runnable, Long> later;
    private final Runnable settle;
    private final RolloutMetrics metrics;
    private final Map<Long, LocalSubscription> seats = new LinkedHashMap<>();
    private final ActiveRollouts rollouts;
    private Agent agent;
    private int inFlight;

    /** A subscription of this node. */
    record LocalSubscription(
            String environment,
            InstanceRef instance,
            SubscriptionService.Subscription subscription,
            ClientTraits traits) {}

    /**
     * @param later runs a task on the lane after a delay in milliseconds
     * @param settle schedules a call of {@link #settle}
     */
    RolloutAgent(
            ActiveRollouts rollouts,
            KeyspaceClient reads,
            Clock clock,
            Executor lane,
            BiConsumer<Runnable, Long> later,
            Runnable settle,
            RolloutMetrics metrics) {
        this.rollouts = rollouts;
        this.agent = new Agent(rollouts);
        this.reads = reads;
        this.clock = clock;
        this.lane = lane;
        this.later = later;
        this.settle = settle;
        this.metrics = metrics;
    }

    /** Resets the agent before the rollouts are reloaded. Retains the subscriptions. */
    void restart() {
        agent = new Agent(rollouts);
        // No rollout is loaded yet, so the retained subscriptions do not count as starts.
        seats.forEach((id, seat) -> agent.subscribed(id, seat.environment, seat.instance, seat.traits));
    }

    void changed(RolloutKeys.Address address) {
        agent.changed(address);
    }

    void joined(long id, LocalSubscription seat) {
        seats.put(id, seat);
        agent.subscribed(id, seat.environment, seat.instance, seat.traits);
    }

    void startFailed(LocalSubscription seat, String cause) {
        agent.startFailed(seat.environment, seat.instance, cause);
    }

    /** See {@link Agent#unsubscribed}. */
    boolean left(long id) {
        return seats.remove(id) != null && agent.unsubscribed(id);
    }

    void killed(LocalSubscription seat) {
        agent.killed(seat.environment, seat.instance);
    }

    void departed(LocalSubscription seat, Departure how) {
        agent.departed(seat.environment, seat.instance, how, clock.millis());
    }

    void answered(long id, Answer answer) {
        if (agent.answered(id, answer)) metrics.answered();
        else metrics.refused();
    }

    /** Sends the due directives and stores the responses. */
    void settle() {
        for (PendingDirective due : agent.due()) {
            LocalSubscription seat = seats.get(due.subscription());
            if (seat != null) direct(due.subscription(), seat, due.directive());
        }
        if (inFlight >= IN_FLIGHT_MAX) return;
        Map<RolloutId, List<InstanceWrite>> batches = new LinkedHashMap<>();
        for (InstanceWrite each : agent.writes(clock.millis()))
            batches.computeIfAbsent(new RolloutId(each.environment(), each.rollout()), none -> new ArrayList<>())
                    .add(each);
        for (List<InstanceWrite> same : batches.values())
            for (int from = 0; from < same.size(); from += BATCH)
                write(List.copyOf(same.subList(from, Math.min(same.size(), from + BATCH))));
    }

    private void direct(long id, LocalSubscription seat, Directive directive) {
        Rollout rollout = Objects.requireNonNull(rollouts.find(new RolloutId(seat.environment, directive.rollout())));
        Target target = Objects.requireNonNull(rollout.targets().get(seat.instance));
        Runnable abstain = () -> lane.execute(() -> {
            answered(id, Answer.abstain(directive, FleetRules.NOT_SWITCHED));
            settle.run();
        });
        boolean needsSwitch = FleetRules.needsSwitch(rollout.record().plan(), target.progress(), directive);
        seat.subscription.direct(new OwedDirective(directive, needsSwitch ? abstain : null));
    }

    private void write(List<InstanceWrite> batch) {
        inFlight++;
        reads.async()
                .run(InstanceWrite.toTxn(batch))
                .whenComplete((done, failure) -> lane.execute(() -> {
                    inFlight--;
                    if (failure != null) LOG.debug("event=rollout-answers-not-written", failure);
                    // One conflict fails the whole batch. The writes that are still valid are retried.
                    if (failure != null || !done.succeeded()) retryLater(batch);
                    settle.run();
                }));
    }

    private void retryLater(List<InstanceWrite> batch) {
        later.accept(
                () -> {
                    batch.forEach(agent::retry);
                    settle.run();
                },
                50L);
    }
}
