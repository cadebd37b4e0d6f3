package dev.attune.transport;

import dev.attune.consensus.JournalMachine;
import dev.attune.consensus.LogCluster;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.bootstrap.FirstStart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Members of any engine with real files, and real sockets on loopback that can be cut. */
public abstract class SocketCluster implements LogCluster {
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Path root;
    private final boolean loneSurvivorHelps;
    private final LoopbackPeers peers;
    private final Map<MemberId, Running> running = new ConcurrentHashMap<>();
    private final Map<MemberId, String> refusals = new ConcurrentHashMap<>();

    /** @param group the same for all members of this cluster, and for no other in this process */
    protected SocketCluster(Path root, String group, boolean loneSurvivorHelps) {
        this.root = root;
        this.loneSurvivorHelps = loneSurvivorHelps;
        peers = new LoopbackPeers(group);
    }

    private record Running(ReplicatedLog log, JournalMachine machine, CuttableTransport transport) {}

    /** Starts the engine of one member. */
    @FunctionalInterface
    protected interface Starter {
        ReplicatedLog start(JournalMachine machine, PeerTransport transport) throws Exception;
    }

    @Override
    public void start(MemberId id, Membership initial) throws Exception {
        FirstStart.Settings settings =
                new FirstStart.Settings(id, initial, files(id), false, PATIENCE, loneSurvivorHelps);
        run(
                id,
                (machine, transport) -> FirstStart.start(
                        settings,
                        new PeerQuestions(transport),
                        begun -> start(id, initial, begun, machine, transport),
                        (reason, cause) -> refusals.put(id, reason)));
    }

    /**
     * Starts the engine of a member with its files below {@link #files}.
     *
     * @param begun whether the member took part before
     */
    protected abstract ReplicatedLog start(
            MemberId id, Membership initial, boolean begun, JournalMachine machine, PeerTransport transport)
            throws IOException;

    /** Why a member could not begin; null when nothing was said. */
    public final @Nullable String refusal(MemberId id) {
        return refusals.get(id);
    }

    /** Starts a member in a way of its own. */
    protected final void run(MemberId id, Starter starter) throws Exception {
        JournalMachine machine = new JournalMachine();
        CuttableTransport transport = new CuttableTransport(peers.start(id));
        running.put(id, new Running(starter.start(machine, transport), machine, transport));
    }

    @Override
    public void stop(MemberId id) {
        Running member = Objects.requireNonNull(running.remove(id), id.value());
        member.log.close();
        member.transport.close();
    }

    /** Where the member's files lie. */
    public final Path files(MemberId id) {
        return root.resolve(id.value());
    }

    @Override
    public void empty(MemberId id) throws IOException {
        List<Path> all;
        try (Stream<Path> found = Files.walk(files(id))) {
            all = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : all) Files.delete(each);
    }

    /** From now on the others reach a running member through what is returned; to be closed by the caller. */
    public final LoopbackProxy between(MemberId id) throws IOException {
        LoopbackProxy proxy = new LoopbackProxy(peers.addressOf(id));
        peers.redirect(id, proxy.address());
        return proxy;
    }

    @Override
    public void kill(MemberId id) {
        member(id).transport.close();
    }

    @Override
    public void isolate(MemberId id) {
        member(id).transport.cut(true);
    }

    @Override
    public void heal(MemberId id) {
        member(id).transport.cut(false);
    }

    @Override
    public ReplicatedLog log(MemberId id) {
        return member(id).log;
    }

    @Override
    public JournalMachine machine(MemberId id) {
        return member(id).machine;
    }

    private Running member(MemberId id) {
        return Objects.requireNonNull(running.get(id), () -> id + " is not running");
    }

    @Override
    public void close() {
        for (MemberId id : running.keySet()) stop(id);
        peers.close();
    }
}
