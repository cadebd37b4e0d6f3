package dev.attune.server.node;

import dev.attune.consensus.MemberId;
import dev.attune.services.node.autopilot.PeerChannel;
import dev.attune.transport.PeerTransport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The autopilot's service on the connections between nodes. */
record AutopilotChannel(PeerTransport transport) implements PeerChannel {
    private static final int SERVICE = 33;

    @Override
    public CompletableFuture<byte[]> call(MemberId node, byte[] request, Duration timeout) {
        return transport.call(node, SERVICE, request, timeout);
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {
        transport.serve(SERVICE, (from, request) -> handler.apply(request));
    }
}
