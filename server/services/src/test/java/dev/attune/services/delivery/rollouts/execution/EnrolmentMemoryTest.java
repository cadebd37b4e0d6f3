package dev.attune.services.delivery.rollouts.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.Reservation;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.store.Command;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A rollout stores its targets only when they fit in the memory for rollouts. */
final class EnrolmentMemoryTest {
    private final StoreKeyspace store = new StoreKeyspace();
    private final KeyspaceClient reads = new KeyspaceClient(store);
    // With its overdraft, the share holds the targets of four rollouts.
    private final MemoryBudget memory = new MemoryBudget(() -> 1_000_000);
    private final ActiveRollouts rollouts = new ActiveRollouts();
    private final Queue<Runnable> lane = new ConcurrentLinkedQueue<>();
    private final RolloutController controller;
    private long nowMillis;

    EnrolmentMemoryTest() {
        Clock clock = Clock.systemUTC();
        InstanceDirectory instances = InstanceDirectory.ofSingleNode(store, clock);
        for (int i = 0; i < 100; i++)
            instances
                    .local()
                    .joined(Callers.administrator("ada"), InstanceSpec.of("i" + i, "prod", "orders"), Set.of(), true);
        var writer = new TransitionWriter(
                reads, new Audit(clock), clock, new RolloutMetrics(), record -> Set.of(), Optional.empty());
        var host = new RolloutController.Host(
                lane::add, Runnable::run, clock, () -> nowMillis, () -> {}, () -> {}, ended -> {}, memory);
        controller = new RolloutController(
                rollouts, writer, new Enrolment(reads, instances, MeasuredInstances.UNKNOWN), host);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void rolloutsThatStartTogether_storeOnlyTheTargetsThatFit() {
        LongStream.rangeClosed(1, 40).forEach(this::start);

        runUntil(() -> countEnrolled(40) + memory.rollouts().refused() == 40);

        assertThat(countEnrolled(40)).isEqualTo(4);
    }

    @Test
    void waitingRollout_continuesWhenMemoryIsFree() {
        Reservation others = memory.rollouts().reserve(memory.rollouts().limit());
        start(1);
        runUntil(() -> memory.rollouts().refused() == 1);
        assertThat(countEnrolled(1)).isZero();

        others.close();
        nowMillis += 1_000;

        runUntil(() -> countEnrolled(1) == 1);
    }

    @Test
    void rolloutThatWaitsTooLong_isAbortedWithTheLimit() {
        memory.rollouts().reserve(memory.rollouts().limit());
        start(1);
        runUntil(() -> memory.rollouts().refused() == 1);
        assertThat(decodeFirst().phase()).isEqualTo(Phase.PENDING);

        nowMillis += FleetCensus.DEADLINE_MILLIS;

        runUntil(() -> decodeFirst().phase() == Phase.ABORTING);
        assertThat(decodeFirst().reason()).contains("memory for rollouts", "100000 bytes");
    }

    private void start(long number) {
        FileMove file = new FileMove(new Coordinate("prod", "orders", "default", number + ".yaml"), 1, 2);
        RolloutPlan plan = new RolloutPlan(List.of(file), new Strategy.Immediate(300, 400), "ada", "", "", 50);
        RolloutRecord record = RolloutRecord.created(number, plan, Phase.PENDING, 1);
        store.write(new Command.Mutate(
                        null, Operation.Put.of(RolloutKeys.record("prod", number), RolloutRecordCodec.encode(record))))
                .join();
        rollouts.changed(new Event(readRecord(number), null));
    }

    private void runUntil(BooleanSupplier done) {
        await().pollInSameThread().until(() -> {
            for (controller.settle(); !lane.isEmpty(); controller.settle())
                lane.remove().run();
            return done.getAsBoolean();
        });
    }

    private RolloutRecord decodeFirst() {
        return RolloutRecordCodec.decodeRecord(readRecord(1).value());
    }

    private long countEnrolled(long started) {
        return LongStream.rangeClosed(1, started).filter(this::hasTargets).count();
    }

    private KeyValue readRecord(long number) {
        return reads.one(RolloutKeys.record("prod", number), ReadLevel.STALE).orElseThrow();
    }

    private boolean hasTargets(long number) {
        return !reads.range(RolloutKeys.instances("prod", number), ReadLevel.STALE)
                .isEmpty();
    }
}
