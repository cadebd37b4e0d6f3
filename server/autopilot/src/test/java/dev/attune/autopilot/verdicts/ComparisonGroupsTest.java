package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SignalStoreFixture;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ComparisonGroupsTest {
    private static final SignalScope SCOPE = new SignalScope("prod", "orders");
    private static final Strategy.Progressive STAGES = new Strategy.Progressive(
            List.of(Stage.count(1, 0, true), Stage.percent(10, 0, true)), Strategy.Tolerance.NONE, 1, 1, 1);

    private final Map<InstanceRef, Target> targets = new TreeMap<>();
    private long first = Long.MAX_VALUE;

    private RolloutRecord inStage(int index) {
        RolloutPlan plan = new RolloutPlan(
                List.of(new FileMove(new Coordinate("prod", "orders", "default", "a.yaml"), 1, 2)),
                STAGES,
                "ana",
                "",
                "",
                20_000);
        for (int i = 0; i < 5; i++)
            first = Math.min(first, CohortOrder.of("prod", 1, new InstanceRef("orders", "i" + i)));
        for (int i = 0; i < 5; i++) {
            InstanceRef each = new InstanceRef("orders", "i" + i);
            boolean has = CohortOrder.of("prod", 1, each) == first && index > 0;
            InstanceState state = has ? InstanceState.APPLIED : InstanceState.OFFERED;
            targets.put(each, new Target(new InstanceProgress(state, "", 2, 0), 1));
        }
        return RolloutRecord.created(1, plan, Phase.PENDING, 0).movedToStage(index, first, "", 0);
    }

    @Test
    void aStageWhoseInstanceHasNotAnswered_hasNotSettled() {
        ComparisonGroups sides = ComparisonGroups.of(inStage(0), targets);

        assertThat(sides.count(SCOPE, ComparisonSide.CANARY)).isEqualTo(1);
        assertThat(sides.settled()).isFalse();
    }

    @Test
    void aStageThatAddsNobody_keepsCheckingTheEarlierCanaries() {
        ComparisonGroups sides = ComparisonGroups.of(inStage(1), targets);

        assertThat(sides.count(SCOPE, ComparisonSide.CANARY)).isEqualTo(1);
        assertThat(sides.settled())
                .as("a tenth of five is the one that was there")
                .isTrue();
    }

    @Test
    void stageWithoutCanaries_doesNotPass() {
        StageWatch watch =
                new StageWatch(SignalStoreFixture.create(System::nanoTime), List.of(), new RolloutTimes(Steps.DEFAULT));

        var finding = watch.check(new Rollout(inStage(0), 1, new TreeMap<>()), 1_700_000_000_000L);

        assertThat(finding.orElseThrow().verdict().judgement()).isEqualTo(Judgement.WAITING);
    }

    @Test
    void guardPastItsTimeout_isInconclusiveAndBacksOff() {
        AtomicLong nanos = new AtomicLong();
        StageWatch watch = new StageWatch(
                SignalStoreFixture.create(() -> nanos.addAndGet(11_000_000_000L)),
                new Guards().read("guards: [{name: g, alert: Down}]"),
                new RolloutTimes(Steps.DEFAULT));
        Rollout rollout = new Rollout(inStage(1), 1, new TreeMap<>(targets));
        long now = 1_700_000_000_000L;

        var verdict = watch.check(rollout, now).orElseThrow().verdict();
        assertThat(verdict.judgement()).isEqualTo(Judgement.WAITING);
        assertThat(verdict.reason()).contains("could not be evaluated", "more than 10 seconds");
        long spent = nanos.get();
        assertThat(watch.check(rollout, now + 50_000)).isPresent();
        assertThat(nanos).hasValue(spent);
        assertThat(watch.check(rollout, now + 60_000)).isPresent();
        assertThat(nanos).hasValueGreaterThan(spent);
    }
}
