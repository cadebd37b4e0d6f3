package dev.attune.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class PeerQuestionsTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final int ENGINE = 2;
    private static final byte[] QUESTION = {7};

    private final LoopbackPeers peers = new LoopbackPeers("test");
    private PeerQuestions asking;
    private NettyPeerTransport asked;

    @BeforeEach
    void open() throws Exception {
        asking = new PeerQuestions(peers.start(A), ENGINE);
        asked = peers.start(B);
    }

    @AfterEach
    void close() {
        peers.close();
    }

    @Test
    void question_isAnswered() throws Exception {
        new PeerQuestions(asked, ENGINE).serve((from, question) -> CompletableFuture.completedFuture(question));

        assertThat(asking.ask(B, QUESTION).get(1, TimeUnit.MINUTES)).isEqualTo(QUESTION);
    }

    @Test
    void memberThatIsStarting_givesNoAnswerYet() {
        assertThat(asking.ask(B, QUESTION)).failsWithin(1, TimeUnit.MINUTES);
    }

    @Test
    @DisplayName(
            "O1: a member of an older release, whose engine runs and which knows no questions, answers with nothing")
    void olderMember_answersWithNothing() throws Exception {
        asked.serve(
                ENGINE,
                (from, request) -> CompletableFuture.failedFuture(
                        new AttuneException(ErrorCode.INVALID_ARGUMENT, "0 bytes (expected: 1)")));

        assertThat(asking.ask(B, QUESTION).get(1, TimeUnit.MINUTES)).isEmpty();
    }
}
