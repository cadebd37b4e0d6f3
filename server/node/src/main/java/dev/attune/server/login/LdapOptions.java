package dev.attune.server.login;

import dev.attune.access.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An LDAP directory, and what its groups mean here.
 *
 * @param account the account that searches; empty to search anonymously
 * @param nameAttribute empty for {@code sAMAccountName}, or else {@code uid}
 * @param roles the role for each group's {@code cn}
 * @param renamedGroups Attune's group for each directory group that has another name
 */
public record LdapOptions(
        List<LdapServer> servers,
        Optional<Account> account,
        LdapSearch users,
        Optional<String> nameAttribute,
        LdapSearch groups,
        Map<String, Role> roles,
        Map<String, String> renamedGroups) {
    public LdapOptions {
        servers = List.copyOf(servers);
        roles = Map.copyOf(roles);
        renamedGroups = Map.copyOf(renamedGroups);
    }

    /** The credentials of a service account. */
    public record Account(String dn, String password) {
        /** Omits the password, which must not reach a log. */
        @Override
        public String toString() {
            return dn;
        }
    }
}
