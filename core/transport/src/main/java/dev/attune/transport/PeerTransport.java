package dev.attune.transport;

import dev.attune.consensus.MemberId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The connections from one member to the others. Both consensus engines and request forwarding use it.
 *
 * <p>Every method may be called from any thread, and only {@link #close} blocks. Messages of one service to one member
 * are sent in call order.
 */
public interface PeerTransport extends AutoCloseable {
    /**
     * Sends a request and completes with the response. Fails with {@code UNAVAILABLE} if the request was certainly not
     * delivered, with {@code OUTCOME_UNKNOWN} if the connection broke or {@code timeout} passed after it was sent, and
     * with the handler's own {@link dev.attune.model.AttuneException} if the handler refused it.
     */
    CompletableFuture<byte[]> call(MemberId to, int service, byte[] request, Duration timeout);

    /** Sends a one-way message. It is dropped if the member is unreachable or its send queue is full. */
    void send(MemberId to, int service, byte[] message);

    /** Registers the handler of {@code service}. Call this method once per service, before traffic is expected. */
    void serve(int service, Handler handler);

    /** Registers a listener for the loss of an established connection, which hints that the member's process died. */
    void onDisconnect(java.util.function.Consumer<MemberId> listener);

    /** Returns the current use of all send queues. A transport without queues need not implement this. */
    default QueueUsage measureQueues() {
        return new QueueUsage(0, 0);
    }

    /** Returns the nodes of other clusters that this member has met. A transport without handshakes need not implement this. */
    default ForeignNodes foreignNodes() {
        return new ForeignNodes(System::nanoTime);
    }

    @Override
    void close();

    /** The bytes that wait to be sent, and the number of frames that have not fit. */
    record QueueUsage(long bytes, long refused) {}

    /** Handles the requests and messages of one service. It is called on a transport thread, and must not block. */
    @FunctionalInterface
    interface Handler {
        /** Returns the response to a request. For a one-way message, the result is ignored. */
        CompletableFuture<byte[]> handle(MemberId from, byte[] message);
    }
}
