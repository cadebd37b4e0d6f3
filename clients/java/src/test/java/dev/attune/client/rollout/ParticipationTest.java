package dev.attune.client.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.rollout.Participation.Act;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.rollout.RestartScope;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class ParticipationTest {
    private static final State OLD = state(10, 1, "a=1");
    private static final State NEW = state(11, 2, "a=2");
    private static final State OTHER = state(12, 3, "a=3");

    private final Participation<State> one = new Participation<>(State::showsSameAs);

    private record State(long revision, long release, String text) {
        boolean showsSameAs(State other) {
            return release == other.release && text.equals(other.text);
        }
    }

    private static State state(long revision, long release, String text) {
        return new State(revision, release, text);
    }

    private static Directive directive(Directive.Kind kind, long step) {
        return new Directive(kind, 7, step, 20 + step);
    }

    private static Act<State> say(Answer.Kind kind, long step, String reason) {
        return new Act.Say<>(new Answer(kind, 7, step, reason));
    }

    private void accepted() {
        Directive prepare = directive(Directive.Kind.PREPARE, 2);
        assertThat(one.directed(prepare, NEW)).containsExactly(new Act.Ask<>(prepare, NEW));
        assertThat(one.voted(prepare, NEW, "")).containsExactly(say(Answer.Kind.ACCEPTED, 2, ""));
    }

    private void prepared() {
        accepted();
        Directive stage = directive(Directive.Kind.STAGE, 3);
        assertThat(one.directed(stage, null)).containsExactly(new Act.Stage<>(stage, NEW));
        assertThat(one.staged(stage, "")).containsExactly(say(Answer.Kind.PREPARED, 3, ""));
    }

    private void switched() {
        prepared();
        assertThat(one.isDecided(OLD, NEW)).isTrue();
        one.inForce(OLD, NEW);
    }

    @Test
    @DisplayName("R2: what was accepted is put in force without asking when an update brings exactly that")
    void acceptedState_isDecidedOnlyWhenItComesExactlySo() {
        prepared();
        assertThat(one.isDecided(OLD, state(99, 2, "a=2"))).isTrue();
        assertThat(one.isDecided(OLD, OTHER)).isFalse();
        assertThat(one.isDecided(OLD, state(99, 2, "a=2 "))).isFalse();
        one.inForce(OLD, NEW);
        one.applied("");

        assertThat(one.directed(directive(Directive.Kind.COMMIT, 4), null))
                .containsExactly(new Act.Unstage<>(7), say(Answer.Kind.APPLIED, 4, ""));
        assertThat(one.directed(directive(Directive.Kind.COMMIT, 4), null))
                .containsExactly(say(Answer.Kind.APPLIED, 4, ""));
    }

    @Test
    void rejectedState_isNotRemembered() {
        Directive prepare = directive(Directive.Kind.PREPARE, 2);
        one.directed(prepare, NEW);

        assertThat(one.voted(prepare, NEW, "too small")).containsExactly(say(Answer.Kind.REJECTED, 2, "too small"));
        assertThat(one.isDecided(OLD, NEW)).isFalse();
        assertThat(one.directed(directive(Directive.Kind.STAGE, 3), null))
                .containsExactly(say(Answer.Kind.FAILED, 3, "nothing was accepted"));
    }

    @Test
    @DisplayName("R6: a directive, a vote and a write of an earlier step have no effect")
    void overtakenSteps_areDropped() {
        accepted();
        assertThat(one.directed(directive(Directive.Kind.ABORT, 5), null))
                .containsExactly(new Act.Abandon<>(NEW), say(Answer.Kind.REVERTED, 5, ""));

        assertThat(one.directed(directive(Directive.Kind.PREPARE, 2), NEW)).isEmpty();
        assertThat(one.directed(directive(Directive.Kind.STAGE, 3), null)).isEmpty();
        assertThat(one.voted(directive(Directive.Kind.PREPARE, 2), NEW, "")).isEmpty();
        assertThat(one.isDecided(OLD, NEW)).isFalse();
        assertThat(one.staged(directive(Directive.Kind.STAGE, 3), "")).containsExactly(new Act.Unstage<>(7));
    }

    @Test
    @DisplayName("R3: prepared is said only after the write, and again without another one")
    void failedWrite_isAFailure() {
        accepted();
        Directive stage = directive(Directive.Kind.STAGE, 3);
        one.directed(stage, null);
        assertThat(one.staged(stage, "disk full")).containsExactly(say(Answer.Kind.FAILED, 3, "disk full"));

        assertThat(one.directed(stage, null)).containsExactly(new Act.Stage<>(stage, NEW));
        one.staged(stage, "");
        assertThat(one.directed(stage, null)).containsExactly(say(Answer.Kind.PREPARED, 3, ""));
        assertThat(one.directed(directive(Directive.Kind.PREPARE, 3), state(50, 2, "a=2")))
                .containsExactly(say(Answer.Kind.ACCEPTED, 3, ""));
    }

    @Test
    void stateFoundOnDisk_isPreparedWithoutAsking() {
        one.restored(7, 3, NEW);

        assertThat(one.directed(directive(Directive.Kind.PREPARE, 3), NEW))
                .containsExactly(say(Answer.Kind.ACCEPTED, 3, ""));
        assertThat(one.directed(directive(Directive.Kind.STAGE, 3), null))
                .containsExactly(say(Answer.Kind.PREPARED, 3, ""));
    }

    @Test
    void failureWhileApplying_isToldAndTheWayBackIsDecided() {
        switched();
        one.applied("pool would not resize");
        assertThat(one.directed(directive(Directive.Kind.COMMIT, 4), null))
                .containsExactly(new Act.Unstage<>(7), say(Answer.Kind.FAILED, 4, "pool would not resize"));

        State back = state(30, 1, "a=1");
        assertThat(one.isWayBack(back)).isTrue();
        assertThat(one.isDecided(NEW, back)).isTrue();
        one.inForce(NEW, back);
        one.applied("");
        assertThat(one.directed(directive(Directive.Kind.REVERT, 5), null))
                .containsExactly(say(Answer.Kind.REVERTED, 5, ""));
        assertThat(one.isWayBack(back)).isFalse();
    }

    @Test
    void wayBackThatFails_isTold() {
        switched();
        one.applied("");
        one.inForce(NEW, OLD);
        one.applied("stuck");

        assertThat(one.directed(directive(Directive.Kind.REVERT, 5), null))
                .contains(say(Answer.Kind.FAILED, 5, "stuck"));
    }

    @Test
    void commitOfAStateThatWasVetoed_isARejection() {
        one.vetoed("no");
        assertThat(one.directed(directive(Directive.Kind.COMMIT, 4), null))
                .containsExactly(say(Answer.Kind.REJECTED, 4, "no"));
        one.inForce(OLD, OTHER);
        one.applied("");
        assertThat(one.directed(directive(Directive.Kind.COMMIT, 4), null))
                .containsExactly(say(Answer.Kind.APPLIED, 4, ""));
    }

    private Answer report(long write, boolean needsSwitch) {
        Directive commit = directive(Directive.Kind.COMMIT, 4).about(new Directive.Subject(write, needsSwitch));
        return ((Act.Say<State>) one.directed(commit, null).get(0)).answer();
    }

    @Test
    void receipt_isThatOfTheFirstUpdateWithTheWrite_untilTheWriteIsDecided() {
        one.issue(Set.of(1L), new Receipt(Answer.Kind.FAILED, "broken", true, false), true);
        one.issue(Set.of(1L, 2L), new Receipt(Answer.Kind.APPLIED, "", true, false), true);
        one.applied("a later failure");

        assertThat(report(1, true)).isEqualTo(new Answer(Answer.Kind.FAILED, 7, 4, "broken"));
        one.retain(Set.of(2L));
        assertThat(report(2, true)).isEqualTo(new Answer(Answer.Kind.APPLIED, 7, 4, ""));
        assertThat(report(1, true).findAbstention()).contains(Answer.NOT_SWITCHED);
    }

    @Test
    void processThatStartedWithAWrite_confirmsItOnlyWhereNoSwitchIsNeeded() {
        one.issue(Set.of(1L), new Receipt(Answer.Kind.APPLIED, "", false, false), true);

        assertThat(report(1, true).abstains()).isTrue();
        assertThat(report(1, false).abstains()).isFalse();
    }

    @Test
    void rejectionThatIsOlderThanTheWrite_isAnAbstention_untilTheInstanceIsRepaired() {
        one.vetoed("old cause");
        one.issue(Set.of(1L), new Receipt(Answer.Kind.REJECTED, "old cause", true, false), false);
        one.issue(Set.of(2L), new Receipt(Answer.Kind.REJECTED, "new cause", true, false), false);

        assertThat(one.reject(directive(Directive.Kind.PREPARE, 2), "old cause").abstains())
                .isTrue();
        assertThat(report(1, true).findAbstention()).contains(Answer.ALREADY_REJECTS + "old cause");
        one.issue(Set.of(1L, 2L), new Receipt(Answer.Kind.APPLIED, "", true, false), true);
        assertThat(report(1, true)).isEqualTo(new Answer(Answer.Kind.APPLIED, 7, 4, ""));
        assertThat(report(2, true).kind()).isEqualTo(Answer.Kind.REJECTED);
    }

    private void acceptWrite(long index) {
        Directive prepare = new Directive(Directive.Kind.PREPARE, Directive.FIRST_WRITE + index, 1, 5);
        State trial = state(index, 100 + index, "write");
        one.directed(prepare, trial);
        one.voted(prepare, trial, "");
    }

    @Test
    void otherTraffic_neverDisplacesARolloutInProgress_andIsItselfForgotten() {
        prepared();
        for (long i = 0; i < 1_000; i++) {
            acceptWrite(i);
            one.directed(new Directive(Directive.Kind.COMMIT, 8 + i, 1, 5), null);
        }

        assertThat(one.isDecided(OLD, NEW)).isTrue();
        assertThat(one.isDecided(OLD, state(0, 1_099, "write"))).isTrue();
        assertThat(one.isDecided(OLD, state(0, 1_097 - Participation.OPEN_WRITES_MAX, "write")))
                .isFalse();
    }

    @Test
    void decidedWrites_ignoreLateDirectives_untilNewerOnesEvictThem() {
        for (long i = 0; i < 1_000; i++)
            one.directed(new Directive(Directive.Kind.COMMIT, Directive.FIRST_WRITE + i, 2, 5), null);

        for (long i = 1_000 - Participation.TALKS_MAX; i < 1_000; i++)
            assertThat(one.directed(new Directive(Directive.Kind.PREPARE, Directive.FIRST_WRITE + i, 1, 5), NEW))
                    .isEmpty();
        assertThat(one.directed(new Directive(Directive.Kind.PREPARE, Directive.FIRST_WRITE + 900, 1, 5), NEW))
                .hasSize(1);
    }

    private void acceptWrite(long write, State trial) {
        Directive prepare = new Directive(Directive.Kind.PREPARE, Directive.FIRST_WRITE + write, 1, 20);
        one.directed(prepare, trial);
        one.voted(prepare, trial, "");
    }

    @Test
    void writesWhoseEndWasMissed_releaseTheirStates_butARolloutDoesNot() {
        State waiting = state(13, 4, "a=4");
        one.restored(7, 2, waiting);
        acceptWrite(1, OTHER);
        acceptWrite(2, NEW);
        one.inForce(OLD, NEW);

        for (long write = 1; write < Participation.IDLE_UPDATES_MAX; write++) one.retain(Set.of(write));
        assertThat(one.isWayBack(OLD)).isTrue();
        assertThat(one.isDecided(NEW, OTHER)).isTrue();

        one.retain(Set.of(1_000L));
        assertThat(one.isWayBack(OLD)).isFalse();
        assertThat(one.isDecided(NEW, OTHER)).isFalse();
        assertThat(one.isDecided(OLD, NEW)).isFalse();
        assertThat(one.isDecided(NEW, waiting)).isTrue();
    }

    @Test
    void writeThatStaysOpen_keepsItsWayBack() {
        acceptWrite(1, NEW);
        one.inForce(OLD, NEW);

        for (long other = 2; other < 3 * Participation.IDLE_UPDATES_MAX; other++) one.retain(Set.of(1L, other));
        assertThat(one.isWayBack(OLD)).isTrue();

        one.retain(Set.of());
        assertThat(one.isWayBack(OLD)).isFalse();
    }

    @Test
    void dryRun_isNotRemembered() {
        Directive dryRun = directive(Directive.Kind.DRY_RUN, 1);

        assertThat(one.directed(dryRun, NEW)).containsExactly(new Act.Ask<>(dryRun, NEW));

        assertThat(one.isDecided(OLD, NEW)).isFalse();
        assertThat(one.directed(directive(Directive.Kind.ABORT, 2), null))
                .containsExactly(say(Answer.Kind.REVERTED, 2, ""));
    }

    @Test
    void startingInstance_abstainsFromVotesAndWrites_butNotFromAStageOrARestart() {
        assertThat(one.abstainWhileStarting(directive(Directive.Kind.PREPARE, 2))
                        .flatMap(Answer::findAbstention))
                .contains("it is still starting");
        assertThat(one.abstainWhileStarting(new Directive(Directive.Kind.COMMIT, Directive.FIRST_WRITE, 2, 5)))
                .isPresent();

        assertThat(one.abstainWhileStarting(directive(Directive.Kind.COMMIT, 3)))
                .isEmpty();
        assertThat(one.abstainWhileStarting(directive(Directive.Kind.STAGE, 3))).isPresent();
        assertThat(one.abstainWhileStarting(new Directive(Directive.Kind.COMMIT, 7, 4, 5, RestartScope.CHANGED)))
                .isEmpty();
        assertThat(one.abstainWhileStarting(directive(Directive.Kind.RESTART, 4)))
                .isEmpty();
    }
}
