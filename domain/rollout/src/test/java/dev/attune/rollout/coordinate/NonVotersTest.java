package dev.attune.rollout.coordinate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.plan.Strategy.Progressive.Undecided;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.FleetTally;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class NonVotersTest {
    private static final int FLEET = 4;
    private static final long GONE_MILLIS = 50;

    @Test
    void goodWrite_isDeliveredToOne_andThenToAll() {
        Scene scene = start(Undecided.PROCEED);
        assertThat(scene.states()).isEqualTo(Map.of(InstanceState.OFFERED, 3, InstanceState.APPLIED, 1));

        assertThat(scene.judged(Judgement.PASSED).record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(FleetTally.of(scene.rollout()).describeApplied())
                .isEqualTo("delivered to 4 of 4 instances, but not confirmed");
    }

    @Test
    void harmfulWrite_isRolledBack_withoutWaitingForResponses() {
        Scene scene = start(Undecided.PROCEED);
        int first = findCanary(scene);
        say(scene, Judgement.DOUBT);
        say(scene, Judgement.WELL);
        assertThat(findCanary(scene)).isNotEqualTo(first);

        say(scene, Judgement.DOUBT);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(scene.states()).containsOnlyKeys(InstanceState.REVERTED);
    }

    @Test
    void canaryThatLeaves_getsASecondTest_whenItIsReplaced() {
        Scene scene = start(Undecided.PROCEED);
        scene.disconnect(findCanary(scene), GONE_MILLIS);
        assertThat(scene.record().cause()).isEqualTo(StepCause.TEST_FAILED);
        say(scene, Judgement.WELL);
        assertThat(scene.canaries()).isEmpty();

        scene.connect(FLEET);
        say(scene, Judgement.WELL);

        assertThat(scene.record().isSecondTest()).isTrue();
        assertThat(scene.judged(Judgement.PASSED).record().phase()).isEqualTo(Phase.COMMITTED);
    }

    @Test
    void secondCanaryThatLeaves_stopsTheWrite() {
        Scene scene = start(Undecided.PROCEED);
        int first = findCanary(scene);
        scene.disconnect(first, GONE_MILLIS).connect(first);
        say(scene, Judgement.WELL);

        scene.disconnect(findCanary(scene), GONE_MILLIS);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLED_BACK);
    }

    @Test
    void canaryThatReconnects_isNoFailure_butOneThatIsGoneIsNotMerelyIdle() {
        Scene scene = start(Undecided.PROCEED);
        int canary = findCanary(scene);
        assertThat(scene.absent(canary, 1).returned(canary).canaries()).containsExactly(canary);

        say(scene.disconnect(canary, 1), Judgement.IDLE);

        assertThat(scene.record().cause()).isEqualTo(StepCause.TEST_FAILED);
    }

    @Test
    void bystandersThatLeave_neitherDelayNorFailAWrite() {
        Scene scene = start(Undecided.PROCEED);
        int canary = findCanary(scene);
        scene.disconnect((canary + 1) % FLEET, GONE_MILLIS).disconnect((canary + 2) % FLEET, 1);

        assertThat(scene.judged(Judgement.PASSED).record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(FleetTally.of(scene.rollout()).describeApplied()).startsWith("delivered to 2 of 2");
    }

    @Test
    void stagedRelease_replacesACanaryThatLeaves_andPausesAtTheSecond() {
        Scene scene = start(Undecided.PAUSE);
        int first = findCanary(scene);
        scene.disconnect(first, GONE_MILLIS);
        assertThat(scene.record().paused()).isFalse();

        scene.disconnect(findCanary(scene), GONE_MILLIS);

        assertThat(scene.record().paused()).isTrue();
        assertThat(scene.canaries()).isEmpty();
    }

    @Test
    void stagedRelease_passesOnItsGuards() {
        Scene scene = start(Undecided.PAUSE);

        assertThat(scene.elapsed(100).judged(Judgement.PASSED).record().phase()).isEqualTo(Phase.COMMITTED);
    }

    @Test
    void voterAmongThem_mustStillConfirm() {
        Scene scene = create(Undecided.PROCEED);
        scene.nonVoters = Set.of(Samples.instance(1), Samples.instance(2), Samples.instance(3));
        scene.busy = Set.of(Samples.instance(1));
        assertThat(scene.run().judged(Judgement.PASSED).record().phase()).isEqualTo(Phase.DO_COMMIT);

        scene.answer(0, InstanceState.APPLIED);

        assertThat(FleetTally.of(scene.rollout()).describeApplied())
                .isEqualTo("applied on 1 of 4 instances; delivered to 3 more, but not confirmed");
    }

    private static Scene create(Undecided undecided) {
        var strategy = new Strategy.Progressive(
                List.of(Stage.count(1, 100, true)), Strategy.Tolerance.NONE, 300, 1_000, undecided, 400);
        return new Scene(Samples.plan(strategy), FLEET);
    }

    private static Scene start(Undecided undecided) {
        Scene scene = create(undecided);
        scene.nonVoters =
                IntStream.rangeClosed(0, FLEET).mapToObj(Samples::instance).collect(Collectors.toSet());
        return scene.run();
    }

    private static int findCanary(Scene scene) {
        assertThat(scene.canaries()).hasSize(1);
        return scene.canaries().get(0);
    }

    private static void say(Scene scene, Judgement judgement) {
        scene.verdict(new VerdictRecord(
                scene.record().step(),
                judgement,
                0,
                judgement == Judgement.WELL ? scene.rollout().describeFleet() : ""));
    }
}
