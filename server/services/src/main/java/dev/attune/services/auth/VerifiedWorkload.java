package dev.attune.services.auth;

import dev.attune.access.Principal;
import dev.attune.config.record.Excerpts;
import dev.attune.http.IdentityTokenException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The holder of an identity token whose signature and validity period were verified.
 *
 * @param claims all claims, including the subject
 */
public record VerifiedWorkload(
        String issuer, String subject, List<String> audiences, long expiresMillis, Map<String, Object> claims) {
    // No id of a stored token starts with this.
    private static final String ID_PREFIX = "w";
    private static final int NAME_LENGTH_MAX = 128;

    static boolean isWorkload(Principal caller) {
        return caller.tokenId().startsWith(ID_PREFIX);
    }

    /** Returns the name in histories and the audit log. No user's or token's name has a colon. */
    String name() {
        return Excerpts.truncate("workload:" + subject.replaceAll("\\p{C}", "?"), NAME_LENGTH_MAX);
    }

    /** Returns an id that all tokens of this workload share, and with it their rate limit. */
    String id() {
        return ID_PREFIX + TokenRecord.hashOf(issuer + "\n" + subject).substring(0, 15);
    }

    /** Returns the permissions of each rule that matches, by its name. Fails with {@code UNAUTHENTICATED} if none does. */
    Map<String, Scope> match(Map<String, TrustRule> rulesOfIssuer) {
        Set<String> expected = new TreeSet<>();
        Map<String, Scope> scopes = new TreeMap<>();
        rulesOfIssuer.forEach((name, rule) -> {
            expected.add(rule.audience());
            if (audiences.contains(rule.audience())) rule.findScope(claims).ifPresent(scope -> scopes.put(name, scope));
        });
        if (Collections.disjoint(expected, audiences))
            throw new IdentityTokenException(
                    "has the audience " + audiences + " (expected: " + String.join(" or ", expected) + ")");
        if (scopes.isEmpty())
            throw new IdentityTokenException("of " + subject + " matches the subject and claims of no trust rule"
                    + describeNearest(rulesOfIssuer.values()) + ". List them: attune trust list");
        return scopes;
    }

    private String describeNearest(Collection<TrustRule> rules) {
        return rules.stream()
                .map(rule -> rule.listMismatches(claims))
                .filter(names -> !names.isEmpty() && !names.contains(TrustRule.SUBJECT))
                .min(Comparator.comparingInt(List::size))
                .map(names -> " (the nearest differs in " + String.join(", ", names) + ")")
                .orElse("");
    }
}
