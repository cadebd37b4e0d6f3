package dev.attune.services.node.autopilot;

import dev.attune.consensus.MemberId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Carries the autopilot's requests between nodes. Thread-safe; never blocks. */
public interface PeerChannel {
    /** Sends a request, and completes with the response. Fails if the node is unreachable, refuses it, or does not respond in time. */
    CompletableFuture<byte[]> call(MemberId node, byte[] request, Duration timeout);

    /** Sets the handler for the requests of other nodes, which must not block. Call this once. */
    void serve(Function<byte[], CompletableFuture<byte[]>> handler);
}
