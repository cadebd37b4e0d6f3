package dev.attune.centre.rollouts;

import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;

/** Estimates the memory of unfinished rollouts, in bytes. */
final class RolloutSizes {
    private static final int RECORD_BYTES = 2 << 10;
    private static final int FILE_BYTES = 220;
    private static final int TARGET_BYTES = 300;
    // The node's own, and those for the list of rollouts and for timelines.
    private static final int RECORD_COPIES = 3;

    private RolloutSizes() {}

    static long estimateRecord(RolloutRecord record) {
        long bytes = RECORD_BYTES;
        for (FileMove each : record.plan().files())
            bytes += FILE_BYTES + each.file().toString().length();
        return RECORD_COPIES * bytes;
    }

    static long estimate(Rollout rollout) {
        return estimateRecord(rollout.record())
                + (long) TARGET_BYTES * rollout.targets().size();
    }
}
