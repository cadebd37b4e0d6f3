package dev.attune.services.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.Callers;
import dev.attune.services.auth.GroupService;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.PasswordHasher;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.UserService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FolderGrantStepTest {
    private static final Principal ADMIN = Callers.administrator("ada");
    private static final String FOLDER = "prod/orders/east/*";

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final KeyspaceClient store = new KeyspaceClient(keyspace);
    private final Clock clock = Clock.systemUTC();
    private final Audit audit = new Audit(clock);
    private final TokenService tokens = new TokenService(keyspace, clock);
    private final Coordinate inOverlay = addFile("east", "app.yaml");

    @AfterEach
    void close() {
        keyspace.close();
    }

    private Coordinate addFile(String overlay, String name) {
        Coordinate file = new Coordinate("prod", "orders", overlay, name);
        store.run(new Operation.Txn(
                List.of(), List.of(Operation.Put.of(FileKeys.pointer(file), Bytes.EMPTY)), List.of()));
        return file;
    }

    private static List<Grant> toGrants(String... patterns) {
        return Stream.of(patterns)
                .map(each -> each.split("/", 3))
                .map(parts -> new Grant(parts[0], parts[1], parts[2], Set.of(Verb.READ)))
                .toList();
    }

    private TokenService.Created createToken(String name, Scope scope) {
        return tokens.create(ADMIN, name, Role.SCOPED, Optional.of(Duration.ofDays(1)), scope);
    }

    private TokenService.Created createToken(String... patterns) {
        return createToken("app", new Scope(toGrants(patterns), List.of()));
    }

    private Principal authenticate(TokenService.Created token) {
        return new TokenService(keyspace, clock)
                .authenticate(Optional.of(token.token()))
                .join();
    }

    private void migrate(int level) {
        new FolderGrantStep().run(new Migration(store, audit, level));
    }

    private List<UpgradeNote> listNotes() {
        return store.range(UpgradeNote.ALL, ReadLevel.LINEARIZABLE).stream()
                .map(each -> Records.read(each.value(), UpgradeNote.class))
                .toList();
    }

    @Test
    void wideningGrant_keepsOnlyTheFilesOfItsFolder_andIsReported() {
        addFile("default", "east/site.conf");
        TokenService.Created token = createToken(FOLDER, "test/*/*");

        migrate(1);

        FilePermissions after = authenticate(token).rights();
        assertThat(after.grants()).isEqualTo(toGrants("test/*/*", "prod/orders/east/site.conf"));
        assertThat(after.allows(Verb.READ, inOverlay)).isFalse();
        after.requireReadable("prod", "orders", List.of("east/site.conf"));
        assertThat(listNotes())
                .singleElement()
                .extracting(UpgradeNote::next)
                .asString()
                .endsWith("attune token update " + token.record().id()
                        + " --role scoped --grant 'prod/orders/east/*:read' --grant 'test/*/*:read'");
        assertThat(store.range(AuditRecord.range(), ReadLevel.LINEARIZABLE))
                .map(each -> AuditRecord.decode(each.value()))
                .filteredOn(each -> each.action().equals("cluster.migrate"))
                .singleElement()
                .extracting(AuditRecord::detail)
                .asString()
                .contains("has lost prod/orders/east/*:read");
    }

    @ParameterizedTest
    @CsvSource({"app", "orders/main"})
    void lastGrant_leavesAScopedTokenWithoutFiles(String name) {
        // The name of this file in the folder would open the overlay's file too.
        addFile("default", "east/app.yaml");
        TokenService.Created token = createToken(name, new Scope(toGrants(FOLDER), List.of()));

        migrate(0);

        Principal after = authenticate(token);
        assertThat(after.role()).contains(Role.SCOPED);
        assertThat(after.may(Permission.READ)).isFalse();
        assertThat(after.grants()).isEqualTo(toGrants("prod/orders/(none)"));
    }

    @ParameterizedTest
    @CsvSource({
        "2, prod/orders/east/*, test/*/*",
        "5, prod/orders/east/*, test/*/*",
        "1, prod/orders/west/*, test/*/*",
        "1, prod/orders/east/*.conf, test/*/*",
        "1, prod/orders/eas*/*, prod/orders/east/",
        "1, prod/billing/east/*, test/*/*",
        "1, prod/orders/east/*, prod/orders/*"
    })
    void grantThatGainsNothing_stays(int level, String first, String second) {
        TokenService.Created token = createToken(first, second);

        migrate(level);

        assertThat(authenticate(token).grants()).isEqualTo(toGrants(first, second));
        assertThat(listNotes()).isEmpty();
    }

    @Test
    void userWithItsLogin_andGroup_areNarrowed() {
        UserService users =
                new UserService(store, new LoginService(store, audit, clock), new PasswordHasher(10), audit);
        String password =
                users.create(ADMIN, "ann", Role.SCOPED, new Scope(toGrants("*/*/east/*"), List.of()), Optional.empty());
        TokenService.Created earlier = users.logIn("ann", password).orElseThrow();
        new GroupService(store, audit).put(ADMIN, "team", toGrants(FOLDER), List.of());
        TokenService.Created member = createToken("member", new Scope(List.of(), List.of("team")));
        Coordinate inFolder = addFile("default", "east/site.conf");

        migrate(1);

        for (TokenService.Created each :
                List.of(earlier, users.logIn("ann", password).orElseThrow(), member)) {
            assertThat(authenticate(each).rights().allows(Verb.READ, inOverlay)).isFalse();
            assertThat(authenticate(each).rights().allows(Verb.READ, inFolder)).isTrue();
        }
        assertThat(listNotes()).map(UpgradeNote::subject).containsExactly("group team", "user ann");
    }

    @ParameterizedTest
    @CsvSource({
        "prod/{name}/east/*, prod/{name}/east/site.conf",
        "prod/orders/{name}/*, prod/orders/(none)",
        "prod/{name}/west/*, prod/{name}/west/*"
    })
    void trustRule_isCheckedForEveryClaim(String before, String after) {
        addFile("default", "east/site.conf");
        TrustService trust = new TrustService(store, audit, issuer -> new TrustRule.IssuerKeys("ci", "{}"));
        var issuer = new TrustRule.Issuer(TrustRule.Issuer.KUBERNETES, "", "");
        trust.put(
                ADMIN,
                "ci",
                new TrustRule(issuer, "attune", Map.of("sub", "job:{name}"), toGrants(before), List.of(), List.of()));

        migrate(1);

        assertThat(trust.list(ADMIN).values()).flatMap(TrustRule::grants).isEqualTo(toGrants(after));
    }

    @Test
    void secondRun_changesNothing_evenAfterTheGrantWasGivenAgain() {
        addFile("default", "east/site.conf");
        TokenService.Created token = createToken(FOLDER);
        migrate(1);
        long revision = store.readRevision(ReadLevel.LINEARIZABLE);

        migrate(1);
        assertThat(store.readRevision(ReadLevel.LINEARIZABLE)).isEqualTo(revision);

        tokens.update(ADMIN, token.record().id(), Role.SCOPED, new Scope(toGrants(FOLDER), List.of()));
        migrate(1);
        assertThat(authenticate(token).grants()).isEqualTo(toGrants(FOLDER));
    }
}
