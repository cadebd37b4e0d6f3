package dev.attune.rollout.write;

import static dev.attune.model.rollout.Answer.Kind.ACCEPTED;
import static dev.attune.model.rollout.Answer.Kind.APPLIED;
import static dev.attune.model.rollout.Answer.Kind.FAILED;
import static dev.attune.model.rollout.Answer.Kind.REJECTED;
import static dev.attune.model.rollout.Answer.Kind.RESTART_NEEDED;
import static dev.attune.rollout.rules.FleetRules.RECONNECTION_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Answer;
import dev.attune.rollout.record.InstanceRef;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write with default timeouts. Voters are named {@code application/id}. */
final class WriteDecisionTest {
    private static final long VOTE_MILLIS = 2_000;
    private static final long OPEN_MILLIS = 6_000;
    private static final String WAITS = "waits";

    private final NodeVotes<String> here = new NodeVotes<>();
    private final Set<String> seen = new TreeSet<>();
    private WriteDecision decision = start(WriteTimeouts.of(VOTE_MILLIS, false));

    @Test
    void acceptedAndApplied_isReleased() {
        publish("orders/a", "orders/b");
        say(here, "orders/a", APPLIED);
        assertThat(decide(1)).isEqualTo(WAITS);
        here.answered("orders/b", new Answer(APPLIED, 1, NodeVotes.LAST_STEP, "port needs a restart"));
        assertThat(decide(1)).isEqualTo("RELEASE");
        assertThat(decision.decide(1).orElseThrow().tally().describeApplied())
                .isEqualTo("applied on 2 of 2 instances; not in effect on 1 (port needs a restart)");
    }

    @Test
    void nodeThatIsDown_isNamedButNotAwaited() {
        ask(here, "orders/a");
        say(here, "orders/a", ACCEPTED);
        decision.listed(new VoterRoster(Map.of("n2", Set.of()), Set.of(), Set.of(), Set.of()));
        assertThat(decide(0)).isEqualTo(WAITS);
        decision.listed(new VoterRoster(Map.of("n2", Set.of()), Set.of(), Set.of(), Set.of("n2")));
        assertThat(decide(0)).isEqualTo("PUBLISH");
        assertThat(decision.listSilentNodes()).containsExactly("n2");
    }

    @Test
    void rejection_refusesAtOnce_evenIfItsInstanceThenStops() {
        ask(here, "orders/a", "orders/b");
        say(here, "orders/b", REJECTED);
        here.disconnected("orders/b");
        here.drop("orders/b");
        assertThat(here.hasNews(0)).isTrue();
        assertThat(decide(0)).isEqualTo("REFUSE orders/b rejected the release");
    }

    @ParameterizedTest
    @CsvSource({
        "ACCEPTED, APPLIED, APPLIED, RELEASE",
        "ACCEPTED, APPLIED, FAILED, ROLL_BACK orders/a rejected the release",
        "REJECTED, , , REFUSE orders/a rejected the release"
    })
    void undo_passesAnObjection_onlyIfHalfOfTheInstancesAgree(
            Answer.Kind vote, Answer.Kind second, Answer.Kind third, String verdict) {
        decision = start(WriteTimeouts.of(VOTE_MILLIS, true).withMajority(true));
        ask(here, "orders/a", "orders/b", "orders/c");
        say(here, "orders/a", REJECTED);
        assertThat(decide(0)).isEqualTo(WAITS);
        say(here, "orders/b", ACCEPTED);
        say(here, "orders/c", vote);
        if (vote == ACCEPTED) {
            assertThat(decide(1)).isEqualTo("PUBLISH");
            commit();
            say(here, "orders/b", second);
            assertThat(decide(2)).isEqualTo(WAITS);
            say(here, "orders/c", third);
        }
        assertThat(decide(3)).isEqualTo(verdict);
    }

    @Test
    void undo_isRefusedByTheOnlyInstanceOfAnotherApplication() {
        decision = start(WriteTimeouts.of(VOTE_MILLIS, true).withMajority(true));
        ask(here, "orders/a", "orders/b", "billing/c");
        say(here, "orders/a", ACCEPTED);
        say(here, "orders/b", ACCEPTED);
        say(here, "billing/c", REJECTED);
        assertThat(decide(0)).isEqualTo("REFUSE billing/c rejected the release");
    }

    @Test
    void applicationWithoutAVote_refusesAfterThirtySeconds() {
        ask(here, "orders/a", "billing/b");
        say(here, "orders/a", ACCEPTED);
        assertThat(decide(29_999)).isEqualTo(WAITS);
        assertThat(decide(30_000)).startsWith("REFUSE no instance voted in time; no response from billing/b.");
    }

    @Test
    void silence_ofAnUrgentWrite_isNamed() {
        decision = start(WriteTimeouts.of(VOTE_MILLIS, true));
        ask(here, "orders/a", "billing/b");
        say(here, "orders/a", ACCEPTED);
        assertThat(decide(VOTE_MILLIS - 1)).isEqualTo(WAITS);
        assertThat(decide(VOTE_MILLIS)).isEqualTo("PUBLISH no instance of billing has checked the release");
    }

    @Test
    void slowVoter_isLeftOutAfterTheFirstVote_butItsLateRejectionRollsBack() {
        ask(here, "orders/a", "orders/b");
        say(here, "orders/a", ACCEPTED);
        assertThat(decide(1_000)).isEqualTo(WAITS);
        assertThat(decide(999 + VOTE_MILLIS)).isEqualTo(WAITS);
        assertThat(decide(1_000 + VOTE_MILLIS)).isEqualTo("PUBLISH");
        commit();
        assertThat(here.awaits("orders/b")).isFalse();
        here.answered("orders/b", new Answer(REJECTED, 1, NodeVotes.VOTE_STEP, "too large"));
        assertThat(decide(4_000)).isEqualTo("ROLL_BACK orders/b rejected the release: too large");
    }

    @Test
    void repeatedVote_isNoReport() {
        publish("orders/a");
        here.answered("orders/a", new Answer(ACCEPTED, 1, NodeVotes.VOTE_STEP, ""));
        assertThat(decide(OPEN_MILLIS - 1)).isEqualTo(WAITS);
        assertThat(decide(OPEN_MILLIS)).isEqualTo("HAND_OVER");
        say(here, "orders/a", FAILED);
        assertThat(decide(OPEN_MILLIS)).isEqualTo("ROLL_BACK orders/a could not apply the release");
    }

    @ParameterizedTest
    @CsvSource({"orders/b, RELEASE", "billing/b, HAND_OVER"})
    @DisplayName("R13: each application that voted must confirm the write")
    void crashedVoter_leavesTheWriteOpen_ifItsApplicationHasNoOther(String crashed, String verdict) {
        publish("orders/a", crashed);
        say(here, "orders/a", APPLIED);
        here.disconnected(crashed);
        assertThat(decide(1)).isEqualTo(verdict);
    }

    @Test
    void onlyVoterThatLeavesBeforeTheFirstTally_isNotTakenForAnEmptyFleet() {
        ask(here, "orders/a");
        here.departed("orders/a");

        assertThat(decide(0)).isEqualTo("PUBLISH no instance has checked the release");
    }

    @Test
    void voterThatLeavesBesideAnother_causesNoWarning() {
        ask(here, "orders/a", "orders/b");
        here.departed("orders/a");
        say(here, "orders/b", ACCEPTED);

        assertThat(decide(0)).isEqualTo("PUBLISH");
    }

    @Test
    void applicationThatHasLeft_isNamed_andItsRolloutDoesNotWaitForIt() {
        publish("orders/a", "billing/b");
        here.departed("billing/b");
        assertThat(decide(OPEN_MILLIS)).startsWith("HAND_OVER unconfirmed by billing");
        assertThat(decision.decide(OPEN_MILLIS).orElseThrow().unconfirmed()).containsExactly("orders");
        say(here, "orders/a", APPLIED);
        assertThat(decide(1)).isEqualTo("RELEASE unconfirmed by billing, whose instances shut down");
    }

    @Test
    void orderlyStop_doesNotExcuseTheCrashOfAnotherInstance() {
        publish("orders/a", "orders/b");
        here.departed("orders/a");
        here.disconnected("orders/b");
        assertThat(decide(1)).isEqualTo("HAND_OVER");
    }

    @Test
    void neededRestart_waitsForTheConfirmationOfOtherApplications() {
        publish("web/a", "orders/b");
        say(here, "web/a", RESTART_NEEDED);
        assertThat(decide(1)).isEqualTo(WAITS);
        say(here, "orders/b", APPLIED);
        assertThat(decide(1)).isEqualTo("HAND_OVER");
    }

    @Test
    void confirmation_outlastsAnOrderlyStop() {
        publish("orders/a");
        say(here, "orders/a", APPLIED);
        here.disconnected("orders/a");
        here.drop("orders/a");
        assertThat(decide(1)).isEqualTo("RELEASE");
    }

    @Test
    void neededRestart_handsOverWithoutWaitingForOthers() {
        publish("orders/a", "orders/b");
        say(here, "orders/a", RESTART_NEEDED);
        assertThat(decide(1)).isEqualTo("HAND_OVER");
    }

    @Test
    @DisplayName("R13: an announced application is awaited while it may be reconnecting")
    void announcedApplicationWithoutAVoter_isAwaited_andThenNamed() {
        decision.listed(new VoterRoster(Map.of(), Set.of("orders"), Set.of(), Set.of()));
        assertThat(decide(RECONNECTION_MILLIS - 1)).isEqualTo(WAITS);
        assertThat(decide(RECONNECTION_MILLIS)).isEqualTo("PUBLISH no instance has checked the release");
    }

    @Test
    void applicationWhoseAnnouncementExpiresDuringTheVote_isStillNamed() {
        decision.listed(new VoterRoster(Map.of(), Set.of("orders"), Set.of(), Set.of()));
        assertThat(decide(0)).isEqualTo(WAITS);
        decision.listed(new VoterRoster(Map.of(), Set.of(), Set.of(), Set.of()));
        assertThat(decide(1)).isEqualTo("PUBLISH no instance has checked the release");
    }

    @Test
    void announcedApplicationThatTheWriteDoesNotAffect_isNotAwaited() {
        decision.listed(new VoterRoster(Map.of(), Set.of("orders"), Set.of(), Set.of()));
        ask(here, "orders/a");
        here.drop("orders/a");
        assertThat(decide(0)).isEqualTo("PUBLISH");
    }

    @Test
    void instanceThatMovesToAnotherNode_countsThere_andThatNodeMustReport() {
        decision.listed(new VoterRoster(Map.of("n2", Set.of()), Set.of("orders"), Set.of(), Set.of()));
        ask(here, "orders/a");
        here.disconnected("orders/a");
        assertThat(decide(1_000)).isEqualTo(WAITS);
        NodeVotes<String> there = new NodeVotes<>();
        there.joined(new InstanceRef("orders", "a"));
        ask(there, "orders/a");
        say(there, "orders/a", ACCEPTED);
        decision.tallied("n2", there.toTally(Set.of()));
        assertThat(decision.decide(1_000).orElseThrow().tally().countAll()).isEqualTo(1);

        commit();
        decision.tallied("n2", NodeTally.UNKNOWN);
        assertThat(decide(OPEN_MILLIS - 1)).isEqualTo(WAITS);
        assertThat(decide(OPEN_MILLIS)).isEqualTo("HAND_OVER");
    }

    @Test
    void unresponsiveNode_standsForItsAnnouncedInstances() {
        decision.listed(new VoterRoster(Map.of("n2", Set.of("orders")), Set.of("orders"), Set.of(), Set.of()));
        assertThat(decide(30_000)).startsWith("REFUSE").contains("the instances on node n2");
    }

    @Test
    void unresponsiveNodeWithoutAnnouncements_delaysOnlyBriefly() {
        decision.listed(new VoterRoster(Map.of("n2", Set.of()), Set.of(), Set.of(), Set.of()));
        assertThat(decide(0)).isEqualTo(WAITS);
        assertThat(decide(500)).isEqualTo("PUBLISH");
    }

    @Test
    void applicationThatIsGoneAtTheSecondAttempt_isNamed() {
        ask(here, "billing/b");
        say(here, "billing/b", ACCEPTED);
        assertThat(decide(0)).isEqualTo("PUBLISH");

        decision = start(WriteTimeouts.of(VOTE_MILLIS, false));
        decision.tallied(WriteDecision.THIS_NODE, new NodeVotes<String>().toTally(Set.of()));
        assertThat(decision.decide(0).orElseThrow().reason()).isEqualTo("no instance has checked the release");
    }

    @Test
    void applicationOfANodeWithoutALease_isNamedAtOnce_unlessItVotesElsewhere() {
        decision.listed(new VoterRoster(Map.of(), Set.of(), Set.of("orders", "billing"), Set.of()));
        ask(here, "orders/a");
        say(here, "orders/a", ACCEPTED);
        assertThat(decide(0)).isEqualTo("PUBLISH no instance of billing has checked the release");
    }

    private WriteDecision start(WriteTimeouts timeouts) {
        WriteDecision started = new WriteDecision(timeouts, seen, any -> true, 0);
        started.listed(new VoterRoster(Map.of(), Set.of(), Set.of(), Set.of()));
        return started;
    }

    private void publish(String... voters) {
        ask(here, voters);
        for (String each : voters) say(here, each, ACCEPTED);
        assertThat(decide(0)).isEqualTo("PUBLISH");
        commit();
    }

    private void commit() {
        decision.published(OPEN_MILLIS);
        here.published();
    }

    private static void ask(NodeVotes<String> node, String... voters) {
        for (String each : voters) node.asked(each, new InstanceRef(each.split("/")[0], each.split("/")[1]));
    }

    private static void say(NodeVotes<String> node, String voter, Answer.Kind kind) {
        node.answered(voter, new Answer(kind, 1, node.isPublished() ? NodeVotes.LAST_STEP : NodeVotes.VOTE_STEP, ""));
    }

    private String decide(long nowMillis) {
        decision.tallied(WriteDecision.THIS_NODE, here.toTally(Set.of()));
        return decision.decide(nowMillis)
                .map(verdict -> (verdict.kind() + " " + verdict.reason()).strip())
                .orElse(WAITS);
    }
}
