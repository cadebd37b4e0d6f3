package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.server.membership.LeaderlessRule.Action;
import dev.attune.server.membership.LeaderlessRule.Elsewhere;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the {@link LeaderlessRule} to a voter, and tracks the age of its data. It queries the other voters only without a leader. */
public final class LeaderlessMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderlessMonitor.class);
    private static final int CONNECT_MILLIS = 1_000;

    private final Supplier<LogStatus> log;
    private final PeerCalls peers;
    private final AddressTable addresses;
    private final Executor background;
    private final Map<MemberId, PeerState> states = new ConcurrentHashMap<>();
    private final Set<MemberId> queried = ConcurrentHashMap.newKeySet();
    private LeaderlessRule rule = new LeaderlessRule();
    private volatile long ledNanos = System.nanoTime();
    private volatile boolean cutOff;

    private enum PeerState {
        READY,
        NOT_READY,
        /** It does not respond to this node, but may serve clients. */
        UNREACHABLE,
        /** Nothing listens on its API port either. */
        DOWN
    }

    public LeaderlessMonitor(Supplier<LogStatus> log, PeerCalls peers, AddressTable addresses, Executor background) {
        this.log = log;
        this.peers = peers;
        this.addresses = addresses;
        this.background = background;
    }

    /** Returns the time since this node had a leader or started, if that is longer than an election; or else 0. Thread-safe. */
    public long staleMillis() {
        return cutOff ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ledNanos) : 0;
    }

    /**
     * Returns why this node must refuse clients now. Called once a second, by one thread.
     *
     * @param disconnect makes the clients reconnect
     */
    public Optional<String> runRound(Runnable disconnect) {
        LogStatus status = log.get();
        if (status.leader().isPresent() || !status.membership().voters().contains(status.self())) {
            if (cutOff) LOG.info("event=node-current");
            cutOff = false;
            ledNanos = System.nanoTime();
            rule = new LeaderlessRule();
            states.clear();
            return Optional.empty();
        }
        List<MemberId> others = status.membership().voters().stream()
                .filter(each -> !each.equals(status.self()))
                .toList();
        Action action = rule.observe(assess(others, status.membership().keepers()));
        others.forEach(this::query);
        if (rule.isCutOff() && !cutOff)
            LOG.warn("event=node-cut-off reason=\"it has no leader, so its clients get no updates here\"");
        cutOff = rule.isCutOff();
        if (action == Action.DISCONNECT) disconnect.run();
        return action == Action.REFUSE
                ? Optional.of(status.self() + " has no leader, and another node is current")
                : Optional.empty();
    }

    private Elsewhere assess(List<MemberId> others, Set<MemberId> keepers) {
        List<PeerState> serving = others.stream()
                .filter(keepers::contains)
                .map(each -> states.getOrDefault(each, PeerState.UNREACHABLE))
                .toList();
        if (serving.contains(PeerState.READY)) return Elsewhere.CURRENT;
        long running = others.stream()
                .filter(each -> states.get(each) != PeerState.DOWN)
                .count();
        return serving.contains(PeerState.UNREACHABLE) && 2 * running > others.size() + 1
                ? Elsewhere.UNKNOWN
                : Elsewhere.NO_MAJORITY;
    }

    private void query(MemberId voter) {
        if (!queried.add(voter)) return;
        var unused = peers.health(voter)
                .thenApply(health -> health.upkeep().notReady().isEmpty() ? PeerState.READY : PeerState.NOT_READY)
                .exceptionallyCompose(failure -> CompletableFuture.supplyAsync(() -> probeApiPort(voter), background))
                .thenAccept(state -> states.put(voter, state))
                .whenComplete((done, failure) -> queried.remove(voter));
    }

    private PeerState probeApiPort(MemberId voter) {
        try (Socket socket = new Socket()) {
            URI api = URI.create(
                    "tcp://" + addresses.find(voter).map(Member::apiAddress).orElse(""));
            socket.connect(new InetSocketAddress(api.getHost(), api.getPort()), CONNECT_MILLIS);
            return PeerState.UNREACHABLE;
        } catch (ConnectException refused) {
            return PeerState.DOWN;
        } catch (IOException | IllegalArgumentException unknown) {
            return PeerState.UNREACHABLE;
        }
    }
}
