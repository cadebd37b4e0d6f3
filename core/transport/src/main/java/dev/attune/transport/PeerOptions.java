package dev.attune.transport;

import dev.attune.consensus.BufferSizes;
import dev.attune.consensus.MemberId;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The settings of one member's transport.
 *
 * @param clusterId 1 to 100 characters that must match on both sides; separates clusters that share a network
 * @param listen the address to listen on; port 0 selects a free port
 * @param frameBytesMax the maximum size of a received or sent frame, 1 KiB to 256 MiB
 * @param queueBytesMax the size limit of one peer's send queue; beyond it, calls fail with OVERLOADED and messages are
 *     dropped
 */
public record PeerOptions(
        MemberId self,
        String clusterId,
        InetSocketAddress listen,
        Optional<PeerTls> tls,
        int frameBytesMax,
        long queueBytesMax) {
    public PeerOptions {
        if (clusterId.isEmpty() || clusterId.length() > 100)
            throw new IllegalArgumentException("clusterId: \"" + clusterId + "\" (expected: 1 to 100 characters)");
        if (frameBytesMax < 1 << 10 || frameBytesMax > 1 << 28)
            throw new IllegalArgumentException("frameBytesMax: " + frameBytesMax + " (expected: 1 KiB..256 MiB)");
        if (queueBytesMax < frameBytesMax)
            throw new IllegalArgumentException(
                    "queueBytesMax: " + queueBytesMax + " (expected: >= frameBytesMax " + frameBytesMax + ")");
    }

    /** Returns the defaults: no TLS, frames of up to 9 MiB, and a send queue of up to 64 MiB per peer. */
    public static PeerOptions of(MemberId self, String clusterId, InetSocketAddress listen) {
        return new PeerOptions(self, clusterId, listen, Optional.empty(), 9 << 20, BufferSizes.scaleToHeap(64 << 20));
    }

    public PeerOptions withTls(PeerTls newTls) {
        return new PeerOptions(self, clusterId, listen, Optional.of(newTls), frameBytesMax, queueBytesMax);
    }
}
