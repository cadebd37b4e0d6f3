package dev.attune.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.http.RetryLaterException;
import dev.attune.services.auth.Callers;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.PasswordHasher;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.UserService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PasswordLoginsTest {
    private static final Principal ADMIN = Callers.administrator("root");
    private static final String PASSWORD = "the right one for ann";

    @AutoClose
    private final StoreKeyspace store = new StoreKeyspace();

    private final AtomicLong nanos = new AtomicLong(-1);
    private final Audit audit = new Audit(Clock.systemUTC());
    private final LoginService logins = new LoginService(new KeyspaceClient(store), audit, Clock.systemUTC());
    private final UserService users = new UserService(new KeyspaceClient(store), logins, new PasswordHasher(10), audit);
    private final PasswordLogins passwords = new PasswordLogins(users, logins, Optional::empty, nanos::get);

    @BeforeEach
    void createUser() {
        users.create(ADMIN, "ann", Role.READER, Scope.NONE, Optional.of(PASSWORD));
    }

    private void assertAccepted(String address) {
        assertThat(passwords.logIn("ann", PASSWORD, address).record().name()).isEqualTo("ann");
    }

    private void assertRefused(String name, String password, String address, String message) {
        assertThatThrownBy(() -> passwords.logIn(name, password, address)).hasMessageContaining(message);
    }

    @Test
    void fiveWrongPasswords_blockTheNameForAMinute_fromEveryAddress() {
        for (int i = 0; i < 40; i++) assertAccepted("home");
        for (int i = 0; i < 5; i++) assertRefused(i % 2 == 0 ? "ANN" : " ann", "guess", "host" + i, "Wrong name");

        for (int i = 0; i < 40; i++) assertRefused("ann", PASSWORD, "home", "Too many wrong passwords");
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertAccepted("home");
    }

    @Test
    void guessesAtManyNames_blockOnlyTheirAddress() {
        for (int i = 0; i < 30; i++) assertRefused("user" + i, "guess", "guesser", "Wrong name");

        assertRefused("ann", PASSWORD, "guesser", "Too many wrong passwords");
        assertAccepted("home");
    }

    @Test
    void domainPrefix_isIgnored_alsoByTheLimit_whichSaysHowLongToWait() {
        assertThat(passwords.logIn("CORP\\ann", PASSWORD, "home").record().name())
                .isEqualTo("ann");
        for (int i = 0; i < 5; i++) assertRefused("D" + i + "\\ann", "guess", "home", "Wrong name");

        assertThatThrownBy(() -> passwords.logIn("ann", PASSWORD, "home"))
                .isInstanceOfSatisfying(
                        RetryLaterException.class,
                        refusal -> assertThat(refusal.seconds()).isEqualTo(61));
    }

    @Test
    void overlappingLogins_areNotCalledWrongPasswords() {
        GuessLimiter limiter = new GuessLimiter(1, Duration.ofMinutes(1), nanos::get);
        limiter.admit("ann");
        assertThatThrownBy(() -> limiter.admit("ann")).hasMessageContaining("in progress");

        limiter.finish("ann", true);
        assertThatThrownBy(() -> limiter.admit("ann")).hasMessageContaining("wrong passwords");
    }
}
