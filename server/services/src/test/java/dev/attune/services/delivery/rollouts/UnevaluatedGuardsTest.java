package dev.attune.services.delivery.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.StageAssessment;
import dev.attune.api.rollouts.WriteCourse;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.problems.OpenProblem;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A stage whose guards cannot be evaluated says so to clients that wait, and to the doctor. */
class UnevaluatedGuardsTest {
    private static final String REASON = StoredReasons.UNEVALUATED + "too slow";

    private final RolloutPlan plan = new RolloutPlan(
            List.of(new FileMove(new Coordinate("prod", "orders", "default", "a.yaml"), 1, 2)),
            new Strategy.Progressive(List.of(Stage.count(1, 0, true)), Strategy.Tolerance.NONE, 1, 1, 1),
            "ana",
            "",
            "",
            20_000);
    private final RolloutRecord stage =
            RolloutRecord.created(7, plan, Phase.PENDING, 0).movedToStage(0, 0, "", 0);

    @Test
    void response_hasTheReasonOnlyForTheCurrentStep() {
        assertThat(readReason(stage.step(), REASON)).isEqualTo(REASON);
        assertThat(readReason(stage.step() - 1, REASON)).isEmpty();
        assertThat(readReason(stage.step(), "inconclusive: too few requests")).isEmpty();
    }

    @Test
    void doctor_advisesOnlyForTheCurrentStep() {
        assertThat(findProblems(stage.step(), REASON)).singleElement().satisfies(each -> {
            assertThat(each.finding().code()).isEqualTo("guards-not-evaluated");
            assertThat(each.finding().toString()).contains("ADVICE", "attune rollout show prod 7");
        });
        assertThat(findProblems(stage.step() - 1, REASON)).isEmpty();
        assertThat(findProblems(stage.step(), "inconclusive: too few requests")).isEmpty();
    }

    private String readReason(long step, String reason) {
        var assessment = new StageAssessment(step, 1, "UNDECIDED", reason, "", "", List.of(), null, null);
        return RolloutJson.toResponse(
                        new Rollout(stage, 1, new TreeMap<>()),
                        new DeliveredWrite(1, WriteCourse.NONE),
                        List.of(assessment))
                .info()
                .progress()
                .reason();
    }

    private List<OpenProblem> findProblems(long step, String reason) {
        try (StoreKeyspace keyspace = StoreKeyspace.onCallingThreads()) {
            KeyspaceClient store = new KeyspaceClient(keyspace);
            var verdict = new VerdictRecord(step, Judgement.WAITING, 0, reason);
            var put = Operation.Put.of(RolloutKeys.verdict("prod", 7), RolloutRecordCodec.encode(verdict));
            store.run(new Operation.Txn(List.of(), List.of(put), List.of()));
            return new HeldRollouts(store, () -> List.of(stage)).find(0);
        }
    }
}
