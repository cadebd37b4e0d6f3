package dev.attune.rollout.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.Samples;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.CohortOrder;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.rules.Departure;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What a node asks its instances, and what it stores of their answers")
final class AgentTest {
    private static final InstanceRef ONE = Samples.instance(1);
    private static final InstanceRef TWO = Samples.instance(2);

    private final ActiveRollouts rollouts = new ActiveRollouts();
    private final Agent agent = new Agent(rollouts);
    private RolloutRecord record = RolloutRecord.created(7, Samples.atomic(Quorum.ALL), Phase.PENDING, 0);
    private long revision = 20;
    private long recordRevision;

    private void changed(Event event) {
        rollouts.changed(event).ifPresent(agent::changed);
    }

    private void record(RolloutRecord changed) {
        record = changed;
        recordRevision = ++revision;
        changed(new Event(
                new KeyValue(RolloutKeys.record("prod", 7), RolloutRecordCodec.encode(record), 1, revision, 1, 0),
                null));
    }

    private void phase(Phase phase) {
        record(record.movedTo(phase, "", 0));
    }

    private void target(InstanceRef instance, InstanceState state) {
        revision++;
        InstanceProgress progress = new InstanceProgress(state, "", record.step(), 0);
        changed(new Event(
                new KeyValue(
                        RolloutKeys.instance("prod", 7, instance),
                        RolloutRecordCodec.encode(progress),
                        1,
                        revision,
                        1,
                        0),
                null));
    }

    private void begin(InstanceState state, Phase phase) {
        record(record);
        target(ONE, InstanceState.OFFERED);
        phase(phase);
        if (state != InstanceState.OFFERED) target(ONE, state);
    }

    private boolean answer(long subscription, Answer.Kind kind) {
        return agent.answered(
                subscription, new Answer(kind, 7, record.step(), kind == Answer.Kind.REJECTED ? "no" : ""));
    }

    private List<String> due() {
        return agent.due().stream()
                .map(each -> each.subscription() + " " + each.directive().kind() + " "
                        + each.directive().step())
                .toList();
    }

    private List<InstanceState> written() {
        return agent.writes(5).stream().map(each -> each.next().state()).toList();
    }

    @Test
    void a_target_is_asked_once_on_each_subscription() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        assertThat(agent.due())
                .containsExactly(new PendingDirective(1, new Directive(Directive.Kind.PREPARE, 7, 2, recordRevision)));
        assertThat(agent.due()).isEmpty();

        agent.subscribed(2, "prod", ONE, ClientTraits.PLAIN);
        assertThat(due()).containsExactly("2 PREPARE 2");
        agent.unsubscribed(1);
        agent.subscribed(3, "prod", ONE, ClientTraits.PLAIN);
        assertThat(due()).as("whoever connects again").containsExactly("3 PREPARE 2");
    }

    @ParameterizedTest
    @CsvSource({"true, PREPARED, FAILED", "true, APPLIED, APPLIED", "false, PREPARED, APPLIED"})
    void successorOfACrashedProcess_cannotBeTheFirstToConfirm(
            boolean newProcess, InstanceState other, InstanceState stored) {
        begin(InstanceState.PREPARED, Phase.DO_COMMIT);
        target(TWO, other);
        agent.subscribed(1, "prod", ONE, new ClientTraits(true, newProcess));
        due();
        answer(1, Answer.Kind.APPLIED);

        assertThat(written()).containsExactly(stored);
    }

    @Test
    void others_are_asked_nothing() {
        agent.subscribed(1, "prod", TWO, ClientTraits.PLAIN);
        agent.subscribed(2, "staging", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        assertThat(agent.due()).isEmpty();
    }

    @Test
    void every_phase_asks_those_who_have_not_done_what_it_needs() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        assertThat(due()).containsExactly("1 PREPARE 2");
        answer(1, Answer.Kind.ACCEPTED);
        target(ONE, InstanceState.ACCEPTED);
        assertThat(due()).isEmpty();
        phase(Phase.PRE_COMMIT);
        assertThat(due()).containsExactly("1 STAGE 3");
        target(ONE, InstanceState.PREPARED);
        phase(Phase.DO_COMMIT);
        assertThat(due()).containsExactly("1 COMMIT 4");
        target(ONE, InstanceState.APPLIED);
        phase(Phase.ROLLING_BACK);
        assertThat(due()).containsExactly("1 REVERT 5");
        target(ONE, InstanceState.REVERTED);
        phase(Phase.ROLLED_BACK);
        assertThat(due()).isEmpty();
    }

    @Test
    void an_aborted_rollout_asks_to_forget() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.PREPARED, Phase.ABORTING);
        assertThat(due()).containsExactly("1 ABORT 2");
        assertThat(answer(1, Answer.Kind.REVERTED)).isTrue();
        assertThat(written()).containsExactly(InstanceState.REVERTED);
    }

    @Test
    void an_instance_that_connects_during_the_rollout_is_asked_at_once() {
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        assertThat(due()).containsExactly("1 PREPARE 2");
    }

    @Test
    @DisplayName("R4: an instance that is lost is asked nothing when it returns")
    void a_lost_instance_is_asked_nothing() {
        begin(InstanceState.LOST, Phase.DO_COMMIT);
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        assertThat(due()).isEmpty();
    }

    @Test
    @DisplayName("R6: the write holds only while the record stands at the step that was answered")
    void an_answer_becomes_a_write_guarded_by_step_and_state() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        agent.due();
        assertThat(answer(1, Answer.Kind.ACCEPTED)).isTrue();

        List<InstanceWrite> writes = agent.writes(5);
        assertThat(writes).singleElement().satisfies(write -> {
            assertThat(write.next()).isEqualTo(new InstanceProgress(InstanceState.ACCEPTED, "", 2, 5));
            assertThat(write.recordRevision()).isEqualTo(recordRevision);
            assertThat(write.txn().compares()).hasSize(2);
        });
        assertThat(agent.writes(5)).isEmpty();
        agent.retry(writes.get(0));
        assertThat(agent.writes(6)).hasSize(1);
        target(ONE, InstanceState.ACCEPTED);
        agent.retry(writes.get(0));
        assertThat(agent.writes(7)).as("it is stored").isEmpty();
    }

    @Test
    void what_the_host_has_in_hand_is_not_handed_out_again() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        agent.due();
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(agent.writes(5)).hasSize(1);
        answer(1, Answer.Kind.ACCEPTED);
        agent.subscribed(2, "prod", TWO, ClientTraits.PLAIN);
        record(record.withTargets(1));
        assertThat(agent.writes(6)).as("other conditions").hasSize(1);
        agent.unsubscribed(2);
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(agent.writes(7)).isEmpty();
    }

    @Test
    @DisplayName("R6: an answer of another step, to nothing, or of another kind is refused")
    void answers_that_do_not_fit_are_refused() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        assertThat(answer(1, Answer.Kind.ACCEPTED)).as("before it was asked").isFalse();
        agent.due();
        assertThat(answer(1, Answer.Kind.PREPARED)).isFalse();
        assertThat(answer(1, Answer.Kind.APPLIED)).isFalse();
        assertThat(answer(9, Answer.Kind.ACCEPTED)).as("unknown subscription").isFalse();
        assertThat(agent.answered(1, new Answer(Answer.Kind.ACCEPTED, 8, 2, "")))
                .as("unknown rollout")
                .isFalse();
        assertThat(agent.answered(1, new Answer(Answer.Kind.ACCEPTED, 7, 1, "")))
                .isFalse();
        assertThat(agent.answered(1, new Answer(Answer.Kind.ACCEPTED, 7, 3, "")))
                .isFalse();
        phase(Phase.PRE_COMMIT);
        assertThat(agent.answered(1, new Answer(Answer.Kind.ACCEPTED, 7, 2, "")))
                .as("late")
                .isFalse();
        assertThat(agent.writes(5)).isEmpty();
    }

    @Test
    void who_refused_once_has_refused() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        agent.due();
        answer(1, Answer.Kind.REJECTED);
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(written()).containsExactly(InstanceState.REJECTED);
        target(ONE, InstanceState.REJECTED);
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(written()).isEmpty();
    }

    @Test
    void who_went_along_may_take_it_back_until_the_step_is_over() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        agent.due();
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(written()).containsExactly(InstanceState.ACCEPTED);
        target(ONE, InstanceState.ACCEPTED);
        answer(1, Answer.Kind.REJECTED);
        assertThat(written()).containsExactly(InstanceState.REJECTED);
    }

    @Test
    void several_subscriptions_of_an_instance_have_the_weakest_of_their_answers() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        agent.subscribed(2, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        assertThat(due()).containsExactly("1 PREPARE 2", "2 PREPARE 2");
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(written()).as("the other has not answered").isEmpty();
        answer(2, Answer.Kind.REJECTED);
        assertThat(written()).containsExactly(InstanceState.REJECTED);
    }

    @Test
    void when_the_silent_one_of_two_subscriptions_ends_the_other_decides() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        agent.subscribed(2, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        agent.due();
        answer(1, Answer.Kind.ACCEPTED);
        agent.unsubscribed(2);
        assertThat(written()).containsExactly(InstanceState.ACCEPTED);
    }

    @Test
    @DisplayName("R3: who has not accepted the value himself is asked for that before he is to hold it")
    void a_new_process_of_the_same_id_votes_before_it_holds_the_value() {
        begin(InstanceState.ACCEPTED, Phase.PRE_COMMIT);
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        assertThat(due()).containsExactly("1 PREPARE 2");
        assertThat(answer(1, Answer.Kind.PREPARED)).isFalse();
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(written()).as("voted already").isEmpty();
        assertThat(due()).containsExactly("1 STAGE 2");
        answer(1, Answer.Kind.PREPARED);
        assertThat(written()).containsExactly(InstanceState.PREPARED);
    }

    @Test
    void a_new_process_of_the_same_id_may_refuse() {
        begin(InstanceState.ACCEPTED, Phase.PRE_COMMIT);
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        agent.due();
        answer(1, Answer.Kind.REJECTED);
        assertThat(written()).containsExactly(InstanceState.REJECTED);
    }

    @Test
    @DisplayName("R5: outside of the cohort nobody is asked")
    void a_stage_asks_its_cohort() {
        RolloutPlan plan = Samples.progressive(Strategy.Tolerance.NONE);
        record = RolloutRecord.created(7, plan, Phase.PENDING, 0);
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        agent.subscribed(2, "prod", TWO, ClientTraits.PLAIN);
        record(record);
        target(ONE, InstanceState.OFFERED);
        target(TWO, InstanceState.OFFERED);
        long first = CohortOrder.of("prod", 7, ONE);
        long second = CohortOrder.of("prod", 7, TWO);
        record(record.movedToStage(0, Math.min(first, second), "", 0));
        assertThat(due()).containsExactly((first < second ? "1" : "2") + " COMMIT 2");
        record(record.withPaused(true, ""));
        assertThat(due()).as("a pause is a step").containsExactly((first < second ? "1" : "2") + " COMMIT 3");
    }

    @Test
    void who_failed_is_asked_to_go_back_once() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.FAILED, Phase.DO_COMMIT);
        assertThat(due()).isEmpty();
        phase(Phase.ROLLING_BACK);
        assertThat(due()).containsExactly("1 REVERT 3");
        answer(1, Answer.Kind.FAILED);
        assertThat(written()).containsExactly(InstanceState.FAILED);
        target(ONE, InstanceState.FAILED);
        agent.unsubscribed(1);
        agent.subscribed(2, "prod", ONE, ClientTraits.PLAIN);
        assertThat(due()).isEmpty();
    }

    @Test
    void ended_rollouts_are_forgotten() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);
        assertThat(due()).containsExactly("1 PREPARE 2");
        record(record.movedTo(Phase.ABORTED, "", 0));
        assertThat(answer(1, Answer.Kind.ACCEPTED)).isFalse();
        assertThat(due()).isEmpty();
    }

    @Test
    void orderlyStop_dropsTheTarget_evenIfItIsEnrolledAfterwards() {
        record(RolloutRecord.created(7, Samples.atomic(Quorum.ALL), Phase.PENDING, 0));
        target(ONE, InstanceState.OFFERED);

        agent.departed("prod", ONE, Departure.STOPPED, 5);
        agent.departed("prod", TWO, Departure.STOPPED, 5);
        assertThat(agent.writes(5)).extracting(InstanceWrite::instance).containsExactly(ONE);
        target(TWO, InstanceState.OFFERED);

        assertThat(agent.writes(6)).singleElement().satisfies(write -> {
            assertThat(write.instance()).isEqualTo(TWO);
            assertThat(write.next().dropped()).isTrue();
        });
    }

    @Test
    void stopAfterAFailedStart_keepsTheTargetOfARolloutWithRestarts() {
        requestRestarts();
        begin(InstanceState.OFFERED, Phase.CAN_COMMIT);

        agent.departed("prod", ONE, Departure.FAILED_START, 5);

        assertThat(agent.writes(5)).isEmpty();
    }

    @Test
    void stopJustBeforeTheRolloutOfAWrite_isStored() {
        agent.departed("prod", ONE, Departure.STOPPED, 5);
        Strategy published = new Strategy.Checked(1, 1, 1, true).afterVote(List.of("orders"));
        record(RolloutRecord.created(7, Samples.plan(published), Phase.PENDING, 6));
        phase(Phase.DO_COMMIT);

        assertThat(agent.writes(7))
                .singleElement()
                .matches(write -> write.next().dropped());
    }

    @Test
    void stopBeforeTheRolloutOfAWrite_doesNotSilenceALaterProcess() {
        agent.departed("prod", ONE, Departure.STOPPED, 5);
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        record = RolloutRecord.created(
                7, Samples.plan(new Strategy.Checked(1, 1, 1, true).afterVote(List.of("orders"))), Phase.PENDING, 6);
        begin(InstanceState.OFFERED, Phase.DO_COMMIT);
        due();
        answer(1, Answer.Kind.FAILED);

        assertThat(agent.writes(7)).extracting(write -> write.next().state()).containsExactly(InstanceState.FAILED);
    }

    private void requestRestarts() {
        record = record.withPlan(record.plan().withRestarts(RestartPlan.DEFAULT.withScope(RestartScope.CHANGED)));
    }

    @Test
    void stopForARestart_dropsNobody() {
        requestRestarts();
        begin(InstanceState.RESTARTING, Phase.DO_COMMIT);

        agent.departed("prod", ONE, Departure.STOPPED, 5);

        assertThat(agent.writes(5)).isEmpty();
    }

    @Test
    void stopRightAfterARestart_isStoredAfterItsReport() {
        agent.subscribed(1, "prod", ONE, new ClientTraits(true, false));
        begin(InstanceState.RESTARTING, Phase.DO_COMMIT);
        due();
        answer(1, Answer.Kind.APPLIED);
        InstanceProgress back = agent.writes(5).get(0).next();

        agent.unsubscribed(1);
        agent.departed("prod", ONE, Departure.STOPPED, 5);
        assertThat(agent.writes(5)).isEmpty();
        Bytes stored = RolloutRecordCodec.encode(new InstanceProgress(back.state(), "", back.step(), 5, true));
        changed(new Event(new KeyValue(RolloutKeys.instance("prod", 7, ONE), stored, 1, ++revision, 1, 0), null));

        assertThat(agent.writes(6))
                .singleElement()
                .matches(write -> write.next().dropped());
    }

    @Test
    void failureJustBeforeAnOrderlyStop_isStored() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.PREPARED, Phase.DO_COMMIT);
        due();
        answer(1, Answer.Kind.FAILED);

        agent.unsubscribed(1);
        agent.departed("prod", ONE, Departure.STOPPED, 5);

        assertThat(written()).containsExactly(InstanceState.FAILED);
    }

    @Test
    void failureToStoreTheValue_isWritten_insteadOfAskingAgain() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.ACCEPTED, Phase.PRE_COMMIT);
        due();
        answer(1, Answer.Kind.ACCEPTED);
        assertThat(due()).containsExactly("1 STAGE 2");

        answer(1, Answer.Kind.FAILED);

        assertThat(due()).isEmpty();
        assertThat(written()).containsExactly(InstanceState.FAILED);
    }

    @Test
    void instanceThatAbstained_doesNotFailForLackOfAValueToStore() {
        agent.subscribed(1, "prod", ONE, ClientTraits.PLAIN);
        begin(InstanceState.ACCEPTED, Phase.PRE_COMMIT);

        agent.answered(1, Answer.abstain(agent.due().get(0).directive(), "it is starting"));
        assertThat(due()).containsExactly("1 STAGE 2");
        answer(1, Answer.Kind.FAILED);

        assertThat(agent.writes(5)).singleElement().satisfies(write -> {
            assertThat(write.next().state()).isEqualTo(InstanceState.PREPARED);
            assertThat(write.next().findAbstention()).contains("it is starting");
        });
    }

    @Test
    void failedStart_countsOnlyForAProcessThatStartedWithTheRelease() {
        record = record.withPlan(record.plan().withRestarts(RestartPlan.DEFAULT.withScope(RestartScope.CHANGED)));
        agent.subscribed(1, "prod", ONE, new ClientTraits(true, true));
        begin(InstanceState.PREPARED, Phase.DO_COMMIT);
        agent.startFailed("prod", ONE, "the old database hangs");
        assertThat(agent.unsubscribed(1)).isFalse();
        assertThat(written()).isEmpty();

        agent.subscribed(2, "prod", ONE, new ClientTraits(true, true));
        agent.startFailed("prod", ONE, "the new database refuses");
        Bytes started = RolloutRecordCodec.encode(agent.writes(5).get(0).next());
        changed(new Event(new KeyValue(RolloutKeys.instance("prod", 7, ONE), started, 1, ++revision, 1, 0), null));
        assertThat(written()).containsExactly(InstanceState.FAILED);
    }
}
