package dev.attune.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PeerQuestionsTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");

    private static final byte[] QUESTION = {7};

    private final LoopbackPeers peers = new LoopbackPeers("test");
    private PeerQuestions asking;
    private NettyPeerTransport asked;

    @BeforeEach
    void open() throws Exception {
        asking = new PeerQuestions(peers.start(A));
        asked = peers.start(B);
    }

    @AfterEach
    void close() {
        peers.close();
    }

    @Test
    void question_isAnswered() throws Exception {
        new PeerQuestions(asked).serve((from, question) -> CompletableFuture.completedFuture(question));

        assertThat(asking.ask(B, QUESTION).get(1, TimeUnit.MINUTES)).isEqualTo(QUESTION);
    }

    @Test
    void memberThatIsStarting_givesNoAnswerYet() {
        assertThat(asking.ask(B, QUESTION)).failsWithin(1, TimeUnit.MINUTES);
    }
}
