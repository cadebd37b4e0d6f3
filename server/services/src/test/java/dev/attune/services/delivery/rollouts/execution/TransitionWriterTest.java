package dev.attune.services.delivery.rollouts.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Position;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.RolloutTimestamps;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.RacingKeyspace;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class TransitionWriterTest {
    @Test
    void stageThatIsTooLargeToStore_abortsTheRollout() {
        RolloutRecord pending = createPending(
                new Strategy.Progressive(List.of(Stage.count(1, 0, false)), Strategy.Tolerance.NONE, 1, 1, 1));
        AtomicBoolean first = new AtomicBoolean(true);
        try (StoreKeyspace store = new StoreKeyspace()) {
            long revision = store.write(new Command.Mutate(
                            null, Operation.Put.of(RolloutKeys.record("prod", 1), RolloutRecordCodec.encode(pending))))
                    .join()
                    .revision();
            KeyspaceClient reads = new KeyspaceClient(new RacingKeyspace(store, () -> {
                if (first.getAndSet(false)) throw new AttuneException(ErrorCode.TOO_LARGE, "18 MB");
            }));
            Transition stage = new Transition.Move(pending.movedToStage(0, 1, "", 2), List.of(), false);

            createWriter(reads).executeOrAbort(new Rollout(pending, revision, new TreeMap<>()), stage);

            RolloutRecord stored =
                    RolloutRecordCodec.decodeRecord(reads.one(RolloutKeys.record("prod", 1), ReadLevel.STALE)
                            .orElseThrow()
                            .value());
            assertThat(stored.phase()).isEqualTo(Phase.ABORTING);
            assertThat(stored.reason()).endsWith("too large to store: 18 MB");
        }
    }

    private static RolloutRecord createPending(Strategy strategy) {
        RolloutPlan plan = new RolloutPlan(
                List.of(new FileMove(new Coordinate("prod", "orders", "default", "a.yaml"), 1, 2)),
                strategy,
                "ann",
                "",
                "",
                50);
        return new RolloutRecord(
                1, plan, new Position(Phase.PENDING, 1, -1, -1), false, "", 0, new RolloutTimestamps(1, 1));
    }

    private static TransitionWriter createWriter(KeyspaceClient reads) {
        Clock clock = Clock.systemUTC();
        return new TransitionWriter(
                reads, new Audit(clock), clock, new RolloutMetrics(), record -> Set.of(), Optional.empty());
    }

    @Test
    void rolloutThatAFullKeyIndexBlocks_getsAReason() {
        RolloutRecord pending = createPending(new Strategy.Immediate(300, 400));
        AtomicBoolean full = new AtomicBoolean(true);
        try (StoreKeyspace store = new StoreKeyspace()) {
            long revision = store.write(new Command.Mutate(
                            null, Operation.Put.of(RolloutKeys.record("prod", 1), RolloutRecordCodec.encode(pending))))
                    .join()
                    .revision();
            KeyspaceClient reads = new KeyspaceClient(new RacingKeyspace(store, () -> {
                if (full.getAndSet(false)) throw new AttuneException(ErrorCode.NO_SPACE, "full index");
            }));
            TransitionWriter writer = createWriter(reads);
            Transition start = new Transition.Move(pending.movedTo(Phase.DO_COMMIT, "", 2), List.of(), false);

            assertThatThrownBy(() -> writer.execute(new Rollout(pending, revision, new TreeMap<>()), start, "rollout"))
                    .hasMessageContaining("full index");

            List<KeyValue> stored = reads.range(KeyRange.all(), ReadLevel.STALE);
            assertThat(stored).as("no new key").hasSize(1);
            RolloutRecord waiting =
                    RolloutRecordCodec.decodeRecord(stored.get(0).value());
            assertThat(waiting.at()).isEqualTo(pending.at());
            assertThat(waiting.reason()).isEqualTo("waiting for free space: full index");
        }
    }
}
