package dev.attune.server.login;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates people at an LDAP server or Active Directory: finds the user's entry, binds as that entry, and searches its groups.
 * Each login has its own connection, so a node starts and serves without the directory. Thread-safe; blocks.
 */
public final class LdapDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(LdapDirectory.class);
    private static final List<String> NAME_ATTRIBUTES = List.of("sAMAccountName", "uid");
    // Servers differ in how they report a locked or disabled account, and one without a password.
    private static final Set<ResultCode> REFUSALS = Set.of(
            ResultCode.INVALID_CREDENTIALS,
            ResultCode.INAPPROPRIATE_AUTHENTICATION,
            ResultCode.CONSTRAINT_VIOLATION,
            ResultCode.UNWILLING_TO_PERFORM);
    private static final Set<ResultCode> OUTAGES = Set.of(
            ResultCode.TIMEOUT,
            ResultCode.TIME_LIMIT_EXCEEDED,
            ResultCode.SERVER_DOWN,
            ResultCode.BUSY,
            ResultCode.UNAVAILABLE);

    private final LdapOptions options;
    private final List<String> nameAttributes;
    private final String[] userAttributes;
    private final GroupMapping mapping;
    // The position of the server that worked last, which is tried first.
    private volatile int working;

    public LdapDirectory(LdapOptions options) {
        this.options = options;
        this.nameAttributes = options.nameAttribute().map(List::of).orElse(NAME_ATTRIBUTES);
        this.mapping = new GroupMapping(ignoringCase(options.roles()), ignoringCase(options.renamedGroups()));
        this.userAttributes = Stream.concat(nameAttributes.stream(), LdapAccounts.ATTRIBUTES.stream())
                .toArray(String[]::new);
    }

    private static <V> Map<String, V> ignoringCase(Map<String, V> byGroup) {
        Map<String, V> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(byGroup);
        return copy;
    }

    /**
     * Returns the person, or nothing if the name or the password is wrong.
     *
     * @throws AttuneException {@code UNAVAILABLE} if no server responds, {@code FAILED_PRECONDITION} if the settings are wrong
     */
    Optional<LoginService.Person> authenticate(String typedName, String password, LoginService logins) {
        try (LDAPConnection connection = connect()) {
            List<SearchResultEntry> found = connection
                    .search(options.users().toRequest(Map.of("name", typedName), userAttributes))
                    .getSearchEntries();
            // The typed name is omitted, because it may be a password.
            if (found.size() != 1)
                LOG.info("event=ldap-refused reason=\"--ldap-user-filter matches {} entries\"", found.size());
            if (found.size() != 1 || !bindAsUser(connection, found.get(0), password)) return Optional.empty();
            String name = readName(found.get(0))
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.PERMISSION_DENIED,
                            "The directory gives no usable name in " + nameAttributes
                                    + ". See --ldap-name-attribute."));
            bindAsService(connection);
            return Optional.of(toPerson(connection, found.get(0), name, logins));
        } catch (LDAPException e) {
            throw requestFailure(e);
        }
    }

    /** Returns the person with a name that {@link #authenticate} returned, or nothing if the account is gone or disabled. Fails as that does. */
    Optional<LoginService.Person> find(String name, LoginService logins) {
        try (LDAPConnection connection = connect()) {
            List<SearchResultEntry> found =
                    findNamed(connection, options.users().toRequest(Map.of("name", name), userAttributes), name);
            if (found.isEmpty()) {
                // The filter may expect another attribute, such as an email address.
                SearchRequest all = options.users().withWildcard("name").toRequest(Map.of(), userAttributes);
                found = findNamed(connection, LdapSearch.narrow(all, nameAttributes, List.of(name)), name);
            }
            return found.size() == 1 ? Optional.of(toPerson(connection, found.get(0), name, logins)) : Optional.empty();
        } catch (LDAPException e) {
            throw requestFailure(e);
        }
    }

    private List<SearchResultEntry> findNamed(LDAPConnection connection, SearchRequest request, String name)
            throws LDAPException {
        return connection.search(request).getSearchEntries().stream()
                .filter(each ->
                        readName(each).equals(Optional.of(name)) && !LdapAccounts.isDisabled(each, Instant.now()))
                .toList();
    }

    /** Returns a connection to the first server that accepts the service account, starting with the one that worked last. */
    private LDAPConnection connect() {
        List<LdapServer> servers = options.servers();
        int first = working;
        for (int i = 0; i < servers.size(); i++) {
            int position = (first + i) % servers.size();
            LDAPConnection connection = null;
            try {
                connection = servers.get(position).connect();
                bindAsService(connection);
                working = position;
                return connection;
            } catch (LDAPException e) {
                if (connection != null) connection.close();
                if (REFUSALS.contains(e.getResultCode()) && connection != null)
                    throw failure(ErrorCode.FAILED_PRECONDITION, "it refused --ldap-bind-dn and its password", e);
                LOG.warn("event=ldap-server-skipped server={} detail=\"{}\"", servers.get(position), describe(e));
            }
        }
        throw failure(ErrorCode.UNAVAILABLE, "connecting failed; check --ldap-url, and --ldap-ca for TLS", null);
    }

    private void bindAsService(LDAPConnection connection) throws LDAPException {
        Optional<LdapOptions.Account> account = options.account();
        if (account.isPresent())
            connection.bind(account.get().dn(), account.get().password());
    }

    private static boolean bindAsUser(LDAPConnection connection, SearchResultEntry user, String password)
            throws LDAPException {
        // Either would be an anonymous bind, which succeeds.
        if (user.getDN().isEmpty() || password.isEmpty()) return false;
        String reason = "account disabled";
        try {
            connection.bind(
                    new SimpleBindRequest(user.getDN(), password, new DraftBeheraLDAPPasswordPolicy10RequestControl()));
            if (!LdapAccounts.isDisabled(user, Instant.now())) return true;
        } catch (LDAPException e) {
            if (!REFUSALS.contains(e.getResultCode())) throw e;
            reason = LdapAccounts.describeRefusal(e);
        }
        LOG.info("event=ldap-refused account=\"{}\" reason=\"{}\"", toLogText(user.getDN()), toLogText(reason));
        return false;
    }

    /** Returns the name as the directory spells it, so that a person has one name, whichever alias was typed. */
    private Optional<String> readName(SearchResultEntry user) {
        return nameAttributes.stream()
                .map(user::getAttributeValues)
                .filter(Objects::nonNull)
                .findFirst()
                .flatMap(values -> Stream.of(values).min(Comparator.naturalOrder()))
                .filter(LoginService.Person::isUsableName);
    }

    private LoginService.Person toPerson(
            LDAPConnection connection, SearchResultEntry user, String name, LoginService logins) throws LDAPException {
        SearchRequest request = options.groups().toRequest(Map.of("dn", user.getDN(), "name", name), "cn");
        List<SearchResultEntry> found;
        try {
            found = connection.search(request).getSearchEntries();
        } catch (LDAPException e) {
            if (!e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) throw e;
            // Paging does not lift OpenLDAP's limit, so this asks only for the groups that give permissions.
            Set<String> relevant = new TreeSet<>(logins.listGroups());
            relevant.addAll(options.roles().keySet());
            relevant.addAll(options.renamedGroups().keySet());
            found = connection
                    .search(LdapSearch.narrow(request, List.of("cn"), relevant))
                    .getSearchEntries();
        }
        Set<String> groups = new TreeSet<>();
        for (SearchResultEntry group : found)
            if (group.hasAttribute("cn")) groups.addAll(List.of(group.getAttributeValues("cn")));
        return mapping.toPerson(name, groups, LoginSource.LDAP);
    }

    private AttuneException requestFailure(LDAPException cause) {
        if (!OUTAGES.contains(cause.getResultCode()))
            return failure(
                    ErrorCode.FAILED_PRECONDITION,
                    "it refused a request; check the base DNs and --ldap-bind-dn",
                    cause);
        working = (working + 1) % options.servers().size();
        return failure(ErrorCode.UNAVAILABLE, "it did not respond in time", cause);
    }

    /** Logs the details, which are not for a caller who is not yet authenticated. */
    private static AttuneException failure(ErrorCode code, String what, @Nullable LDAPException cause) {
        LOG.warn("event=ldap-failed reason=\"{}\" detail=\"{}\"", what, cause == null ? "" : describe(cause));
        return new AttuneException(
                code, "The LDAP server cannot be used (" + what + "). The node's log has the details.");
    }

    private static String describe(LDAPException failure) {
        return toLogText(failure.getResultCode().getName() + ": " + failure.getMessage());
    }

    private static String toLogText(String text) {
        return text.replaceAll("[\\p{C}\"]", " ");
    }
}
