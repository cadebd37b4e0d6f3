package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class LdapSettingsTest {
    private static final String URL = "--ldap-url=ldaps://127.0.0.1:636";
    private static final String USERS = "--ldap-base-dn=dc=example,dc=org";

    private static LdapSettings parse(String... options) {
        return CommandLine.populateCommand(new LdapSettings(), options);
    }

    @Test
    void missingGroupBase_isRefused() throws IOException {
        assertThatThrownBy(parse(URL, USERS)::directory).hasMessageStartingWith("--ldap-group-base-dn: missing");
        assertThat(parse(URL, USERS, "--ldap-group-base-dn=ou=groups,dc=example,dc=org")
                        .directory())
                .isPresent();
    }
}
