package dev.attune.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.node.CliProcess;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Logs in at a real Keycloak, which is set up as the manual says. It is not part of the full run, because Keycloak is large and slow to
 * start. The property {@code attune.keycloak} names its archive.
 */
@Needs({"node", "tar", Needs.BROWSER})
final class KeycloakCheck {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String REALM = """
            {"realm": "company", "enabled": true,
             "groups": [{"name": "sre"}, {"name": "team-orders"}],
             "clients": [{"clientId": "attune", "secret": "example", "redirectUris": ["%s/console/", "http://127.0.0.1:%s/login"],
               "protocolMappers": [{"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                 "config": {"claim.name": "groups", "full.path": "true", "id.token.claim": "true"}}]}],
             "users": [%s, %s]}
            """;
    private static final String USER = """
            {"username": "%1$s", "email": "%1$s@example.org", "emailVerified": true, "firstName": "%1$s", "lastName": "Example",
             "enabled": true, "groups": ["/%1$s"], "credentials": [{"type": "password", "value": "example"}]}
            """;

    private final int keycloakPort = Ports.free();
    private final int loginPort = Ports.free();

    @TempDir
    private Path directory;

    @Test
    void people_logIn_andHaveThePermissionsOfTheirGroups() throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(1, directory);
                RunningProcess keycloak = startKeycloak(cluster.servers().get(0))) {
            ServerProcess node = cluster.servers().get(0);
            String issuer = "http://127.0.0.1:" + keycloakPort + "/realms/company";
            await().atMost(TIMEOUT)
                    .failFast(() -> assertThat(keycloak.isAlive())
                            .as(keycloak.lastLines())
                            .isTrue())
                    .until(() -> RestClient.of(issuer).tryGet("").isPresent());
            Path secret = Files.writeString(Files.createTempFile(directory, "client", ".secret"), "example");
            node.add("--oidc-issuer", issuer, "--oidc-client-secret-file", secret.toString());
            node.add("--oidc-roles", "sre=admin,team-orders=reader");
            cluster.start();
            cluster.cli().runOrFail("group", "put", "team-orders", "--grant", "prod/orders/*:read,edit,release");

            CliProcess developer = logInByCommand(node, "team-orders");
            developer.runOrFail("put", "prod/orders/app.yaml", "--text", "a: 1");
            assertThat(developer
                            .run("put", "prod/billing/app.yaml", "--text", "a: 1")
                            .code())
                    .isEqualTo(6);

            try (Browser browser = Browser.start(directory.resolve("console"), node.address())) {
                browser.open("audit");
                browser.click("Sign in at");
                enterPassword(browser, "sre");
                browser.sees("team-orders@example.org");
            }
        }
    }

    private RunningProcess startKeycloak(ServerProcess node) throws Exception {
        String archive = Objects.requireNonNull(System.getProperty("attune.keycloak"), "-Dattune.keycloak=ARCHIVE");
        Path home = directory.resolve("keycloak");
        Files.writeString(
                Files.createDirectories(home.resolve("data/import")).resolve("company-realm.json"),
                REALM.formatted(node.address(), loginPort, USER.formatted("sre"), USER.formatted("team-orders")));
        ProcessLauncher.of("tar", "-xf", archive, "--strip-components=1", "-C", home.toString())
                .runOrFail();
        return ProcessLauncher.of(home.resolve("bin/kc.sh").toString(), "start-dev", "--import-realm")
                .arguments("--http-host=127.0.0.1", "--http-port=" + keycloakPort)
                .environment("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1")
                .start();
    }

    private CliProcess logInByCommand(ServerProcess node, String user) throws Exception {
        CliProcess cli = new CliProcess(
                directory, Map.of("ATTUNE_ENDPOINTS", node.address(), "XDG_CONFIG_HOME", directory.toString()));
        try (RunningProcess login = cli.start("login", "--port", Integer.toString(loginPort));
                Browser browser = Browser.start(directory.resolve("command"), node.address())) {
            await().atMost(TIMEOUT).until(() -> login.errors().matches("(?s).*\nhttp.*\n"));
            browser.page().navigate(login.errors().replaceAll("(?s).*\n(http\\S+).*", "$1"));
            enterPassword(browser, user);
            assertThat(login.awaitExit(TIMEOUT)).as(login.errors()).isZero();
        }
        return cli;
    }

    private static void enterPassword(Browser browser, String user) {
        browser.page().fill("#username", user);
        browser.page().fill("#password", "example");
        browser.page().click("#kc-login");
    }
}
