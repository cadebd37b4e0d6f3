package dev.attune.server.login;

import dev.attune.access.Role;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.base.problems.TaskFailures;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up everybody with an LDAP login again, and updates or ends their logins. While the directory is down, they stay. Thread-safe. */
public final class LoginRecheck {
    private static final Logger LOG = LoggerFactory.getLogger(LoginRecheck.class);

    private static final String TASK = "ldap-recheck";

    private final TaskFailures failures;
    private final LoginService logins;
    private final Supplier<Optional<LdapDirectory>> directory;
    private final AtomicBoolean running = new AtomicBoolean();

    /** @param directory empty while this node has none, or does not lead */
    public LoginRecheck(LoginService logins, Supplier<Optional<LdapDirectory>> directory, TaskFailures failures) {
        this.failures = failures;
        this.logins = logins;
        this.directory = directory;
    }

    /** Starts a round unless one is running. Does not block. */
    public void start() {
        Optional<LdapDirectory> ldap = directory.get();
        if (ldap.isEmpty()) failures.clear(TASK);
        if (ldap.isEmpty() || !running.compareAndSet(false, true)) return;
        Thread.startVirtualThread(() -> {
            try {
                run(ldap.get());
                failures.clear(TASK);
            } catch (RuntimeException e) {
                failures.record(TASK, e);
                LOG.warn("event=login-recheck-failed reason=\"{}\"", e.getMessage());
            } finally {
                running.set(false);
            }
        });
    }

    void run(LdapDirectory ldap) {
        AttuneException failure = null;
        for (String name : logins.listNames(LoginSource.LDAP)) {
            try {
                logins.update(ldap.find(name, logins)
                        .orElseGet(() -> new LoginService.Person(name, Role.SCOPED, Set.of(), LoginSource.LDAP)));
            } catch (AttuneException e) {
                // One search that fails must not keep the others from being checked.
                if (e.code() == ErrorCode.UNAVAILABLE) throw e;
                failure = e;
            }
        }
        if (failure != null) throw failure;
    }
}
