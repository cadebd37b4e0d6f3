package dev.attune.server.login;

import dev.attune.http.Problems;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.TaskFailures;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the stored keys of issuers current. After a failure, the stored keys stay in use. Thread-safe; does not block. */
public final class IssuerKeyRefresher {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeyRefresher.class);
    // Anybody can send a token with an unknown key, so this limits the requests to an issuer.
    private static final long PAUSE_MILLIS = 1_000;
    private static final String TASK = "issuer-keys";

    private final TrustService trust;
    private final Executor threads = LoginThreads.create();
    private final Map<TrustRule.Issuer, CompletableFuture<TrustRule.IssuerKeys>> running = new ConcurrentHashMap<>();

    public IssuerKeyRefresher(TrustService trust) {
        this.trust = trust;
    }

    /** Refreshes every issuer in turn, so that a key that was withdrawn stops working. Completes when all were tried. */
    public CompletableFuture<?> refreshAll(TaskFailures failures) {
        return trust.read(ReadLevel.STALE).thenCompose(current -> {
            CompletableFuture<Optional<Throwable>> all = CompletableFuture.completedFuture(Optional.empty());
            for (TrustRule.Issuer each : current.keys().keySet())
                all = all.thenCompose(before ->
                        refresh(each).handle((keys, failure) -> before.or(() -> Optional.ofNullable(failure))));
            return all.thenAccept(first ->
                    first.ifPresentOrElse(failure -> failures.record(TASK, failure), () -> failures.clear(TASK)));
        });
    }

    /** Completes with an issuer's current keys. Callers share one request, which starts after a pause. */
    CompletableFuture<TrustRule.IssuerKeys> refresh(TrustRule.Issuer issuer) {
        CompletableFuture<TrustRule.IssuerKeys> own = new CompletableFuture<>();
        CompletableFuture<TrustRule.IssuerKeys> shared = running.putIfAbsent(issuer, own);
        if (shared != null) return shared;
        new CompletableFuture<TrustRule.Issuer>()
                .completeOnTimeout(issuer, PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                .thenApplyAsync(trust::refresh, threads)
                .whenComplete((keys, failure) -> {
                    running.remove(issuer);
                    if (failure == null) {
                        own.complete(keys);
                    } else {
                        LOG.warn(
                                "event=issuer-keys-not-refreshed reason=\"{}\"",
                                String.valueOf(Problems.unwrap(failure).getMessage())
                                        .replaceAll("[\\p{C}\"]", " "));
                        own.completeExceptionally(failure);
                    }
                });
        return own;
    }
}
