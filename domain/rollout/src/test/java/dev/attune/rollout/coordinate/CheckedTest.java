package dev.attune.rollout.coordinate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecordCodec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckedTest {
    private static final long VOTE_MILLIS = 2_000;

    private final Scene scene =
            new Scene(Samples.plan(new Strategy.Checked(VOTE_MILLIS, 30_000, 30_000, true)), 3).run();

    @Test
    void acceptedByAll_switchesDirectlyAfterTheVote() {
        scene.all(InstanceState.ACCEPTED);
        assertThat(scene.moves()).containsExactly("1@7→2@7", "4@7→6@7");

        scene.all(InstanceState.APPLIED);
        assertThat(scene.record().isCompletedWrite()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "APPLIED, COMMITTED, outvoted an objection: orders/i0",
        "FAILED, ROLLING_BACK, orders/i0 could not apply"
    })
    void undo_passesAFailure_onlyIfHalfOfTheInstancesApplyIt(InstanceState last, Phase phase, String reason) {
        Strategy undo = new Strategy.Checked(VOTE_MILLIS, 30_000, 30_000, true)
                .withMajority(true)
                .afterVote(List.of("orders"));
        Scene reports = new Scene(Samples.plan(undo), 3).run();
        assertThat(RolloutRecordCodec.decodeRecord(RolloutRecordCodec.encode(reports.record())))
                .isEqualTo(reports.record());

        reports.answer(0, InstanceState.FAILED).answer(1, InstanceState.APPLIED);
        assertThat(reports.record().phase()).isEqualTo(Phase.DO_COMMIT);
        reports.answer(2, last);

        assertThat(reports.record().phase()).isEqualTo(phase);
        assertThat(reports.record().reason()).contains(reason);
    }

    @Test
    void unresponsiveInstance_delaysOnlyTheVote() {
        scene.answer(0, InstanceState.ACCEPTED)
                .answer(1, InstanceState.ACCEPTED)
                .elapsed(VOTE_MILLIS - 1);
        assertThat(scene.record().phase()).isEqualTo(Phase.CAN_COMMIT);

        scene.elapsed(VOTE_MILLIS).answer(0, InstanceState.APPLIED).answer(1, InstanceState.APPLIED);

        assertThat(scene.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.state(2)).isEqualTo(InstanceState.LOST);
    }

    @Test
    void rejection_aborts_andAnUnresponsiveInstanceDoesNotKeepTheFileLocked() {
        scene.absent(0, 50).answer(1, InstanceState.REJECTED);
        assertThat(scene.record().reason()).isEqualTo("orders/i1 rejected the release: no room");
        assertThat(scene.moves()).isEmpty();

        scene.elapsed(VOTE_MILLIS);

        assertThat(scene.record().phase()).isEqualTo(Phase.ABORTED);
    }

    @Test
    void publishedWrite_skipsTheVote_andASilentInstanceDoesNotUndoIt() {
        Scene published = createPublished().run();
        assertThat(published.record().phase()).isEqualTo(Phase.DO_COMMIT);
        assertThat(published.moves()).isEmpty();

        published.answer(0, InstanceState.APPLIED).elapsed(30_000);

        assertThat(published.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(published.moves()).containsExactly("2@7→2@0", "6@7→6@0");
    }

    @Test
    void publishedWrite_abortedBeforeItsTargetsAreStored_rollsBack() {
        Scene published = createPublished();

        published.carryOut(Coordinator.back(published.rollout(), "aborted", 2_000));

        assertThat(published.record().phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(published.moves()).containsExactly("2@7→1@7", "6@7→4@7");
        assertThat(RolloutRecordCodec.decodeRecord(RolloutRecordCodec.encode(published.record())))
                .isEqualTo(published.record());
    }

    @Test
    void applicationThatHasLeft_isNamedAsUnconfirmed() {
        Scene left = awaitConfirmation(1).depart(Samples.instance(0));

        assertThat(left.record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(left.record().reason()).isEqualTo("unconfirmed by orders, whose instances shut down");
    }

    @Test
    void stopOfAnotherInstanceOrOfASuccessor_excusesNoCrash() {
        Scene other = awaitConfirmation(2).depart(Samples.instance(0)).absent(1, 60_000);
        Scene successor = awaitConfirmation(0).connect(1).depart(Samples.instance(1));

        assertThat(other.elapsed(8_000).record().phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(successor.elapsed(8_000).record().phase()).isEqualTo(Phase.ROLLED_BACK);
    }

    @Test
    void voterThatVanishedBeforeTheRollout_isNotReplacedByAStopOrAnAbstention() {
        Strategy strategy = new Strategy.Checked(VOTE_MILLIS, 30_000, 30_000, true)
                .afterVote(List.of("orders"))
                .withVanished(List.of("orders"));
        Scene rest = new Scene(Samples.plan(strategy), 2)
                .run()
                .depart(Samples.instance(0))
                .abstain(1, InstanceState.APPLIED);

        assertThat(rest.elapsed(8_000).record().phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(RolloutRecordCodec.decodeRecord(RolloutRecordCodec.encode(rest.record())))
                .isEqualTo(rest.record());
    }

    private static Scene awaitConfirmation(int fleet) {
        return new Scene(
                        Samples.plan(
                                new Strategy.Checked(VOTE_MILLIS, 30_000, 30_000, true).afterVote(List.of("orders"))),
                        fleet)
                .run();
    }

    private static Scene createPublished() {
        return new Scene(Samples.plan(new Strategy.Checked(VOTE_MILLIS, 30_000, 30_000, true).afterVote(List.of())), 3);
    }

    @Test
    void failureToApply_rollsBack() {
        scene.all(InstanceState.ACCEPTED).answer(1, InstanceState.FAILED).all(InstanceState.REVERTED);

        assertThat(scene.record().phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(scene.moves()).containsExactly("1@7→1@0", "4@7→4@0");
    }
}
