package dev.attune.services.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LoginServiceTest {
    private static final Principal ADMINISTRATOR = Callers.administrator("root");

    private final StoreKeyspace store = new StoreKeyspace();

    @AfterEach
    void close() {
        store.close();
    }

    private static Clock at(long minute) {
        return Clock.fixed(Instant.ofEpochSecond(60 * minute), ZoneOffset.UTC);
    }

    private String logIn(String name, long minute) {
        return new LoginService(new KeyspaceClient(store), new Audit(at(minute)), at(minute))
                .logIn(new LoginService.Person(name, Role.ADMIN, Set.of(), LoginSource.OIDC))
                .token();
    }

    @Test
    void logins_endAfterTwelveHours_andDoNotPileUp() {
        for (int minute = 0; minute < 25; minute++) logIn("a@example.org", minute);
        Optional<String> last = Optional.of(logIn("a@example.org", 60));
        TokenService later = new TokenService(store, at(13 * 60));

        assertThat(later.list(ADMINISTRATOR)).hasSize(20);
        assertThat(new TokenService(store, at(13 * 60 - 1))
                        .authenticate(last)
                        .join()
                        .name())
                .isEqualTo("a@example.org");
        assertThatThrownBy(() -> later.authenticate(last).join()).hasMessageContaining("attune login");
        logIn("b@example.org", 13 * 60);
        assertThat(later.list(ADMINISTRATOR)).extracting(TokenRecord::name).containsExactly("b@example.org");
    }

    @Test
    void expiredTokensAndLogins_areDeletedAfterTheirRetention() {
        TokenService tokens = new TokenService(store, at(0));
        tokens.create(ADMINISTRATOR, "lasting", Role.ADMIN, Optional.empty(), Scope.NONE);
        tokens.create(ADMINISTRATOR, "old", Role.ADMIN, Optional.of(Duration.ofDays(1)), Scope.NONE);
        tokens.create(ADMINISTRATOR, "recent", Role.ADMIN, Optional.of(Duration.ofDays(2)), Scope.NONE);
        logIn("a@example.org", 0);

        Clock later = at(ExpiredTokens.RETENTION.plusDays(1).toMinutes());
        new ExpiredTokens(new KeyspaceClient(store), new Audit(later)).delete();

        assertThat(tokens.list(ADMINISTRATOR))
                .extracting(TokenRecord::name)
                .containsExactlyInAnyOrder("lasting", "recent");
    }

    @Test
    void loginOfAnAdministrator_doesNotStandInForTheLastToken() {
        TokenService tokens = new TokenService(store, at(0));
        TokenRecord last = tokens.create(ADMINISTRATOR, "last", Role.ADMIN, Optional.empty(), Scope.NONE)
                .record();
        logIn("a@example.org", 0);

        assertThatThrownBy(() -> tokens.revoke(ADMINISTRATOR, last.id())).hasMessageContaining("last administrator");
    }
}
