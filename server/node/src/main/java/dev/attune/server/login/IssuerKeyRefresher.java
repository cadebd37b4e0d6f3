package dev.attune.server.login;

import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the stored keys of issuers current. After a failure, the stored keys stay in use. Thread-safe. */
public final class IssuerKeyRefresher {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeyRefresher.class);
    // Anybody can send a token with an unknown key, so this limits the requests to an issuer.
    private static final long PAUSE_MILLIS = 1_000;

    private final TrustService trust;
    private final Map<TrustRule.Issuer, CompletableFuture<TrustRule.IssuerKeys>> running = new ConcurrentHashMap<>();

    public IssuerKeyRefresher(TrustService trust) {
        this.trust = trust;
    }

    /** Refreshes every issuer, so that a key that was withdrawn stops working. Blocks. One failure does not stop the others. */
    public void refreshAll() {
        Set<TrustRule.Issuer> issuers =
                Futures.await(trust.read(ReadLevel.STALE)).keys().keySet();
        issuers.stream().map(this::refresh).toList().forEach(Futures::await);
    }

    /** Completes with an issuer's current keys. Callers share one request, which starts after a pause. */
    CompletableFuture<TrustRule.IssuerKeys> refresh(TrustRule.Issuer issuer) {
        return running.computeIfAbsent(
                issuer, same -> CompletableFuture.supplyAsync(() -> fetch(issuer), Thread::startVirtualThread));
    }

    private TrustRule.IssuerKeys fetch(TrustRule.Issuer issuer) {
        try {
            Futures.sleep(PAUSE_MILLIS);
            return trust.refresh(issuer);
        } catch (RuntimeException e) {
            String reason = String.valueOf(e.getMessage()).replaceAll("[\\p{C}\"]", " ");
            LOG.warn("event=issuer-keys-not-refreshed reason=\"{}\"", reason);
            throw e;
        } finally {
            running.remove(issuer);
        }
    }
}
