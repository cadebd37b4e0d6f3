package dev.attune.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.cluster.Substitutes;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.transport.PeerTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a node without the file {@code secret-keys} the keys of another member: when it joins, and when a release needs them. The keys
 * travel over the connections between members, and only if those use mutual TLS or loopback. Thread-safe.
 */
final class SecretKeyTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(SecretKeyTransfer.class);
    private static final int SERVICE = 35;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final NodeCore core;
    private final PeerTransport transport;
    private final SecretKeyFile file;
    private final boolean confidential;
    private boolean loggedFailure;

    /** @param confidential whether the connections between members use mutual TLS or loopback */
    SecretKeyTransfer(NodeCore core, PeerTransport transport, SecretKeyFile file, boolean confidential) {
        this.core = core;
        this.transport = transport;
        this.file = file;
        this.confidential = confidential;
        transport.serve(SERVICE, (from, request) -> respond(from));
    }

    private CompletableFuture<byte[]> respond(MemberId from) {
        Membership members = core.status().membership();
        if (!confidential || !members.contains(from) || members.witnesses().contains(from))
            return CompletableFuture.failedFuture(new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "Encryption keys are sent only to members with data, over TLS."));
        LOG.info("event=secret-keys-requested member={}", from);
        return CompletableFuture.completedFuture(file.keys().format().getBytes(UTF_8));
    }

    /** Fetches the keys of a member that has those which current releases need. Blocks. */
    void fetchIfNeeded() {
        if (file.missingKeys().isEmpty() || !file.isAbsent()) return;
        var health = core.cluster().health();
        fetch(Substitutes.findKeyHolders(core.status().self(), core.cluster().status(), health).stream()
                .findFirst());
    }

    /** Fetches the keys of a member; blocks. Never fails: {@link #fetchIfNeeded} tries again. */
    synchronized void fetch(Optional<MemberId> holder) {
        if (!confidential || !file.isAbsent() || holder.isEmpty()) return;
        try {
            byte[] lines = Futures.await(transport.call(holder.get(), SERVICE, new byte[0], TIMEOUT));
            if (lines.length == 0) return;
            file.store(new String(lines, UTF_8));
            LOG.info("event=secret-keys-received member={}", holder.get());
        } catch (AttuneException | IOException e) {
            if (!loggedFailure)
                LOG.warn("event=secret-keys-not-received member={} reason=\"{}\"", holder.get(), e.getMessage());
            loggedFailure = true;
        }
    }
}
