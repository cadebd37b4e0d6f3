package dev.attune.rollout.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.Quorum;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The rollouts that have not ended, as a watch shows them")
class ActiveRolloutsTest {
    private static final RolloutId FIRST = new RolloutId("prod", 1);
    private static final InstanceRef ONE = Samples.instance(1);

    private final ActiveRollouts rollouts = new ActiveRollouts();
    private long revision = 10;

    private void put(Bytes key, Bytes value) {
        revision++;
        rollouts.changed(new Event(new KeyValue(key, value, 1, revision, 1, 0), null));
    }

    private RolloutRecord begin(long number) {
        RolloutRecord record = RolloutRecord.created(number, Samples.atomic(Quorum.ALL), Phase.QUEUED, 0);
        put(RolloutKeys.record("prod", number), RolloutRecordCodec.encode(record));
        return record;
    }

    @Test
    void aRollout_isShownWithItsTargetsAndItsVerdictUntilItEnds() {
        RolloutRecord record = begin(1);
        put(
                RolloutKeys.instance("prod", 1, ONE),
                RolloutRecordCodec.encode(new InstanceProgress(InstanceState.OFFERED, "", 1, 0)));
        VerdictRecord verdict = new VerdictRecord(1, Judgement.PASSED, 1, "fine");
        put(RolloutKeys.verdict("prod", 1), RolloutRecordCodec.encode(verdict));

        Rollout shown = Objects.requireNonNull(rollouts.find(FIRST));
        assertThat(shown.recordRevision()).isEqualTo(11);
        assertThat(shown.targets()).containsOnlyKeys(ONE);
        assertThat(rollouts.verdict(FIRST)).isEqualTo(verdict);
        assertThat(rollouts.revision()).isEqualTo(13);

        put(RolloutKeys.record("prod", 1), RolloutRecordCodec.encode(record.movedTo(Phase.ABORTED, "", 0)));
        assertThat(rollouts.isEmpty()).isTrue();
        assertThat(rollouts.verdict(FIRST)).isNull();
    }

    @Test
    void aCopy_isNotReachedByLaterChanges() {
        begin(1);
        Rollout copy = Objects.requireNonNull(rollouts.find(FIRST)).copy();
        put(
                RolloutKeys.instance("prod", 1, ONE),
                RolloutRecordCodec.encode(new InstanceProgress(InstanceState.OFFERED, "", 1, 0)));
        assertThat(copy.targets()).isEmpty();
    }

    @Test
    void aRollout_waitsForEarlierOnesOfTheSameFiles() {
        RolloutRecord first = begin(1);
        RolloutRecord second = begin(2);
        assertThat(rollouts.waits(first)).isFalse();
        assertThat(rollouts.waits(second)).isTrue();

        put(RolloutKeys.record("prod", 1), RolloutRecordCodec.encode(first.movedTo(Phase.ABORTED, "", 0)));
        assertThat(rollouts.waits(second)).isFalse();
    }
}
