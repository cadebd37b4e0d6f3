package dev.attune.server;

import dev.attune.model.tls.TrustedCertificates;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.login.LdapOptions;
import dev.attune.server.login.LdapSearch;
import dev.attune.server.login.LdapServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which people log in with the password of an LDAP server or Active Directory. */
final class LdapSettings {
    @Option(
            names = "--ldap-url",
            split = ",",
            paramLabel = "URL",
            description = "Let people log in with their password at this LDAP server: ldaps://HOST, or ldap://HOST"
                    + " with StartTLS. Several servers are tried in order.")
    private List<String> urls = new ArrayList<>();

    @Option(
            names = "--ldap-ca",
            paramLabel = "PEM",
            description = "CA certificates to trust for the LDAP server. Default: Java's trust store")
    private @Nullable Path ca;

    @Option(
            names = "--ldap-allow-plaintext",
            description = "Use ldap:// without StartTLS. Passwords then cross the network unencrypted.")
    private boolean allowPlaintext;

    @Option(
            names = "--ldap-bind-dn",
            paramLabel = "DN",
            description = "The account that searches users and groups. Default: anonymous")
    private @Nullable String bindDn;

    @Option(names = "--ldap-bind-password-file", paramLabel = "FILE", description = "The password of that account.")
    private @Nullable Path bindPasswordFile;

    @Option(names = "--ldap-base-dn", paramLabel = "DN", description = "The subtree that contains the users.")
    private @Nullable String baseDn;

    @Option(
            names = "--ldap-user-filter",
            paramLabel = "FILTER",
            description = "Finds the user who typed {name}. Default: by uid, sAMAccountName or userPrincipalName")
    private String userFilter = "(|(uid={name})(sAMAccountName={name})(userPrincipalName={name}))";

    @Option(
            names = "--ldap-name-attribute",
            paramLabel = "NAME",
            description = "The attribute with the user's name in Attune. Default: sAMAccountName, or else uid")
    private @Nullable String nameAttribute;

    @Option(
            names = "--ldap-group-base-dn",
            paramLabel = "DN",
            description = "The subtree that contains the groups. Only administrators may create groups there.")
    private @Nullable String groupBaseDn;

    @Option(
            names = "--ldap-group-filter",
            paramLabel = "FILTER",
            description = "Finds the groups of the user {dn} or {name}. Default: by member, uniqueMember or memberUid")
    private String groupFilter = "(|(member={dn})(uniqueMember={dn})(memberUid={name}))";

    @Option(
            names = "--ldap-roles",
            split = ",",
            paramLabel = "GROUP=ROLE",
            description = "Give the members of the groups with these cn values a role: admin, publisher or reader.")
    private List<String> roles = new ArrayList<>();

    @Option(
            names = "--ldap-groups",
            split = ",",
            paramLabel = "GROUP=NAME",
            description = "Give the members of these LDAP groups the grants of the Attune group NAME.")
    private List<String> groups = new ArrayList<>();

    Optional<LdapOptions> directory() throws IOException {
        if (urls.isEmpty()) {
            if (baseDn != null || bindDn != null || !roles.isEmpty() || !groups.isEmpty())
                throw new IllegalArgumentException("--ldap-url: missing (expected: with the other --ldap options)");
            return Optional.empty();
        }
        if (baseDn == null)
            throw new IllegalArgumentException("--ldap-base-dn: missing (expected: as in dc=example,dc=org)");
        if (groupBaseDn == null)
            throw new IllegalArgumentException(
                    "--ldap-group-base-dn: missing (expected: a subtree in which only administrators can create groups, as in ou=groups,dc=example,dc=org)");
        if (Stream.concat(roles.stream(), groups.stream()).anyMatch(each -> each.matches("(?i)\\W*cn=.*=.*")))
            throw new IllegalArgumentException(
                    "--ldap-roles, --ldap-groups: a DN (expected: only the group's cn, as in sre=admin)");
        Optional<SSLContext> trust =
                ca == null ? Optional.empty() : Optional.of(TrustedCertificates.trust(Files.readAllBytes(ca)));
        return Optional.of(new LdapOptions(
                urls.stream()
                        .map(url -> new LdapServer(url, trust, allowPlaintext))
                        .toList(),
                account(),
                new LdapSearch(baseDn, userFilter).requireValid("--ldap-user-filter", "name"),
                Optional.ofNullable(nameAttribute),
                new LdapSearch(groupBaseDn, groupFilter).requireValid("--ldap-group-filter", "dn", "name"),
                LoginSettings.parseRoles("--ldap-roles", roles),
                LoginSettings.parseGroups("--ldap-groups", groups)));
    }

    private Optional<LdapOptions.Account> account() throws IOException {
        if (bindDn == null && bindPasswordFile == null) return Optional.empty();
        if (bindDn == null || bindPasswordFile == null)
            throw new IllegalArgumentException(
                    "--ldap-bind-dn, --ldap-bind-password-file: only one is given (expected: both or neither)");
        // The value may be the password itself, so the message omits it.
        if (!Files.isReadable(bindPasswordFile))
            throw new IOException("--ldap-bind-password-file: no readable file (expected: a path, not the password)");
        return Optional.of(new LdapOptions.Account(bindDn, PrivateFile.readPrivate(bindPasswordFile)));
    }
}
