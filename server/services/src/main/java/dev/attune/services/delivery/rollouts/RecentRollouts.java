package dev.attune.services.delivery.rollouts;

import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.StoreView;
import java.util.List;
import java.util.stream.LongStream;

/** Reads the latest rollouts of an environment, without the cost of its whole history. */
public final class RecentRollouts {
    private static final int ROLLOUTS_MAX = 32;

    private RecentRollouts() {}

    /** Returns them oldest first. Blocks. */
    public static List<RolloutRecord> list(StoreView view, String environment) {
        long next = RolloutCounter.read(view, environment).next();
        return LongStream.range(Math.max(1, next - ROLLOUTS_MAX), next)
                .boxed()
                .flatMap(number -> view.get(RolloutKeys.record(environment, number)).stream())
                .map(stored -> RolloutRecordCodec.decodeRecord(stored.value()))
                .toList();
    }
}
