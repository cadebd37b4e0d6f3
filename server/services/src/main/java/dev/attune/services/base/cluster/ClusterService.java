package dev.attune.services.base.cluster;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.audit.AuditLog;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs cluster operations for callers, with permission checks and audit records. Thread-safe; blocks. */
public final class ClusterService {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterService.class);

    private final ClusterOperations cluster;
    private final AuditLog audit;

    public ClusterService(ClusterOperations cluster, AuditLog audit) {
        this.cluster = cluster;
        this.audit = audit;
    }

    /** Returns this node's current view of the cluster. */
    public ClusterStatus status(Principal caller) {
        caller.require(Permission.READ);
        return cluster.status();
    }

    /** Returns the health of each member that responds. */
    public Map<MemberId, MemberHealth> health(Principal caller) {
        caller.require(Permission.READ);
        return cluster.health();
    }

    /** Adds a learner, or a witness (which will vote and stores no data). */
    public void add(Principal caller, Member member, boolean witness) {
        runAudited(caller, "member.add", member.id(), () -> {
            if (witness) cluster.addWitness(member);
            else cluster.addLearner(member);
        });
    }

    /** Promotes a learner that has caught up to a voter. */
    public void promote(Principal caller, MemberId member) {
        runAudited(caller, "member.promote", member, () -> cluster.promote(member));
    }

    /**
     * Removes a member permanently.
     *
     * @param force skips the check that a majority of the remaining voters is available
     */
    public void remove(Principal caller, MemberId member, boolean force) {
        runAudited(caller, "member.remove", member, () -> {
            if (!force) requireMajorityWithout(member, cluster.health());
            cluster.remove(member);
        });
    }

    private void requireMajorityWithout(MemberId member, Map<MemberId, MemberHealth> health) {
        Set<MemberId> remaining =
                new TreeSet<>(cluster.status().log().membership().voters());
        // A learner is part of no majority, and the log itself refuses to remove its last voter.
        if (!remaining.remove(member) || remaining.isEmpty()) return;
        List<String> unavailable = remaining.stream()
                .filter(each -> !canVote(health.get(each)))
                .map(MemberId::value)
                .toList();
        int available = remaining.size() - unavailable.size();
        if (available > remaining.size() / 2) return;
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Removing " + member + " would stop the cluster: only " + available + " of the remaining "
                        + remaining.size()
                        + " voters can vote. Start or remove the unavailable members first: "
                        + String.join(", ", unavailable)
                        + ". To remove " + member + " anyway: attune cluster remove " + member + " --force");
    }

    private static boolean canVote(@Nullable MemberHealth health) {
        return health != null
                && !Set.of(MemberHealth.Upkeep.REPAIRING, MemberHealth.Upkeep.CATCHING_UP)
                        .contains(health.upkeep().notReady());
    }

    public void transferLeadership(Principal caller, MemberId to) {
        runAudited(caller, "leader.transfer", to, () -> cluster.transferLeadership(to));
    }

    private void runAudited(Principal caller, String action, MemberId member, Runnable step) {
        caller.require(Permission.ADMIN);
        audit.around(caller.name(), action, member.value(), step);
    }

    /** Writes a backup of the state at one revision, and blocks until it is written. */
    @FunctionalInterface
    public interface Backup {
        void write(OutputStream out) throws IOException;
    }

    /**
     * Returns a backup of this node's state, after recording the download in the audit log.
     *
     * @param stale also returns it if the cluster cannot write the audit record; the node logs the download instead
     */
    public Backup backup(Principal caller, boolean stale) {
        caller.require(Permission.ADMIN);
        try {
            audit.write(caller.name(), "snapshot.download", "", stale ? "stale" : "");
        } catch (AttuneException e) {
            if (!stale) throw e;
            LOG.warn("event=backup-not-audited who={} reason=\"{}\"", caller.name(), e.getMessage());
        }
        return cluster::writeBackup;
    }
}
