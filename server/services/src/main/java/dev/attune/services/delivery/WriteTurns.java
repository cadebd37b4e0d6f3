package dev.attune.services.delivery;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.concurrent.CallerDeadline;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.concurrent.WaitingWrites;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.ReleaseGate;
import dev.attune.services.rollouts.RecentRollouts;
import dev.attune.services.rollouts.WriteRollouts;
import dev.attune.store.WatchSpec;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lets a write wait until the earlier ordinary write of its files has ended. Each wait ends the attempt. Thread-safe; blocks. */
final class WriteTurns {
    // With a vote and its reports after it, a response still comes within the ten seconds that released clients allow.
    private static final long TURN_MILLIS = 4_000;
    // Most writes are confirmed within milliseconds, and need not be replaced.
    private static final long URGENT_MILLIS = 1_000;

    private final KeyspaceClient store;
    private final OpenWrites open;
    private final WriteRollouts rollouts;
    private final WaitingWrites waiting;

    WriteTurns(KeyspaceClient store, OpenWrites open, WriteRollouts rollouts, WaitingWrites waiting) {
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

    /**
     * Waits for the protected writes that have one of the plan's files, or a canary that could be confused with its own. Guards cannot tell which
     * of two writes has harmed an application.
     *
     * @param needsCanary whether the plan could get a canary in an application
     */
    void awaitCanaries(StoreView view, ReleaseGate.AdmittedPlan plan, Predicate<String> needsCanary) {
        // A pending rollout has no targets yet, and one of a public file may get them in any application.
        awaitProtectedWrites(
                view,
                plan,
                running -> running.record().phase() == Phase.PENDING
                        || running.record().plan().files().stream()
                                .anyMatch(each -> needsCanary.test(each.file().application()))
                        || running.targets().keySet().stream()
                                .map(InstanceRef::application)
                                .anyMatch(needsCanary));
    }

    /** Waits for the protected writes that have one of the plan's files. */
    void awaitCanariesOfFiles(StoreView view, ReleaseGate.AdmittedPlan plan) {
        awaitProtectedWrites(view, plan, running -> false);
    }

    private void awaitProtectedWrites(StoreView view, ReleaseGate.AdmittedPlan plan, Predicate<Rollout> sharesCanary) {
        Set<Coordinate> files = plan.files().stream().map(FileSnapshot::file).collect(Collectors.toSet());
        for (RolloutRecord each : RecentRollouts.list(view, plan.environment())) {
            if (!each.plan().isProtectedWrite() || each.phase().isEnd()) continue;
            Rollout running = Rollout.decode(
                    view.get(RolloutKeys.record(plan.environment(), each.number()))
                            .orElseThrow(view::outdated),
                    view.range(RolloutKeys.instances(plan.environment(), each.number())));
            boolean overlaps = each.plan().files().stream().map(FileMove::file).anyMatch(files::contains)
                    || sharesCanary.test(running);
            if (!overlaps) continue;
            if (awaitChange(view, RolloutKeys.record(plan.environment(), each.number()), false)) throw view.outdated();
            throw new AttuneException(
                    ErrorCode.OVERLOADED,
                    ProtectedWrites.WAITS + " (rollout " + each.number() + " by "
                            + each.plan().author()
                            + "). Try again when it has ended, or replace it with a rollback or --strategy immediate.");
        }
    }

    /** See {@link CheckedDelivery#handOverOpenWrite}. */
    void handOverOpenWrite(StoreView view, ReleaseGate.AdmittedPlan plan) {
        Bytes record = findOpenWrite(plan).orElse(null);
        if (record == null) return;
        if (!awaitChange(view, record, true)) open.handOver(record);
        throw view.outdated();
    }

    /** Waits until the record of an earlier write changes. */
    void awaitRecord(StoreView view, Bytes record) {
        endAttempt(view, awaitChange(view, record, false));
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

    private boolean awaitChange(StoreView view, Bytes key, boolean urgent) {
        view.beforeWaiting();
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        WatchSpec changes = new WatchSpec(KeyRange.key(key), view.revision() + 1, false, true, true, false, 0);
        Keyspace.Watch watch = store.watch(changes, message -> {
            changed.complete(true);
            return true;
        });
        try (watch) {
            return waiting.run(urgent, () -> await(view, changed, urgent ? URGENT_MILLIS : TURN_MILLIS));
        }
    }

    private static boolean await(StoreView view, CompletableFuture<Boolean> earlier, long millis) {
        long left = CallerDeadline.limit(millis - view.elapsedMillis());
        return Futures.await(earlier.completeOnTimeout(false, left, TimeUnit.MILLISECONDS));
    }
}
