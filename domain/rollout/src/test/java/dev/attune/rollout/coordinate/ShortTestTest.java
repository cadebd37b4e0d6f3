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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The test of a write in an incident. Instance 0 is its canary. */
final class ShortTestTest {

    private static final long TEST_MILLIS = 30_000;

    private static Scene create(long testMillis, Phase phase) {
        var test = new Strategy.Progressive(
                List.of(Stage.count(1, testMillis, true)),
                new Strategy.Tolerance(Integer.MAX_VALUE, 0),
                TEST_MILLIS,
                1,
                Strategy.Progressive.Undecided.PROCEED,
                TEST_MILLIS);
        Scene scene = new Scene(Samples.plan(test), 4, phase);
        scene.busy = Set.of(Samples.instance(0));
        return scene.run();
    }

    private static Scene vote(long testMillis) {
        return create(testMillis, Phase.QUEUED).all(InstanceState.ACCEPTED);
    }

    private static Scene begin() {
        return vote(TEST_MILLIS).answer(0, InstanceState.APPLIED);
    }

    @Test
    void canaryThatIsBetter_endsTheTestAtOnce() {
        Scene scene = begin().judged(Judgement.PASSED);

        assertThat(scene.record().phase()).isEqualTo(Phase.DO_COMMIT);
        assertThat(scene.record().reason()).isEmpty();
    }

    @Test
    void canaryThatIsNoWorse_isReleasedAtTheEnd_asNotJudged() {
        Scene scene = begin().judged(Judgement.WAITING).elapsed(TEST_MILLIS - 3_000);
        assertThat(scene.record().phase()).isEqualTo(Phase.STAGE);

        assertThat(scene.elapsed(TEST_MILLIS - 2_000).record().phase()).isEqualTo(Phase.DO_COMMIT);
        assertThat(scene.record().cause()).isEqualTo(StepCause.NOT_JUDGED);
    }

    @Test
    void timeBeforeTheStage_counts() {
        // The write of a scene is one second old.
        assertThat(vote(1_200).record().phase()).isEqualTo(Phase.STAGE);
        assertThat(vote(1_000).record().phase()).isEqualTo(Phase.DO_COMMIT);
    }

    @Test
    void canaryThatIsWorse_getsNoSecondTest() {
        Scene scene = begin().judged(Judgement.DOUBT);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(scene.cause).isEqualTo(StopCause.GUARD);
    }

    @Test
    void canaryThatCannotApplyTheValue_stopsIt() {
        assertThat(vote(TEST_MILLIS).answer(0, InstanceState.FAILED).record().phase())
                .isEqualTo(Phase.ROLLING_BACK);
    }

    @Test
    void instancesThatDoNotVoteOrConfirm_holdNothingUp() {
        Scene scene = create(TEST_MILLIS, Phase.QUEUED);
        for (int i = 0; i < 3; i++) scene.answer(i, InstanceState.ACCEPTED);
        assertThat(scene.elapsed(CanaryTests.SHORT_WAIT_MILLIS).canaries()).containsExactly(0);

        scene.answer(0, InstanceState.APPLIED).judged(Judgement.PASSED).answer(1, InstanceState.APPLIED);
        assertThat(scene.disconnect(2, 4 * TEST_MILLIS)
                        .elapsed(4 * TEST_MILLIS)
                        .record()
                        .phase())
                .isEqualTo(Phase.COMMITTED);
    }

    @Test
    void rollCall_leavesOutHungInstancesSoon_andDoesNotHoldTheRelease() {
        Scene scene = create(TEST_MILLIS, Phase.PENDING);
        scene.answer(0, InstanceState.APPLIED);
        scene.verdict(null);
        RollCall call = new RollCall(() -> 1);
        var release = Moves.switchFiles(scene.rollout(), "", 0);
        assertThat(call.step(scene.rollout(), scene.around(), 0, _ -> Optional.of(release)))
                .contains(release);

        var next = Moves.advance(scene.rollout(), Phase.CAN_COMMIT, 0);
        assertThat(call.step(scene.rollout(), scene.around(), 0, _ -> Optional.of(next)))
                .isEmpty();
        var poll = new FleetCensus.Poll(Map.of("n", List.of(Samples.instance(0), Samples.instance(1))), Set.of());
        call.record(1, poll, CanaryTests.SHORT_WAIT_MILLIS);
        scene.carryOut(call.step(scene.rollout(), scene.around(), 0, _ -> Optional.of(next))
                .orElseThrow());
        assertThat(scene.rollout().listRemaining()).containsExactly(Samples.instance(0), Samples.instance(1));
    }

    static Stream<Named<Consumer<Scene>>> listLosses() {
        return Stream.of(
                Named.of("freezes", _ -> {}),
                Named.of(
                        "crashes",
                        scene -> scene.answer(0, InstanceState.APPLIED).disconnect(0, 4 * TEST_MILLIS)),
                Named.of(
                        "crashes late",
                        scene -> scene.answer(0, InstanceState.APPLIED).disconnect(0, 1)),
                Named.of("restarts", scene -> scene.answer(0, InstanceState.FAILED, Answer.RESTARTED_UNASKED)));
    }

    @ParameterizedTest
    @MethodSource("listLosses")
    void canaryThatAloneIsLost_stopsTheWrite_alsoDuringADeployment(Consumer<Scene> loss) {
        Scene scene = vote(TEST_MILLIS).depart(Samples.instance(3));
        loss.accept(scene);

        assertThat(scene.elapsed(TEST_MILLIS).cause).isEqualTo(StopCause.FAILURE);
    }

    @ParameterizedTest
    @MethodSource("listLosses")
    void canaryThatIsLostLikeOthers_doesNotStopTheRepair(Consumer<Scene> loss) {
        Scene scene = vote(TEST_MILLIS).disconnect(3, 1);
        loss.accept(scene);
        if (scene.record().phase() == Phase.STAGE) scene.elapsed(TEST_MILLIS);

        assertThat(scene.record().phase()).isEqualTo(Phase.DO_COMMIT);
        scene.answer(1, InstanceState.APPLIED).answer(2, InstanceState.APPLIED).elapsed(4 * TEST_MILLIS);
        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().cause()).isEqualTo(StepCause.NOT_JUDGED);
    }
}
