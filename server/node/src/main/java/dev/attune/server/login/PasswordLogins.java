package dev.attune.server.login;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.CallerNames;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.UserService;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords, and limits the wrong ones for each name and each client address. A local user takes precedence over a directory
 * user of the same name. Thread-safe; blocks.
 */
public final class PasswordLogins {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordLogins.class);

    private final UserService users;
    private final LoginService logins;
    private final Supplier<Optional<LdapDirectory>> directory;
    private final GuessLimiter byName;
    private final GuessLimiter byAddress;
    // An unresponsive directory must not lock out the local users.
    private final LoginThreads localThreads = new LoginThreads();
    private final LoginThreads directoryThreads = new LoginThreads();

    public PasswordLogins(
            UserService users,
            LoginService logins,
            Supplier<Optional<LdapDirectory>> directory,
            LongSupplier nanoClock) {
        this.users = users;
        this.logins = logins;
        this.directory = directory;
        this.byName = new GuessLimiter(5, Duration.ofMinutes(1), nanoClock);
        this.byAddress = new GuessLimiter(30, Duration.ofSeconds(5), nanoClock);
    }

    /** Returns whether anybody can log in with a password. */
    boolean isAvailable() {
        return directory.get().isPresent() || users.hasUsers();
    }

    /** Returns the token of a new login. Fails with {@code UNAUTHENTICATED} for a wrong name or password. */
    TokenService.Created logIn(String typed, String password, String address) {
        // Windows users type their domain first, as in CORP\ann.
        String name = typed.substring(typed.indexOf('\\') + 1);
        // An LDAP server takes an empty password for an anonymous bind, and reports success.
        if (password.isEmpty() || !LoginService.Person.isUsableName(name.strip())) throw wrongPassword();
        return limit(name, address, () -> authenticate(name.strip(), password))
                .orElseThrow(PasswordLogins::wrongPassword);
    }

    /** Changes the password of a local user. Fails with {@code INVALID_ARGUMENT} if {@code current} is wrong. */
    void changePassword(Principal caller, String current, String password, String address) {
        Supplier<Optional<Principal>> change =
                () -> users.changePassword(caller, current, password) ? Optional.of(caller) : Optional.empty();
        if (limit(caller.name(), address, () -> localThreads.call(change)).isEmpty())
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "The current password is wrong.");
    }

    private Optional<TokenService.Created> authenticate(String name, String password) {
        Optional<LdapDirectory> ldap = directory.get().filter(any -> !localThreads.call(() -> users.exists(name)));
        if (ldap.isEmpty()) return localThreads.call(() -> users.logIn(name, password));
        return directoryThreads
                .call(() -> ldap.get().authenticate(name, password, logins))
                .map(logins::logIn);
    }

    /** Runs a check whose empty result means a wrong password. Only that result counts toward the limits. */
    private <T> Optional<T> limit(String name, String address, Supplier<Optional<T>> check) {
        // A directory ignores repeated spaces in a name.
        String key = CallerNames.fold(name).replace(" ", "");
        boolean wrong = false;
        byAddress.admit(address);
        try {
            byName.admit(key);
            try {
                Optional<T> result = check.get();
                wrong = result.isEmpty();
                // The name is omitted, because people type their password into the wrong field.
                if (wrong) LOG.info("event=login-refused address={}", address);
                return result;
            } finally {
                byName.finish(key, wrong);
            }
        } finally {
            byAddress.finish(address, wrong);
        }
    }

    private static AttuneException wrongPassword() {
        return new AttuneException(ErrorCode.UNAUTHENTICATED, "Wrong name or password.");
    }
}
