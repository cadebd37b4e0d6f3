package dev.attune.facades.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.release.GrayDraft;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.RunningFacade;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.services.write.publish.WriteOptions;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SpringConfigTest {
    private RunningFacade server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = new RunningFacade(new SpringConfig(), directory);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private String get(String path, String header, String value) throws Exception {
        return server.call("GET", path, "", "X-Config-Token", "reader", header, value);
    }

    private void releaseCanary(String application, Audience audience) {
        server.release(application, "application.properties", "size=old");
        Coordinate file = new Coordinate("prod", application, "default", "application.properties");
        server.files
                .canaries()
                .put(
                        RunningFacade.ADMIN,
                        file,
                        new GrayDraft("canary", audience, -1, "salt"),
                        Bytes.utf8("size=new"),
                        WriteOptions.because(""));
    }

    @Test
    void canaryByPercentage_reachesOnlySomeClients() throws Exception {
        releaseCanary("half", new Audience(Set.of(), List.of(), Map.of(), Audience.EVERYONE / 2));

        for (String header : List.of("X-Forwarded-For", "X-Attune-Instance")) {
            int reached = 0;
            for (int i = 1; i <= 40; i++)
                if (get("/half/default", header, "10.0.0." + i).contains("\"size\":\"new\"")) reached++;
            assertThat(reached).isBetween(1, 39);
        }
    }

    @Test
    void canaryByAddress_reachesThatClient() throws Exception {
        releaseCanary("one", new Audience(Set.of(), List.of("127.0.0.1"), Map.of(), Audience.EVERYONE));

        assertThat(get("/one/default", "Accept", "*/*")).contains("\"size\":\"new\"");
        assertThat(get("/one/default", "X-Forwarded-For", "10.0.0.1, 127.0.0.1"))
                .contains("\"size\":\"old\"");
    }

    @Test
    void plainFile_followsProfilesAndResolvePlaceholders() throws Exception {
        server.release("web", "application.properties", "port=80");
        server.release("web", "site.conf", "default");
        server.release("web", "site-eu.conf", "listen ${port}");

        assertThat(get("/web/prod,eu/main/site.conf", "Accept", "*/*")).isEqualTo("200 listen 80");
        assertThat(get("/web/eu/main/site.conf?resolvePlaceholders=FALSE", "Accept", "*/*"))
                .isEqualTo("200 listen ${port}");
    }

    @Test
    void fileInAFolder_isServedWithAndWithoutALabel() throws Exception {
        server.release("proxy", "conf.d/site.conf", "listen 80");

        for (String path : List.of("main/conf.d/site.conf", "conf.d/site.conf?useDefaultLabel"))
            assertThat(get("/proxy/default/" + path, "Accept", "*/*")).isEqualTo("200 listen 80");
    }

    @Test
    void secretWithADollarBrace_arrivesUnchanged() throws Exception {
        server.release("vault", "application.properties", "p={secret}ab${x}cd\nx=1");

        for (String path :
                List.of("/vault/default", "/vault-default.properties", "/vault/default/main/application.properties"))
            for (String query : List.of("", "?resolvePlaceholders=false"))
                assertThat(server.call("GET", path + query, "", "X-Config-Token", "admin"))
                        .as(path + query)
                        .contains("ab${x}cd");
    }

    @Test
    void binaryFile_isServedByteForByte() throws Exception {
        Bytes logo = Bytes.wrap(new byte[] {(byte) 0x89, 0, (byte) 0xff});
        server.release("site", "logo.png", logo);

        RestClient reader = RestClient.ofPort(server.port(0)).withHeader("X-Config-Token", "reader");
        assertThat(reader.get("/site/default/main/logo.png", HttpResponse.BodyHandlers.ofByteArray())
                        .body())
                .isEqualTo(logo.unsafeArray());
    }

    private String post(String path, String body, String type) {
        return server.send("POST", path, body, "X-Config-Token", "admin", "Content-Type", type)
                .join()
                .body();
    }

    @Test
    void encryption_decodesOnlyAUrlEncodedForm() {
        String form = "application/x-www-form-urlencoded";

        Map.of("p%40ss+1", "p@ss 1", "a+b", "a+b", "100%", "100%", "a%ff", "a%ff")
                .forEach((sent, value) -> assertThat(post("/decrypt", post("/encrypt", sent, form), form))
                        .isEqualTo(value));
        assertThat(post("/decrypt", post("/encrypt", "p%40ss", "text/plain"), form))
                .isEqualTo("p%40ss");
    }

    @Test
    void encryptionPrefixes_neverBecomePartOfTheValue() throws Exception {
        Map.of("{name:a}{profiles:b}x", "x", "{plain}{key:a}x", "{key:a}x", "{\"key\":1}", "{\"key\":1}")
                .forEach((sent, value) -> assertThat(
                                post("/decrypt", post("/encrypt", sent, "text/plain"), "text/plain"))
                        .isEqualTo(value));
        assertThat(post("/encrypt", "{key:old}x", "text/plain")).contains("not supported");

        server.release(
                "keyed",
                "application.properties",
                "p={cipher}{key:old}" + post("/encrypt/keyed/default", "x", "text/plain"));
        assertThat(server.call("GET", "/keyed/default", "", "X-Config-Token", "admin"))
                .contains("\"p\":\"x\"");
    }

    @Test
    void unquotedYamlBooleans_areNormalizedUnlessDisabled(@TempDir Path directory) throws Exception {
        String yaml = "a: on\nb: [NO, True]\nc: 'yes'\nd: 1.10";
        server.release("switches", "application.yaml", yaml);
        assertThat(get("/switches/default", "Accept", "*/*"))
                .contains("{\"a\":\"true\",\"b[0]\":\"false\",\"b[1]\":\"true\",\"c\":\"yes\",\"d\":\"1.1\"}");

        try (RunningFacade verbatim =
                new RunningFacade(new SpringConfig(), directory, Map.of("booleans", "verbatim"))) {
            verbatim.release("switches", "application.yaml", yaml);
            assertThat(verbatim.call("GET", "/switches/default", "", "X-Config-Token", "reader"))
                    .contains("\"a\":\"on\",\"b[0]\":\"NO\"");
        }
    }

    @Test
    void mergedFiles_keepTheTypesOfEachFormat() throws Exception {
        server.release("typed", "application.yaml", "enabled: no\nversion: '1.10'\nword: 'true'\nlist: [5, 0.50]\n");
        server.release("typed", "application.json", "{\"fast\": true, \"rate\": 1.50, \"zip\": \"7\"}");
        server.release("typed", "application.properties", "port=80\n");

        assertThat(get("/typed-default.json", "Accept", "*/*"))
                .contains(
                        "\"enabled\":false",
                        "\"word\":\"true\"",
                        "[5,0.5]",
                        "\"fast\":true",
                        "\"zip\":\"7\"",
                        "\"port\":\"80\"");
        assertThat(get("/typed-default.yml", "Accept", "*/*"))
                .contains("enabled: false\n", "version: '1.10'\n", "word: 'true'\n", "rate: 1.50\n", "port: '80'\n");
    }

    @Test
    void plainFileWhosePlaceholdersExpandTooFar_isServedOnlyUnresolved() throws Exception {
        server.release("nested", "site.conf", "${".repeat(64) + "x".repeat(600_000) + "}".repeat(64));

        assertThat(get("/nested/default/main/site.conf", "Accept", "*/*")).startsWith("413");
        assertThat(get("/nested/default/main/site.conf?resolvePlaceholders=false", "Accept", "*/*"))
                .startsWith("200");
    }

    @Test
    void severalNames_letTheLastWin() throws Exception {
        server.release("till", "application.properties", "a=till\nb=till");
        server.release("till", "application-eu.properties", "c=till");
        server.release("kafka", "application.properties", "b=kafka\nc=kafka");

        assertThat(get("/till,kafka-eu.properties", "Accept", "*/*")).contains("a: till", "b: kafka", "c: till");
        assertThat(get("/kafka,till-eu.properties", "Accept", "*/*")).contains("b: till");
        assertThat(get("/till,/eu", "Accept", "*/*")).startsWith("400");
    }

    @Test
    void sharedFileThatOneNameImports_doesNotOverrideAnotherName() throws Exception {
        server.fileSettings.update(
                RunningFacade.ADMIN,
                new Coordinate("prod", "application", "default", "application-two.properties"),
                old -> new FileSettings(true, "", List.of(), ""));
        server.release("application", "application-two.properties", "a=shared\nb=shared");
        server.release("cart", "application-two.properties", "a=cart");
        server.release("redis", "application-two.properties", "attune.import=application/application-two.properties");

        assertThat(get("/cart,redis-two.properties", "Accept", "*/*")).contains("a: cart", "b: shared");
    }
}
