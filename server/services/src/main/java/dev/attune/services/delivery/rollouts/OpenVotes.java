package dev.attune.services.delivery.rollouts;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stops the rollouts of a backup that the instances had not accepted yet. A restored cluster starts without instances, so it would
 * publish releases that the original cluster went on to refuse.
 */
public final class OpenVotes {
    private static final String REASON = "the cluster was restored from a backup before the instances had voted";

    private OpenVotes() {}

    /** Returns one write for each such rollout. The result depends only on the data, so it is the same on every restored member. */
    public static List<Operation> listAborts(Function<Operation.Range, List<KeyValue>> read) {
        List<Operation> writes = new ArrayList<>();
        KeyRange left = RolloutKeys.all();
        while (true) {
            List<KeyValue> next = read.apply(Operation.Range.of(left).withLimit(1));
            if (next.isEmpty()) return writes;
            KeyValue stored = next.get(0);
            RolloutKeys.Address address = RolloutKeys.parse(stored.key()).orElse(null);
            if (address instanceof RolloutKeys.Address.OfRecord)
                stop(RolloutRecordCodec.decodeRecord(stored.value()))
                        .ifPresent(record ->
                                writes.add(Operation.Put.of(stored.key(), RolloutRecordCodec.encode(record))));
            // A rollout can have thousands of targets, which are skipped at once.
            Bytes from = address instanceof RolloutKeys.Address.OfInstance
                    ? RolloutKeys.instances(address.environment(), address.number())
                            .end()
                    : Bytes.utf8(stored.key().toUtf8() + "\0");
            left = new KeyRange(from, left.end());
        }
    }

    private static Optional<RolloutRecord> stop(RolloutRecord record) {
        // A protected write never pauses. Its vote is over, and the loss of its canary rolls it back.
        if (record.phase() == Phase.STAGE && !record.paused() && record.kind() != RolloutKind.PROTECTED_WRITE)
            return Optional.of(record.withPaused(true, "the cluster was restored from a backup during this stage"));
        if (record.plan().strategy() instanceof Strategy.Immediate || record.kind() == RolloutKind.PUBLISHED_WRITE)
            return Optional.empty();
        return switch (record.phase()) {
            case QUEUED -> record.paused() ? Optional.empty() : Optional.of(record.withPaused(true, REASON));
            case PENDING, CAN_COMMIT ->
                Optional.of(
                        record.movedTo(Phase.ABORTING, REASON, record.times().phaseMillis()));
            default -> Optional.empty();
        };
    }
}
