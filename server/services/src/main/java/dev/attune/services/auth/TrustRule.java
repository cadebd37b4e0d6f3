package dev.attune.services.auth;

import dev.attune.access.ClaimPatterns;
import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gives permissions to the holders of an issuer's identity tokens. Stored under {@code \0trust/rule/<name>}. The grants and groups may
 * contain the placeholders of the {@link ClaimPatterns}.
 *
 * @param claims the pattern for each claim, including {@code sub}
 */
public record TrustRule(
        Issuer issuer,
        String audience,
        Map<String, String> claims,
        List<Grant> grants,
        List<KeyGrant> keys,
        List<String> groups) {
    /** The claim that names the workload. */
    public static final String SUBJECT = "sub";

    public TrustRule {
        claims = Collections.unmodifiableMap(new TreeMap<>(claims));
        grants = List.copyOf(grants);
        keys = List.copyOf(keys);
        groups = List.copyOf(groups);
    }

    /**
     * Where the keys of an issuer come from.
     *
     * @param url the issuer's URL, or {@link #KUBERNETES}
     * @param keysUrl empty to find it by OpenID Connect discovery
     * @param ca certificates in PEM; empty for those that the JDK trusts
     */
    public record Issuer(String url, String keysUrl, String ca) {
        /** Refers to the API server in the node's settings. */
        public static final String KUBERNETES = "kubernetes";
    }

    /**
     * The public keys that an issuer listed last. Stored under {@code \0trust/keys/<hash of the Issuer>}.
     *
     * @param name the {@code iss} claim of its tokens
     * @param externalJwks the keys that a Kubernetes cluster publishes at that name; null if none were fetched
     */
    public record IssuerKeys(
            String name, String jwks, @Nullable String externalJwks) {
        public IssuerKeys(String name, String jwks) {
            this(name, jwks, null);
        }

        /** Returns these keys, with the earlier external ones if their server is down. */
        IssuerKeys retainExternal(@Nullable IssuerKeys earlier) {
            return externalJwks == null && earlier != null && earlier.name.equals(name)
                    ? new IssuerKeys(name, jwks, earlier.externalJwks)
                    : this;
        }
    }

    /** Returns what a verified token may do; empty if its claims do not match. */
    Optional<Scope> findScope(Map<String, ?> tokenClaims) {
        try {
            List<Scope> scopes = ClaimPatterns.match(claims, tokenClaims).stream()
                    .map(this::fill)
                    .toList();
            if (scopes.isEmpty()) return Optional.empty();
            return Optional.of(new Scope(
                    scopes.stream()
                            .flatMap(each -> each.grants().stream())
                            .distinct()
                            .toList(),
                    scopes.stream()
                            .flatMap(each -> each.groups().stream())
                            .distinct()
                            .toList(),
                    scopes.stream()
                            .flatMap(each -> each.keys().stream())
                            .distinct()
                            .toList()));
        } catch (IllegalArgumentException e) {
            // A captured name is too long for a grant, or is no valid group name.
            return Optional.empty();
        }
    }

    /** Returns the names of the claims that do not match their patterns. */
    List<String> listMismatches(Map<String, ?> tokenClaims) {
        return claims.entrySet().stream()
                .filter(each ->
                        ClaimPatterns.match(Map.ofEntries(each), tokenClaims).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    private Scope fill(Map<String, String> names) {
        return fill(names, group -> true);
    }

    /** Returns the permissions for these values of the placeholders, with only the selected groups. */
    Scope fill(Map<String, String> names, Predicate<String> selected) {
        UnaryOperator<String> fill = template -> ClaimPatterns.fill(template, names);
        return new Scope(
                grants.stream()
                        .map(each -> new Grant(
                                fill.apply(each.environment()),
                                fill.apply(each.application()),
                                fill.apply(each.file()),
                                each.verbs()))
                        .toList(),
                groups.stream().map(fill).filter(selected).toList(),
                keys.stream()
                        .map(each -> new KeyGrant(fill.apply(each.prefix()), each.write()))
                        .toList());
    }

    /** Fails with {@code INVALID_ARGUMENT}. */
    void requireValid() {
        try {
            if (audience.isBlank() || claims.getOrDefault(SUBJECT, "").isBlank())
                throw new IllegalArgumentException("audience, subject: missing (expected: both)");
            // A public issuer signs tokens for all its customers.
            if (claims.values().stream().allMatch(ClaimPatterns::isUnspecific))
                throw new IllegalArgumentException(
                        "subject: matches every token of the issuer (expected: a subject or claim that names your workloads)");
            Map<String, String> names = new HashMap<>();
            claims.values().forEach(each -> ClaimPatterns.listPlaceholders(each).forEach(name -> names.put(name, "x")));
            if (fill(names).equals(Scope.NONE))
                throw new IllegalArgumentException("grants, groups: missing (expected: at least one)");
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }
}
