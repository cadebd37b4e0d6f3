package dev.attune.services.delivery.rollouts.execution;

import dev.attune.model.kv.KeyRange;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.Keyspace;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Estimates the memory of unfinished rollouts, in bytes. */
public final class RolloutSizes {
    private static final int RECORD_BYTES = 2 << 10;
    private static final int FILE_BYTES = 220;
    private static final int TARGET_BYTES = 300;
    // The stored reason and the instance's response, at up to two bytes per character.
    private static final long REASON_WEIGHT = 4;
    private static final int GUARD_WEIGHT = 60;
    // The node's own, and those for the list of rollouts and for timelines.
    private static final int RECORD_COPIES = 3;

    private RolloutSizes() {}

    public static long estimateRecord(RolloutRecord record) {
        long bytes = RECORD_BYTES;
        for (FileMove each : record.plan().files())
            bytes += FILE_BYTES + each.file().toString().length();
        return RECORD_COPIES * bytes;
    }

    /** Completes with the memory of the compiled guards. Every node counts them, because any node can become the leader. */
    static CompletableFuture<Long> estimateGuards(Keyspace keyspace, Collection<Rollout> rollouts) {
        List<KeyRange> guards = rollouts.stream()
                .map(Rollout::record)
                .map(each -> KeyRange.key(RolloutKeys.guards(each.environment(), each.number())))
                .toList();
        return keyspace.measure(guards).thenApply(stored -> stored * GUARD_WEIGHT);
    }

    static long estimateTargets(long count) {
        return count * TARGET_BYTES;
    }

    static long estimateResponse(Answer response) {
        return TARGET_BYTES + 2L * response.reason().length();
    }

    static long estimate(Rollout rollout) {
        return estimateRecord(rollout.record())
                + rollout.targets().values().stream()
                        .mapToLong(each -> TARGET_BYTES
                                + REASON_WEIGHT * each.progress().reason().length())
                        .sum();
    }
}
