package dev.attune.consensus.bootstrap;

import static dev.attune.consensus.bootstrap.DiskIdResponse.NOTED;
import static dev.attune.consensus.bootstrap.DiskIdResponse.OTHER_DISK;
import static dev.attune.consensus.bootstrap.DiskIdResponse.TOGETHER;
import static dev.attune.consensus.bootstrap.FirstVote.Decision.COME_BACK;
import static dev.attune.consensus.bootstrap.FirstVote.Decision.VOTE;
import static dev.attune.consensus.bootstrap.FirstVote.Decision.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.bootstrap.FirstVote.Decision;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FirstVoteTest {
    private static Decision decide(int voters, boolean timedOut, DiskIdResponse... answers) {
        List<MemberId> members = new ArrayList<>();
        for (int i = 0; i < voters; i++) members.add(new MemberId("m" + i));
        FirstVote vote = new FirstVote(members.get(0), members);
        for (int i = 0; i < answers.length; i++) vote.answered(members.get(i + 1), answers[i]);
        return vote.decide(timedOut);
    }

    @Test
    void allThree_beginAtOnce() {
        assertThat(decide(3, false, TOGETHER, TOGETHER)).isEqualTo(VOTE);
    }

    @Test
    void twoOfThree_waitForTheThirdAndBeginWithoutIt() {
        assertThat(decide(3, false, TOGETHER)).isEqualTo(WAIT);
        assertThat(decide(3, true, TOGETHER)).isEqualTo(VOTE);
    }

    @Test
    void oneThatComesLate_needsAllWhoMayKnowAnotherDisk() {
        assertThat(decide(3, true, NOTED)).isEqualTo(WAIT);
        assertThat(decide(3, false, NOTED, NOTED)).isEqualTo(VOTE);
        assertThat(decide(5, true, NOTED, NOTED)).isEqualTo(WAIT);
        assertThat(decide(5, false, NOTED, NOTED, NOTED)).isEqualTo(VOTE);
    }

    @Test
    void oneWhoKnowsAnotherDisk_isEnough() {
        assertThat(decide(5, true, TOGETHER, TOGETHER, TOGETHER, OTHER_DISK)).isEqualTo(COME_BACK);
        assertThat(decide(2, true, OTHER_DISK)).isEqualTo(COME_BACK);
    }

    @Test
    void nobodyThere_waits() {
        for (int voters = 2; voters <= 7; voters++)
            assertThat(decide(voters, true)).isEqualTo(WAIT);
    }
}
