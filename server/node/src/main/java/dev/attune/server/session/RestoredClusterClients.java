package dev.attune.server.session;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.cluster.RestoreService;
import dev.attune.store.CommandResult;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Tracks the clients that refuse a restored cluster. A client that refuses sends nothing: it reads the cluster id, disconnects and tries
 * again. A host therefore counts as refusing after several unused sessions in quick succession. Thread-safe.
 */
public final class RestoredClusterClients {
    private static final int SESSIONS_MIN = 3;
    private static final int HOSTS_MAX = 10_000;
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final Function<Operation, CommandResult> state;
    private final LongSupplier nanoClock;
    private final Map<String, Streak> hosts = new ConcurrentHashMap<>();

    /** A streak ends with a pause, or with the acceptance of the restore. */
    private record Streak(int sessions, long lastNanos, boolean accepted) {
        boolean isOver(long now, boolean acceptedNow) {
            return now - lastNanos > PAUSE_NANOS_MAX || accepted != acceptedNow;
        }
    }

    /** @param state reads this node's state */
    public RestoredClusterClients(Function<Operation, CommandResult> state, LongSupplier nanoClock) {
        this.state = state;
        this.nanoClock = nanoClock;
    }

    /** Returns the ids of the clusters whose clients may switch to this one; empty unless an administrator accepted the restore. */
    Optional<String> acceptedPredecessors() {
        return read(RestoreService.ACCEPTED).flatMap(accepted -> read(RestoreService.PREDECESSORS));
    }

    /** Records a session that the client closed without sending anything. */
    void recordUnusedSession(String host) {
        if (read(RestoreService.PREDECESSORS).isEmpty()) return;
        long now = nanoClock.getAsLong();
        if (hosts.size() >= HOSTS_MAX && !hosts.containsKey(host)) return;
        boolean accepted = isAccepted();
        hosts.compute(host, (_, streak) -> {
            int earlier = streak == null || streak.isOver(now, accepted) ? 0 : streak.sessions;
            return new Streak(Math.min(SESSIONS_MIN, earlier + 1), now, accepted);
        });
    }

    /** Returns the number of hosts that refused this cluster in the last 30 seconds. */
    public int countRefusingHosts() {
        if (hosts.isEmpty()) return 0;
        boolean accepted = isAccepted();
        long now = nanoClock.getAsLong();
        hosts.values().removeIf(streak -> streak.isOver(now, accepted));
        return (int) hosts.values().stream()
                .filter(streak -> streak.sessions >= SESSIONS_MIN)
                .count();
    }

    /** Works like {@link #countRefusingHosts}, but returns 0 as soon as the restore is accepted. */
    public int countAwaitingAcceptance() {
        return hosts.isEmpty() || isAccepted() ? 0 : countRefusingHosts();
    }

    private boolean isAccepted() {
        return read(RestoreService.ACCEPTED).isPresent();
    }

    private Optional<String> read(Bytes key) {
        OperationResult.Range found = (OperationResult.Range) Objects.requireNonNull(
                state.apply(Operation.Range.of(KeyRange.key(key))).result());
        return found.keyValues().stream().findFirst().map(each -> each.value().toUtf8());
    }
}
