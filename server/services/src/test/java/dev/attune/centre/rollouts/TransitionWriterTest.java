package dev.attune.centre.rollouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.centre.audit.Audit;
import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.keyspace.RacingKeyspace;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.centre.keyspace.StoreKeyspace;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Position;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.RolloutTimestamps;
import dev.attune.store.Command;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class TransitionWriterTest {
    @Test
    void rolloutThatAFullKeyIndexBlocks_getsAReason() {
        RolloutPlan plan = new RolloutPlan(
                List.of(new FileMove(new Coordinate("prod", "orders", "default", "a.yaml"), 1, 2)),
                new Strategy.Immediate(300, 400),
                "ann",
                "",
                "",
                50);
        RolloutRecord pending = new RolloutRecord(
                1, plan, new Position(Phase.PENDING, 1, -1, -1), false, "", 0, new RolloutTimestamps(1, 1));
        AtomicBoolean full = new AtomicBoolean(true);
        try (StoreKeyspace store = new StoreKeyspace()) {
            long revision = store.write(new Command.Mutate(
                            null, Operation.Put.of(RolloutKeys.record("prod", 1), RolloutRecordCodec.encode(pending))))
                    .join()
                    .revision();
            KeyspaceClient reads = new KeyspaceClient(new RacingKeyspace(store, () -> {
                if (full.getAndSet(false)) throw new AttuneException(ErrorCode.NO_SPACE, "full index");
            }));
            Clock clock = Clock.systemUTC();
            TransitionWriter writer = new TransitionWriter(
                    reads,
                    new Audit(clock),
                    clock,
                    new RolloutMetrics(),
                    record -> CompletableFuture.completedFuture(Set.of()));
            Transition start = new Transition.Move(pending.movedTo(Phase.DO_COMMIT, "", 2), List.of(), false);

            assertThatThrownBy(() -> writer.carryOut(new Rollout(pending, revision, new TreeMap<>()), start, "rollout")
                            .join())
                    .hasMessageContaining("full index");

            List<KeyValue> stored = reads.range(KeyRange.all(), ReadLevel.STALE).join();
            assertThat(stored).as("no new key").hasSize(1);
            RolloutRecord waiting =
                    RolloutRecordCodec.decodeRecord(stored.get(0).value());
            assertThat(waiting.at()).isEqualTo(pending.at());
            assertThat(waiting.reason()).isEqualTo("waiting for free space: full index");
        }
    }
}
