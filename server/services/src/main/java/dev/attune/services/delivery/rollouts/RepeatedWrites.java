package dev.attune.services.delivery.rollouts;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Phase;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.plan.PlannedWrites;

/** Keeps a pipeline's retry from publishing a value that has just crashed all instances, while none of them can vote. */
public final class RepeatedWrites {
    // Longer than the longest pause of Kubernetes between two starts.
    private static final long RECENT_MILLIS = 600_000;

    private RepeatedWrites() {}

    /** Fails with {@code FAILED_PRECONDITION} if a write that nobody has checked repeats one that was just undone. Blocks. */
    public static void requireNew(StoreView view, DeliveryOrder order, PlannedWrites writes) {
        if (order.isUrgent()) return;
        for (PlannedWrites.Move move : writes.moves()) {
            if (!(move.plan() instanceof FilePlan.Publish next)) continue;
            long last = findLastWrite(view, move, next.release().number() - 1);
            if (last == move.before()) continue;
            boolean same = view.get(FileKeys.release(move.file(), last))
                    .filter(stored -> StoredRelease.decode(stored)
                            .release()
                            .sha256()
                            .equals(next.release().sha256()))
                    .isPresent();
            if (same
                    && wasRolledBack(
                            view,
                            new FileMove(move.file(), move.before(), last),
                            next.release().timeMillis() - RECENT_MILLIS))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Nothing was published: the same content of " + move.file()
                                + " was just undone, and no instance can check it now. To publish without a vote, use --strategy immediate.");
        }
    }

    /** Skips the copies that a write stores for the other versions of its file. */
    private static long findLastWrite(StoreView view, PlannedWrites.Move move, long latest) {
        long number = latest;
        while (number > Math.max(move.before(), latest - Pointer.GRAY_MAX)
                && view.get(FileKeys.release(move.file(), number))
                        .filter(stored -> StoredRelease.decode(stored).gray())
                        .isPresent()) number--;
        return number;
    }

    private static boolean wasRolledBack(StoreView view, FileMove move, long sinceMillis) {
        return RecentRollouts.list(view, move.file().environment()).stream()
                .anyMatch(each -> each.kind().isWrite()
                        && each.phase() == Phase.ROLLED_BACK
                        && each.times().phaseMillis() >= sinceMillis
                        && each.plan().files().contains(move));
    }
}
