package dev.attune.server.membership;

import dev.attune.consensus.MemberId;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.cluster.Substitutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node refuses clients: because it was removed, is drained, stalled or cut off, or lacks an encryption key. Such a node is not ready,
 * closes its streams and accepts no sessions or subscriptions. It still replicates, votes and responds to other requests. Thread-safe.
 */
public final class ClientGate {
    private static final Logger LOG = LoggerFactory.getLogger(ClientGate.class);

    private final ClusterOperations cluster;
    private final Supplier<Optional<String>> removal;
    private final Supplier<List<String>> missingKeys;
    private final Runnable closeStreams;
    private volatile Optional<String> refusal = Optional.empty();
    private volatile Optional<String> stall = Optional.empty();
    // Used only by the rounds.
    private final ReadinessRule rule = new ReadinessRule(false);

    /**
     * @param removal the message for a node that is no longer a member
     * @param missingKeys the IDs of the encryption keys whose absence is a reason to refuse clients
     * @param closeStreams runs when a refusal begins
     */
    public ClientGate(
            ClusterOperations cluster,
            Supplier<Optional<String>> removal,
            Supplier<List<String>> missingKeys,
            Runnable closeStreams) {
        this.cluster = cluster;
        this.removal = removal;
        this.missingKeys = missingKeys;
        this.closeStreams = closeStreams;
    }

    /** Returns why this node refuses clients; empty while it accepts them. */
    public Optional<String> refusal() {
        return stall.or(() -> refusal);
    }

    /** Decides again; blocks. Called once a second, by one thread. */
    public void runRound() {
        setRefusal(removal.get().or(this::decide));
    }

    private Optional<String> decide() {
        ClusterStatus status = cluster.status();
        List<String> missing = missingKeys.get();
        if (missing.isEmpty() && !status.drained().contains(status.log().self())) {
            rule.observe(false, ReadinessRule.Peers.NOT_READY);
            return Optional.empty();
        }
        Map<MemberId, MemberHealth> health = cluster.health();
        Optional<String> reason = findReason(status, health, missing);
        Set<MemberId> voters = status.log().membership().voters();
        long unreachable =
                voters.stream().filter(each -> !health.containsKey(each)).count();
        boolean refuses = rule.observe(true, ReadinessRule.Peers.of(reason.isPresent(), voters.size(), unreachable));
        return refuses ? reason.or(() -> refusal) : Optional.empty();
    }

    private static Optional<String> findReason(
            ClusterStatus status, Map<MemberId, MemberHealth> health, List<String> missing) {
        MemberId self = status.log().self();
        if (status.drained().contains(self)
                && !Substitutes.find(self, status, health).isEmpty())
            return Optional.of(self + " is drained. To serve clients again: attune cluster drain " + self + " --undo");
        if (missing.isEmpty()) return Optional.empty();
        return Substitutes.findKeyHolders(self, status, health).stream()
                .findFirst()
                .map(holder -> self + " lacks the encryption keys " + String.join(", ", missing)
                        + ". Copy their lines from the file secret-keys of " + holder + ".");
    }

    /** Sets the result of the {@link StallMonitor} and the {@link LeaderlessMonitor}. It takes effect even while a round waits for the state. */
    public synchronized void setStall(Optional<String> reason) {
        boolean refused = refusal().isPresent();
        stall = reason;
        announce(refused);
    }

    private synchronized void setRefusal(Optional<String> reason) {
        boolean refused = refusal().isPresent();
        refusal = reason;
        announce(refused);
    }

    private void announce(boolean refused) {
        Optional<String> reason = refusal();
        if (refused && reason.isEmpty()) LOG.info("event=clients-accepted");
        if (refused || reason.isEmpty()) return;
        LOG.warn("event=clients-refused reason=\"{}\"", reason.get());
        closeStreams.run();
    }
}
