package dev.attune.rollout.coordinate;

import static dev.attune.rollout.record.InstanceState.ACCEPTED;
import static dev.attune.rollout.record.InstanceState.APPLIED;
import static dev.attune.rollout.record.InstanceState.PREPARED;
import static dev.attune.rollout.record.InstanceState.REJECTED;
import static dev.attune.rollout.record.InstanceState.RESTART_PENDING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.rules.Departure;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("R13, R15: instances stop, connect, abstain and stay silent during a rollout")
final class MovingFleetTest {
    private static final long STAGE_MILLIS = 50;
    private static final long APPLY_MILLIS = 300;
    private static final long VERDICT_MILLIS = 1_000;

    private static Scene checked(int fleet) {
        return new Scene(Samples.plan(new Strategy.Checked(2_000, 30_000, 30_000, false)), fleet).run();
    }

    private static Scene staged(boolean guarded, int fleet) {
        var strategy = new Strategy.Progressive(
                List.of(Stage.count(1, STAGE_MILLIS, guarded)),
                Strategy.Tolerance.NONE,
                APPLY_MILLIS,
                VERDICT_MILLIS,
                400);
        return new Scene(Samples.plan(strategy), fleet).run();
    }

    private static Scene stopCanary(Scene scene) {
        int canary = scene.canaries().get(0);
        return scene.answer(canary, APPLIED).depart(Samples.instance(canary));
    }

    @Test
    void checked_waitsForTheFirstVote_andThenForTheVoteTimeout() {
        Scene scene = checked(3)
                .absent(2, 5_000)
                .elapsed(5_000)
                .returned(2)
                .firstVote(0)
                .elapsed(6_999);
        assertThat(scene.record().phase()).isEqualTo(Phase.CAN_COMMIT);

        assertThat(scene.answer(2, REJECTED).record().phase()).isEqualTo(Phase.ABORTING);
    }

    @Test
    void checked_withoutAnyVote_isRefused() {
        Scene refused = checked(2).abstain(0, ACCEPTED).elapsed(30_000);

        assertThat(refused.record().phase().isFailure()).isTrue();
        assertThat(refused.record().reason()).isEqualTo("no instance of orders voted in time");
    }

    @Test
    void checked_withOnlyAbstentions_isPublished_andNamesThem() {
        Scene scene = checked(1).abstain(0, ACCEPTED).abstain(0, APPLIED);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().reason())
                .isEqualTo("no instance checked the release; orders/i0 abstained: it is starting");
        assertThat(StoredReasons.withoutInstanceText(scene.record().reason())).endsWith("orders/i0 abstained");
    }

    @Test
    void atomic_dropsInstancesThatStopInAnyPhase() {
        Scene scene = new Scene(Samples.atomic(Quorum.ALL), 4).run().depart(Samples.instance(0));

        scene.all(ACCEPTED)
                .depart(Samples.instance(1))
                .all(PREPARED)
                .depart(Samples.instance(2))
                .all(APPLIED);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
    }

    @Test
    void atomic_doesNotCountAnAbstentionTowardsItsQuorum() {
        Scene scene = new Scene(Samples.atomic(Quorum.percent(50)), 2).run();

        assertThat(scene.abstain(0, ACCEPTED).answer(1, REJECTED).record().phase())
                .isEqualTo(Phase.ABORTING);
    }

    @Test
    void restarts_dropAnInstanceThatStopsBeforeItsTurn() {
        Scene scene = new Scene(
                        Samples.atomic(Quorum.ALL).withRestarts(new RestartPlan(RestartScope.CHANGED, 1, 5_000)), 2)
                .run()
                .all(ACCEPTED)
                .all(PREPARED)
                .all(RESTART_PENDING);

        scene.depart(Samples.instance(1)).answer(0, APPLIED);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
    }

    @Test
    void staged_survivesTheReplacementOfTheWholeFleet() {
        Scene scene = staged(true, 3);
        for (int i = 0; i < 3; i++) stopCanary(scene.connect(3 + i));
        assertThat(scene.canaries()).singleElement().matches(each -> each >= 3);
        int canary = scene.canaries().get(0);
        assertThat(scene.pointers.get(0).cohort()).containsExactly(Samples.instance(canary));
        assertThat(RolloutRecordCodec.decodeProgress(RolloutRecordCodec.encode(scene.progress(canary))))
                .isEqualTo(scene.progress(canary));

        scene.answer(canary, APPLIED)
                .elapsed(STAGE_MILLIS)
                .judged(Judgement.PASSED)
                .all(APPLIED);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
    }

    @Test
    void replacementThatIsStillStarting_getsMoreTime() {
        Scene scene = stopCanary(staged(false, 1)).connect(1).elapsed(APPLY_MILLIS);
        assertThat(scene.record().phase()).isEqualTo(Phase.STAGE);

        assertThat(scene.elapsed(4 * APPLY_MILLIS).record().phase().isFailure()).isTrue();
    }

    @Test
    void staged_takesBackItsOnlyInstanceAfterAnOrderlyRestart() {
        Scene scene = stopCanary(staged(false, 1)).elapsed(STAGE_MILLIS);
        assertThat(scene.record().phase()).isEqualTo(Phase.STAGE);
        assertThat(scene.pointers.get(0).cohort()).isEmpty();

        assertThat(scene.connect(0).canaries()).containsExactly(0);
    }

    @Test
    void guardedStageWithoutInstances_waits_evenIfAVerdictPassesIt() {
        Scene scene = staged(true, 0).elapsed(STAGE_MILLIS).judged(Judgement.PASSED);
        assertThat(scene.record().reason()).isEqualTo("the stage waits for an instance to connect");

        assertThat(scene.connect(0).canaries()).containsExactly(0);
        assertThat(staged(true, 0)
                        .elapsed(STAGE_MILLIS + VERDICT_MILLIS)
                        .record()
                        .paused())
                .isTrue();
    }

    @Test
    void releaseThatStopsItsCanaries_isPausedBeforeItReachesTheFleet() {
        Scene scene = staged(false, 10);

        for (int i = 0; i < 4; i++) stopCanary(scene);

        assertThat(scene.record().paused()).isTrue();
        assertThat(scene.record().reason()).contains("the release may be the cause");
        assertThat(scene.pointers.get(0).cohort()).isEmpty();
        assertThat(scene.command(RolloutControl.Kind.RESUME).canaries()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "ENDED_ITSELF, ENDED_ITSELF, STOPPED, true",
        "ENDED_ITSELF, ENDED_ITSELF, ENDED_ITSELF, false",
        "STOPPED, ENDED_ITSELF, STOPPED, false",
        "ENDED_ITSELF, STOPPED, STOPPED, false"
    })
    void secondCanaryThatEndsItself_pauses_unlessAnotherInstanceDidSo(
            Departure first, Departure second, Departure other, boolean pauses) {
        Scene scene = staged(false, 10);
        scene.depart(Samples.instance((scene.canaries().get(0) + 1) % 10), other);

        for (Departure how : List.of(first, second))
            scene.depart(Samples.instance(scene.canaries().get(0)), how);

        assertThat(scene.record().paused()).isEqualTo(pauses);
    }

    @Test
    void canaryThatItsSupervisorStartsAgain_stillCounts() {
        Scene scene = staged(false, 3);
        for (int i = 0; i < 2; i++) {
            int canary = scene.canaries().get(0);
            scene.depart(Samples.instance(canary), Departure.ENDED_ITSELF).connect(canary);
        }

        assertThat(scene.record().paused()).isTrue();
    }

    @Test
    void staged_dropsAnInstanceThatCrashedWithoutTheRelease() {
        Scene scene = staged(false, 2);
        int canary = scene.canaries().get(0);

        scene.absent(1 - canary, 5_000).answer(canary, APPLIED).elapsed(STAGE_MILLIS);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().reason()).doesNotContain("unconfirmed");
    }

    @Test
    void staged_namesAnApplicationWhoseInstancesAllDroppedOut() {
        var billing = new InstanceRef("billing", "i9");
        Scene scene = staged(false, 1).with(billing);
        scene.carryOut(Coordinator.addTargets(scene.rollout(), scene.around()).orElseThrow());

        scene.answer(0, APPLIED).depart(billing).elapsed(STAGE_MILLIS);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().reason()).isEqualTo("unconfirmed by billing, whose instances dropped out");
    }

    @Test
    void abstainingCanary_isReplaced_andGetsTheReleaseAtTheEnd() {
        Scene scene = staged(false, 2);
        int first = scene.canaries().get(0);

        scene.abstain(first, APPLIED);
        assertThat(scene.pointers.get(0).cohort()).containsExactly(Samples.instance(1 - first));

        scene.answer(1 - first, APPLIED).elapsed(STAGE_MILLIS);
        assertThat(scene.record().phase()).isEqualTo(Phase.DO_COMMIT);
        assertThat(scene.answer(first, APPLIED).record().phase()).isEqualTo(Phase.COMMITTED);
    }

    @Test
    void guardedStageWhoseOnlyInstanceAbstains_pauses() {
        Scene scene = staged(true, 1).abstain(0, APPLIED);

        assertThat(scene.record().paused()).isTrue();
        assertThat(scene.record().reason())
                .isEqualTo("no canary can test the release; orders/i0 abstained: it is starting");
    }
}
