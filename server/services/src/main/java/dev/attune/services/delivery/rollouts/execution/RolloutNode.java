package dev.attune.services.delivery.rollouts.execution;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.rollout.coordinate.RunningClock;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.rules.Departure;
import dev.attune.services.base.concurrent.OrderedExecutor;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.WatchInbox;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs rollouts on one node. It watches their keys, sends directives to this node's subscriptions and, on the leader,
 * advances the rollouts. One watch covers all environments. While no rollout is active, the periodic tick returns at
 * once.
 *
 * <p>Thread-safe. All state is confined to the lane, an {@link OrderedExecutor} that runs one task at a time.
 */
public final class RolloutNode implements Voters {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutNode.class);

    private static final long TICK_MILLIS = 100;
    private static final int OBSERVE_TICKS = 10;
    private static final int TOLERATED_RESPONSES = 16;
    private static final long WATCH_RETRY_MILLIS = 500;

    private final Keyspace keyspace;
    private final KeyspaceClient reads;
    private final Executor workers;
    private final OrderedExecutor lane;
    private final ScheduledExecutorService timer;
    private final BooleanSupplier leading;
    private final LongSupplier nanoClock;
    private final RolloutMetrics metrics;
    private final MemoryPool memory;
    private final Reservation held;
    private final ActiveRollouts rollouts = new ActiveRollouts();
    private final RolloutAgent agent;
    private final RolloutController controller;

    private final AtomicLong subscriptionIds = new AtomicLong();
    // The fields below are accessed only on the lane.
    private final RunningClock clock = new RunningClock();
    private boolean settling;
    private boolean recordsChanged;
    private boolean targetsChanged;
    private long guardBytes;
    private long memoryCounts;
    // Whether the coordinator's input has changed. An instance's response counts only once it is stored.
    private boolean toMove;
    private boolean wasLeading;
    private int ticks;

    private @Nullable WatchInbox inbox;
    private Keyspace.@Nullable Watch watch;

    /**
     * What a node's rollouts need.
     *
     * @param workers runs the lane
     * @param timer short tasks; must not block
     * @param leading whether this node is the leader
     * @param nanoClock a monotonic clock, for deadlines
     */
    public record Dependencies(
            Keyspace keyspace,
            Executor workers,
            ScheduledExecutorService timer,
            BooleanSupplier leading,
            Clock clock,
            MemoryBudget memory,
            MeasuredInstances measured,
            LongSupplier nanoClock) {
        /** Creates those of a node without metrics. */
        public Dependencies(
                Keyspace keyspace,
                Executor workers,
                ScheduledExecutorService timer,
                BooleanSupplier leading,
                Clock clock,
                MemoryBudget memory) {
            this(keyspace, workers, timer, leading, clock, memory, MeasuredInstances.UNKNOWN, System::nanoTime);
        }
    }

    public RolloutNode(Dependencies given, TransitionWriter writer, Enrolment enrolment, RolloutMetrics metrics) {
        this.keyspace = given.keyspace();
        this.reads = new KeyspaceClient(keyspace);
        this.workers = given.workers();
        this.timer = given.timer();
        this.leading = given.leading();
        this.nanoClock = given.nanoClock();
        this.metrics = metrics;
        this.memory = given.memory().rollouts();
        this.held = memory.reservation();
        this.lane = new OrderedExecutor(given.workers(), this::failed);
        this.agent = new RolloutAgent(rollouts, reads, given.clock(), lane, this::later, this::settleSoon, metrics);
        RolloutController.Host host = new RolloutController.Host(
                lane,
                given.workers(),
                given.clock(),
                this::readClock,
                this::moveSoon,
                this::catchUp,
                ended -> given.workers().execute(() -> writer.applyRetention(ended)),
                given.memory());
        this.controller = new RolloutController(rollouts, writer, enrolment, host);
    }

    /** Starts the watch and the periodic tick. */
    public void start() {
        lane.execute(this::loadAndWatch);
        timer.scheduleWithFixedDelay(() -> lane.execute(this::tick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public Seat joined(InstanceSpec spec, SubscriptionService.Subscription subscription) {
        return seat(spec, subscription, ClientTraits.PLAIN);
    }

    @Override
    public Voters with(ClientTraits traits) {
        return (spec, subscription) -> seat(spec, subscription, traits);
    }

    private Seat seat(InstanceSpec spec, SubscriptionService.Subscription subscription, ClientTraits traits) {
        long id = subscriptionIds.incrementAndGet();
        InstanceRef instance = new InstanceRef(spec.application(), spec.id());
        RolloutAgent.LocalSubscription local =
                new RolloutAgent.LocalSubscription(spec.environment(), instance, subscription, traits);
        lane.execute(() -> {
            agent.joined(id, local);
            if (!rollouts.isEmpty()) settleSoon();
        });
        return createSeat(id, local);
    }

    private Seat createSeat(long id, RolloutAgent.LocalSubscription local) {
        return new Seat() {
            private final AtomicInteger queued = new AtomicInteger();
            private volatile boolean orderly;
            private volatile Departure departure = Departure.STOPPED;
            private volatile boolean failedToStart;

            @Override
            public boolean offer(Answer answer) {
                Reservation counted = memory.reservation();
                long bytes = RolloutSizes.estimateResponse(answer);
                // A supervisor outlives the failed start of its program.
                if (answer.kind() == Answer.Kind.REVERTED) failedToStart = false;
                if (queued.get() > TOLERATED_RESPONSES && !memory.admitOptional(bytes)) return false;
                counted.resize(bytes);
                queued.incrementAndGet();
                lane.execute(() -> {
                    queued.decrementAndGet();
                    counted.close();
                    agent.answered(id, answer);
                    settleSoon();
                });
                return true;
            }

            @Override
            public void startFailed(String cause) {
                failedToStart = true;
                lane.execute(() -> {
                    agent.startFailed(local, cause);
                    settleSoon();
                });
            }

            @Override
            public void exiting() {
                departure = Departure.ENDED_ITSELF;
            }

            @Override
            public void departed() {
                orderly = true;
            }

            @Override
            public void left() {
                lane.execute(() -> {
                    if (agent.left(id) && !orderly) agent.killed(local);
                    if (orderly) agent.departed(local, failedToStart ? Departure.FAILED_START : departure);
                    if (!rollouts.isEmpty()) settleSoon();
                });
            }
        };
    }

    /** The rollouts that have not ended, as this node sees them. */
    public CompletableFuture<List<Rollout>> active() {
        return CompletableFuture.supplyAsync(
                () -> rollouts.all().values().stream().map(Rollout::copy).toList(), lane);
    }

    /** Returns the records of the rollouts that have not ended, without copying their targets. */
    public CompletableFuture<List<RolloutRecord>> listRecords() {
        return CompletableFuture.supplyAsync(
                () -> rollouts.all().values().stream().map(Rollout::record).toList(), lane);
    }

    private long readClock() {
        return clock.read(nanoClock.getAsLong() / 1_000_000);
    }

    private void tick() {
        readClock();
        if (watch == null || rollouts.isEmpty()) return;
        if (targetsChanged) countMemory();
        if (!checkLeadership()) return;
        if (ticks++ % OBSERVE_TICKS == 0) controller.observe();
        moveSoon();
    }

    private boolean checkLeadership() {
        boolean now = leading.getAsBoolean();
        // Absences and times measured in an earlier period of leadership no longer apply.
        if (now && !wasLeading) controller.reset();
        wasLeading = now;
        return now;
    }

    private void moveSoon() {
        toMove = true;
        settleSoon();
    }

    /** Schedules an evaluation after the tasks already on the lane, so that changes and responses are batched. */
    private void settleSoon() {
        if (settling) return;
        settling = true;
        lane.execute(() -> {
            settling = false;
            agent.settle();
            metrics.running(rollouts.all().size());
            if (recordsChanged) countMemory();
            recordsChanged = false;
            if (!toMove) return;
            toMove = false;
            if (!rollouts.isEmpty() && checkLeadership()) controller.settle();
        });
    }

    private void countMemory() {
        targetsChanged = false;
        long recordBytes = rollouts.all().values().stream()
                .mapToLong(RolloutSizes::estimate)
                .sum();
        held.resize(recordBytes + guardBytes);
        long count = ++memoryCounts;
        RolloutSizes.estimateGuards(keyspace, rollouts.all().values())
                .thenAccept(bytes -> lane.execute(() -> {
                    guardBytes = bytes;
                    if (count == memoryCounts) held.resize(recordBytes + bytes);
                }));
    }

    private void catchUp() {
        Keyspace.Watch running = watch;
        if (running != null) running.requestProgress();
    }

    private void later(Runnable task, long millis) {
        try {
            timer.schedule(() -> lane.execute(task), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=rollouts-stopped", e);
        }
    }

    private void failed(RuntimeException failure) {
        LOG.error("event=rollouts-failed", failure);
        unwatch();
        later(this::loadAndWatch, WATCH_RETRY_MILLIS);
    }

    private void unwatch() {
        inbox = null;
        Keyspace.Watch running = watch;
        watch = null;
        if (running != null) running.close();
    }

    /** Loads the unfinished rollouts, then watches for changes. */
    private void loadAndWatch() {
        CompletableFuture.completedFuture(reads)
                .thenApplyAsync(UnfinishedRollouts::load, workers)
                .whenComplete((found, failure) -> lane.execute(() -> {
                    if (failure == null) loaded(found);
                    else later(this::loadAndWatch, WATCH_RETRY_MILLIS);
                }));
    }

    private void loaded(UnfinishedRollouts found) {
        unwatch();
        rollouts.clear();
        recordsChanged = true;
        controller.reset();
        agent.restart();
        for (KeyValue each : found.keyValues()) changed(new Event(each, null));
        rollouts.advance(found.revision());

        WatchInbox box = new WatchInbox(lane, this::handle);
        inbox = box;
        Keyspace.Watch started = keyspace.watch(WatchSpec.of(RolloutKeys.all(), found.revision() + 1), box);
        watch = started;
        box.fedBy(started);
        moveSoon();
    }

    private void changed(Event event) {
        int active = rollouts.all().size();
        rollouts.changed(event).ifPresent(address -> {
            if (address instanceof RolloutKeys.Address.OfRecord) recordsChanged = true;
            else targetsChanged = true;
            agent.changed(address);
        });
        if (rollouts.all().size() < active && !event.isDelete() && leading.getAsBoolean())
            RolloutLog.logEnd(RolloutRecordCodec.decodeRecord(event.keyValue().value()));
    }

    private void handle(WatchInbox from, WatchMessage message) {
        if (from != inbox) return;
        if (message instanceof WatchEvents events) {
            for (Event each : events.events()) changed(each);
            moveSoon();
        } else if (message instanceof WatchMessage.Progress progress) {
            rollouts.advance(progress.revision());
            moveSoon();
        } else if (message instanceof WatchMessage.Cancelled cancelled) {
            LOG.info("event=rollouts-watched-anew code={}", cancelled.code());
            unwatch();
            later(this::loadAndWatch, WATCH_RETRY_MILLIS);
        }
    }
}
