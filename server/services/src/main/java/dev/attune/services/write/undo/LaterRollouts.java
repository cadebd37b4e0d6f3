package dev.attune.services.write.undo;

import dev.attune.config.release.RolloutLock;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.files.FileSnapshot;
import java.util.List;

/** Finds the rollouts that going back stops. They were not part of the restored state, and would leave it again without anybody's decision. */
public final class LaterRollouts {
    private LaterRollouts() {}

    /** Returns the running rollouts of a file that began after the state that a rollback restores. Blocks. */
    public static List<Long> find(FileSnapshot snapshot, long release, RollbackIntent intent) {
        if (intent instanceof RollbackIntent.Undo) return List.of();
        return snapshot.pointer().stream()
                .flatMap(pointer -> pointer.locks().stream())
                .filter(lock -> !lock.isOfWrite() && beganLater(snapshot, lock, release, intent))
                .map(RolloutLock::rollout)
                .toList();
    }

    private static boolean beganLater(FileSnapshot snapshot, RolloutLock lock, long release, RollbackIntent intent) {
        RolloutRecord rollout = RolloutRecordCodec.decodeRecord(snapshot.view()
                .get(RolloutKeys.record(snapshot.file().environment(), lock.rollout()))
                .orElseThrow(snapshot.view()::outdated)
                .value());
        // The lock may have a later copy of this release.
        long first = rollout.plan().files().stream()
                .filter(each -> each.file().equals(snapshot.file()))
                .mapToLong(FileMove::after)
                .findFirst()
                .orElse(0);
        if (!(intent instanceof RollbackIntent.ToTime time)) return first == 0 || first > release;
        // A rollout that has taken over a write is younger than its release.
        return snapshot.findRelease(first)
                        .map(each -> each.release().timeMillis())
                        .orElse(rollout.times().createdMillis())
                >= time.timeMillis();
    }
}
