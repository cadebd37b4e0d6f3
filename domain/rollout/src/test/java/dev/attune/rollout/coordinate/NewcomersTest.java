package dev.attune.rollout.coordinate;

import static dev.attune.rollout.record.InstanceState.ACCEPTED;
import static dev.attune.rollout.record.InstanceState.APPLIED;
import static dev.attune.rollout.record.InstanceState.REJECTED;
import static dev.attune.rollout.record.InstanceState.RESTARTING;
import static dev.attune.rollout.record.InstanceState.RESTART_PENDING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.TargetCause;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("R5, R11, R12: a rollout covers every application, and the instances that join or are starting")
final class NewcomersTest {
    private static final RestartPlan RESTARTS = new RestartPlan(RestartScope.CHANGED, 1, 5_000);

    private static RolloutPlan plan(long stageMillis, boolean guarded) {
        return Samples.plan(new Strategy.Progressive(
                List.of(Stage.count(1, stageMillis, guarded)), Strategy.Tolerance.NONE, 300, 1_000, 400));
    }

    private static Scene joined() {
        return new Scene(plan(0, false), 1).run().connect(1).answer(0, APPLIED);
    }

    @Test
    void rejection_rollsBack() {
        RolloutRecord record = joined().answer(1, REJECTED).record();

        assertThat(record.phase()).isEqualTo(Phase.ROLLING_BACK);
        assertThat(record.reason()).contains("no room");
        assertThat(StoredReasons.withoutInstanceText(record.reason())).doesNotContain("no room");
    }

    @Test
    void silence_isNamed_andLaterInstancesDoNotProlongTheRollout() {
        Scene scene = joined().connect(2).elapsed(299);
        assertThat(scene.record().phase()).isEqualTo(Phase.DO_COMMIT);

        assertThat(scene.elapsed(300).record().phase()).isEqualTo(Phase.COMMITTED);
        assertThat(scene.record().reason()).startsWith("orders/i1 dropped out");
    }

    @Test
    void commit_waitsForAPoll_andSaysIfThereWasNone() {
        Scene scene = new Scene(plan(0, false), 1).run();
        scene.polls = false;

        assertThat(scene.answer(0, APPLIED).record().phase()).isEqualTo(Phase.DO_COMMIT);
        assertThat(scene.elapsed(FleetCensus.DEADLINE_MILLIS).record().reason()).endsWith("could not be listed");
    }

    @ParameterizedTest
    @CsvSource({"4999, false", "5000, true"})
    void lastInstanceThatServes_waitsForAStartUntilTheTimeout(long millis, boolean restarts) {
        Scene scene = new Scene(plan(0, false).withRestarts(RESTARTS), 2).run().all(ACCEPTED);
        int canary = scene.canaries().get(0);

        scene.answer(1 - canary, ACCEPTED, TargetCause.STARTING.encode())
                .answer(canary, RESTART_PENDING)
                .elapsed(millis);

        assertThat(scene.state(canary)).isEqualTo(restarts ? RESTARTING : RESTART_PENDING);
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, DO_COMMIT",
        "a guard, STAGE",
        "a timed stage, STAGE",
        "a running instance, STAGE",
        "a start with the release, STAGE"
    })
    void crashLoop_skipsItsDeadCanary_unlessThereIs(String obstacle, Phase phase) {
        RolloutPlan plan = plan(obstacle.equals("a timed stage") ? 50 : 0, obstacle.equals("a guard"));
        Scene scene = new Scene(plan.withRestarts(RESTARTS), 2).run();
        for (int i = 0; i < 2; i++) scene.answer(i, ACCEPTED, TargetCause.STARTING.encode());
        int canary = scene.canaries().get(0);
        if (obstacle.equals("a running instance")) scene.answer(1 - canary, ACCEPTED);
        if (obstacle.equals("a start with the release")) scene.start(canary);

        assertThat(scene.absent(canary, 2_500).connect(2).record().phase()).isEqualTo(phase);
    }

    private static Scene twoApplications() {
        return new Scene(plan(50, true), 20)
                .with(new InstanceRef("pay", "a"))
                .with(new InstanceRef("pay", "b"))
                .run();
    }

    @Test
    void eachApplication_hasOneCanary_alsoAfterAReplacement() {
        Scene scene = twoApplications();
        List<InstanceRef> first = scene.pointers.get(0).cohort();
        assertThat(first).map(InstanceRef::application).containsExactly("orders", "pay");

        assertThat(scene.depart(first.get(1)).pointers.get(0).cohort())
                .contains(first.get(0))
                .doesNotContain(first.get(1))
                .map(InstanceRef::application)
                .containsExactly("orders", "pay");
    }
}
