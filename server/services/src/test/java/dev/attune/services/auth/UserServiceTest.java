package dev.attune.services.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class UserServiceTest {
    private static final Principal ADMIN = Callers.administrator("root");
    private static final String PASSWORD = "café 密码 tree 0123";

    @AutoClose
    private final StoreKeyspace store = new StoreKeyspace();

    private final Clock clock = Clock.systemUTC();
    private final Audit audit = new Audit(clock);
    private final TokenService tokens = new TokenService(store, clock);
    private final LoginService logins = new LoginService(new KeyspaceClient(store), audit, clock);
    private final UserService users = new UserService(new KeyspaceClient(store), logins, new PasswordHasher(10), audit);

    private void create(String name, Role role) {
        users.create(ADMIN, name, role, Scope.NONE, Optional.of(PASSWORD));
    }

    private String logIn(String name, String password) {
        return users.logIn(name, password).orElseThrow().token();
    }

    private Principal authenticate(String token) {
        return tokens.authenticate(Optional.of(token)).join();
    }

    private void assertRevoked(String token) {
        assertThatThrownBy(() -> authenticate(token)).hasMessageContaining("revoked");
    }

    @Test
    void everySpellingOfAName_isOneUser() {
        create("Li.Wei@example.org", Role.READER);

        assertThat(authenticate(logIn("ｌi.wei@EXAMPLE.org", "cafe\u0301 密码 tree 0123"))
                        .name())
                .isEqualTo("Li.Wei@example.org");
        assertThat(users.logIn("li.wei@example.org", PASSWORD + " ")).isEmpty();
        assertThat(users.logIn("nobody", PASSWORD)).isEmpty();
        assertThatThrownBy(() -> create("li.wei@example.org", Role.ADMIN)).hasMessageContaining("already exists");
    }

    @Test
    void invalidUsers_areRefused() {
        for (String name : List.of("", "..", "a/b", "a b", "policy:x", "a\u200bb", "x".repeat(129)))
            assertThatThrownBy(() -> create(name, Role.READER)).hasMessageStartingWith("name:");
        assertThatThrownBy(() -> create("ann", Role.SCOPED)).hasMessageContaining("missing");
        assertThatThrownBy(() -> users.create(ADMIN, "ann", Role.READER, Scope.NONE, Optional.of("short")))
                .hasMessageContaining("at least 15");
        Scope misspelled = new Scope(List.of(), List.of("tema"));
        assertThatThrownBy(() -> users.create(ADMIN, "ann", Role.SCOPED, misspelled, Optional.empty()))
                .hasMessageContaining("no group tema");
        assertThat(users.list(ADMIN)).isEmpty();
    }

    @Test
    void changeOfAUser_reachesOnlyThatUsersLogins() {
        create("李伟", Role.READER);
        String own = logIn("李伟", PASSWORD);
        String namesake = logins.logIn(new LoginService.Person("李伟", Role.READER, Set.of(), LoginSource.LDAP))
                .token();
        String token = tokens.create(ADMIN, "李伟", Role.READER, Optional.empty(), Scope.NONE)
                .token();

        users.update(ADMIN, "李伟", Role.ADMIN, Scope.NONE);
        assertThat(authenticate(own).may(Permission.ADMIN)).isTrue();

        users.delete(ADMIN, "李伟");
        assertRevoked(own);
        assertThat(users.logIn("李伟", PASSWORD)).isEmpty();
        for (String other : List.of(namesake, token)) {
            assertThat(authenticate(other).role()).contains(Role.READER);
            assertThatThrownBy(() -> users.changePassword(authenticate(other), PASSWORD, "another password"))
                    .hasMessageContaining("Only a local user");
        }
    }

    @Test
    void newPassword_endsTheOtherLogins_andAResetEndsAll() {
        create("ann", Role.READER);
        String other = "";
        for (int i = 0; i < 25; i++) other = logIn("ann", PASSWORD);
        String own = logIn("ann", PASSWORD);

        assertThat(users.changePassword(authenticate(own), "wrong", "another password"))
                .isFalse();
        assertThat(users.changePassword(authenticate(own), PASSWORD, "another password"))
                .isTrue();
        assertRevoked(other);
        assertThat(tokens.list(ADMIN))
                .extracting(TokenRecord::id)
                .containsExactly(authenticate(own).tokenId());
        assertThat(users.logIn("ann", PASSWORD)).isEmpty();

        String generated = users.resetPassword(ADMIN, "ANN", Optional.empty());
        assertRevoked(own);
        assertThat(users.logIn("ann", "another password")).isEmpty();
        assertThat(users.logIn("ann", generated)).isPresent();
    }

    @Test
    void tokenNamedLikeAnAddress_isNoLogin_andTheLastAdministratorKeepsItsRole() {
        TokenService.Created last =
                tokens.create(ADMIN, "li.wei@example.org", Role.ADMIN, Optional.empty(), Scope.NONE);
        String id = last.record().id();

        assertThatThrownBy(() -> tokens.update(ADMIN, id, Role.READER, Scope.NONE))
                .hasMessageContaining("last administrator");
        tokens.create(ADMIN, "next", Role.ADMIN, Optional.empty(), Scope.NONE);
        tokens.update(ADMIN, id, Role.READER, Scope.NONE);

        assertThat(authenticate(last.token()).role()).contains(Role.READER);
    }

    @Test
    void tokensInAnEarlierFormat_areRead() {
        Encoder login =
                new Encoder().byteValue(3).text("a@b").text("reader").varint(1).varint(2);
        Encoder monitor =
                new Encoder().byteValue(3).text("prom").text("scoped").varint(1).varint(0);
        Bytes key = TokenRecord.keyOfHash("ab");

        assertThat(TokenRecord.of(key, login.bytes(Scope.NONE.encode()).toBytes()))
                .isEqualTo(new TokenRecord("ab", "a@b", Role.READER, 1, 2, Scope.NONE, LoginSource.OIDC));
        assertThat(TokenRecord.of(key, monitor.bytes(Scope.NONE.encode()).toBytes()))
                .isEqualTo(new TokenRecord("ab", "prom", Role.MONITOR, 1, 0, Scope.NONE, LoginSource.NONE));
    }

    @Test
    void guessablePassword_isRefused() {
        for (String weak : List.of(
                "password123",
                "123456789012345",
                "Password123456789!",
                "Winter2026Winter2026",
                "aaaaaaaaaaaaaaaa",
                "QWERTYUIOPasdfgh",
                "Ann@example.org1",
                "correcthorsebatterystaple"))
            assertThatThrownBy(
                            () -> users.create(ADMIN, "ann@example.org", Role.READER, Scope.NONE, Optional.of(weak)),
                            weak)
                    .hasMessageStartingWith("password:");
        for (String good : List.of("the river is wide", "otter lamp quiet 7", "Xk3$9vLq2#mZp8w", "我家门前有两棵树一棵是枣树另一棵也是"))
            assertThat(PasswordRules.findWeakness("ann", good)).as(good).isEmpty();
    }

    @Test
    void storedWeakPassword_stillLogsIn() {
        var user = new UserRecord("ann", Role.READER, Scope.NONE, new PasswordHasher(10).hash("password123"), 1, 0);
        new KeyspaceClient(store).run(new Operation.Txn(List.of(), List.of(user.toPut()), List.of()));

        assertThat(users.logIn("ann", "password123")).isPresent();
    }

    @Test
    void revoke_endsEverythingWithTheName_butNotTheLastAdministrator() {
        PeopleService people = new PeopleService(users, tokens, clock);
        create("ann", Role.READER);
        List<String> held = List.of(
                logIn("ann", PASSWORD),
                logins.logIn(new LoginService.Person("Ann", Role.ADMIN, Set.of(), LoginSource.LDAP))
                        .token(),
                tokens.create(ADMIN, "ANN", Role.ADMIN, Optional.empty(), Scope.NONE)
                        .token());
        assertThat(people.list(ADMIN))
                .extracting(UserService.User::source)
                .containsExactly(LoginSource.LOCAL, LoginSource.LDAP);
        assertThatThrownBy(() -> people.revoke(ADMIN, "ann")).hasMessageContaining("last administrator");
        held.forEach(this::authenticate);
        String other = tokens.create(ADMIN, "anna", Role.ADMIN, Optional.empty(), Scope.NONE)
                .token();

        assertThat(people.revoke(ADMIN, "ann").tokens()).hasSize(3);

        held.forEach(this::assertRevoked);
        assertThat(people.list(ADMIN)).isEmpty();
        assertThat(authenticate(other).name()).isEqualTo("anna");
        assertThat(people.revoke(ADMIN, "ann").tokens()).isEmpty();
    }

    @Test
    void newLogin_givesTheEarlierOnesItsPermissions_orEndsThem() {
        String first = logins.logIn(new LoginService.Person("a@b", Role.ADMIN, Set.of(), LoginSource.OIDC))
                .token();

        logins.logIn(new LoginService.Person("a@b", Role.READER, Set.of(), LoginSource.OIDC));
        assertThat(authenticate(first).role()).contains(Role.READER);

        assertThatThrownBy(() -> logins.logIn(new LoginService.Person("a@b", Role.SCOPED, Set.of(), LoginSource.OIDC)))
                .hasMessageContaining("in no group");
        assertRevoked(first);
    }

    @Test
    void folderGrant_alsoCoversAnOverlay() {
        Scope scope = new Scope(List.of(new Grant("live", "orders", "east/*", Set.of(Verb.RELEASE))), List.of());
        String token = tokens.create(ADMIN, "east", Role.SCOPED, Optional.empty(), scope)
                .token();
        Coordinate overlay = new Coordinate("live", "orders", "east", "app.yaml");

        FilePermissions rights = authenticate(token).rights();
        assertThat(rights.allows(Verb.RELEASE, new Coordinate("live", "orders", "default", "east/app.yaml")))
                .isTrue();
        assertThat(rights.allows(Verb.RELEASE, overlay)).isTrue();
    }
}
