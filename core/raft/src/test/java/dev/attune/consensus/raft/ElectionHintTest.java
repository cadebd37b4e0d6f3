package dev.attune.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import dev.attune.consensus.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ElectionHintTest {
    private static final int USUAL_MILLIS = 60_000;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void thoseWhoAreLeft_standOneAfterTheOther() {
        List<MemberId> voters = Stream.of("d", "b", "a", "c").map(MemberId::new).toList();

        assertThat(Stream.of("a", "c", "d")
                        .map(each -> ElectionHint.rank(new MemberId(each), new MemberId("b"), voters)))
                .containsExactly(0, 1, 2);
    }

    @Test
    void secondInLine_votesAtOnceAndStandsWellAfterTheFirst() {
        Member first = new Member();
        Member second = new Member();

        first.hint.shortenTimeout(0);
        second.hint.shortenTimeout(1);

        int firstAtTheLatest =
                first.timeouts.get(0) + first.options.getRaftOptions().getMaxElectionDelayMs();
        assertThat(second.timeouts.get(0)).isGreaterThan(2 * firstAtTheLatest).isLessThan(USUAL_MILLIS / 4);
        assertThat(second.options.getElectionTimeoutMs()).isEqualTo(first.timeouts.get(0));

        second.hint.restoreTimeout();

        assertThat(second.options.getElectionTimeoutMs()).isEqualTo(USUAL_MILLIS);
    }

    private final class Member {
        final List<Integer> timeouts = new ArrayList<>();
        final NodeOptions options = new NodeOptions();
        final ElectionHint hint;

        Member() {
            options.setElectionTimeoutMs(USUAL_MILLIS);
            NodeImpl node = new NodeImpl() {
                @Override
                public void resetElectionTimeoutMs(int millis) {
                    timeouts.add(millis);
                    Member.this.options.setElectionTimeoutMs(millis);
                }
            };
            hint = new ElectionHint(node, options, timer);
        }
    }
}
