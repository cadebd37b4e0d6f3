package dev.attune.workflows.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.api.access.AccessReview;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.VerifiedWorkload;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The holders that need an issuer or a directory. {@code AccessReviewTest} compares the others with real requests. */
final class AccessReviewServiceTest {
    private static final Principal ROOT = new Principal("root", Optional.of(Role.ADMIN), "");
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "a.yaml");
    private final StoreKeyspace store = new StoreKeyspace();
    private final KeyspaceClient reads = new KeyspaceClient(store);
    private final Clock clock = Clock.systemUTC();
    private final TokenService tokens = new TokenService(store, clock);

    @BeforeEach
    void publish() {
        FileServices.create(store, clock).publisher().publish(ROOT, FILE, Bytes.utf8("a: 1"), WriteOptions.because(""));
        tokens.groups()
                .put(ROOT, "team-orders", List.of(new Grant("prod", "orders", "*", Set.of(Verb.EDIT))), List.of());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static TrustRule createRule(String subject, List<Grant> grants, String... groups) {
        return new TrustRule(
                new TrustRule.Issuer("ci", "", ""),
                "attune",
                Map.of("sub", subject),
                grants,
                List.of(),
                List.of(groups));
    }

    @Test
    void trustRules_nameTheSubjectsThatAreAdmitted() {
        Map<String, TrustRule> rules = Map.of(
                "pods",
                        createRule(
                                "pod:{env}:{app}",
                                List.of(new Grant("{env}", "{app}", "*", Set.of(Verb.READ, Verb.READ_SECRET)))),
                "jobs", createRule("job:{team}", List.of(), "team-{team}"),
                "tests", createRule("test:{app}", List.of(new Grant("test", "{app}", "*", Set.of(Verb.ADMIN)))));
        TrustService trust = new TrustService(reads, new Audit(clock), issuer -> new TrustRule.IssuerKeys("ci", "{}"));
        rules.forEach((name, rule) -> trust.put(ROOT, name, rule));

        AccessReview review = new AccessReviewService(reads, tokens, Map.of(), clock).review(ROOT, FILE);

        for (String subject : List.of(
                "pod:prod:orders", "pod:prod:cart", "pod:test:orders", "job:orders", "job:cart", "test:orders")) {
            Principal admitted = tokens.admit(
                            new VerifiedWorkload("ci", subject, List.of("attune"), 0, Map.of("sub", subject)), rules, 0)
                    .join();
            assertThat(review.holders().stream()
                            .filter(each -> each.detail().equals("sub=" + subject))
                            .flatMap(each -> each.verbs().stream()))
                    .as(subject)
                    .containsExactlyElementsOf(Stream.of(Verb.values())
                            .filter(verb -> admitted.rights().allows(verb, FILE))
                            .map(Verb::word)
                            .toList());
        }
        assertThat(review.holders())
                .extracting(AccessReview.Holder::name)
                .containsExactly("team-orders", "jobs", "pods");
        assertThat(review.limits())
                .anyMatch(each -> each.contains("trust rule"))
                .noneMatch(each -> each.contains("LDAP"));
    }

    @Test
    void externalPeople_areListedWhileLoggedIn_andTheirGroupsAlways() {
        LoginService logins = new LoginService(reads, new Audit(clock), clock);
        for (int i = 0; i < 2; i++)
            logins.logIn(new LoginService.Person("ann", Role.SCOPED, Set.of("team-orders"), LoginSource.LDAP));
        var roles = Map.of(LoginSource.LDAP, Map.of("sre", Role.ADMIN));

        AccessReview now = new AccessReviewService(reads, tokens, roles, clock).review(ROOT, FILE);
        AccessReview later = new AccessReviewService(reads, tokens, roles, Clock.offset(clock, Duration.ofDays(1)))
                .review(ROOT, FILE);

        assertThat(now.holders()).extracting(AccessReview.Holder::name).containsExactly("sre", "team-orders", "ann");
        assertThat(later.holders()).extracting(AccessReview.Holder::name).containsExactly("sre", "team-orders");
        assertThat(later.limits()).anyMatch(each -> each.contains("LDAP"));
    }
}
