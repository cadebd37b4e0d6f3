package dev.attune.rollout.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.Bytes;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What is stored of a rollout is read back as it was written, and nothing else is read")
final class RolloutRecordCodecTest {
    private static final List<RolloutPlan> PLANS = List.of(
            Samples.atomic(Quorum.percent(90)),
            Samples.progressive(new Strategy.Tolerance(1, 2)),
            Samples.progressiveOrBack(),
            Samples.immediate(),
            Samples.plan(new Strategy.Checked(1, 2, 3, true)),
            Samples.plan(new Strategy.Checked(4, 5, 6, false)),
            Samples.plan(new Strategy.Checked(4, 5, 6, true).afterVote(List.of("billing", "orders"))),
            new RolloutPlan(
                    List.of(new FileMove(Samples.FILE, 3, 0)),
                    new Strategy.Immediate(1, 2),
                    "ann",
                    "",
                    "",
                    50,
                    "c0ffee"));

    @Test
    void records_of_every_strategy_and_phase_come_back_equal() {
        for (RolloutPlan plan : PLANS)
            for (Phase phase : Phase.values()) {
                RolloutRecord record = record(plan, phase);
                assertThat(RolloutRecordCodec.decodeRecord(RolloutRecordCodec.encode(record)))
                        .isEqualTo(record);
            }
    }

    @Test
    void progress_of_every_state_comes_back_equal() {
        for (InstanceState state : InstanceState.values()) {
            InstanceProgress progress = new InstanceProgress(state, "größer als 5", 7, 1_700_000_000_000L);
            assertThat(RolloutRecordCodec.decodeProgress(RolloutRecordCodec.encode(progress)))
                    .isEqualTo(progress);
        }
    }

    @Test
    @DisplayName("R10: a verdict without a number comes back as one, and says nothing")
    void a_verdict_that_rests_on_no_number_is_undecided() {
        for (double score : new double[] {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY}) {
            VerdictRecord verdict = new VerdictRecord(3, Judgement.FAILED, score, "p99");
            VerdictRecord read = RolloutRecordCodec.decodeVerdict(RolloutRecordCodec.encode(verdict));
            assertThat(read).isEqualTo(verdict);
            assertThat(read.at(3)).isEqualTo(Judgement.WAITING);
        }
        VerdictRecord sound = new VerdictRecord(3, Judgement.FAILED, 1.5, "p99");
        assertThat(sound.at(3)).isEqualTo(Judgement.FAILED);
        assertThat(sound.at(4)).as("of another step").isEqualTo(Judgement.WAITING);
    }

    @Test
    void every_prefix_and_every_longer_form_is_refused() {
        for (RolloutPlan plan : PLANS)
            refusesCuts(RolloutRecordCodec.encode(record(plan, Phase.STAGE)), RolloutRecordCodec::decodeRecord);
        InstanceProgress progress = new InstanceProgress(InstanceState.FAILED, "why", 7, 9);
        refusesCuts(RolloutRecordCodec.encode(progress), RolloutRecordCodec::decodeProgress);
        VerdictRecord verdict = new VerdictRecord(1, Judgement.PASSED, 0, "fine");
        refusesCuts(RolloutRecordCodec.encode(verdict), RolloutRecordCodec::decodeVerdict);
    }

    @Test
    @Tag("full")
    void changed_bytes_are_read_as_something_or_refused_and_nothing_worse() {
        long seed = 20_261_123;
        Random random = new Random(seed);
        for (RolloutPlan plan : PLANS) {
            byte[] sound = RolloutRecordCodec.encode(record(plan, Phase.STAGE)).toArray();
            for (int i = 0; i < 20_000; i++) {
                byte[] changed = sound.clone();
                for (int flips = 1 + random.nextInt(3); flips > 0; flips--)
                    changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
                try {
                    RolloutRecord read = RolloutRecordCodec.decodeRecord(Bytes.wrap(changed));
                    assertThat(RolloutRecordCodec.decodeRecord(RolloutRecordCodec.encode(read)))
                            .as("seed %d, round %d", seed, i)
                            .isEqualTo(read);
                } catch (MalformedException e) {
                    assertThat(e).hasMessageNotContaining("null");
                }
            }
        }
    }

    @Test
    void stored_forms_stay_as_they_are() {
        InstanceProgress progress = new InstanceProgress(InstanceState.PREPARED, "", 3, 5);
        assertThat(RolloutRecordCodec.encode(progress).toArray()).containsExactly(1, 2, 0, 3, 5);
        assertThat(RolloutRecordCodec.encode(record(Samples.immediate(), Phase.DO_COMMIT))
                        .toArray())
                .startsWith(1, 12, 2, 4, 'p', 'r', 'o', 'd', 6, 'o', 'r', 'd', 'e', 'r', 's');
    }

    private static void refusesCuts(Bytes encoded, Function<Bytes, ?> decode) {
        byte[] whole = encoded.toArray();
        for (int length = 0; length < whole.length; length++) {
            Bytes cut = Bytes.wrap(Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> decode.apply(cut)).isInstanceOf(MalformedException.class);
        }
        Bytes longer = Bytes.wrap(Arrays.copyOf(whole, whole.length + 1));
        assertThatThrownBy(() -> decode.apply(longer)).isInstanceOf(MalformedException.class);
    }

    private static RolloutRecord record(RolloutPlan plan, Phase phase) {
        boolean staged = phase == Phase.STAGE;
        Position at = new Position(phase, 5, staged ? 1 : -1, staged ? Long.MAX_VALUE : -1);
        return new RolloutRecord(12, plan, at, staged, "why", 50, new RolloutTimestamps(1, 2));
    }

    @ParameterizedTest
    @CsvSource({
        "PASSED, 1, x", "NOT_JUDGED, 1, the canary could not judge x", "WELL, 0, the instances are wellx",
                "WAITING, 0, x",
        "HELD, 3, x", "DOUBTFUL, 4, x", "IDLE, 0, another canary is needed: x", "UNTESTED, 0, no test is possible: x",
        "DOUBT, 2, it was stopped x", "FAILED, 2, x"
    })
    void judgement_isStoredAsTheLastReleaseReadsIt(Judgement judgement, int number, String reason) {
        Bytes stored = new Encoder(32)
                .byteValue(1)
                .varint(3)
                .varint(number)
                .fixed64(0)
                .text(reason)
                .toBytes();
        VerdictRecord verdict = new VerdictRecord(3, judgement, 0, "x");

        assertThat(RolloutRecordCodec.encode(verdict)).isEqualTo(stored);
        assertThat(RolloutRecordCodec.decodeVerdict(stored)).isEqualTo(verdict);
    }
}
