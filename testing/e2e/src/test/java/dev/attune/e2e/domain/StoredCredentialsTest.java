package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.e2e.domain.NacosStandIn.Row;
import dev.attune.facades.apollo.Apollo;
import dev.attune.harness.rest.RestClient;
import dev.attune.http.HttpOptions;
import dev.attune.model.config.InstanceSpec;
import dev.attune.server.node.AnonymousToken;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.node.FacadeOptions;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.signals.series.Steps;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** Unmarked passwords, Apollo's access keys and the keys of a backup, on a real node. */
final class StoredCredentialsTest extends SharedNodeFixture {
    private static final String NOTE = "Stored as a secret";

    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new Apollo()};
    }

    @Test
    void newCredential_isEncryptedThroughEveryDoor_withOneNote() throws Exception {
        write("doors.yaml", "mail.password: door-c\n");
        assertThat(ok("put doors/a/app.yaml --dry-run -f doors.yaml")).doesNotContain("door-c");
        assertThat(ok("put doors/a/app.properties --text db.password=door-a")).containsOnlyOnce(NOTE);
        assertThat(ok("set doors/a/app.properties oauth.client-secret door-b")).containsOnlyOnce(NOTE);
        assertThat(ok("release doors --put a/app.yaml=doors.yaml -m mail")).containsOnlyOnce(NOTE);
        assertThat(ok("set doors/a/app.properties db.password --secret")).contains("a secret already");
        assertThat(ok("set doors/a/app.properties db.password door-d")).doesNotContain(NOTE);
        put("doors/a/.env", "USER=ann\nREDIS_PASSWORD='door-e'\n");
        put("doors/a/.env", "USER=bob\nREDIS_PASSWORD='door-f'\n");
        put("doors/a/tls.key", "-----BEGIN PRIVATE KEY-----\ndoor-g\n-----END PRIVATE KEY-----\n");
        ok("put doors/b/app.properties --plaintext --text api.token=promoted");
        ok("promote doors/b later --yes");

        assertThat(node.dump().toString()).doesNotContain("door-");
        assertThat(ok("get doors/a/.env --reveal")).isEqualTo("USER=bob\nREDIS_PASSWORD='door-f'\n");
        assertThat(ok("get doors/a/app.yaml mail.password --reveal")).isEqualTo("door-c\n");
        assertThat(ok("get later/b/app.properties")).doesNotContain("promoted");
    }

    @Test
    void credentialFromGit_isEncrypted_andAnUnchangedApplyDoesNothing() throws Exception {
        var pipeline = node.as("pipeline", "publisher");
        String apply = "apply git/a source";
        write("source/app.yaml", "user: root\npassword: root\n# attune:plaintext maps.api-key\nmaps.api-key: shown\n");
        write("source/.env", "API_TOKEN=from-git\n");

        assertThat(ok(pipeline, apply + " --dry-run --fail-on-warning --accept-warning no-vote"))
                .doesNotContain("password: root", "from-git");
        assertThat(ok(pipeline, apply)).contains(NOTE);
        assertThat(ok("get git/a/app.yaml"))
                .contains("api-key: shown", "user: root")
                .doesNotContain("password: root");
        assertThat(ok(pipeline, apply + " --check")).doesNotContain(NOTE, "warning");

        write("source/app.yaml", "user: root\n");
        ok(pipeline, apply);
        assertThat(ok("get git/a/app.yaml")).isEqualTo("user: root\n");
    }

    @Test
    void storedPlaintext_staysAndIsMasked_untilTheDoctorsCommandEncryptsIt() throws Exception {
        ok("put old/a/app.properties --plaintext --text db.password=stored-one");
        ok("set old/a/app.properties db.password stored-two --plaintext");
        assertThat(ok("diff old/a/app.properties") + ok("diff old/a/app.properties --keys") + ok("history old/a"))
                .contains("db.password")
                .doesNotContain("stored-");
        assertThat(ok("set old/a/app.properties size 1")).doesNotContain(NOTE);
        write("old/app.properties", "db.password=stored-two\nsize=2\n");
        assertThat(node.cli().run("", "apply", "old/a", "old", "--dry-run").text())
                .contains("size=2")
                .doesNotContain("stored-");
        assertThat(ok("get old/a/app.properties db.password")).isEqualTo("stored-two\n");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> ok("cluster doctor")
                        .contains("old/a has credentials in plaintext: app.properties:db.password"));

        assertThat(ok("secret encrypt old/a")).contains("releases [1, 2, 3]", "attune file purge old/a/app.properties");

        assertThat(ok("get old/a/app.properties db.password --reveal")).isEqualTo("stored-two\n");
        await().atMost(Duration.ofMinutes(1)).until(() -> !ok("cluster doctor").contains("old/a"));
    }

    @Test
    void instanceThatWouldLoseTheValue_refusesTheWrite() throws Exception {
        ok("put locked/common/db.properties --plaintext --text db.password=first");
        ok("file settings locked/common/db.properties --public true");
        put("locked/a/app.properties", "attune.import=common/db.properties\n");
        ok("token create narrow --grant locked/*/*:read,report --grant locked/a/*:read-secret --to narrow.token");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(Files.readString(directory.resolve("narrow.token")).strip())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build()) {
            Config config = client.config(InstanceSpec.of("one", "locked", "a"));

            for (String line :
                    new String[] {"set locked/common/db.properties db.password second", "secret encrypt locked/common"})
                assertThat(node.refused("", line.split(" ", -1)))
                        .contains("a/one", "narrow", "locked/common/db.properties:read-secret");

            assertThat(config.get("db.password")).contains("first");
            ok("set locked/a/app.properties mail.password own");
            ok("put locked/common/other.properties --text mail.password=unread");
        }
    }

    @Test
    void anonymousTokenThatWouldLoseTheValue_refusesTheWrite() throws Exception {
        String administrator;
        String reader;
        try (OneNode first = OneNode.start(directory, "open", "k1 " + Centre.key(1))) {
            administrator = first.cli().token();
            reader = first.as("clients", "reader").token();
        }
        Apollo apollo = new Apollo();
        var anonymous = Optional.of(new AnonymousToken(directory.resolve("clients.token"), reader));
        try (AttuneNode open = AttuneNode.start(
                NodeOptions.single(new MemberId("open"), directory.resolve("open"), 0, 0),
                List.of(new FacadeOptions(apollo, HttpOptions.loopback(0), apollo.settings(), anonymous)),
                Steps.DEFAULT,
                cause -> {})) {
            open.ready().get(60, TimeUnit.SECONDS);
            var cli = new InProcessCli(directory, "http://127.0.0.1:" + open.apiPort(), administrator);

            assertThat(cli.refused("password=x", "put", "prod/a/app.properties"))
                    .contains("anonymous", "clients", "prod/a/app.properties:read-secret");
            cli.ok("password=x", "put", "dev/a/app.properties");
        }
    }

    @Test
    void rawKey_neverGetsACiphertext() throws Exception {
        put("raw/a/app.properties", "password=copied\n");
        assertThat(exits(2, "kv follow raw/a/app.properties copy")).contains("--reveal");
        exits(3, "kv get copy");
    }

    @Test
    void mirror_withCredentials_isUnchangedAndVerifies() throws Exception {
        try (NacosStandIn nacos = new NacosStandIn(false);
                ApolloStandIn apollo = new ApolloStandIn()) {
            nacos.rows.add(new Row("a_b", "orders", "yaml", "db:\n  password: 123456 # mirrored\n"));
            apollo.releases.put("orders/default/application", Map.of("db.password", "mirrored"));
            for (String mirror : new String[] {
                "apply nacos " + nacos.start() + " --from nacos --source-env a_b",
                "apply apollo " + apollo.start() + " --from apollo"
            }) {
                assertThat(ok(mirror)).contains(NOTE);
                ok(mirror + " --check");
                ok(mirror + " --verify");
            }
        }
    }

    @Test
    void apolloKey_opensOneEnvironment_andOnlySigns() throws Exception {
        put("prod/shop/application.properties", "password=signed\n");
        String development = ok("token create --apollo-key dev/shop").strip();
        String production = ok("token create --apollo-key shop").strip();
        String wide = ok("token create wide --apollo-key dev/shop --role admin").strip();

        assertThat(readSigned(production)).contains("signed");
        assertThat(readSigned(development) + readSigned(wide))
                .contains("none of them signed")
                .doesNotContain("password");
        assertThat(RestClient.of(node.cli().endpoints())
                        .withToken(production)
                        .get("/api/v1/envs/prod/apps/shop/files/application.properties")
                        .statusCode())
                .isEqualTo(401);
    }

    private String readSigned(String key) throws Exception {
        String path = "/configs/shop/default/application";
        String now = String.valueOf(System.currentTimeMillis());
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(key.getBytes(UTF_8), "HmacSHA1"));
        String signature = Base64.getEncoder().encodeToString(mac.doFinal((now + "\n" + path).getBytes(UTF_8)));
        return RestClient.of(node.facade(0))
                .withHeaders("Timestamp", now, "Authorization", "Apollo shop:" + signature)
                .get(path)
                .body();
    }

    @Test
    void backupWithSecrets_isRestoredOnlyWithItsKey_orByDeclaration() throws Exception {
        put("backup/a/app.properties", "password=saved\n");
        assertThat(ok("cluster snapshot save backup")).contains("secret-keys");
        Files.copy(directory.resolve("node/secret-keys"), directory.resolve("other-keys"));
        write("other-keys", "k1 " + Centre.key(2));
        String restore = "cluster snapshot restore backup --data-dir ";

        assertThat(exits(2, restore + "restored")).contains("k1", "--restore-keys", "--restore-without-keys");
        assertThat(exits(2, restore + "restored --restore-keys other-keys")).contains("no key in");
        assertThat(directory.resolve("restored")).doesNotExist();

        ok(restore + "restored --restore-keys node/secret-keys");
        assertThat(directory.resolve("restored/secret-keys"))
                .hasSameTextualContentAs(directory.resolve("node/secret-keys"));
        ok(restore + "declared --restore-without-keys");
        assertThat(directory.resolve("declared/secret-keys")).doesNotExist();
    }
}
