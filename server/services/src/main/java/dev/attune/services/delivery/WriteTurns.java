package dev.attune.services.delivery;

import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.concurrent.CallerDeadline;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.ReleaseGate;
import dev.attune.services.rollouts.WriteRollouts;
import dev.attune.store.WatchSpec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lets a write wait until the earlier ordinary write of its files has ended. Each wait ends the attempt. Thread-safe; blocks. */
final class WriteTurns {
    // With a vote and its reports after it, a response still comes within the ten seconds that clients allow.
    static final long TURN_MILLIS = 4_000;
    // Most writes are confirmed within milliseconds, and need not be replaced.
    private static final long URGENT_MILLIS = 1_000;

    private final KeyspaceClient store;
    private final OpenWrites open;
    private final WriteRollouts rollouts;
    private final WaitingWrites waiting;
    private final long turnMillis;

    /** @param turnMillis how long the attempts of an ordinary write wait in all */
    WriteTurns(KeyspaceClient store, OpenWrites open, WriteRollouts rollouts, WaitingWrites waiting, long turnMillis) {
        this.turnMillis = turnMillis;
        this.store = store;
        this.open = open;
        this.rollouts = rollouts;
        this.waiting = waiting;
    }

    /** See {@link CheckedDelivery#awaitTurn}. */
    void awaitTurn(StoreView view, ReleaseGate.AdmittedPlan plan) {
        if (plan.listLocks().isEmpty()) return;
        findOpenWrite(plan).ifPresent(record -> awaitRecord(view, record));
        for (long number : rollouts.selectWrites(view, plan))
            awaitRecord(view, RolloutKeys.record(plan.environment(), number));
    }

    /** See {@link CheckedDelivery#handOverOpenWrite}. */
    void handOverOpenWrite(StoreView view, ReleaseGate.AdmittedPlan plan) {
        Bytes record = findOpenWrite(plan).orElse(null);
        if (record == null) return;
        if (!awaitChange(view, record, true)) open.handOver(record);
        throw view.outdated();
    }

    /** Rolls a test or a staged tuning step back, or waits for a step that ends within seconds. Either ends the attempt. */
    void displace(StoreView view, ReleaseGate.AdmittedPlan plan, RolloutRecord step) {
        view.beforeWaiting();
        boolean isStaged = step.plan().strategy() instanceof Strategy.Progressive
                && (step.phase() == Phase.PENDING || step.phase() == Phase.CAN_COMMIT || step.phase() == Phase.STAGE);
        if (!isStaged) awaitRecord(view, RolloutKeys.record(plan.environment(), step.number()));
        rollouts.displace(view, plan, step.number());
        throw view.outdated();
    }

    /** Waits until the record of an earlier write changes. */
    private void awaitRecord(StoreView view, Bytes record) {
        endAttempt(view, awaitChange(view, record));
    }

    /** Waits for a write of this node that is still collecting its votes. */
    static void awaitLocal(StoreView view, CompletableFuture<Boolean> earlier) {
        endAttempt(view, await(view, earlier, TURN_MILLIS));
    }

    private static void endAttempt(StoreView view, boolean retry) {
        if (retry) throw view.outdated();
        throw FilePlanner.refuseAsBusy();
    }

    private static Optional<Bytes> findOpenWrite(ReleaseGate.AdmittedPlan plan) {
        return plan.listLocks().stream()
                .filter(RolloutLock::isOfWrite)
                .findFirst()
                .map(lock -> OpenWrites.toKey(plan.environment(), lock.rollout()));
    }

    /** Waits until a key changes. Returns false if the time is over first. */
    boolean awaitChange(StoreView view, Bytes key) {
        return awaitChange(view, key, false);
    }

    private boolean awaitChange(StoreView view, Bytes key, boolean urgent) {
        view.beforeWaiting();
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        WatchSpec changes = new WatchSpec(KeyRange.key(key), view.revision() + 1, false, true, true, false, 0);
        Keyspace.Watch watch = store.watch(changes, message -> {
            changed.complete(true);
            return true;
        });
        try (watch) {
            return waiting.run(urgent, () -> await(view, changed, urgent ? URGENT_MILLIS : turnMillis));
        }
    }

    private static boolean await(StoreView view, CompletableFuture<Boolean> earlier, long millis) {
        long left = CallerDeadline.limit(millis - view.elapsedMillis());
        return Futures.await(earlier.completeOnTimeout(false, left, TimeUnit.MILLISECONDS));
    }
}
