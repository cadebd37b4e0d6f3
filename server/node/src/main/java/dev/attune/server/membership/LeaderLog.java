package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each change of the leader that this node sees, with either consensus engine. Not thread-safe. */
public final class LeaderLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLog.class);

    // Null while there is no leader.
    private @Nullable MemberId leader;
    private long term;

    /** Compares the status with the previous one. Call it about once a second. */
    public void observe(LogStatus status) {
        Optional<MemberId> now = status.leader();
        if (now.equals(Optional.ofNullable(leader)) && (now.isEmpty() || status.term() == term)) return;
        if (leader != null) LOG.info("event=leader-lost leader={} term={}", leader, term);
        leader = now.orElse(null);
        term = status.term();
        if (leader != null) LOG.info("event=leader-elected leader={} term={}", leader, term);
    }
}
