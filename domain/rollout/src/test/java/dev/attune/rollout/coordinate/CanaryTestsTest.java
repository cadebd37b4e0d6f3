package dev.attune.rollout.coordinate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.Departure;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CanaryTestsTest {
    private static final long OVERDUE_MILLIS = 1_100;

    private final Scene scene = new Scene(
            Samples.plan(new Strategy.Progressive(
                    List.of(Stage.count(1, 100, true)),
                    Strategy.Tolerance.NONE,
                    300,
                    1_000,
                    Strategy.Progressive.Undecided.PROCEED,
                    400)),
            4);

    @Test
    void canary_isAnInstanceThatHasWork() {
        for (int busy = 0; busy < 4; busy++) {
            Scene other = new Scene(scene.record().plan(), 4);
            other.busy = Set.of(Samples.instance(busy));

            assertThat(other.run().canaries()).containsExactly(busy);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, , COMMITTED, orders/i3 dropped out",
        "false, , ROLLING_BACK, orders/i3 is unresponsive",
        "true, FAILED, ROLLING_BACK, orders/i3 could not apply"
    })
    void silentInstance_rollsTheWriteBack_onlyIfItHasEverBeenReady(
            boolean starting, @Nullable InstanceState report, Phase phase, String reason) {
        Scene voting = new Scene(scene.record().plan(), 4, Phase.QUEUED);
        voting.busy = Set.of(Samples.instance(0));
        voting.run();
        voting.answer(3, InstanceState.ACCEPTED, starting ? TargetCause.STARTING.encode() : "");
        for (int i = 0; i < 3; i++) voting.answer(i, InstanceState.ACCEPTED);

        voting.answer(0, InstanceState.APPLIED).judged(Judgement.PASSED);
        voting.answer(1, InstanceState.APPLIED).answer(2, InstanceState.APPLIED);
        if (report == null) voting.elapsed(300);
        else voting.answer(3, report);

        assertThat(voting.record().phase()).isEqualTo(phase);
        assertThat(voting.record().reason()).contains(reason);
    }

    @Test
    void startingInstance_isNoCanary() {
        for (int ready = 0; ready < 4; ready++) {
            Scene voting = new Scene(scene.record().plan(), 4, Phase.QUEUED).run();
            for (int i = 0; i < 4; i++)
                voting.answer(i, InstanceState.ACCEPTED, i == ready ? "" : TargetCause.STARTING.encode());

            assertThat(voting.canaries()).containsExactly(ready);
        }
    }

    @Test
    void doubt_withdrawsTheValue_untilAnotherInstanceCanBeTested() {
        int first = applyCanary();

        say(Judgement.DOUBT);
        assertThat(scene.pointers).allMatch(each -> each.cohort().isEmpty());
        assertThat(scene.elapsed(OVERDUE_MILLIS).record().isWithdrawn()).isTrue();

        say(Judgement.WELL);
        assertThat(applyCanary()).isNotEqualTo(first);
        assertThat(scene.judged(Judgement.PASSED)
                        .all(InstanceState.APPLIED)
                        .record()
                        .phase())
                .isEqualTo(Phase.COMMITTED);
    }

    @Test
    void secondFailure_stopsTheWrite() {
        beginSecondTest();

        say(Judgement.DOUBT);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(scene.cause).isEqualTo(StopCause.GUARD);
    }

    @Test
    void secondTestWithoutAVerdict_releasesNothing() {
        beginSecondTest();

        assertThat(scene.elapsed(OVERDUE_MILLIS).record().cause()).isEqualTo(StepCause.UNTESTED);
    }

    @Test
    void onlyInstanceWithWork_isTestedAgain() {
        scene.busy = Set.of(Samples.instance(2));
        beginSecondTest();

        assertThat(scene.canaries()).containsExactly(2);
    }

    @Test
    void idleCanary_isReplaced_andCostsNoTest() {
        int first = applyCanary();

        say(Judgement.IDLE);
        say(Judgement.WELL);

        assertThat(applyCanary()).isNotEqualTo(first);
        assertThat(scene.record().isSecondTest()).isFalse();
    }

    @Test
    void deadCanary_holdsTheSecondTest_untilItIsBack() {
        int first = applyCanary();
        scene.absent(first, 50);

        say(Judgement.WELL);
        assertThat(scene.canaries()).isEmpty();

        scene.returned(first);
        say(Judgement.WELL);
        assertThat(scene.canaries()).hasSize(1).doesNotContain(first);
    }

    @Test
    void canaryThatHasEndedItself_holdsTheSecondTest_untilItIsReplaced() {
        scene.depart(Samples.instance(applyCanary()), Departure.ENDED_ITSELF);

        say(Judgement.WELL);
        assertThat(scene.canaries()).isEmpty();

        assertThat(scene.connect(9).canaries())
                .as("before the guards have seen the new instance")
                .isEmpty();
        say(Judgement.WELL);
        assertThat(scene.canaries()).hasSize(1);
    }

    @Test
    void canaryThatIsRestartedAtOnce_getsASecondTest() {
        int first = applyCanary();
        scene.answer(first, InstanceState.FAILED, Answer.RESTARTED_UNASKED);

        say(Judgement.WELL);

        assertThat(applyCanary()).isNotEqualTo(first);
    }

    @Test
    void canaryThatStaysDead_leavesTheWriteUntested_andStopped() {
        int first = applyCanary();
        scene.absent(first, 50).elapsed(2 * OVERDUE_MILLIS);

        assertThat(scene.record().cause()).isEqualTo(StepCause.UNTESTED);
        assertThat(scene.record().reason()).contains(Samples.instance(first) + " did not come back");
        assertThat(scene.cause).matches(StopCause::blocksRetry);
    }

    @Test
    void canaryThatCannotApplyTheValue_needsNoSecondTest() {
        scene.answer(scene.run().canaries().get(0), InstanceState.FAILED);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLING_BACK);
    }

    private void beginSecondTest() {
        applyCanary();
        say(Judgement.DOUBT);
        say(Judgement.WELL);
        applyCanary();
    }

    private int applyCanary() {
        assertThat(scene.run().canaries()).hasSize(1);
        int canary = scene.canaries().get(0);
        scene.answer(canary, InstanceState.APPLIED);
        return canary;
    }

    private void say(Judgement judgement) {
        scene.verdict(new VerdictRecord(
                scene.record().step(), judgement, 0, scene.rollout().describeFleet()));
    }
}
