package dev.attune.transport;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.bootstrap.DiskIdRpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Implements {@link DiskIdRpc}, which members with an empty disk use, over the peer transport. */
public final class PeerQuestions implements DiskIdRpc {
    private static final int SERVICE = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final PeerTransport transport;

    public PeerQuestions(PeerTransport transport) {
        this.transport = transport;
    }

    @Override
    public void serve(BiFunction<MemberId, byte[], CompletableFuture<byte[]>> answers) {
        transport.serve(SERVICE, answers::apply);
    }

    @Override
    public CompletableFuture<byte[]> ask(MemberId member, byte[] request) {
        return transport.call(member, SERVICE, request, TIMEOUT);
    }
}
