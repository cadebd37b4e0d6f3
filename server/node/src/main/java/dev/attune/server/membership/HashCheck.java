package dev.attune.server.membership;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.server.state.HashTrail;
import dev.attune.server.state.Quarantine;
import dev.attune.server.state.StateHost;
import dev.attune.services.base.concurrent.BlockingCalls;
import dev.attune.store.StateHash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's state hashes with those of the others at the same log indexes (G8). A member that differs from
 * a majority of the voters stops serving and gives up leadership. If no hash has a majority, every member stops,
 * because the correct state is unknown.
 */
public final class HashCheck {
    private static final Logger LOG = LoggerFactory.getLogger(HashCheck.class);

    private final StateHost host;
    private final ReplicatedLog log;
    private final PeerCalls peers;
    private final Quarantine quarantine;

    public HashCheck(StateHost host, ReplicatedLog log, PeerCalls peers, Quarantine quarantine) {
        this.host = host;
        this.log = log;
        this.peers = peers;
        this.quarantine = quarantine;
    }

    /** Queries every other voter once, and evaluates the hashes when all have responded or failed. Blocks. */
    public void run() {
        LogStatus status = log.status();
        Set<MemberId> others = new TreeSet<>(status.membership().keepers());
        others.remove(status.self());
        Map<MemberId, List<HashTrail.Mark>> answers = BlockingCalls.gather(others, peers::marks);
        Verdict verdict =
                verdict(host.marks(), answers, status.membership().keepers().size());
        if (verdict == Verdict.EQUAL) return;
        String reason = verdict == Verdict.MINORITY
                ? "its state differs from the majority's"
                : "the members' states differ and no majority agrees";
        if (!quarantine.impose(reason)) return;
        LOG.error("event=state-differs member={} reason=\"{}\"", status.self(), reason);
        if (verdict == Verdict.MINORITY && status.isLeader())
            answers.keySet().stream().findFirst().ifPresent(log::transferLeadership);
    }

    /** The result of the comparison for this member. */
    enum Verdict {
        EQUAL,
        MINORITY,
        SPLIT
    }

    /**
     * Compares the hashes at every shared index. If all voters responded and no hash has a majority, as when two voters
     * differ, the result is a split.
     */
    static Verdict verdict(List<HashTrail.Mark> own, Map<MemberId, List<HashTrail.Mark>> others, int voters) {
        Verdict worst = Verdict.EQUAL;
        for (HashTrail.Mark mine : own) {
            Map<StateHash, Integer> votes = new HashMap<>();
            votes.merge(mine.hash(), 1, Integer::sum);
            int answered = 1;
            for (List<HashTrail.Mark> theirs : others.values()) {
                for (HashTrail.Mark each : theirs) {
                    if (each.index() != mine.index()) continue;
                    votes.merge(each.hash(), 1, Integer::sum);
                    answered++;
                    break;
                }
            }
            if (votes.size() == 1) continue;
            int majority = voters / 2 + 1;
            int agreeing = votes.getOrDefault(mine.hash(), 0);
            int most = votes.values().stream().mapToInt(Integer::intValue).max().orElse(0);
            if (agreeing >= majority) continue;
            if (most >= majority) return Verdict.MINORITY;
            // If some voters did not respond, a later round decides.
            if (answered == voters) worst = Verdict.SPLIT;
        }
        return worst;
    }
}
