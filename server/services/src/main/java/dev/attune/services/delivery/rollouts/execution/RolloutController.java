package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.instance.FleetView;
import dev.attune.http.Problems;
import dev.attune.http.RequestMemory;
import dev.attune.http.WorkerPool;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.CoordinatorInput;
import dev.attune.rollout.coordinate.FilePointerState;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.coordinate.Presence;
import dev.attune.rollout.coordinate.RollCall;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutRecord;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances rollouts while this node is the leader. It executes the {@link Coordinator}'s transitions for the {@link
 * ActiveRollouts}, one at a time for each rollout. It holds no state that another leader would need. Call only on the
 * lane of {@link RolloutNode}.
 */
final class RolloutController {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutController.class);

    private static final long ENROL_RETRY_MILLIS = 500;
    private static final long WORK_REFRESH_MILLIS = 5_000;
    // Each poll holds the ids of a rollout's instances, and many queued rollouts can start at once.
    private static final int CONCURRENT_ENROLMENTS = 16;

    private final ActiveRollouts rollouts;
    private final TransitionWriter writer;
    private final Enrolment enrolment;
    private final Host host;
    private final TreeMap<RolloutId, LeaderState> states = new TreeMap<>();
    // The environments with a poll in progress.
    private final Set<String> polling = new HashSet<>();
    private int enrolling;
    private int seeking;

    /**
     * The services that the node provides.
     *
     * @param monotonicMillis a monotonic clock that leaves out the pauses of this node
     * @param settle schedules a call of {@link #settle}
     * @param catchUp requests the watch's progress, which updates the rollouts' revision and then calls {@link #settle}
     * @param ended notified of each rollout that this node has ended
     */
    record Host(
            Executor lane,
            Executor workers,
            Clock clock,
            LongSupplier monotonicMillis,
            Runnable settle,
            Runnable catchUp,
            Consumer<RolloutRecord> ended,
            MemoryBudget memory) {}

    RolloutController(ActiveRollouts rollouts, TransitionWriter writer, Enrolment enrolment, Host host) {
        this.rollouts = rollouts;
        this.writer = writer;
        this.enrolment = enrolment;
        this.host = host;
    }

    /** This leader's in-memory state for one rollout. */
    private static final class LeaderState {
        final Presence presence = new Presence();
        final FleetCensus census = new FleetCensus();
        final RollCall rollCall = new RollCall(() -> ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
        boolean callingRoll;
        long enrolAtMillis = Long.MIN_VALUE;
        // The targets that have work, and when to ask for them again.
        Set<InstanceRef> working = Set.of();
        long askWorkAtMillis = Long.MIN_VALUE;
        boolean busy;
        // The revision that the watch must reach before the next step.
        long awaited;

        @Nullable SortedSet<InstanceRef> affected;

        boolean seekingNewcomers;
        // Whether newcomers are to be sought, and the step at which that last happened.
        boolean seekDue;
        long soughtStep;
        List<FilePointerState> files = List.of();
        List<String> unreachable = List.of();
        // The nodes whose instances are missing from the targets, even if the nodes respond later.
        List<String> omitted = List.of();

        /** Records a poll, and returns the instances that count as connected. */
        Set<InstanceRef> update(FleetView<FleetCensus.Poll> poll) {
            unreachable = List.copyOf(poll.unreachable().keySet());
            return census.update(poll.value());
        }

        /** Adds the unreachable nodes to the reason of a commit. */
        Transition annotate(Transition transition) {
            SortedSet<String> nodes = new TreeSet<>(unreachable);
            nodes.addAll(omitted);
            if (nodes.isEmpty()
                    || !(transition instanceof Transition.Move move)
                    || move.next().phase() != Phase.COMMITTED) return transition;
            RolloutRecord next = move.next();
            String note = "instances on unreachable nodes may lack the release: " + String.join(", ", nodes);
            return new Transition.Move(
                    next.withPaused(next.paused(), next.reason().isEmpty() ? note : note + "; " + next.reason()),
                    move.pointers(),
                    move.exact());
        }
    }

    /** Discards the in-memory state, when this node becomes the leader or reloads the rollouts. */
    void reset() {
        states.clear();
    }

    /** Evaluates every rollout that has no operation in progress. */
    void settle() {
        states.keySet().retainAll(rollouts.all().keySet());
        for (Map.Entry<RolloutId, Rollout> each : rollouts.all().entrySet()) {
            LeaderState state = states.computeIfAbsent(each.getKey(), none -> new LeaderState());
            if (!state.busy && rollouts.revision() >= state.awaited) step(each.getKey(), each.getValue(), state);
        }
    }

    private void step(RolloutId id, Rollout rollout, LeaderState state) {
        RolloutRecord record = rollout.record();
        if (record.phase() != Phase.PENDING) state.affected = null;
        if (record.phase() == Phase.PENDING && state.affected == null) {
            enrol(rollout, state);
            return;
        }
        if (record.phase() == Phase.QUEUED && state.files.isEmpty()) {
            if (!record.paused() && !rollouts.waits(record)) readPointerStates(record, state);
            return;
        }
        if (state.seekDue || (state.census.needsPoll(rollout) && state.soughtStep != record.step()))
            seekNewcomers(id, record, state);
        if (choosesCanaries(rollout) && host.monotonicMillis().getAsLong() >= state.askWorkAtMillis) {
            askForWork(rollout, state);
            return;
        }
        CoordinatorInput input = buildInput(id, rollout, state);
        state.files = List.of();

        long now = host.monotonicMillis().getAsLong();
        // Pass a copy, because the targets keep changing while the transaction is built.
        state.rollCall
                .step(rollout, input, now, given -> Coordinator.step(rollout, given))
                .map(state::annotate)
                .ifPresent(transition -> execute(rollout.copy(), transition, state));
        if (!state.busy && !state.callingRoll)
            state.rollCall.findDuePoll(rollout, now).ifPresent(call -> callRoll(rollout, state, call));
    }

    private static boolean choosesCanaries(Rollout rollout) {
        RolloutRecord record = rollout.record();
        return record.kind() == RolloutKind.PROTECTED_WRITE
                && (record.phase() == Phase.PENDING || record.isWithdrawn() || rollout.isFleetChanging());
    }

    private void askForWork(Rollout rollout, LeaderState state) {
        String environment = rollout.record().environment();
        List<InstanceRef> targets =
                List.copyOf(state.affected == null ? rollout.targets().keySet() : state.affected);
        state.busy = true;
        state.askWorkAtMillis = host.monotonicMillis().getAsLong() + WORK_REFRESH_MILLIS;
        onWorker(() -> enrolment.selectBusy(environment, targets))
                .whenComplete((found, failure) -> onLane(state, failure, () -> state.working = found));
    }

    private void callRoll(Rollout rollout, LeaderState state, long call) {
        state.callingRoll = true;
        // The targets keep changing on the lane.
        Rollout copy = rollout.copy();
        poll(() -> enrolment.pollResponsive(copy, call), (poll, failure) -> {
            state.callingRoll = false;
            // The next tick polls again.
            if (failure != null) return;
            state.rollCall.record(call, poll, host.monotonicMillis().getAsLong());
            host.settle().run();
        });
    }

    /** Runs a query that waits for other nodes, and continues on the lane. */
    private <T> void poll(Supplier<T> query, BiConsumer<T, @Nullable Throwable> then) {
        var unused = CompletableFuture.supplyAsync(() -> WorkerPool.park(query), host.workers())
                .whenComplete((result, failure) -> host.lane().execute(() -> then.accept(result, failure)));
    }

    private void enrol(Rollout rollout, LeaderState state) {
        if (enrolling == CONCURRENT_ENROLMENTS || host.monotonicMillis().getAsLong() < state.enrolAtMillis) return;
        RolloutRecord record = rollout.record();
        state.busy = true;
        enrolling++;
        poll(() -> enrolment.pollTargets(record), (view, failure) -> {
            enrolling--;
            onLane(state, failure, () -> selectTargets(rollout, state, view));
        });
    }

    private void selectTargets(Rollout rollout, LeaderState state, FleetView<FleetCensus.Poll> view) {
        RolloutRecord record = rollout.record();
        FleetCensus.Poll poll = view.value().forStrategy(record.plan().strategy());
        boolean first = state.enrolAtMillis == Long.MIN_VALUE;
        long now = host.monotonicMillis().getAsLong();
        long waitedMillis = state.presence.elapsedMillis(now, record.step());
        state.enrolAtMillis = now + ENROL_RETRY_MILLIS;
        SortedSet<InstanceRef> targets = poll.findTargets().orElse(null);
        if (targets == null) {
            if (first)
                LOG.info(
                        "event=rollout-awaits-nodes rollout={} nodes={}",
                        record.number(),
                        String.join(",", poll.pending()));
            poll.abortIfOverdue(record, waitedMillis, host.clock().millis())
                    .ifPresent(abort -> execute(rollout.copy(), abort, state));
        } else if (hasRoomForTargets(targets.size() - rollout.targets().size())) {
            state.affected = targets;
            state.census.recordDepartures(poll);
            state.census.recordNonVoters(poll);
            state.update(view);
            state.omitted = state.unreachable;
        } else {
            String reason = String.valueOf(host.memory().rollouts().refusal().getMessage());
            if (first) LOG.warn("event=rollout-awaits-memory rollout={} instances={}", record.number(), targets.size());
            if (waitedMillis < FleetCensus.DEADLINE_MILLIS) return;
            execute(
                    rollout.copy(),
                    Coordinator.back(rollout, reason, host.clock().millis()),
                    state);
        }
    }

    /** Accepted rollouts may overdraw the share by a quarter, so that queued ones cannot block them. */
    private boolean hasRoomForTargets(int count) {
        MemoryPool share = host.memory().rollouts();
        // The share counts targets only when they are stored.
        long selected = states.values().stream()
                .mapToLong(each -> each.affected == null ? 0 : each.affected.size())
                .sum();
        long used = share.used() + RolloutSizes.estimateTargets(selected);
        long quarter = share.limit() / 4;
        return count <= 0 || used <= quarter || used + RolloutSizes.estimateTargets(count) <= share.limit() + quarter;
    }

    private void readPointerStates(RolloutRecord record, LeaderState state) {
        state.busy = true;
        onWorker(() -> writer.readPointerStates(record))
                .whenComplete((found, failure) -> onLane(state, failure, () -> state.files = found));
    }

    private CoordinatorInput buildInput(RolloutId id, Rollout rollout, LeaderState state) {
        RolloutRecord record = rollout.record();
        long now = host.monotonicMillis().getAsLong();
        SortedSet<InstanceRef> affected = state.affected;
        // Call this first, because a new step resets the reconnect counts.
        long elapsed = state.presence.elapsedMillis(now, record.step());
        CoordinatorInput.Timers timers = state.presence.measure(now, rollout);
        return new CoordinatorInput(
                record.phase() == Phase.PENDING && affected != null ? affected : state.census.listNewcomers(rollout),
                state.presence.absentMillis(now),
                elapsed,
                host.clock().millis(),
                state.files,
                rollouts.waits(record),
                rollouts.verdict(id),
                timers,
                state.census.findAtSwitch(rollout),
                state.census.listReplacing(rollout),
                state.working,
                state.census.listNonVoters());
    }

    private void execute(Rollout rollout, Transition transition, LeaderState state) {
        state.busy = true;
        onWorker(() -> writer.executeOrAbort(rollout, enrolment.deferOverridden(rollout, transition)))
                .whenComplete((done, failure) -> onLane(state, failure, () -> {
                    // After a conflict, too, the next step waits until the watch has delivered the conflicting change.
                    state.awaited = done.revision();
                    if (!done.succeeded()) return;
                    if (transition instanceof Transition.Move move
                            && move.next().phase().isEnd()) host.ended().accept(move.next());
                }));
    }

    private <T> CompletableFuture<T> onWorker(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                () -> RequestMemory.forRolloutStep(host.memory()).run(work), host.workers());
    }

    private void onLane(LeaderState state, @Nullable Throwable failure, Runnable then) {
        host.lane().execute(() -> {
            state.busy = false;
            if (failure == null) then.run();
            else logFailure(failure);
            // A failed step is retried at the next tick. The watch reports a successful one.
            if (failure != null) return;
            if (rollouts.revision() < state.awaited) host.catchUp().run();
            else host.settle().run();
        });
    }

    private static void logFailure(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        boolean usual = cause instanceof AttuneException known
                && known.code() != ErrorCode.INTERNAL
                && known.code() != ErrorCode.TOO_LARGE;
        if (usual) LOG.debug("event=rollout-not-moved", cause);
        else LOG.warn("event=rollout-not-moved", cause);
    }

    /** Polls the connected instances of each environment that has a rollout. Call it about once a second. */
    void observe() {
        SortedSet<String> environments = new TreeSet<>();
        for (RolloutId each : rollouts.all().keySet()) environments.add(each.environment());
        for (String each : environments) {
            if (!polling.add(each)) continue;
            poll(() -> enrolment.pollConnected(each), (poll, failure) -> {
                polling.remove(each);
                if (failure == null) observed(each, poll);
            });
        }
    }

    private void observed(String environment, FleetView<FleetCensus.Poll> poll) {
        long now = host.monotonicMillis().getAsLong();
        states.forEach((id, state) -> {
            Rollout rollout = rollouts.find(id);
            if (rollout == null || !id.environment().equals(environment)) return;
            state.presence.observe(now, rollout.targets().keySet(), state.update(poll));
            state.seekDue = rollout.record().phase() != Phase.QUEUED;
        });
        host.settle().run();
    }

    private void seekNewcomers(RolloutId id, RolloutRecord record, LeaderState state) {
        if (state.seekingNewcomers || seeking == CONCURRENT_ENROLMENTS) return;
        long revision = rollouts.revision();
        seeking++;
        state.seekDue = false;
        state.soughtStep = record.step();
        state.seekingNewcomers = true;
        poll(() -> enrolment.pollTargets(record), (view, failure) -> {
            seeking--;
            state.seekingNewcomers = false;
            Rollout rollout = rollouts.find(id);
            // The next poll follows in a second.
            if (failure != null || rollout == null) return;
            SortedSet<InstanceRef> newcomers = view.value().findNewcomers(rollout, revision);
            if (hasRoomForTargets(newcomers.size())) state.census.recordVoters(rollout, view.value(), revision);
            host.settle().run();
        });
    }
}
