package dev.attune.server.membership;

import dev.attune.services.cluster.ClusterOperations;
import dev.attune.services.cluster.ClusterStatus;
import dev.attune.services.cluster.Substitutes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps clients away from a node that has started and has not caught up yet. It would give a starting application old values, and
 * could not announce it as a voter. Old values are better than none, so the gate opens for good if no other node is ready. Thread-safe.
 */
public final class CatchUpGate {
    private final BooleanSupplier caughtUp;
    private final Supplier<CompletableFuture<Boolean>> hasSubstitute;
    private final AtomicInteger roundsLeft = new AtomicInteger(ClientGate.GRACE_ROUNDS);

    public CatchUpGate(BooleanSupplier caughtUp, ClusterOperations cluster) {
        this(caughtUp, () -> cluster.health().thenApply(health -> {
            ClusterStatus status = cluster.status();
            return !Substitutes.find(status.log().self(), status, health).isEmpty();
        }));
    }

    CatchUpGate(BooleanSupplier caughtUp, Supplier<CompletableFuture<Boolean>> hasSubstitute) {
        this.caughtUp = caughtUp;
        this.hasSubstitute = hasSubstitute;
    }

    public boolean isClosed() {
        return roundsLeft.get() > 0 && !caughtUp.getAsBoolean();
    }

    /** Called once a second. A round counts even while the other nodes have yet to respond. */
    public void runRound() {
        if (!isClosed()) return;
        roundsLeft.decrementAndGet();
        var unused = CompletableFuture.completedFuture(null)
                .thenCompose(start -> hasSubstitute.get())
                .thenAccept(
                        found -> roundsLeft.updateAndGet(left -> found && left > 0 ? ClientGate.GRACE_ROUNDS : left));
    }
}
