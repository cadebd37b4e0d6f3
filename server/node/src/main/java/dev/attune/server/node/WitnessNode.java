package dev.attune.server.node;

import dev.attune.access.Principal;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.http.HttpListener;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.model.kv.Operation;
import dev.attune.server.api.WitnessRoutes;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.MemberFile;
import dev.attune.server.membership.AddressTable;
import dev.attune.server.membership.PeerCalls;
import dev.attune.server.options.NodeOptions;
import dev.attune.server.state.NodeThreads;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import dev.attune.transport.NettyPeerTransport;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that votes and stores no data. Its disk has only the part of the log that others may still need. Its port
 * serves a liveness check, and refers all other requests to other nodes. Started and closed by one thread.
 */
public final class WitnessNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WitnessNode.class);
    private static final long TICK_MILLIS = 500;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);

    private final NodeOptions options;
    private final AddressTable addresses = new AddressTable();
    private final MemberFile file;
    private final NettyPeerTransport transport;
    private final PeerCalls peers;
    private final ReplicatedLog log;
    private final NodeThreads threads;
    private final Vertx vertx;
    private final HttpListener listener;
    private final int apiPort;
    private final CertificateReloader renewal;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    private WitnessNode(NodeOptions options, Consumer<Throwable> onFatal) throws IOException {
        this.options = options;
        DataDirectory data = DataDirectory.open(options);
        file = new MemberFile(data.members());
        file.read().forEach(addresses::learn);
        options.peers().forEach(addresses::learn);
        transport = PortBinder.forPeers(options, data.networkId(), addresses);
        peers = new PeerCalls(transport);
        try {
            file.write(addresses.all());
            log = LogStart.startWitness(options, data, transport, (reason, cause) -> {
                LOG.error("event=fatal reason=\"{}\"", reason, cause);
                onFatal.accept(cause);
            });
            data.begin();
        } catch (IOException | RuntimeException e) {
            transport.close();
            throw e;
        }
        threads = new NodeThreads(options.id().value());
        vertx = VertxStart.vertx(DescriptorLimit.ofProcess(0));
        RouteTable table = new RouteTable();
        new WitnessRoutes(this::describeRedirect).mount(table);
        // Tokens are data, so a witness cannot authenticate anybody, and refuses all.
        listener = new HttpListener(
                vertx, table, token -> CompletableFuture.completedFuture(Principal.ANONYMOUS), new LiveStreams());
        try {
            apiPort = listener.listen(options.http()).join();
        } catch (CompletionException e) {
            close();
            throw PortBinder.refused(options.http(), e);
        }
        renewal = new CertificateReloader(options, listener::renewTls, transport);
        renewal.start(threads);
        peers.serveHealth(this::health);
        threads.timer().scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Starts a witness, which votes as soon as it reaches the other members.
     *
     * @param onFatal called once if this member cannot continue; the process should exit immediately
     */
    public static WitnessNode start(NodeOptions options, Consumer<Throwable> onFatal) throws IOException {
        return new WitnessNode(options, onFatal);
    }

    private MemberHealth health() {
        File disk = options.dataDirectory().toFile();
        LogStatus now = log.status();
        var upkeep = new MemberHealth.Upkeep(
                System.currentTimeMillis(),
                now.leader().isEmpty() ? "no leader" : "",
                renewal.earliestExpiryMillis(),
                MemberHealth.Backups.NONE);
        return new MemberHealth(
                now.committedIndex(),
                0,
                "",
                disk.getUsableSpace(),
                disk.getTotalSpace(),
                AttuneNode.VERSION,
                0,
                upkeep,
                DataFormat.CURRENT);
    }

    /** Returns a message that says why this node serves no clients, and which nodes do. */
    private String describeRedirect() {
        List<Member> others = addresses.all().stream()
                .filter(each -> !each.id().equals(options.id()))
                .toList();
        List<Member> known =
                others.stream().filter(each -> !each.apiAddress().isEmpty()).toList();
        String where = known.isEmpty()
                ? "another node of the cluster: "
                        + others.stream().map(each -> each.id().value()).collect(Collectors.joining(", "))
                : known.stream()
                        .map(each -> each.apiAddress() + " (" + each.id() + ")")
                        .collect(Collectors.joining(" or "));
        return options.id() + " is a witness: it votes and keeps no data. Connect to " + where + ".";
    }

    /** Fetches the other members' addresses, and stores this node's own if necessary. */
    private void tick() {
        LogStatus now = log.status();
        Optional<MemberId> asked = now.leader().or(this::pickOtherMember);
        if (asked.isEmpty()) return;
        peers.members(asked.get()).whenComplete((members, failure) -> {
            if (failure == null) updateMembers(members, now.leader());
        });
    }

    private Optional<MemberId> pickOtherMember() {
        List<MemberId> others = addresses.all().stream()
                .map(Member::id)
                .filter(id -> !id.equals(options.id()))
                .toList();
        if (others.isEmpty()) return Optional.empty();
        return Optional.of(others.get((int) Long.remainderUnsigned(System.nanoTime() >>> 20, others.size())));
    }

    private void updateMembers(List<Member> members, Optional<MemberId> leader) {
        Member self = options.self(peerPort(), apiPort);
        for (Member each : members) if (!each.id().equals(options.id())) addresses.learn(each);
        try {
            file.write(addresses.all());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (leader.isEmpty()) return;
        if (members.contains(self)) {
            ready.complete(null);
            return;
        }
        Operation put = Operation.Put.of(Member.key(self.id()), self.value());
        // The next tick sees the result, or tries again.
        peers.write(leader.get(), CommandCodec.encode(new Command.Mutate(null, put)));
    }

    /** Completes once a leader is followed and the cluster knows this node. */
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /** This member's view of the log. */
    public LogStatus status() {
        return log.status();
    }

    /** Reloads replaced certificate files now. */
    public void renewCertificates() {
        renewal.poll();
    }

    /** Returns the port of the health checks. */
    public int apiPort() {
        return apiPort;
    }

    /** Returns the port for other members. */
    public int peerPort() {
        return transport.listening().getPort();
    }

    @Override
    public void close() {
        await(listener.shutdown(SHUTDOWN_TIMEOUT));
        threads.close();
        log.close();
        transport.close();
        await(vertx.close().toCompletionStage().toCompletableFuture());
    }

    private static void await(CompletableFuture<Void> step) {
        try {
            step.get(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("event=slow-shutdown reason=\"{}\"", e.toString());
        }
    }
}
