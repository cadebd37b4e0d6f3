package dev.attune.server.node;

import dev.attune.http.HttpOptions;
import dev.attune.server.datadir.FailureMessages;
import dev.attune.server.membership.AddressTable;
import dev.attune.server.options.NodeOptions;
import dev.attune.transport.NettyPeerTransport;
import dev.attune.transport.PeerOptions;
import java.io.IOException;

/** Opens a node's ports. If one cannot be bound, the error names the option that sets it. */
final class PortBinder {
    private static final String HINT =
            ". When another node runs on this machine, give each its own --listen," + " --peer-listen and --data-dir.";

    private PortBinder() {}

    static NettyPeerTransport forPeers(NodeOptions options, String networkId, AddressTable addresses)
            throws IOException {
        PeerOptions peer = PeerOptions.of(options.id(), networkId, options.peerListen());
        try {
            return NettyPeerTransport.start(options.peerTls().map(peer::withTls).orElse(peer), addresses);
        } catch (IOException e) {
            if (!(e.getCause() instanceof IOException cause)) throw e;
            throw new IOException(
                    "--peer-listen " + options.peerListen().getHostString() + ":"
                            + options.peerListen().getPort() + " cannot be used: " + FailureMessages.text(cause) + HINT,
                    cause);
        }
    }

    /** Returns the error for a client port that cannot be bound. */
    static IOException refused(HttpOptions http, Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return new IOException(
                "--listen " + http.host() + ":" + http.port() + " cannot be used: " + FailureMessages.text(cause)
                        + HINT,
                cause);
    }
}
