package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.cli.output.CliJson;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.facades.spring.SpringConfig;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.node.facade.ForeignProtocol;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A grant of {@code read-secret} on one file opens the secrets that are written in that file, and no others. */
final class FileGrantTest extends SharedNodeFixture {
    private static final String DB = "db-password";
    private static final String KAFKA = "kafka-password";

    private int number;
    private String env = "";

    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new SpringConfig()};
    }

    @BeforeEach
    void createEnvironment() {
        env = "e" + ++number;
        populate();
    }

    private void populate() {
        share("db", "db={secret}" + DB);
        share("kafka", "kafka={secret}" + KAFKA);
    }

    private void share(String name, String content) {
        put(env + "/shared/" + name + ".properties", content + "\n");
        ok("file settings " + env + "/shared/" + name + ".properties --public true");
    }

    private String issue(String... grants) {
        return ok("token create t --grant " + env + "/" + String.join(" --grant " + env + "/", grants))
                .strip();
    }

    private InProcessCli cli(String token) {
        return new InProcessCli(directory, node.cli().endpoints(), token);
    }

    private HttpResponse<String> send(String token, String method, String path, String body) throws Exception {
        return RestClient.of(node.cli().endpoints()).withToken(token).send(method, "/api/v1/envs/" + env + path, body);
    }

    private String readEffective(String token, String application) throws Exception {
        return send(token, "GET", "/apps/" + application + "/effective", "").body();
    }

    private String readCiphertext(String file) throws Exception {
        String text = send(issue("shared/*:read"), "GET", "/apps/shared/files/" + file + ".properties", "")
                .body();
        int start = text.indexOf("{sealed:");
        return text.substring(start, text.indexOf('}', start) + 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "attune.import=shared/db.properties,shared/kafka.properties",
                "attune.import=shared/both.properties",
                "a=${shared/db.properties#db}\nb=${shared/kafka.properties#kafka}",
                "a=${shared/both.properties#db}:${shared/both.properties#kafka}",
                "a=${shared/alias.properties#x}\nb=${shared/alias.properties#y}",
                "attune.import=shared/alias.properties"
            })
    void otherApplication_getsOnlyTheSecretsOfTheNamedFile(String content) throws Exception {
        share("both", "attune.import=db.properties,kafka.properties");
        share("alias", "x=${db.properties#db}\ny=${kafka.properties#kafka}");
        put(env + "/orders/a.properties", content + "\n");

        String narrow = issue("orders/*:admin", "shared/kafka.properties:read-secret");
        assertThat(readEffective(narrow, "orders")).doesNotContain(DB).contains(KAFKA);
        assertThat(cli(narrow).refused("", "application", "variables", env + "/orders", "--reveal"))
                .contains("read-secret on " + env + "/shared/")
                .doesNotContain(DB);
        String between = issue("orders/*:admin", "shared/both.*:read-secret", "shared/alias.*:read-secret");
        assertThat(readEffective(between, "orders")).doesNotContain(DB, KAFKA);
        for (String files : List.of("*", "*.properties", "default/*"))
            assertThat(ok(
                            cli(issue("orders/*:read", "shared/" + files + ":read-secret")),
                            "application variables " + env + "/orders --reveal"))
                    .contains(DB, KAFKA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"attune.import=db.properties", "a=${db.properties#db}", "a=${db}"})
    void sameApplication_needsTheGrantOnTheFileOfTheSecret(String content) throws Exception {
        put(env + "/shared/a.properties", content + "\nown={secret}own-password\n");

        assertThat(readEffective(issue("shared/a.properties:admin"), "shared"))
                .contains("own-password")
                .doesNotContain(DB);
        assertThat(readEffective(issue("shared/a.properties:read", "shared/db.properties:read-secret"), "shared"))
                .contains(DB)
                .doesNotContain("own-password");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reference_keepsItsSecretAfterTheFileHasReplacedIt(boolean deleted) throws Exception {
        put(env + "/orders/a.properties", "a=${shared/kafka.properties#kafka}\nb=${shared/db.properties#db}\n");
        share("kafka", "kafka={secret}next");
        String db = readCiphertext("db");
        share("db", "db={secret}next");
        if (deleted)
            for (String name : List.of("db", "kafka")) ok("file purge " + env + "/shared/" + name + ".properties 1");

        assertThat(readEffective(issue("orders/*:read", "shared/kafka.properties:read-secret"), "orders"))
                .contains(KAFKA)
                .doesNotContain(DB);
        assertThat(paste(issue("shared/a.properties:admin"), "put", db)).startsWith("403");
    }

    @Test
    void instance_votesOnANewSecretOfTheNamedFile_andIsRefusedTheOther() throws Exception {
        put(env + "/orders/a.properties", "attune.import=shared/db.properties,shared/kafka.properties\n");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(issue("orders/*:read", "shared/kafka.properties:read-secret"))
                .snapshotDirectory(null)
                .build()) {
            Config config = client.config(InstanceSpec.of("i1", env, "orders"));
            assertThat(config.getString("kafka", "")).isEqualTo(KAFKA);
            assertThatThrownBy(() -> config.getString("db", ""))
                    .hasMessageContaining("read-secret on " + env + "/shared/db.properties)");

            assertThat(node.ok("kafka={secret}next\n", "put", env + "/shared/kafka.properties"))
                    .contains("1 instance");

            assertThat(config.getString("kafka", "")).isEqualTo("next");
        }
    }

    @Test
    void overlayGrant_doesNotOpenTheDefaultFile() throws Exception {
        node.ok("kafka={secret}east-password\n", "put", env + "/shared/kafka.properties", "--overlay", "east");
        put(env + "/orders/a.properties", "attune.import=shared/kafka.properties\n");
        String token = issue("orders/*:read", "shared/east/*:read-secret");

        assertThat(readEffective(token, "orders")).doesNotContain(KAFKA);
        assertThat(send(token, "GET", "/apps/orders/effective?cluster=east", "").body())
                .contains("east-password");
    }

    @Test
    void refusal_namesTheFile_andTheReviewAgrees() {
        put(env + "/orders/a.properties", "attune.import=shared/db.properties,shared/kafka.properties\n");
        String token = ok("token create narrow-" + env + " --grant " + env + "/orders/*:read --grant " + env
                        + "/shared/kafka.properties:read-secret")
                .strip();

        assertThat(cli(token).refused("", "application", "variables", env + "/orders", "--reveal"))
                .contains("read-secret on " + env + "/shared/db.properties)");
        assertThat(ok("file access --secrets " + env + "/shared/db.properties")).doesNotContain("narrow-" + env);
        assertThat(ok("file access --secrets " + env + "/shared/kafka.properties"))
                .contains("narrow-" + env);
    }

    @Test
    void ciphertextAssembledFromPlaceholders_staysMasked() throws Exception {
        String rest = readCiphertext("db").substring("{sea".length());
        put(env + "/shared/a.properties", "x={sea\ny=" + rest + "\nz=${x}${y}\n");

        assertThat(readEffective(issue("shared/*:admin"), "shared")).contains("\"z\",\"value\":\"" + DB);
        assertThat(readEffective(issue("shared/a.properties:admin"), "shared")).doesNotContain(DB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "escaped", "key", "check", "canary", "change", "rollout", "dry-run", "apply"})
    void pastedCiphertext_needsTheGrantOnItsFile(String route) throws Exception {
        put(env + "/shared/a.properties", "p=1\n");
        String db = readCiphertext("db");
        List<String> refused = List.of(
                issue("shared/a.properties:admin"),
                issue("shared/a.properties:edit,release"),
                issue("shared/a.properties:edit,release", "shared/db.properties:edit,release"),
                issue("shared/*:edit,release", "shared/a.properties:read-secret"));

        for (String token : refused)
            assertThat(paste(token, route, db)).contains("read-secret on " + env + "/shared/db.properties");
        assertThat(paste(issue("shared/a.properties:admin", "shared/db.properties:read-secret"), route, db))
                .startsWith("20")
                .doesNotContain("read-secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "change", "apply"})
    void editorOfTheApplication_cannotPasteIntoAPublicFile(String route) throws Exception {
        share("a", "p=1");
        String editor = issue("shared/*:edit,release");

        assertThat(paste(editor, route, readCiphertext("db"))).contains("read-secret on " + env + "/shared/db.prop");
        ok(cli(editor), "set " + env + "/shared/db.properties size 2");
        ok(cli(editor), "change create " + env + " --set shared/db.properties:size=3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "key", "check", "canary", "change", "rollout", "dry-run", "apply"})
    void referenceToAPrivateFile_needsTheGrantToReadIt(String route) throws Exception {
        put(env + "/shared/a.properties", "p=1\n");
        put(env + "/shared/private.properties", "margin=42\n");
        String reference = "${private.properties#margin}";

        assertThat(paste(issue("shared/a.properties:admin"), route, reference))
                .contains("read on " + env + "/shared/private.properties");
        assertThat(paste(issue("shared/a.properties:admin", "shared/private.properties:read"), route, reference))
                .startsWith("20")
                .doesNotContain("read on");
    }

    @Test
    void ownerOfAnOverlay_addsNoImportThatItMayNotRead() {
        put(env + "/shared/private.properties", "margin=42\nother=7\n");
        InProcessCli east = cli(issue("shared/east/*:edit,release"));
        String file = env + "/shared/east/a.properties";
        String grant = "read on " + env + "/shared/private.properties";

        assertThat(east.refused("attune.import=private.properties", "put", file))
                .contains(grant);
        east.ok("attune.import=db.properties", "put", file);

        put(file, "attune.import=db.properties\nm=${private.properties#margin}\n");
        ok(east, "set " + file + " size 1");
        ok(east, "change create " + env + " --set shared/east/a.properties:size=2");
        assertThat(east.refused("", "set", file, "o", "${private.properties#other}"))
                .contains(grant);
        put(file, "attune.import=private.properties\n");
        ok(east, "set " + file + " size 1");
    }

    private String paste(String token, String route, String ciphertext) throws Exception {
        String file = "/apps/shared/files/a.properties";
        String text = "\"text\":\"p=" + ciphertext + "\"";
        String edits = "[{\"application\":\"shared\",\"file\":\"a.properties\",\"base\":1," + text + "}]";
        String desired = describeDesired("shared/default/a.properties", "p=" + ciphertext);
        HttpResponse<String> response = switch (route) {
            case "put" -> send(token, "PUT", file, "p=" + ciphertext);
            case "escaped" -> send(token, "PUT", file, "p=" + ciphertext.replace("{s", "\\u007b\\u0073"));
            case "key" -> send(token, "PUT", file + "/keys/p", ciphertext);
            case "check" -> send(token, "POST", file + "/check", "p=" + ciphertext);
            case "canary" -> send(token, "PUT", file + "/gray/g", "{\"percent\":50," + text + "}");
            case "change" -> send(token, "POST", "/changes", "{\"message\":\"m\",\"edits\":" + edits + "}");
            case "rollout" -> send(token, "POST", "/rollouts", "{\"files\":" + edits + "}");
            case "dry-run" ->
                send(token, "POST", "/sources/s/dry-run", "{\"release\":false,\"changes\":[[" + desired + "]]}");
            default -> apply(token, desired);
        };
        return response.statusCode() + " " + response.body();
    }

    private static String describeDesired(String path, String content) {
        return "{\"path\":\"" + path + "\",\"origin\":\"d\",\"base64\":\""
                + Base64.getEncoder().encodeToString(content.getBytes(UTF_8)) + "\"}";
    }

    private HttpResponse<String> apply(String token, String desired) throws Exception {
        return send(
                token,
                "POST",
                "/sources/s/changes",
                "{\"message\":\"m\",\"release\":false,\"retry\":false,\"files\":[" + desired + "]}");
    }

    @Test
    void ciphertextOfADraftOrAnEarlierRelease_isNotAdopted() throws Exception {
        String earlier = readCiphertext("db");
        share("db", "db={secret}next");
        put(env + "/shared/a.properties", "p=1\n");
        String edits = "[{\"application\":\"shared\",\"file\":\"db.properties\",\"base\":2,\"text\":\"db={secret}x\"}]";
        String editor = issue("shared/db.properties:admin");
        String id = CliJson.parse(send(editor, "POST", "/changes", "{\"message\":\"m\",\"edits\":" + edits + "}")
                        .body()
                        .getBytes(UTF_8))
                .path("id")
                .asString();
        String draft = node.dump().get("change-text/" + env + "/" + id + "/0").substring("db=".length());

        assertThat(paste(issue("shared/a.properties:admin"), "put", earlier)).startsWith("403");
        assertThat(paste(issue("shared/a.properties:edit,release"), "put", draft))
                .startsWith("403");
        assertThat(send(editor, "PUT", "/apps/shared/files/db.properties", "db=" + draft)
                        .statusCode())
                .isEqualTo(201);
    }

    @Test
    void secretMovedByAnEditorOfTheApplication_belongsToItsNewFile() throws Exception {
        assertThat(paste(issue("shared/*:edit,release"), "put", readCiphertext("db")))
                .startsWith("201");

        assertThat(readEffective(issue("shared/a.properties:read,read-secret"), "shared"))
                .contains(DB);
    }

    @Test
    void copyToAnotherApplication_needsTheGrantOnTheFileOfTheSecret() throws Exception {
        String token = issue("orders/*:admin", "shared/kafka.properties:read-secret");

        assertThat(apply(token, describeDesired("orders/default/kafka.properties", "p=" + readCiphertext("db")))
                        .body())
                .contains("which you may not read");
        assertThat(apply(token, describeDesired("orders/default/a.properties", "p=" + readCiphertext("kafka")))
                        .statusCode())
                .isBetween(200, 201);
    }

    @Test
    void ownerOfOneFile_stillAppliesPromotesAndRollsBack() throws Exception {
        String source = env;
        env += "-next";
        put(env + "/shared/other.properties", "a=1\n");
        InProcessCli owner = cli(ok("token create t --grant " + source + "*/shared/kafka.properties:admin")
                .strip());
        String file = env + "/shared/kafka.properties";

        ok(owner, "promote " + source + "/shared/kafka.properties " + env + " --copy-secrets --yes");
        assertThat(ok(owner, "get " + file + " --reveal")).contains(KAFKA);
        write(env + "/kafka.properties", "kafka={secret}applied\n");
        ok(owner, "apply " + env + "/shared " + env);
        ok(owner, "set " + file + " n 1");
        assertThat(ok(owner, "get " + file + " --reveal")).contains("applied");
        ok(owner, "rollback " + file + " 1");
        assertThat(ok(owner, "get " + file + " --reveal")).contains(KAFKA);
    }

    @Test
    void rolloutPolicy_confirmsNoGuessOfAnImportedSecret() throws Exception {
        put(env + "/shared/a.properties", "p=${db}\n");
        put(env + "/shared/b.properties", "q=${p}\n");
        put(
                env + "/shared/r.policy",
                "{kind: RolloutPolicy, metadata: {name: careful, app: shared}, spec: {match: {keys: [q]}, stages: [1, 100%]}}");

        assertThat(paste(issue("shared/a.properties:admin"), "put", "{secret}" + DB))
                .contains("careful");
        assertThat(paste(issue("shared/*:admin"), "put", "{secret}" + DB))
                .startsWith("201")
                .doesNotContain("careful");
    }

    @Test
    void springApi_servesAndDecryptsOnlyTheSecretsOfTheNamedFile() throws Exception {
        env = "prod";
        populate();
        put(env + "/orders/application.properties", "attune.import=shared/db.properties\n");
        put(env + "/cart/application.properties", "attune.import=shared/kafka.properties\n");
        RestClient spring = RestClient.of(node.facade(0))
                .withToken(issue(
                        "orders/*:admin",
                        "cart/*:read",
                        "application/*:read",
                        "shared/kafka.properties:read-secret",
                        "shared/application.yml:read-secret"));

        assertThat(spring.get("/cart/default").body()).contains(KAFKA);
        assertThat(spring.get("/orders/default").body())
                .doesNotContain(DB)
                .contains("read-secret on prod/shared/db.properties");
        for (String path : List.of("/decrypt/shared/default", "/decrypt/orders/default")) {
            assertThat(spring.send("POST", path, readCiphertext("db")).statusCode())
                    .isEqualTo(403);
            assertThat(spring.send("POST", path, readCiphertext("kafka")).body())
                    .isEqualTo(KAFKA);
        }

        String encrypted = RestClient.of(node.facade(0))
                .withToken(issue("shared/*:admin"))
                .send("POST", "/encrypt/shared/default", "from-pipeline")
                .body();
        assertThat(spring.send("POST", "/decrypt/shared/default", encrypted).body())
                .isEqualTo("from-pipeline");
        String owner = issue("shared/a.properties:admin");
        assertThat(paste(owner, "put", encrypted)).startsWith("201");
        assertThat(readEffective(owner, "shared")).contains("from-pipeline");
    }
}
