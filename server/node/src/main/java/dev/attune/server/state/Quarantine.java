package dev.attune.server.state;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Optional;

/** Stops a node from serving once its state differs from the majority's (G8), or belongs to a cluster that was replaced. */
public final class Quarantine {
    private final ReplicaMonitor replica;
    private Optional<String> reason = Optional.empty();

    public Quarantine(ReplicaMonitor replica) {
        this.replica = replica;
    }

    /** Fails while the node may not serve. */
    public void check() {
        reason().ifPresent(why -> {
            throw new AttuneException(ErrorCode.UNAVAILABLE, "This node serves nothing: " + why);
        });
    }

    /** Stops serving. Returns false if the node was already quarantined. */
    public synchronized boolean impose(String why) {
        if (reason.isPresent()) return false;
        reason = Optional.of(why);
        return true;
    }

    public synchronized Optional<String> reason() {
        return reason.isPresent() ? reason : replica.findReplacement();
    }
}
