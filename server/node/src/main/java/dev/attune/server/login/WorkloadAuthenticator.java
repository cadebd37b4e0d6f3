package dev.attune.server.login;

import dev.attune.access.Principal;
import dev.attune.http.IdentityTokenException;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Authenticates a bearer token that a trusted issuer has signed. Nothing is stored for it. Thread-safe; does not block.
 *
 * <p>Exchanging it for one of Attune's tokens would need a login step in every client, and a write for each start of a pod. The issuer's
 * keys are in the store, so no request depends on the issuer, as it would with Kubernetes' TokenReview. The credential for Kubernetes'
 * API server is a setting of the node, so that no rule can send it elsewhere.
 */
public final class WorkloadAuthenticator {
    private final TrustService trust;
    private final IssuerKeyRefresher refresher;
    private final TokenService tokens;
    private final Clock clock;

    public WorkloadAuthenticator(TrustService trust, IssuerKeyRefresher refresher, TokenService tokens, Clock clock) {
        this.trust = trust;
        this.refresher = refresher;
        this.tokens = tokens;
        this.clock = clock;
    }

    /** Fails with {@code UNAUTHENTICATED}, or with {@code UNAVAILABLE} if the token's key is new and its issuer is down. */
    public CompletableFuture<Principal> authenticate(String token) {
        return trust.read(ReadLevel.STALE)
                .thenCompose(local -> CompletableFuture.completedFuture(local)
                        .thenCompose(rules -> decide(token, rules))
                        .exceptionallyCompose(failure -> {
                            if (!(Problems.unwrap(failure) instanceof IdentityTokenException))
                                return CompletableFuture.failedFuture(failure);
                            // This node may lag behind a new rule.
                            return trust.read(ReadLevel.LINEARIZABLE)
                                    .thenCompose(latest -> latest.rules().equals(local.rules())
                                            ? CompletableFuture.failedFuture(failure)
                                            : decide(token, latest));
                        }));
    }

    private CompletableFuture<Principal> decide(String text, TrustService.Trust trusted) {
        IdentityToken token = IdentityToken.parse(text);
        Map<TrustRule.Issuer, TrustRule.IssuerKeys> named = new HashMap<>(trusted.keys());
        named.values().removeIf(keys -> !keys.name().equals(token.claims().getIssuer()));
        if (named.isEmpty())
            throw new IdentityTokenException(
                    "is from " + token.claims().getIssuer() + ", which no trust rule names. Add one: attune trust put");
        return findSigners(token, named).thenCompose(signers -> {
            if (signers.isEmpty())
                throw new IdentityTokenException(
                        "is not signed by a key of " + token.claims().getIssuer());
            Map<String, TrustRule> rules = new HashMap<>(trusted.rules());
            rules.values().removeIf(rule -> !signers.contains(rule.issuer()));
            return tokens.admit(token.toWorkload(clock.instant()), rules, trusted.revision());
        });
    }

    /** Several issuers can have one name, as Kubernetes clusters do by default, so only the signature tells whose rules apply. */
    private CompletableFuture<Set<TrustRule.Issuer>> findSigners(
            IdentityToken token, Map<TrustRule.Issuer, TrustRule.IssuerKeys> named) {
        Set<TrustRule.Issuer> signers = ConcurrentHashMap.newKeySet();
        named.forEach((issuer, keys) -> {
            if (token.isSignedBy(keys)) signers.add(issuer);
        });
        if (!signers.isEmpty()) return CompletableFuture.completedFuture(signers);
        CompletableFuture<?>[] refreshes = named.entrySet().stream()
                .filter(each -> token.mayNeedNewerKey(each.getValue()))
                .map(each -> refresher.refresh(each.getKey()).thenAccept(keys -> {
                    if (token.isSignedBy(keys)) signers.add(each.getKey());
                }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(refreshes).handle((done, failure) -> {
            if (failure != null && signers.isEmpty())
                throw new AttuneException(
                        ErrorCode.UNAVAILABLE,
                        "The identity token has an unknown key, and its issuer's keys cannot be fetched. The node's log has the details.");
            return signers;
        });
    }
}
