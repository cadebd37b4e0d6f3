package dev.attune.services.delivery.rollouts.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.WriteCourse;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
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
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.rollouts.DeliveredWrite;
import dev.attune.services.delivery.rollouts.RolloutJson;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.store.Command;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class RolloutRetentionTest {
    private static final RolloutPlan PLAN = new RolloutPlan(
            List.of(new FileMove(new Coordinate("prod", "orders", "default", "a.yaml"), 1, 2)),
            new Strategy.Immediate(300, 400),
            "ann",
            "",
            "",
            50);

    private static RolloutRecord at(long number, Phase phase, long moved) {
        return new RolloutRecord(
                number, PLAN, new Position(phase, 5, -1, -1), false, "", 1, new RolloutTimestamps(1, moved));
    }

    private static Set<KeyRange> removed(List<RolloutRecord> all) {
        Set<KeyRange> ranges = new HashSet<>();
        RolloutRetention retention = new RolloutRetention();
        all.forEach(retention::add);
        for (Operation each : retention.outdated()) ranges.add(((Operation.Delete) each).range());
        return ranges;
    }

    @Test
    void rolloutWhoseTargetsWereRemoved_stillShowsTheirNumber() {
        Rollout old = new Rollout(at(1, Phase.COMMITTED, 1), 1, new TreeMap<>());

        assertThat(Json.write(RolloutJson.toResponse(old, new DeliveredWrite(1, WriteCourse.NONE), List.of()))
                        .toUtf8())
                .contains("\"targets\":1,");
    }

    @Test
    @DisplayName("a rollout that runs while dozens end keeps its targets, and for a while when it has ended at last")
    void longRollout_keepsItsTargets() {
        List<RolloutRecord> all = new ArrayList<>();
        all.add(at(1, Phase.DO_COMMIT, 1));
        Set<KeyRange> removed = new HashSet<>();
        for (int number = 2; number <= 60; number++) {
            all.add(at(number, Phase.COMMITTED, number));
            removed.addAll(removed(all));
        }
        assertThat(removed).doesNotContain(RolloutKeys.instances("prod", 1), RolloutKeys.evidence("prod", 1));
        for (int number = 2; number <= 40; number++)
            assertThat(removed).contains(RolloutKeys.instances("prod", number), RolloutKeys.evidence("prod", number));
        for (int number = 41; number <= 60; number++)
            assertThat(removed).doesNotContain(RolloutKeys.instances("prod", number));

        all.set(0, at(1, Phase.COMMITTED, 61));
        assertThat(removed(all))
                .containsExactlyInAnyOrder(RolloutKeys.instances("prod", 41), RolloutKeys.evidence("prod", 41));
    }

    @Test
    void fiveHundredAndFirstEnded_isForgottenAltogether() {
        List<RolloutRecord> all = new ArrayList<>();
        for (int number = 1; number <= 501; number++) all.add(at(number, Phase.ROLLED_BACK, number));

        assertThat(removed(all))
                .contains(
                        KeyRange.key(RolloutKeys.record("prod", 1)),
                        KeyRange.key(RolloutKeys.verdict("prod", 1)),
                        KeyRange.key(RolloutKeys.guards("prod", 1)),
                        RolloutKeys.instances("prod", 1))
                .doesNotContain(KeyRange.key(RolloutKeys.record("prod", 2)));
    }

    @Test
    void guardsOfUnfinishedRollouts_countAsCompiled() {
        try (StoreKeyspace store = new StoreKeyspace()) {
            for (int number = 1; number <= 2; number++)
                store.write(new Command.Mutate(
                                null,
                                Operation.Put.of(RolloutKeys.guards("prod", number), Bytes.wrap(new byte[10_000]))))
                        .join();
            Rollout unfinished = new Rollout(at(2, Phase.QUEUED, 1), 1, new TreeMap<>());

            assertThat(RolloutSizes.estimateGuards(store, List.of(unfinished)).join())
                    .isBetween(600_000L, 620_000L);
        }
    }

    @Test
    void listOfLargeRollouts_omitsTheOldestEndedOnes() {
        List<FileMove> files = IntStream.range(0, RolloutPlan.FILES_MAX)
                .mapToObj(i -> new FileMove(new Coordinate("prod", "orders", "default", "f" + i), 1, 2))
                .toList();
        RolloutPlan plan = new RolloutPlan(files, PLAN.strategy(), "ann", "", "", 50);
        try (StoreKeyspace store = new StoreKeyspace()) {
            for (int number = 1; number <= 7; number++) {
                RolloutRecord small = at(number, number == 1 ? Phase.DO_COMMIT : Phase.COMMITTED, number);
                RolloutRecord large = new RolloutRecord(number, plan, small.at(), false, "", 1, small.times());
                store.write(new Command.Mutate(
                                null,
                                Operation.Put.of(RolloutKeys.record("prod", number), RolloutRecordCodec.encode(large))))
                        .join();
            }

            var history = new RolloutIndexCache(new KeyspaceClient(store)).list("prod", ReadLevel.STALE);

            assertThat(history.truncated()).isTrue();
            assertThat(history.records()).extracting(RolloutRecord::number).containsExactly(7L, 6L, 5L, 4L, 3L, 1L);
        }
    }
}
