package dev.attune.transport;

import dev.attune.consensus.Eventually;
import dev.attune.consensus.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/** Members with real sockets on loopback that find each other through one shared address book. */
public final class LoopbackPeers implements AutoCloseable {
    private static final AtomicBoolean WARMED_UP = new AtomicBoolean();

    private final String clusterId;
    private final Map<MemberId, InetSocketAddress> addresses = new ConcurrentHashMap<>();
    private final Map<MemberId, NettyPeerTransport> started = new ConcurrentHashMap<>();

    public LoopbackPeers(String clusterId) {
        this.clusterId = clusterId;
    }

    public NettyPeerTransport start(MemberId id) throws IOException {
        return start(id, options -> options);
    }

    /** Starts or, after a close, restarts a member on a new port. */
    public NettyPeerTransport start(MemberId id, UnaryOperator<PeerOptions> change) throws IOException {
        if (!WARMED_UP.getAndSet(true)) warmUp();
        PeerOptions options = PeerOptions.of(id, clusterId, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        NettyPeerTransport transport =
                NettyPeerTransport.start(change.apply(options), member -> Optional.ofNullable(addresses.get(member)));
        addresses.put(id, transport.listening());
        started.put(id, transport);
        return transport;
    }

    /** Makes the JVM's first connection, whose class loading can outlast the connection timeout on a busy machine. */
    private static void warmUp() throws IOException {
        try (LoopbackPeers peers = new LoopbackPeers("warm-up")) {
            MemberId server = new MemberId("a");
            peers.start(server).serve(1, (from, message) -> CompletableFuture.completedFuture(message));
            NettyPeerTransport caller = peers.start(new MemberId("b"));
            Eventually.await(
                    "the first call succeeds",
                    () -> caller.call(server, 1, new byte[1], Duration.ofMinutes(1))
                            .handle((response, failure) -> failure == null)
                            .join());
        }
    }

    InetSocketAddress addressOf(MemberId id) {
        return Objects.requireNonNull(addresses.get(id), id.value());
    }

    /** From now on the others look for a member there. */
    public void redirect(MemberId id, InetSocketAddress address) {
        addresses.put(id, address);
    }

    @Override
    public void close() {
        started.values().forEach(NettyPeerTransport::close);
    }
}
