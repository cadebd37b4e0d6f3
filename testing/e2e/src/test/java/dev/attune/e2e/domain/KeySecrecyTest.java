package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import dev.attune.client.AttuneClient;
import dev.attune.facades.nacos.Nacos;
import dev.attune.facades.spring.SpringConfig;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.node.facade.ForeignProtocol;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A secret key in other spellings and files, without a value, and in a rollback to a time. */
final class KeySecrecyTest extends SharedNodeFixture {
    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new SpringConfig(), new Nacos()};
    }

    @Test
    void setInAnotherSpelling_changesTheSecret() {
        put("spell/a/app.yaml", "pay:\n  apiWord: \"{secret}first\"\n");

        assertThat(ok("set spell/a/app.yaml pay.api-word second")).doesNotContain("warning");

        assertThat(ok("get spell/a/app.yaml")).doesNotContain("second", "api-word");
        assertThat(ok("get spell/a/app.yaml pay.apiWord --reveal")).contains("second");
    }

    @Test
    void otherFiles_encryptTheKeyAndItsDefault_butNoDeclaredPlaintext() throws IOException {
        put("files/a/application.properties", "db.word={secret}one\n");
        write("more.properties", "db.word=imported\n");

        put("files/a/.env", "DB_WORD=two\nPORT=80\n");
        put("files/a/application-ci.properties", "db.word=${WORD:none}\n");
        put("files/a/more.properties", "size=1\n");
        ok("file import files/a/more.properties more.properties");
        ok("put files/a/application-dev.properties --text db.word=dev --plaintext");
        ok("set files/a/application-dev.properties size 1");
        put("files/b/application.properties", "db.word=other\n");

        assertThat(ok("get files/a/.env")).contains("DB_WORD={sealed:", "PORT=80");
        assertThat(ok("get files/a/more.properties")).contains("db.word={sealed:");
        assertThat(ok("get files/a/application-ci.properties")).contains("${WORD:{sealed:");
        assertThat(ok("get files/a/application-dev.properties")).contains("db.word=dev");
        assertThat(ok("get files/b/application.properties")).contains("db.word=other");
    }

    @Test
    void keyThatWasDeclaredPublic_staysPublic() {
        put("open/a/app.properties", "word={secret}one\n");

        ok("set open/a/app.properties word two --plaintext");
        ok("set open/a/app.properties word three");
        put("open/a/other.properties", "word=four\n");

        assertThat(ok("get open/a/app.properties") + ok("get open/a/other.properties"))
                .doesNotContain("sealed");
    }

    @Test
    void rename_confirmsNoGuess_andLeavesOtherKeys() throws IOException {
        var publisher = node.as("renamer", "publisher");
        for (String guess : List.of("Right-17", "Wrong-17")) {
            String file = "rename/" + guess + "/app.properties";
            put(file, "old={secret}Right-17\n");

            publisher.ok("copy=" + guess + "\nsize=1\n", "put", file, "-f", "-");

            assertThat(ok("get " + file)).contains("copy={sealed:", "size=1");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.properties | word=Old-17        | word={secret}Old-17",
                "redis.conf   | masterword Old-17  | masterword {secret}Old-17",
                "site.txt     | Old-17             | {secret}Old-17"
            })
    void rollback_keepsTheSecretEncrypted(String name, String before, String after) {
        String file = "back/a/" + name;
        put(file, before);
        put(file, after);

        ok("rollback " + file + " 1");

        assertThat(ok("get " + file)).doesNotContain("Old-17");
        assertThat(ok("get " + file + " --reveal").strip()).isEqualTo(before);
    }

    @Test
    void markingAValue_encryptsOrNamesItsCopies() {
        put("copy/a/east/app.properties", "word=East-17\n");
        put(
                "copy/a/app.properties",
                "word=Open-17\n# was Open-17\nword=Open-17\n#---\nspring.config.activate.on-profile=eu\nword=Open-17\n");

        assertThat(ok("set copy/a/app.properties word --secret"))
                .contains(
                        "Line 1 of copy/a/default/app.properties", "Line 2 of", "copy/a/east/app.properties still has")
                .doesNotContain("Line 3", "Line 6", "Open-17");
        assertThat(ok("get copy/a/app.properties").lines().toList().get(5)).startsWith("word={sealed:");
        assertThat(node.ok(
                        "# postgres\nuser=postgres\nword={secret}postgres\n", "put", "copy/b/a.properties", "-f", "-"))
                .doesNotContain("warning");
    }

    @Test
    void secretWithoutAValue_reachesNoProgram_untilItIsSet() throws Exception {
        put("test/shop/application.properties", "size=1\nadmin.word={secret}x\n");
        put(
                "test/shop/application.yaml",
                "admin:\n  phrase: \"{secret}x\"\n---\nspring.config.activate.on-profile: eu\nmotto: \"{secret}x\"\n");
        put("test/shop/.env", "PORT=80\nSLOGAN={secret}x\n");
        put("test/shop/site.txt", "{secret}x");
        assertThat(ok("promote test/shop prod --accept-warning secret-empty"))
                .contains("which programs do not get until you set them");
        RestClient rest =
                RestClient.of(node.cli().endpoints()).withToken(node.cli().token());
        String file = "/api/v1/envs/prod/apps/shop/files/application.properties";

        for (String response : List.of(
                rest.at(node.facade(0)).call("GET", "/shop/eu", ""),
                rest.at(node.facade(0)).call("GET", "/shop/eu/main/application.yaml", ""),
                rest.at(node.facade(1))
                        .call(
                                "GET",
                                "/nacos/v1/cs/configs?tenant=prod&group=shop&dataId=application.properties&accessToken="
                                        + node.cli().token(),
                                ""),
                rest.call("GET", "/api/v1/envs/prod/apps/shop/effective?secrets=reveal", ""),
                rest.call("GET", file + "?secrets=reveal", ""),
                rest.withHeader("Accept", "application/json")
                        .json("GET", file, "")
                        .get("keys")
                        .toString()))
            assertThat(response)
                    .containsAnyOf("size", "on-profile")
                    .doesNotContain("word", "phrase", "motto", "SLOGAN", "site.txt");
        assertThat(ok("application variables prod/shop")).contains("PORT").doesNotContain("WORD", "SLOGAN");
        assertThat(ok("application effective prod/shop")).contains("Withheld from programs", "admin.word", "site.txt");
        assertThat(exits(3, "get prod/shop/application.properties admin.word --reveal"))
                .contains("Withheld");

        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .build()) {
            var config = client.config(InstanceSpec.of("i1", "prod", "shop"));
            assertThat(config.snapshot().keys()).containsKey("size").doesNotContainKeys("admin.word", "admin.phrase");

            ok("set prod/shop/application.properties admin.word chosen");
            put("prod/shop/site.txt", "text");
            put("prod/shop/more.txt", "{secret}");

            await().untilAsserted(() -> assertThat(config.snapshot().keys()).containsEntry("admin.word", "chosen"));
            assertThat(ok("application effective prod/shop")).contains("more.txt");
        }
    }

    @Test
    void rollbackToATime_asksAboutASecretThatChangedWithOtherKeys() throws Exception {
        put("ask/a/app.properties", "size=1\ndb.word={secret}one\n");
        String to = IncidentTest.markTime();
        put("ask/a/app.properties", "size=2\ndb.word=two\n");
        RestClient rest =
                RestClient.of(node.cli().endpoints()).withToken(node.cli().token());

        assertThat(exits(1, "rollback ask -y" + to)).contains("db.word", "--keep-secrets", "--secrets");
        assertThat(rest.send("POST", "/api/v1/envs/ask/rollback" + to.replace(" --to ", "?to="), "")
                        .body())
                .contains("db.word", "keepSecrets=true", "secrets=true");
        assertThat(answer("\n", "rollback ask" + to)).isEqualTo(1);
        assertThat(ok("get ask/a/app.properties --reveal")).isEqualTo("size=2\ndb.word=two\n");

        assertThat(answer("keep\ny\n", "rollback ask" + to)).isZero();
        assertThat(ok("get ask/a/app.properties --reveal")).isEqualTo("size=1\ndb.word=two\n");
        assertThat(answer("restore\ny\n", "rollback ask" + to)).isZero();
        assertThat(ok("get ask/a/app.properties --reveal")).isEqualTo("size=1\ndb.word=one\n");
    }

    @ParameterizedTest
    @CsvSource({
        "one, a.properties, a.properties, db.user, db.word",
        "two, a.properties, b.properties, db.user-name, db.word",
        "text, .env, .env, DB_USER, DB_WORD"
    })
    void rollbackToATime_givesAnOldUserNameNoNewPassword(
            String environment, String userFile, String secretFile, String user, String secret) {
        String folder = environment + "/a/";
        put(folder + secretFile, secret + "={secret}one\n");
        put(
                folder + userFile,
                (userFile.equals(secretFile) ? ok("get " + folder + secretFile) : "") + user
                        + "=ann\nmail.user=ann\nsize=1\n");
        String to = IncidentTest.markTime();
        put(
                folder + userFile,
                ok("get " + folder + userFile).replace("=ann", "=bob").replace("size=1", "size=2"));
        put(folder + secretFile, ok("get " + folder + secretFile).replaceAll("\\{sealed:.*}", "{secret}two"));

        assertThat(exits(1, "rollback " + environment + to)).contains(secret);
        ok("rollback " + environment + " --keep-secrets" + to);

        assertThat(ok("get " + folder + userFile)).contains(user + "=bob", "mail.user=ann", "size=1");
        assertThat(ok("get " + folder + secretFile + " --reveal")).contains(secret + "=two");
    }

    private int answer(String input, String line) {
        PrintStream output = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        return AttuneCli.run(
                line.split(" ", -1),
                new Terminal(new ByteArrayInputStream(input.getBytes(UTF_8)), output, output, true),
                Map.of(
                        "HOME",
                        directory.toString(),
                        "ATTUNE_ENDPOINTS",
                        node.cli().endpoints(),
                        "ATTUNE_TOKEN",
                        node.cli().token()),
                directory);
    }
}
