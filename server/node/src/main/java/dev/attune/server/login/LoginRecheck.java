package dev.attune.server.login;

import dev.attune.access.Role;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import java.util.Set;

/** Looks up everybody with an LDAP login again, and updates or ends their logins. While the directory is down, they stay. Thread-safe. */
public final class LoginRecheck {
    private final LoginService logins;

    public LoginRecheck(LoginService logins) {
        this.logins = logins;
    }

    /** Checks every login once. Blocks. */
    public void run(LdapDirectory ldap) {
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
