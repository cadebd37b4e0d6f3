package dev.attune.autopilot.tuning.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.config.release.Pointer;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.VerdictRecord.Judgement;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HoldOutTest {
    private static final String POLICY =
            TuningFixture.POLICY.replace("kind: hard", "kind: soft") + "  holdout: 60s\n  verify: 1m\n";

    private final TuningFixture bed = new TuningFixture();
    private final TuningHost host = bed.host(1);
    private List<String> ids = List.of();

    @BeforeEach
    void start() {
        bed.put(TuningFixture.FILE, "queue:\n  size: 256\n");
        bed.signals.level("heap", 0.9);
    }

    private void fleet(int count) {
        ids = List.of("i0", "i1", "i2", "i3", "i4").subList(0, count);
        bed.fleet(ids, () -> bed.settle(ids));
        bed.settle(ids);
    }

    @AfterEach
    void close() {
        bed.close();
    }

    private PolicyState.Moving moving() {
        bed.steps(host, 2);
        for (int i = 0; i < 12; i++) {
            bed.steps(host, 1);
            PolicyState.Moving moving = bed.state(TuningFixture.QUEUE).moving();
            if (moving != null) return moving;
        }
        throw new AssertionError("never moved: " + bed.newest(TuningFixture.QUEUE));
    }

    private long changed() {
        Pointer pointer = bed.pointer();
        return ids.stream()
                .filter(each -> pointer.releaseFor(InstanceSpec.of(each, "prod", "orders")) != 1)
                .count();
    }

    private OutcomeEntry outcome(PolicyState.Moving moving) {
        return bed.views.decision(TuningFixture.QUEUE, moving.decision()).outcomes().stream()
                .findFirst()
                .orElseThrow();
    }

    @Test
    @DisplayName(
            "holdout-kept: of five instances two keep the old value for the holdout, and the record says what that showed")
    void aChangeAtOnce_isHeldFromSomeAndComparedWithThem() {
        fleet(5);
        bed.put(TuningFixture.POLICIES, POLICY);
        PolicyState.Moving moving = moving();
        assertThat(changed()).isEqualTo(3);
        assertThat(bed.value()).isEqualTo("256");
        String evidence =
                """
                {"applications": [{"baseline": ["i3", "i4"], "guards": [
                  {"guard": "errors", "points": 4, "change": 0.012, "lower": -0.02, "upper": 0.041,
                   "reason": "within the margin"}]}]}
                """;
        Operation put = Operation.Put.of(
                RolloutKeys.evidence(
                        "prod",
                        moving.rollout(),
                        bed.rollouts.record("prod", moving.rollout()).step()),
                Bytes.utf8(evidence));
        bed.reads.run(new Operation.Txn(List.of(), List.of(put), List.of()));

        bed.steps(host, 5);
        assertThat(changed()).as("for a minute").isEqualTo(3);
        bed.signals.level("heap", 0.8);
        bed.steps(host, 3);

        assertThat(bed.value()).isEqualTo(moving.to());
        assertThat(changed()).isEqualTo(5);
        assertThat(outcome(moving).what()).isEqualTo(OutcomeEntry.What.KEPT);
        assertThat(outcome(moving).sentence())
                .contains("compared for 60 s with 2 instances that kept 256: errors +1.2 % (-2.0 to +4.1), within the "
                        + "margin");
        assertThat(bed.state(TuningFixture.QUEUE).lastGood()).isEqualTo(moving.to());
    }

    @Test
    void aComparisonThatNobodyMade_isSaidAndMakesNoValueGood() {
        fleet(5);
        bed.put(TuningFixture.POLICIES, POLICY);
        PolicyState.Moving moving = moving();

        bed.signals.level("heap", 0.8);
        bed.steps(host, 8);

        assertThat(outcome(moving).sentence()).contains("some were held out, but nobody compared");
        assertThat(bed.state(TuningFixture.QUEUE).lastGood()).isEqualTo("256");
    }

    @Test
    void aChangeThatIsWorseThanWhatWasKept_isTakenBackAndBlocked() {
        fleet(5);
        bed.put(TuningFixture.POLICIES, POLICY);
        PolicyState.Moving moving = moving();
        bed.rollouts.judge("prod", moving.rollout(), Judgement.FAILED, "errors: worse by more than the margin");

        bed.steps(host, 2);

        assertThat(bed.value()).isEqualTo("256");
        assertThat(changed()).isZero();
        assertThat(outcome(moving).what()).isEqualTo(OutcomeEntry.What.REVERTED);
        assertThat(outcome(moving).sentence()).contains("judged: errors: worse by more than the margin");
        assertThat(bed.state(TuningFixture.QUEUE).remembered().guards().quarantines())
                .isNotEmpty();
    }

    @Test
    void withFewInstances_allHaveItAtOnce() {
        fleet(3);
        bed.put(TuningFixture.POLICIES, POLICY);
        bed.steps(host, 7);
        assertThat(bed.value())
                .as("%s", bed.newest(TuningFixture.QUEUE).said().sentence())
                .isNotEqualTo("256");
        PolicyState.Verifying watched =
                Objects.requireNonNull(bed.state(TuningFixture.QUEUE).verifying());
        assertThat(watched.before()).isEqualTo("256");
    }

    @Test
    void whatRelievesAHardGoalInDanger_isForAll() {
        fleet(5);
        bed.put(TuningFixture.POLICIES, POLICY.replace("kind: soft", "kind: hard"));

        bed.steps(host, 6);

        assertThat(bed.value()).isEqualTo("128");
        assertThat(bed.state(TuningFixture.QUEUE).moving()).isNull();
    }
}
