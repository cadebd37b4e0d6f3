package dev.attune.server.node;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.node.upgrade.MigrationRunner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the cluster to this release when a node starts. Data that is not migrated must not meet today's rules, so until then the node
 * serves only operators, and runs no task of the leader. Thread-safe.
 */
final class NodeUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(NodeUpgrade.class);
    private static final String PENDING = "the data of an earlier release is being migrated";
    private static final List<String> OPERATOR_PATHS =
            List.of("/healthz", "/readyz", "/metrics", "/api/v1/cluster", "/api/v1/problems");

    private final NodeCore core;
    private final OutdatedMembers outdated;
    private final Consumer<Throwable> onFatal;
    private volatile boolean migrated;
    private volatile String loggedFailure = "";

    NodeUpgrade(NodeCore core, Consumer<Throwable> onFatal) {
        this.core = core;
        this.outdated = OutdatedMembers.of(core);
        this.onFatal = onFatal;
    }

    /**
     * Runs on a node that has caught up; blocks. After a failure, call it again.
     *
     * @param announce stores this node's member record
     */
    void run(MigrationRunner migration, Runnable announce) {
        Optional<String> refusal = outdated.findRefusal();
        if (refusal.isPresent()) {
            LOG.error("event=fatal reason=\"{}\"", refusal.get());
            onFatal.accept(new IOException(refusal.get()));
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, refusal.get());
        }
        migration.storeLevel();
        announce.run();
        outdated.gate().raise();
        try {
            migration.run();
        } catch (RuntimeException e) {
            if (!loggedFailure.equals(e.toString())) LOG.warn("event=migration-failed", e);
            loggedFailure = e.toString();
            throw e;
        }
        // A follower can acknowledge a write before it has applied it.
        core.catchUp();
        migrated = true;
    }

    /** Returns why this node cannot serve yet; empty if its data needs no migration. Waits at most for the store's read lock. */
    Optional<String> findWait() {
        return migrated || !core.inspect(MigrationRunner::isPending) ? Optional.empty() : Optional.of(PENDING);
    }

    /** Fails with {@code UNAVAILABLE} for a request that must wait, so that its client tries another node or again. */
    void admit(String path) {
        if (!migrated
                && OPERATOR_PATHS.stream().noneMatch(path::startsWith)
                && findWait().isPresent())
            throw new AttuneException(ErrorCode.UNAVAILABLE, "This node is not ready: " + PENDING + ".");
    }
}
