package dev.attune.services.write.plan;

import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.Target;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a rollout lets a write of other keys into its file. Thread-safe; blocks. */
public final class RunningRollouts {
    private final RolloutIndexCache index;

    public RunningRollouts(RolloutIndexCache index) {
        this.index = index;
    }

    /** Returns the plan of a rollout that admits such writes. One without stages or restarts lasts seconds, so only an urgent write joins it. */
    Optional<RolloutPlan> findOpen(StoreView view, String environment, RolloutLock lock, boolean urgent) {
        if (lock.isOfWrite()) return Optional.empty();
        return view.get(RolloutKeys.record(environment, lock.rollout()))
                .map(stored -> RolloutRecordCodec.decodeRecord(stored.value()).plan())
                .filter(plan -> plan.strategy() instanceof Strategy.Progressive
                        || (urgent && !plan.kind().isWrite())
                        || restarts(view, environment, lock));
    }

    private static boolean restarts(StoreView view, String environment, RolloutLock lock) {
        return listProgress(view, environment, lock.rollout())
                .anyMatch(each -> each.restarted() || each.state() == InstanceState.RESTART_PENDING);
    }

    public static Stream<InstanceProgress> listProgress(StoreView view, String environment, long rollout) {
        return view.range(RolloutKeys.instances(environment, rollout)).stream()
                .map(each -> Target.decode(each).progress());
    }

    /** Returns the rollouts that wait for one of these files. Their contents are fixed, so they would undo a write. */
    public Set<Long> listQueued(List<FileSnapshot> files) {
        Set<Coordinate> locked = files.stream()
                .filter(each -> each.pointer().map(Pointer::hold).isPresent())
                .map(FileSnapshot::file)
                .collect(Collectors.toSet());
        if (locked.isEmpty()) return Set.of();
        StoreView view = files.get(0).view();
        return index.list(files.get(0).file().environment(), view.level()).records().stream()
                .filter(each -> each.phase() == Phase.QUEUED
                        && each.plan().files().stream().anyMatch(move -> locked.contains(move.file())))
                .map(RolloutRecord::number)
                .collect(Collectors.toSet());
    }

    /** See {@code BatchQueries.findHolder}. */
    public long findHolder(FileSnapshot snapshot, String key) {
        Pointer pointer = snapshot.pointer().orElse(null);
        RolloutLock lock = pointer == null ? null : pointer.hold();
        if (pointer == null || lock == null || lock.isOfWrite()) return 0;
        RolloutLock second = pointer.second();
        if (second != null && !second.isOfWrite()) return second.rollout();
        boolean free = findOpen(snapshot.view(), snapshot.file().environment(), lock, false)
                        .isPresent()
                && listQueued(List.of(snapshot)).isEmpty()
                && !snapshot.readLayers(pointer)
                        .findRollout()
                        .orElseThrow()
                        .keys()
                        .contains(key);
        return free ? 0 : lock.rollout();
    }
}
