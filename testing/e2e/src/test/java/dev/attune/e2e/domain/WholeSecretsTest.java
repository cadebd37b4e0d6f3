package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.model.config.InstanceSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No part of a secret key's value is stored in plaintext, and programs get what was written. Each password starts with {@code Zqxjv}. */
final class WholeSecretsTest extends SharedNodeFixture {
    private final AtomicInteger applications = new AtomicInteger();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.properties | license={secret}ZqxjvOld          | %sZqxjvNew | license=ZqxjvOldZqxjvNew
            a.properties | license={secret}ZqxjvOld          | ZqxjvNew%s | license=ZqxjvNewZqxjvOld
            a.yaml       | license: "{secret}ZqxjvOld"       | %sZqxjvNew | ZqxjvOldZqxjvNew
            a.json       | {"license": "{secret}ZqxjvOld"}   | %sZqxjvNew | ZqxjvOldZqxjvNew
            a.toml       | license = "{secret}ZqxjvOld"      | ZqxjvNew%s | ZqxjvNewZqxjvOld
            a.xml        | <r><l>{secret}ZqxjvOld</l></r>    | %sZqxjvNew | <l>ZqxjvOldZqxjvNew</l>
            .env         | LICENSE={secret}ZqxjvOld          | %sZqxjvNew | LICENSE=ZqxjvOldZqxjvNew
            .env         | LICENSE="{secret}ZqxjvOld"        | ZqxjvNew%s | LICENSE="ZqxjvNewZqxjvOld"
            a.conf       | requirepass {secret}ZqxjvOld      | %sZqxjvNew | requirepass ZqxjvOldZqxjvNew
            """)
    void textBesideACiphertext_isEncrypted(String name, String content, String edit, String revealed) throws Exception {
        for (String door : new String[] {"put %s/%s -f %3$s/%2$s", "apply %s %3$s --self-heal"}) {
            String application = "beside/a" + applications.incrementAndGet();
            String file = application + "/" + name;
            put(file, content + "\n");
            write(file, ok("get " + file).replaceFirst("\\{sealed:[^}]+}", edit.formatted("$0")));

            ok(door.formatted(application, name, application));

            assertThat(ok("get " + file + " --reveal")).contains(revealed);
            assertThat(ok("get " + file)).doesNotContain("Zqxjv");
        }
    }

    @Test
    void textBesideAnEncryptedFile_isRefused() {
        node.ok("ZqxjvOld", "put", "whole/a/tls.key", "--secret");

        assertThat(node.refused(ok("get whole/a/tls.key") + "\nZqxjvNew", "put", "whole/a/tls.key"))
                .contains("encrypted value")
                .doesNotContain("Zqxjv");
    }

    @Test
    void markInsideAValue_encryptsAllOfIt_unlessACommentDeclaresTheRestPublic() {
        put(
                "inside/a/app.properties",
                "url=db://Zqxjv/{secret}Zqxjv1\n# attune:plaintext open\nopen=db://host/{secret}Zqxjv2\n");

        assertThat(ok("get inside/a/app.properties")).doesNotContain("Zqxjv").contains("open=db://host/{sealed:");
        assertThat(read("inside", "url")).contains("db://Zqxjv/Zqxjv1");
    }

    @Test
    void storedPartlyEncryptedValue_stays_untilTheDoctorsCommandEncryptsIt() throws Exception {
        String content = "url=db://Zqxjv/{secret}one\n";
        putPlaintext("partly/a/app.properties", content);
        write("partly/app.properties", content);
        ok("apply partly/a partly");
        ok("set partly/a/app.properties size 1");
        assertThat(ok("get partly/a/app.properties")).contains("url=db://Zqxjv/{sealed:");
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        ok("cluster doctor").contains("partly/a has credentials in plaintext: app.properties:url"));

        ok("secret encrypt partly/a");

        assertThat(ok("get partly/a/app.properties")).doesNotContain("Zqxjv");
        assertThat(read("partly", "url")).contains("db://Zqxjv/one");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db.password | ${UNDEFINED:Zqxjv%d}                       | Zqxjv%d
            db.password | ${UNDEFINED:${OTHER:Zqxjv%d}}              | Zqxjv%d
            db.password | ${host:Zqxjv%d}                            | db
            db.login    | ${UNDEFINED_PASSWORD:Zqxjv%d}           | Zqxjv%d
            db.url      | postgres://app:Zqxjv%d@${host}/shop        | postgres://app:Zqxjv%d@db/shop
            db.url      | jdbc:h2://${host}?password=${NONE:Zqxjv%d} | jdbc:h2://db?password=Zqxjv%d
            db.jaas     | Login user="${host}" password="Zqxjv%d";   | Login user="db" password="Zqxjv%d";
            """)
    void credentialWithPlaceholders_isEncrypted_andStillResolved(String key, String value, String resolved)
            throws Exception {
        String environment = "default" + applications.incrementAndGet();
        String file = environment + "/a/app.properties";
        String content = "host=db\n" + key + "=" + value + "\n";
        put(file, content.formatted(1));
        assertThat(read(environment, key)).contains(resolved.formatted(1));
        put(file, content.formatted(2));
        assertThat(read(environment, key)).contains(resolved.formatted(2));
        node.ok("", "set", file, key, value.formatted(3));
        assertThat(read(environment, key)).contains(resolved.formatted(3));
        write(environment + "/app.properties", content.formatted(4));
        ok("apply " + environment + "/a " + environment + " --self-heal");
        assertThat(ok("apply " + environment + "/a " + environment + " --check"))
                .doesNotContain("warning");
        assertThat(read(environment, key)).contains(resolved.formatted(4));

        for (int release = 1; release <= 4; release++)
            assertThat(ok("get " + file + " --release " + release)).doesNotContain("Zqxjv");
    }

    @Test
    void defaultInAFileWithoutKeys_isEncryptedEachTime() {
        put("lines/a/run.sh", "DB_PASSWORD=${DB_PASSWORD:-Zqxjv1}\n");
        put("lines/a/run.sh", "DB_PASSWORD=${DB_PASSWORD:-Zqxjv2}\n");

        assertThat(ok("get lines/a/run.sh")).doesNotContain("Zqxjv");
        assertThat(ok("get lines/a/run.sh --reveal")).isEqualTo("DB_PASSWORD=${DB_PASSWORD:-Zqxjv2}\n");
    }

    @Test
    void markingAStoredPlaceholder_isRefused_becauseProgramsWouldGetItAsText() {
        put("marked/a/app.properties", "license=${LICENSE:trial}\n");

        assertThat(exits(2, "set marked/a/app.properties license --secret")).contains("has a placeholder");
    }

    @Test
    void secretWithoutAValue_inAFileWithoutKeys_isSetByEdit() throws Exception {
        write("unset/x.env", "DB_PASSWORD={secret}\n");

        assertThat(ok("apply unset/a unset")).contains("attune edit unset/a/default/x.env");
    }

    @Test
    void secretThatBecomesAPlaceholder_isResolved() {
        put("becomes/a/app.properties", "host=db\ndb.password=Zqxjv1\n");

        ok("set becomes/a/app.properties db.password ${host}");

        assertThat(read("becomes", "db.password")).contains("db");
    }

    @Test
    void anotherEnvironment_keepsItsWholeValue_andNeedsItsOwnForASecretDefault() {
        put("into/a/app.properties", "host=db\nurl=pg://u:Zqxjv3@own/x\n");
        put("into/b/app.properties", "host=db\n");
        put("from/a/app.properties", "host=db\nurl=pg://u:Zqxjv1@${host}/x\nsize=1\n");
        put("from/b/app.properties", "host=db\n");
        ok("set from/b/app.properties password ${host:Zqxjv2}");

        assertThat(exits(1, "promote from/b into --yes")).contains("attune set into/b/default/app.properties password");
        ok("set into/b/app.properties password ${host}");
        ok("promote from/b into --yes");
        ok("environment export from exported");
        ok("apply into exported --self-heal");

        assertThat(ok("get into/a/app.properties --reveal")).isEqualTo("host=db\nurl=pg://u:Zqxjv3@own/x\nsize=1\n");
        assertThat(ok("get into/b/app.properties --reveal")).isEqualTo("host=db\npassword=${host}\n");
    }

    @Test
    void rollback_encryptsACredentialThatWasRemoved_butNotOneThatIsDeclaredPublic() {
        putPlaintext("back/a/app.properties", "db.password=Zqxjv1\nmaps.api-key=public1\n");
        putPlaintext("back/a/app.properties", "maps.api-key=public2\n");

        ok("rollback back/a/app.properties 1 --yes");

        assertThat(ok("get back/a/app.properties")).doesNotContain("Zqxjv").contains("public1");
        assertThat(read("back", "db.password")).contains("Zqxjv1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unchangedCredential_isNoChange(boolean storedInPlaintext) {
        String file = "same/a" + applications.incrementAndGet() + "/app.properties";
        String content = "db.password=Zqxjv1\nmail.password=${NONE:Zqxjv2}\n";
        if (storedInPlaintext) putPlaintext(file, content);
        else put(file, content);
        String stored = ok("get " + file);

        put(file, content + "size=1\n");
        ok("set " + file + " db.password Zqxjv1");

        assertThat(ok("get " + file)).isEqualTo(stored + "size=1\n");
    }

    @Test
    void valuesThatAreNoCredentials_stayReadable() {
        ok("flag create open/a sign-in --variant password --variant passkey");
        put("open/a/app.yaml", "price-per-token: 0.00002\npad_token: '[PAD]'\n");
        put("open/a/messages_de.properties", "login.password=Kennwort\n");
        put("open/a/rules.mvel", "pwd = name.substring(0, 4);\ntoken = user.next()\nreturn token\n");

        for (String file : new String[] {"flags.json", "app.yaml", "messages_de.properties", "rules.mvel"})
            assertThat(ok("get open/a/" + file)).doesNotContain("{sealed:");
    }

    @Test
    void namedElementOfAList_isEncrypted_andItsNeighboursAreNot() {
        String content = "env:\n- name: DB_PASSWORD\n  value: Zqxjv1\n- name: LEVEL\n  value: info\n";
        put("named/a/app.yaml", content);
        ok("set named/a/app.yaml env[1].value debug");
        assertThat(ok("get named/a/app.yaml")).doesNotContain("Zqxjv").contains("debug");

        put("named/a/app.yaml", content);
        assertThat(ok("get named/a/app.yaml")).doesNotContain("Zqxjv").contains("info");
    }

    private Optional<String> read(String environment, String key) {
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build()) {
            return client.config(InstanceSpec.of("one", environment, "a")).get(key);
        }
    }
}
