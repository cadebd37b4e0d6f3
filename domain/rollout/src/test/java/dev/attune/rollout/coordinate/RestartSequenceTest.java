package dev.attune.rollout.coordinate;

import static dev.attune.rollout.record.InstanceState.ACCEPTED;
import static dev.attune.rollout.record.InstanceState.APPLIED;
import static dev.attune.rollout.record.InstanceState.FAILED;
import static dev.attune.rollout.record.InstanceState.PREPARED;
import static dev.attune.rollout.record.InstanceState.RESTARTING;
import static dev.attune.rollout.record.InstanceState.RESTART_PENDING;
import static dev.attune.rollout.record.InstanceState.REVERTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.RestartScope;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecordCodec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("R12: instances restart in turn, and a failed restart rolls the release back")
final class RestartSequenceTest {
    private static final RestartPlan RESTARTS = new RestartPlan(RestartScope.CHANGED, 1, 5_000);

    private static Scene afterSwitch() {
        return new Scene(Samples.atomic(Quorum.percent(50)).withRestarts(RESTARTS), 3)
                .run()
                .all(ACCEPTED)
                .all(PREPARED)
                .all(RESTART_PENDING);
    }

    @Test
    void nextInstance_restartsOnlyWhenTheLastIsBack() {
        Scene scene = afterSwitch().absent(0, 4_000).elapsed(4_000);
        assertThat(scene.states()).isEqualTo(Map.of(RESTARTING, 1, RESTART_PENDING, 2));

        assertThat(scene.returned(0).start(0).answer(0, APPLIED).state(1)).isEqualTo(RESTARTING);
        assertThat(scene.absent(0, 1).answer(1, APPLIED).state(2)).isEqualTo(RESTART_PENDING);
        assertThat(scene.returned(0).answer(2, APPLIED).record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(RolloutRecordCodec.decodeRecord(RolloutRecordCodec.encode(scene.record())))
                .isEqualTo(scene.record());
        assertThat(RolloutRecordCodec.decodeProgress(RolloutRecordCodec.encode(scene.progress(0))))
                .isEqualTo(scene.progress(0));
    }

    @Test
    void failedStart_rollsBackDespiteTheQuorum_andWaitsForTheInstance() {
        Scene scene = afterSwitch().answer(0, APPLIED).answer(1, FAILED, "no Redis");
        assertThat(scene.record().reason()).isEqualTo("orders/i1 failed after its restart: no Redis");

        scene.answer(2, REVERTED).answer(0, RESTART_PENDING).absent(1, 4_000).elapsed(4_000);
        assertThat(scene.state(0)).isEqualTo(RESTART_PENDING);
        assertThat(scene.returned(1).answer(1, REVERTED).state(0)).isEqualTo(RESTARTING);
        assertThat(scene.answer(0, REVERTED).record().phase()).isEqualTo(Phase.ROLLED_BACK);
    }

    @Test
    void rollback_restartsAnUnreadyProcess_andAnInstanceThatHasJoined() {
        Scene scene = afterSwitch().start(0).connect(3).restarting(0, 5_000).restarting(0, 0);
        assertThat(scene.record().reason()).contains("not ready within 5 s");

        scene.answer(1, REVERTED).answer(2, REVERTED).answer(3, RESTART_PENDING);
        assertThat(scene.answer(0, RESTART_PENDING).state(0)).isEqualTo(RESTARTING);
        assertThat(scene.answer(0, REVERTED).state(3)).isEqualTo(RESTARTING);
    }

    @Test
    void failedRestartInARollback_stopsAllFurtherRestarts() {
        Scene scene = afterSwitch().answer(0, APPLIED).answer(1, FAILED);

        scene.answer(2, REVERTED).answer(0, RESTART_PENDING).answer(1, FAILED);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(scene.progress(0).reason()).contains("needs a restart to use the earlier release");
    }

    @Test
    void canaryInACrashLoop_staysChosenUntilTheRestartTimeout() {
        Scene scene = new Scene(Samples.progressive(Strategy.Tolerance.NONE).withRestarts(RESTARTS), 2)
                .run()
                .abstain(0, ACCEPTED)
                .abstain(1, ACCEPTED);
        int canary = scene.canaries().get(0);

        assertThat(scene.absent(canary, 4_999).elapsed(4_999).canaries()).containsExactly(canary);
        assertThat(scene.elapsed(5_000).canaries()).containsExactly(1 - canary);
    }

    @Test
    void hostThatVanishesInItsTurn_isSkippedSoon_butASecondOneRollsBack() {
        Scene scene = reloading().absent(0, 29_999);
        assertThat(scene.state(1)).isEqualTo(RESTART_PENDING);

        assertThat(scene.absent(0, 30_000).state(1)).isEqualTo(RESTARTING);
        assertThat(scene.absent(1, 30_000).record().phase()).isEqualTo(Phase.ROLLING_BACK);
    }

    @Test
    void hostThatStopsInItsTurn_passesTheTurnOn() {
        assertThat(reloading().depart(Samples.instance(0)).state(1)).isEqualTo(RESTARTING);
    }

    private static Scene reloading() {
        return new Scene(Samples.atomic(Quorum.ALL), 4)
                .run()
                .all(ACCEPTED)
                .all(PREPARED)
                .all(RESTART_PENDING);
    }

    @Test
    void instanceThatIsReplacedDuringItsRestart_isDropped_butOneSuccessorReplacesOnlyOne() {
        Scene scene = afterSwitch().connect(3).absent(0, 2_499);
        assertThat(scene.state(0)).isEqualTo(RESTARTING);

        assertThat(scene.absent(0, 2_500).progress(0).dropped()).isTrue();
        assertThat(scene.absent(1, 2_500).state(1)).isEqualTo(RESTARTING);
        assertThat(scene.restarting(1, 5_000).record().phase()).isEqualTo(Phase.ROLLING_BACK);
    }

    @Test
    void canaryThatIsReplacedDuringItsRestart_givesWayToAnotherCanary() {
        Scene scene = new Scene(Samples.progressive(Strategy.Tolerance.NONE).withRestarts(RESTARTS), 2)
                .run()
                .all(ACCEPTED);
        int canary = scene.canaries().get(0);
        scene.answer(canary, RESTART_PENDING).absent(canary, 2_500);
        assertThat(scene.state(canary)).isEqualTo(RESTARTING);

        scene.connect(2);
        assertThat(scene.record().phase()).isEqualTo(Phase.STAGE);
        assertThat(scene.canaries()).containsExactly(1 - canary);
    }

    @Test
    void instanceThatKeepsRestarting_rollsBack() {
        assertThat(afterSwitch().absent(0, Presence.FLAPPING).record().reason()).contains("keeps restarting");
    }

    @Test
    void stage_startsAgainAfterItsRestarts_soThatAnEarlierVerdictDoesNotCount() {
        Scene scene = new Scene(Samples.progressive(Strategy.Tolerance.NONE).withRestarts(RESTARTS), 1).run();
        assertThat(scene.record().phase()).isEqualTo(Phase.CAN_COMMIT);
        long step = scene.all(ACCEPTED).answer(0, RESTART_PENDING).record().step();

        assertThat(scene.answer(0, APPLIED).record().step()).isEqualTo(step + 1);
        assertThat(scene.record().at().stage()).isZero();
    }

    @Test
    void pendingRestarts_touchNoFile_andStopAtTheFirstFailure() {
        RolloutPlan plan = new RolloutPlan(
                List.of(new FileMove(Samples.FILE, 2, 2)),
                new Strategy.Immediate(300, 400),
                "ann",
                "",
                "",
                50,
                "",
                RESTARTS.withScope(RestartScope.PENDING));
        Scene scene = new Scene(plan, 2).run();
        assertThat(scene.moves()).isEmpty();

        scene.all(RESTART_PENDING).answer(0, FAILED);
        assertThat(scene.record().phase()).isEqualTo(Phase.ABORTED);
        assertThat(scene.progress(1).restarted()).isFalse();
        assertThat(scene.moves()).isEmpty();
    }

    @Test
    void instanceThatDiesBeforeItsTurn_isSkipped_dropped_andNamed() {
        Scene scene = afterSwitch().absent(1, 1).answer(0, APPLIED);
        assertThat(scene.state(2)).isEqualTo(RESTARTING);

        scene.absent(1, 4_000).answer(2, APPLIED);
        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().reason()).startsWith("orders/i1 dropped out: it did not restart");
    }

    @Test
    void oldProcessesThatHang_leaveTheVerdictToTheNextInstance() {
        Scene scene = afterSwitch().restarting(0, 5_000).restarting(1, 5_000).answer(2, APPLIED);
        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().reason()).contains("orders/i0 and 1 more", "no new process started within 5 s");
    }

    @Test
    void missingSupervisor_doesNotStopTheLastInstance() {
        Scene scene = afterSwitch()
                .absent(0, 4_000)
                .restarting(0, 5_000)
                .absent(1, 4_000)
                .restarting(1, 5_000);
        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(scene.record().reason()).doesNotContain("after its restart");
        assertThat(scene.progress(2).restarted()).isFalse();
    }

    @Test
    void threeKilledStarts_rollBack() {
        Scene scene = afterSwitch().start(0).start(0).start(0);
        assertThat(scene.state(0)).isEqualTo(RESTARTING);
        assertThat(scene.start(0).record().reason()).contains("keeps restarting");
        assertThat(scene.cause).isEqualTo(StopCause.FAILURE);
    }

    @Test
    void releaseThatNobodyRuns_waitsForANewInstance_andIsOtherwiseRolledBack() {
        assertThat(afterAllDied().elapsed(5_000).record().reason())
                .startsWith("no instance of orders confirmed the release");
        assertThat(afterAllDied().connect(3).answer(3, APPLIED).record().phase())
                .isEqualTo(Phase.COMMITTED);
    }

    private static Scene afterAllDied() {
        return new Scene(Samples.atomic(Quorum.ALL).withRestarts(RESTARTS), 2)
                .run()
                .all(ACCEPTED)
                .all(PREPARED)
                .absent(0, 4_000)
                .absent(1, 4_000);
    }
}
