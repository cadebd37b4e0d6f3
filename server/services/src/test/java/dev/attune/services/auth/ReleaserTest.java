package dev.attune.services.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.config.record.Records;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.departures.DepartureService;
import dev.attune.services.auth.departures.Releaser;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A later release depends on the permission of its requester, and not on the credential with which it was requested. */
final class ReleaserTest {
    private static final Principal ADMIN = new Principal("root", Optional.of(Role.ADMIN), "");
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "a.yaml");

    private final Clock clock = Clock.systemUTC();
    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final Audit audit = new Audit(clock);
    private final TokenService tokens = new TokenService(keyspace, clock);
    private final LoginService logins = new LoginService(store, audit, clock);
    private final UserService users = new UserService(store, logins, new PasswordHasher(1), audit);
    private final DepartureService departures =
            new DepartureService(store, new PeopleService(users, tokens, clock), users, tokens, audit);

    private Principal authenticate(TokenService.Created created) {
        return tokens.authenticate(Optional.of(created.token())).join();
    }

    /** Returns the releaser as it is after being stored. */
    private Releaser toReleaser(Principal caller) {
        return Records.read(
                Records.write(Objects.requireNonNull(Releaser.of(store, caller, clock.millis()))), Releaser.class);
    }

    private boolean mayRelease(Releaser releaser, Duration later) {
        return releaser.readPermissions(store, List.of(FILE), clock.millis() + later.toMillis())
                .allows(Verb.RELEASE, FILE);
    }

    @Test
    void expiredToken_stillCounts_alsoOnceItIsDeleted() {
        Releaser releaser = toReleaser(
                authenticate(tokens.create(ADMIN, "ci", Role.PUBLISHER, Optional.of(Duration.ofDays(1)), Scope.NONE)));
        assertThat(mayRelease(releaser, Duration.ofDays(2))).isTrue();

        new ExpiredTokens(store, new Audit(Clock.offset(clock, Duration.ofDays(40)))).delete();
        assertThat(tokens.list(ADMIN)).isEmpty();
        assertThat(mayRelease(releaser, Duration.ofDays(40))).isTrue();
    }

    @Test
    void localUser_countsAfterALogout_untilThePermissionIsGone() {
        String password = users.create(ADMIN, "ann", Role.PUBLISHER, Scope.NONE, Optional.empty());
        Principal ann = authenticate(users.logIn("ann", password).orElseThrow());
        Releaser releaser = toReleaser(ann);
        logins.logOut(ann);
        assertThat(mayRelease(releaser, Duration.ZERO)).isTrue();

        users.update(ADMIN, "ann", Role.READER, Scope.NONE);
        assertThat(mayRelease(releaser, Duration.ZERO)).isFalse();
    }

    @Test
    void externalPerson_countsAfterALogout_untilRevoked() {
        Principal bob =
                authenticate(logins.logIn(new LoginService.Person("bob", Role.PUBLISHER, Set.of(), LoginSource.LDAP)));
        Releaser releaser = toReleaser(bob);
        logins.logOut(bob);
        assertThat(mayRelease(releaser, Duration.ZERO)).isTrue();

        departures.revoke(ADMIN, "bob", false);
        assertThat(mayRelease(releaser, Duration.ZERO)).isFalse();
    }

    @Test
    void workload_countsWhileItsRuleGivesThePermission() {
        TrustService trust = new TrustService(store, audit, issuer -> new TrustRule.IssuerKeys("ci", "{}"));
        Grant release = new Grant("prod", "*", "*", Set.of(Verb.RELEASE));
        Principal job = new Principal(
                "workload:job",
                Optional.of(Role.SCOPED),
                "job",
                0,
                FilePermissions.NONE,
                List.of(TrustService.toGroup("ci")),
                0);
        TrustRule.Issuer issuer = new TrustRule.Issuer("ci", "", "");
        trust.put(
                ADMIN,
                "ci",
                new TrustRule(issuer, "attune", Map.of("sub", "job"), List.of(release), List.of(), List.of()));
        Releaser releaser = toReleaser(job);
        assertThat(mayRelease(releaser, Duration.ofDays(1))).isTrue();

        tokens.groups().put(ADMIN, "deployers", List.of(release), List.of());
        trust.put(
                ADMIN,
                "ci",
                new TrustRule(issuer, "attune", Map.of("sub", "job"), List.of(), List.of(), List.of("deployers")));
        assertThat(mayRelease(releaser, Duration.ZERO)).isTrue();

        tokens.groups().remove(ADMIN, "deployers");
        tokens.groups().put(ADMIN, "deployers", List.of(release), List.of());
        assertThat(mayRelease(releaser, Duration.ZERO)).isFalse();
    }
}
