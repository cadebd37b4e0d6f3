package dev.attune.server.membership;

import dev.attune.consensus.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the owner of the data directory a new administrator token. {@code attune token recover} creates a request file there. The node
 * writes the token, records that in the audit log, and deletes the request.
 */
public final class AdminTokenRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(AdminTokenRecovery.class);

    private final ClusterBootstrap bootstrap;
    private final Path request;
    private final MemberId self;

    public AdminTokenRecovery(ClusterBootstrap bootstrap, Path dataDirectory, MemberId self) {
        this.bootstrap = bootstrap;
        this.request = dataDirectory.resolve("admin-token.request");
        this.self = self;
    }

    /** Handles a pending request; blocks. After a failure, the next call tries again. */
    public void poll() {
        if (!Files.exists(request)) return;
        try {
            bootstrap.recoverAdministrator("data-directory:" + self);
            LOG.warn("event=admin-token-recovered request={}", request);
            Files.deleteIfExists(request);
        } catch (IOException | RuntimeException e) {
            LOG.warn("event=token-recovery-failed reason=\"{}\"", e.getMessage());
        }
    }
}
