package dev.attune.consensus.raft;

import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.transport.PeerTransport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The calls with which a member rejoins its group. A request and its response are one byte each. */
final class RejoinCalls {
    /** Requests the sender's role. The response is a {@link RejoinPlan.Part}. */
    static final int ASK = 1;
    /** Requests the removal of the sender, whose log is corrupt. */
    static final int LEAVE = 2;
    /** Requests that the sender be added as a learner. */
    static final int JOIN = 3;
    /** Requests the sender's promotion to voter. */
    static final int VOTE = 4;
    /** Announces a learner's promotion to it, so that it completes the promotion if the leader fails. */
    static final int EXPECT_VOTE = 5;
    /** Cancels the receiver's pending promotion or rejoin. */
    static final int FORGET = 6;
    /** Checks that a member is reachable. */
    static final int PING = 7;

    /** The transport service of these calls. */
    static final int SERVICE = 2;

    static final byte AGAIN = 0;
    static final byte DONE = 1;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final PeerTransport transport;

    RejoinCalls(PeerTransport transport) {
        this.transport = transport;
    }

    /** Handles one call; must not block the transport thread. */
    @FunctionalInterface
    interface Answers {
        CompletableFuture<Byte> answer(MemberId from, int kind);
    }

    void serve(Answers answers) {
        transport.serve(SERVICE, (from, message) -> {
            if (message.length != 1)
                return CompletableFuture.failedFuture(new AttuneException(
                        ErrorCode.INVALID_ARGUMENT, "rejoin call: " + message.length + " bytes (expected: 1)"));
            return answers.answer(from, message[0]).thenApply(answer -> new byte[] {answer});
        });
    }

    CompletableFuture<Byte> call(MemberId to, int kind) {
        return transport.call(to, SERVICE, new byte[] {(byte) kind}, TIMEOUT).thenApply(answer -> {
            if (answer.length != 1)
                throw new AttuneException(ErrorCode.INTERNAL, "rejoin answer: " + answer.length + " bytes");
            return answer[0];
        });
    }
}
