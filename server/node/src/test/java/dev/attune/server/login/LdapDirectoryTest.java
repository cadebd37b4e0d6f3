package dev.attune.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import dev.attune.access.Role;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.net.InetAddress;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins against a directory in this process, whose entries change afterwards. */
final class LdapDirectoryTest {
    private static final String BASE = "dc=example";
    private static final String ANN = "uid=ann," + BASE;

    @AutoClose
    private final StoreKeyspace store = new StoreKeyspace();

    @AutoClose
    private final InMemoryDirectoryServer server = startServer();

    private final TokenService tokens = new TokenService(store, Clock.systemUTC());
    private final LoginService logins =
            new LoginService(new KeyspaceClient(store), new Audit(Clock.systemUTC()), Clock.systemUTC());
    private final LoginRecheck recheck = new LoginRecheck(logins);
    private final LdapDirectory directory = createDirectory();

    LdapDirectoryTest() throws LDAPException {}

    private static InMemoryDirectoryServer startServer() throws LDAPException {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setMaxSizeLimit(3);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
        var server = new InMemoryDirectoryServer(config);
        server.startListening();
        return server;
    }

    @BeforeEach
    void addEntries() throws Exception {
        server.add("dn: " + BASE, "objectClass: top", "dc: example");
        server.add("dn: " + ANN, "objectClass: top", "uid: ann", "mail: ann@example.org", "userPassword: right");
        for (String group : List.of("sre", "developers")) addGroup(group);
    }

    private void addGroup(String name) throws Exception {
        server.add("dn: cn=" + name + "," + BASE, "objectClass: top", "cn: " + name, "member: " + ANN);
    }

    private LdapDirectory createDirectory() {
        return new LdapDirectory(new LdapOptions(
                List.of(new LdapServer("ldap://127.0.0.1:" + server.getListenPort(), Optional.empty(), true)),
                Optional.empty(),
                new LdapSearch(BASE, "(mail={name})"),
                Optional.empty(),
                new LdapSearch(BASE, "(member={dn})"),
                Map.of("sre", Role.ADMIN, "developers", Role.READER),
                Map.of()));
    }

    private String logIn(LdapDirectory at) {
        return logins.logIn(at.authenticate("ann@example.org", "right", logins).orElseThrow())
                .token();
    }

    private Optional<Role> readRole(String token) {
        return tokens.authenticate(Optional.of(token)).join().role();
    }

    @Test
    void login_followsTheGroups_andEndsWithTheEntry() throws Exception {
        String token = logIn(directory);
        long revision = store.revision();
        recheck.run(directory);
        assertThat(store.revision()).isEqualTo(revision);

        server.delete("cn=sre," + BASE);
        recheck.run(directory);
        assertThat(readRole(token)).contains(Role.READER);

        server.delete(ANN);
        recheck.run(directory);
        assertThatThrownBy(() -> readRole(token)).hasMessageContaining("revoked");
    }

    @ParameterizedTest
    @CsvSource({
        "userAccountControl, 514, 0",
        "userAccountControl, 512, 1",
        "accountExpires, 132000000000000000, 0",
        "accountExpires, 9223372036854775807, 1",
        "pwdAccountLockedTime, 000001010000Z, 0",
        "pwdAccountLockedTime, 20260101000000Z, 1"
    })
    void disabledAccount_losesItsLogin(String attribute, String value, int left) throws Exception {
        logIn(directory);
        server.modify(ANN, new Modification(ModificationType.REPLACE, attribute, value));

        recheck.run(directory);

        assertThat(logins.listNames(LoginSource.LDAP)).hasSize(left);
    }

    @Test
    void outage_isUnavailable_andEndsNoLogin() {
        String token = logIn(directory);
        server.shutDown(true);

        assertThatThrownBy(() -> recheck.run(directory))
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
        assertThat(readRole(token)).contains(Role.ADMIN);
    }

    @Test
    void moreGroupsThanTheServerReturns_stillGiveTheRole() throws Exception {
        for (int i = 0; i < 5; i++) addGroup("list" + i);

        assertThat(readRole(logIn(directory))).contains(Role.ADMIN);
    }
}
