package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Spring Cloud Config repository that stays the source of both servers. */
final class SpringMigrationTest extends SharedNodeFixture {
    private static final String PROFILE = "---\nspring.config.activate.on-profile: ";

    private int count;
    private String environment = "";

    @BeforeEach
    void nameEnvironment() {
        environment = "e" + ++count;
    }

    private void edit(String file, String content) throws IOException {
        write(environment + "/" + file, content);
    }

    private String apply(int code, String options) {
        return exits(code, "apply " + environment + " " + environment + " --from spring --prune" + options);
    }

    private String setSecret(String arguments) {
        return ok("set " + environment + "/orders/application." + arguments + " --secret");
    }

    private String readValues(String options) {
        return ok("application effective " + environment + "/orders --reveal" + options);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yml|pw: '{cipher}aa'\n",
                "yml|pw: \"{cipher}{key:k}aa\" # x\r\n",
                "properties|pw={cipher}aa\n",
                "json|{\"pw\": \"{cipher}aa\"}"
            })
    void ciphertext_isServedUntilASecretIsSet_whichThenStays(String sample) throws IOException {
        String[] parts = sample.split("\\|", 2);
        edit("orders." + parts[0], parts[1]);
        assertThat(apply(0, "")).contains("value of pw undecrypted", " pw --secret -f -");
        assertThat(readValues("")).contains("{cipher}");

        assertThat(setSecret(parts[0] + " pw hunter2")).doesNotContain("warning");
        assertThat(apply(0, " --check")).doesNotContain("warning");

        edit("orders." + parts[0], parts[1].replace("aa", "bb"));
        assertThat(apply(0, " --dry-run")).contains("new {cipher} value for pw");
        assertThat(apply(0, "")).contains("new {cipher} value for pw");
        assertThat(apply(0, " --check")).doesNotContain("warning");
        assertThat(readValues("")).contains("hunter2");
    }

    @Test
    void secretInAList_followsEditsOfItsElement_butGoesToNoOtherElement() throws IOException {
        String first = "- host: a\n  pw: '{cipher}aa'\n";
        edit("orders.yml", "db:\n" + first);
        apply(0, "");
        setSecret("yml db[0].pw hunter2");

        edit("orders.yml", "db:\n" + first + "  size: 2\n");
        assertThat(apply(0, "")).contains("+  size: 2").doesNotContain("warning");
        assertThat(readValues("")).contains("hunter2");
        edit("orders.yml", "db:\n- host: b\n  pw: '{cipher}bb'\n" + first);
        assertThat(apply(2, "")).contains("in orders.yml", "changed or moved");
    }

    @Test
    void effectiveValues_followTheProfiles() throws IOException {
        edit("orders.yml", "size: 2\nmax: ${size}0\nzone: none\n" + PROFILE + "big\nsize: 30\npw: '{cipher}aa'\n");
        edit("orders-eu.yml", "zone: west\n");
        apply(0, " --profile eu");
        setSecret("yml pw hunter2 --profile big");
        apply(0, " --profile eu");

        assertThat(readValues("")).contains("documents for profiles are not shown");
        assertThat(readValues(" --profile big"))
                .contains(" 300 ", "hunter2", "none")
                .doesNotContain("west", "warning");
        assertThat(readValues(" --profile eu")).contains(" 20 ", "west").doesNotContain("none", "hunter2");
        assertThat(ok("application effective " + environment + "/orders --profile big"))
                .contains("pw")
                .doesNotContain("hunter2");
    }

    @Test
    void oneMoreProfile_removesNothing() throws IOException {
        edit("application-" + environment + ".yml", "region: eu\n");
        edit("orders.yml", "size: 2\n");
        edit("orders-mysql.yml", "db: mysql\n");
        assertThat(apply(0, "")).contains("with --profile mysql");
        edit("application-" + environment + ".yml", "region: asia\n");
        assertThat(apply(0, " --profile mysql")).doesNotContain("warning", "deleted");
        assertThat(readValues(" --profile mysql," + environment)).contains("asia", "mysql");
    }

    @Test
    void valueThatDiffersWithTheStarter_isListedUntilItIsMoved() throws IOException {
        edit("application.yml", "size: 1\n" + PROFILE + environment + "\nhost: db\nport: 1\n");
        edit("orders.yml", "size: 2\nhost: localhost\nport: 1\n");
        assertThat(apply(0, "")).containsOnlyOnce("differs with the starter").contains("host differs");
        assertThat(apply(10, " --verify")).contains("host differs", "Differences: 1.");

        edit("application.yml", "size: 1\n");
        edit("application-" + environment + ".yml", "host: db\n");
        assertThat(apply(10, " --verify")).contains("host has another value", "port is only in Attune");
        assertThat(apply(0, "")).doesNotContain("differs");
        apply(0, " --verify");
    }

    @Test
    void verification_comparesSecretsWithTheConfigServer_andPrintsNone() throws IOException {
        edit("orders.yml", "rate: 0.50\ntls: on\npw: '{cipher}aa'\n");
        apply(0, "");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/orders/default", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write("{\"propertySources\": [{\"source\": {\"rate\": 0.5, \"tls\": true, \"pw\": \"hunter2\"}}]}"
                            .getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            String verify = " --verify --config-service http://127.0.0.1:"
                    + server.getAddress().getPort();
            assertThat(apply(10, verify)).contains("pw is not decrypted", "Differences: 1.");
            setSecret("yml pw hunter3");
            assertThat(apply(0, " --verify")).contains("Not checked: pw");
            assertThat(apply(10, verify)).contains("pw has another value").doesNotContain("hunter");
            setSecret("yml pw hunter2");
            apply(0, verify);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void serviceThatLooksLikeAProfile_isNamedByVerify() throws IOException {
        edit("product.yml", "size: 1\n");
        edit("product-composite.yml", "size: 2\n");
        assertThat(apply(0, "")).contains("--application product-composite");
        assertThat(apply(0, " --verify"))
                .contains("Differences: 0.", "Left out of the import:\n  product-composite.yml: ");

        apply(0, " --application product-composite");
        assertThat(apply(0, " --application product-composite --verify")).doesNotContain("Left out");
    }
}
