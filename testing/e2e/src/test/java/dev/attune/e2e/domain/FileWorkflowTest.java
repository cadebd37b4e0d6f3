package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Formats, folders, editing, validation and promotion, through the CLI and the SDK on one real node. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
final class FileWorkflowTest {
    private static final byte[] BINARY = {0x30, (byte) 0x82, 0, (byte) 0xff, '\r'};

    private Path home;
    private AttuneNode node;
    private InProcessCli cli;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        Path data = Files.createDirectory(home.resolve("data"));
        PrivateFile.write(
                data.resolve("secret-keys"), "k1 " + Base64.getEncoder().encodeToString(new byte[32]));
        node = AttuneNode.start(NodeOptions.single(new MemberId("n1"), data, 0, 0), cause -> {});
        node.ready().get(120, TimeUnit.SECONDS);
        cli = new InProcessCli(
                home,
                "http://127.0.0.1:" + node.apiPort(),
                Files.readString(node.tokenFile()).strip());
        Files.write(home.resolve("store.p12"), BINARY);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void secretBinaryFile_isStoredEncrypted_andArrivesUnchangedAfterAPromotion() throws Exception {
        // The contents differ only in a byte that is not valid UTF-8.
        for (byte last : new byte[] {-2, -1}) {
            Bytes keystore = Bytes.utf8("\nhunter2\0").concat(Bytes.wrap(new byte[] {last}));
            Path source = Files.write(home.resolve("secret.p12"), keystore.unsafeArray());

            run("put staging/keys/store.p12 --secret --format binary -f " + source);
            run("promote staging/keys/store.p12 prod --copy-secrets");

            assertThat(run("get prod/keys/store.p12")).startsWith("{sealed:").doesNotContain("hunter2");
            try (AttuneClient client = AttuneClient.builder()
                            .endpoints(cli.endpoints())
                            .token(cli.token())
                            .snapshotDirectory(null)
                            .build();
                    Config config = client.config(InstanceSpec.of("i1", "prod", "keys"))) {
                assertThat(config.awaitServer(Duration.ofMinutes(2))).isTrue();
                assertThat(config.snapshot().files().values())
                        .extracting(FileContent::text)
                        .containsExactly(keystore);
            }
        }
    }

    @Test
    void declaredFormatsAndFolders_survivePromotionAndReachTheSdkAndTheAgent() throws Exception {
        assertThat(refused("put staging/any/store.p12 -f store.p12")).contains("--format binary");
        run("file settings staging/any/store.p12 --format binary");
        run("file settings staging/any/store.p12 --owner team");
        run("release staging --put any/store.p12=store.p12 --wait");
        put("staging/any/t.yaml --format text", "a: {{ b }}\n");
        put("staging/any/default/conf.d/rules --format json", "{\"pw\": \"{secret}a\\\"b\", \"n\": 1}");
        run("set staging/any/default/conf.d/rules n -1");

        run("promote staging/any prod --copy-secrets");

        try (AttuneClient client = AttuneClient.builder()
                        .endpoints(cli.endpoints())
                        .token(cli.token())
                        .snapshotDirectory(null)
                        .build();
                Config config = client.config(InstanceSpec.of("i1", "prod", "any"))) {
            assertThat(config.awaitServer(Duration.ofMinutes(2))).isTrue();
            assertThat(config.snapshot().files().values())
                    .extracting(FileContent::keys)
                    .containsExactlyInAnyOrder(Map.of("pw", "a\"b", "n", "-1"), null, null);
        }
        cli.ok("", "agent", "prod/any", "--once", "--dir", home.resolve("out").toString());
        assertThat(home.resolve("out/store.p12")).hasBinaryContent(BINARY);
        assertThat(home.resolve("out/t.yaml")).hasContent("a: {{ b }}");
        assertThat(home.resolve("out/conf.d/rules")).hasContent("{\"pw\": \"a\\\"b\", \"n\": -1}");
        assertThat(run("diff staging/any prod")).contains("0 listed, 3 equal");
    }

    @Test
    void writesThatBreakADependency_warnOrAreRefusedInAStrictEnvironment() {
        run("environment create exact --strict");
        run("application create exact/base");
        run("application create exact/shop");
        for (String environment : List.of("lenient", "exact")) {
            String shared = environment + "/base/db.yaml";
            String user = environment + "/shop/a.yaml";
            String schema = environment + "/shop/a.schema.json";
            put(shared, "url: x\n");
            run("file settings " + shared + " --public true");
            put(user, "attune.import: base/db.yaml\n");
            assertReported("file settings " + shared + " --public false", "is imported by " + environment + "/shop");
            put(user, "a: 1\n");
            run("file delete " + shared);
            assertReported("rollback " + user + " 1", "lacks the keys of base/db.yaml");
            put(schema, "{}");
            run("file settings " + user + " --schema a.schema.json");
            assertReported("file delete " + schema, "is the schema of " + environment + "/shop");
        }
    }

    private void assertReported(String command, String problem) {
        assertThat(cli.run("", command.split(" ")).err()).contains(problem, "--accept-warning breaks-files");
        String option = command.contains("exact/") ? " --force" : " --accept-warning breaks-files";
        ProcessResult result = cli.run("", (command + option).split(" "));
        assertThat(result.code()).isZero();
        assertThat(result.err()).contains("warning: ", problem);
    }

    @Test
    void variables_comeFromDotenvFilesAndNotFromDataFiles() {
        put("prod/vars/.env", "\uFEFFhttp_proxy=p\r\nexport PW=\"{secret}a b\"\r\nTYPE=weak\r\nPATH=$PATH:/x\r\n");
        put("prod/vars/.env.example", "SAMPLE=1\n");
        cli.ok("no value\n", "put", "prod/vars/broken.env", "--format", "binary");
        put("prod/vars/a.schema.json", "{\"type\": \"object\"}");
        put("prod/vars/logback.xml", "<configuration><root level=\"INFO\"/></configuration>");
        put("prod/vars/routes.yaml", "- id: a\n");
        put("prod/vars/z.yaml", "type: mine\n");

        assertThat(cli.refused("", "application", "variables", "prod/vars")).contains("broken.env", "--optional");
        assertThat(cli.refused("", "exec", "prod/vars", "--once", "--", "true")).contains("broken.env");
        ProcessResult all = cli.run("", "application", "variables", "prod/vars", "--optional");

        assertThat(all.out().lines()).containsExactly("export TYPE='mine'", "export http_proxy='p'", "# PW=••••••");
        assertThat(run("application variables prod/vars --optional --reveal")).contains("export PW='a b'");
        assertThat(all.err())
                .contains("broken.env sets no variables", "logback.xml is a data file", ".env#PATH", ".env#TYPE");
        assertThat(run("application variables prod/vars --file logback.xml --file .env.example")
                        .lines())
                .containsExactly("export ROOT_LEVEL='INFO'", "export ROOT=''", "export SAMPLE='1'");
    }

    @Test
    void placeholderWithoutAValue_keepsTheProgramFromStarting() {
        String source = "NEED=${MUST:?set MUST}\nTEXT='${TEXT}'\nLEVEL=${UNSET_LEVEL:-info}\nOWN=${PATH}\n";
        cli.ok(source, "file", "import", "prod/need/app.yaml", "-", "--format", "dotenv");
        put("prod/need/secret.yaml", "pw: '{secret}a${b}'\n");

        assertThat(refused("exec prod/need --once -- true")).contains("NEED in app.yaml", "MUST", "--optional");
        assertThat(run("exec prod/need --once --optional -- true")).contains("NEED in app.yaml");
        assertThat(run("application variables prod/need")).contains("NEED in app.yaml");

        put("prod/need/more.yaml", "MUST: given\n");
        assertThat(run("exec prod/need --once -- true")).doesNotContain("placeholder");
        assertThat(run("application variables prod/need --reveal"))
                .contains("NEED='given'", "TEXT='${TEXT}'", "LEVEL='info'", "PW='a${b}'");
    }

    @Test
    void revokedToken_isNamedDespiteACache_andFailsTheAgent() throws Exception {
        put("prod/cached/a.yaml", "v: 1\n");
        var token = new ObjectMapper()
                .readTree(cli.run("", "token", "create", "cached", "--role", "admin", "-o", "json")
                        .out());
        var user = new InProcessCli(home, cli.endpoints(), token.path("token").asString());
        String agent = "agent prod/cached --once --dir " + home.resolve("cached");
        String exec = "exec prod/cached --once --cache-dir " + home.resolve("cache") + " -- true";
        user.ok("", agent.split(" "));
        user.ok("", exec.split(" "));

        run("token revoke " + token.path("id").asString());

        ProcessResult refused = user.run("", agent.split(" "));
        assertThat(refused.code()).as(refused.text()).isEqualTo(6);
        assertThat(refused.err()).contains("token").doesNotContain("no node");
        assertThat(home.resolve("cached/a.yaml")).hasContent("v: 1");
        assertThat(user.ok("", (agent + " --optional").split(" ")))
                .contains("token", "keeping the files")
                .doesNotContain("no node");
        assertThat(user.ok("", exec.split(" ")))
                .contains("token", "offline cache")
                .doesNotContain("no node");
    }

    @Test
    void expansionInAStoredDotenvFile_getsAWarningThatNamesTheImport() {
        for (String value : List.of("${LEVEL:-info}", "\"a ${B}\"", "${B:+c}"))
            assertThat(put("prod/shell/.env", "\uFEFFA=1\r\nLEVEL=" + value + "\r\n"))
                    .contains("warning: line 2", "attune file import");
        assertThat(put("prod/shell/.env", "# ${A}\nB='${B}'\nC=\"\\${C}\"\nD=1 # ${D}\n"))
                .doesNotContain("attune file import");
        assertThat(put("prod/shell/run.sh", "A=${A:-1}\n")).doesNotContain("attune file import");
    }

    @Test
    void filesThatSetTheSameKey_areNamedUnlessSelected() {
        put("prod/twins/db-east.yaml", "db: {url: east, size: 1}\n");
        put("prod/twins/db-west.yaml", "db: {url: west, size: 1, user: app}\n");

        assertThat(run("exec prod/twins --once -- true"))
                .contains("db-east.yaml overrides db-west.yaml for db.url;", "--file");
        assertThat(run("application variables prod/twins --file db-west.yaml --file db-east.yaml"))
                .contains("DB_URL='west'")
                .doesNotContain("overrides");
    }

    @Test
    void fileOfTheEnvironment_replacesThoseOfOtherStages() {
        put("prod/stages/db.yaml", "db: {url: none, size: 1}\n");
        put("prod/stages/db-dev.yaml", "db: {url: dev, drop: true}\n");
        put("prod/stages/db-prod.yaml", "db: {url: prod}\n");
        put("prod/stages/dev.env", "MODE=dev\nDEBUG=1\n");
        put("prod/stages/prod.env", "MODE=prod\n");
        put("prod/stages/ab-test.yaml", "share: 5\n");

        assertThat(run("application variables prod/stages").lines())
                .containsExactlyInAnyOrder(
                        "export DB_SIZE='1'", "export DB_URL='prod'", "export MODE='prod'", "export SHARE='5'");
        cli.ok("", "exec", "prod/stages", "--once", "--", "sh", "-c", "test $DB_URL$DB_DROP$DEBUG = prod");
    }

    @Test
    void placeholder_getsNoValueFromTheFileOfAnotherStage() {
        putStages("prod/refers");

        assertThat(run("application variables prod/refers")).contains("LINK='to-live'", "MODE='quiet'");
        assertThat(run("application variables prod/refers --file app.yaml --file db-dev.yaml"))
                .contains("LINK='to-toy'", "MODE='loud'");
    }

    @Test
    void effectiveValues_areThoseOfTheEnvironmentsProfile_unlessOneIsNamed() {
        for (String environment : List.of("prod", "dev")) {
            put(environment + "/shown/application-dev.yaml", "level: debug\n");
            put(environment + "/shown/application-prod.yaml", "level: error\n");
            putStages(environment + "/shown");
            put(environment + "/shown/app-pool.yaml", "size: many\n");
        }

        ProcessResult prod = cli.run("", "application", "effective", "prod/shown");
        assertThat(prod.out()).contains("to-live", "quiet", "error", "many").doesNotContain("-dev", "toy", "loud");
        assertThat(prod.text()).contains("other profiles than prod: application-dev.yaml, db-dev.yaml.");
        assertThat(run("application effective prod/shown -o json")).doesNotContain("toy", "debug");
        for (String other : List.of("dev/shown", "prod/shown --profile dev"))
            assertThat(run("application effective " + other))
                    .contains("to-toy", "loud", "debug")
                    .doesNotContain("live", "error");
    }

    private void putStages(String application) {
        put(application + "/db-dev.yaml", "url: toy\nnoise: loud\n");
        put(application + "/db-prod.yaml", "url: live\n");
        put(application + "/app.yaml", "link: to-${url}\nmode: ${noise:quiet}\n");
    }

    @Test
    void fileOfAnotherProfile_startsNoProgram_unlessFilesAreSelected() {
        put("prod/lone/app.yaml", "url: prod\n");
        put("prod/lone/app-dev.yaml", "url: dev\n");
        put("live/lone/db-dev.yaml", "url: dev\n");
        put("live/lone/db-prod.yaml", "url: prod\n");
        put("prod/region/application-eu.yaml", "url: eu\n");
        Path started = home.resolve("started");

        for (String place : List.of("prod/lone", "live/lone", "prod/region")) {
            assertThat(refused("exec " + place + " --once -- touch " + started))
                    .contains("is for the profile", "--file");
            assertThat(refused("application variables " + place))
                    .contains("is for the profile")
                    .doesNotContain("URL=");
        }
        assertThat(started).doesNotExist();
        assertThat(run("application variables prod/lone --optional")).contains("URL='prod'", "is for the profile");
        put("prod-eu/lone/db-dev.yaml", "url: dev\n");
        put("prod-eu/lone/db-prod.yaml", "url: prod\n");
        assertThat(run("application variables prod-eu/lone")).contains("URL='prod'");
        assertThat(run("application variables prod/lone --file app.yaml")).contains("URL='prod'");
    }

    @Test
    void editorWithoutThePermissionToRelease_isToldToSubmit() throws IOException {
        put("prod/editors/app.yaml", "size: 1\n");
        run("token create editor --role scoped --grant prod/editors/*:read,edit --to editor.token");
        var editor = new InProcessCli(
                home,
                cli.endpoints(),
                Files.readString(home.resolve("editor.token")).strip());

        assertThat(editor.refused("", "set", "prod/editors/app.yaml", "size", "2"))
                .contains("add --submit");
        editor.ok("", "set", "prod/editors/app.yaml", "size", "2", "--submit");
        assertThat(editor.refused("", "file", "delete", "prod/editors/app.yaml"))
                .doesNotContain("--submit");
    }

    @Test
    void unknownAndMistypedFields_areNamed() throws Exception {
        assertThat(post("prod/changes?mesage=x", "{}")).contains("an unknown parameter mesage (expected: ");
        assertThat(post("prod/changes", "{'edits': [{'txet': 'x'}]}"))
                .contains("edits[0].txet (expected: application, ");
        assertThat(post("prod/changes", "{'edits': [{'base': 'hunter2'}]}"))
                .contains("edits[0].base has the wrong type (expected: a whole number)")
                .doesNotContain("hunter2");
        assertThat(post("prod/sources/s/changes", "{'message': '', 'release': true, 'files': []}"))
                .contains("retry is missing (expected: true or false)");
        Path folder = Files.createDirectory(home.resolve("manifest"));
        Files.writeString(folder.resolve("a.yaml"), "a: 1\n");
        for (var each : Map.of(
                        "{'files': [{'file': 'a.yaml', 'fromat': 'text'}]}", "an unknown property files[0].fromat",
                        "{'files': {}}", "files has the wrong type (expected: an array)",
                        "{'files': [null]}", "files[0]",
                        "{'files': [],\n}", "line 2, column 1: no name here")
                .entrySet()) {
            Files.writeString(folder.resolve("attune.json"), each.getKey().replace('\'', '"'));
            assertThat(refused("file validate manifest --application a")).contains("attune.json: " + each.getValue());
        }
    }

    @Test
    void changeOfOneKey_showsItsMessageAndCommentAndKeepsSecrets() {
        put("onekey/a/a.yaml", "size: 1 # per instance\npw: '{secret}old'\n");
        run("environment settings onekey --approvals 1");
        run("token create reviewer --role publisher --to reviewer.token");
        String id = run("change create onekey --set a/a.yaml:size=2 --set a/a.yaml:pw=hunter2 -m grow")
                .split(" ", -1)[1];
        run("change submit onekey " + id);
        run("change approve onekey " + id + " -m agreed --token-file " + home.resolve("reviewer.token"));

        assertThat(run("change show onekey " + id))
                .contains("grow", "agreed", "+size: 2 # per instance")
                .doesNotContain("hunter");
        assertThat(cli.run("", "change", "schedule", "onekey", id, "--at", "2020-01-01T00:00:00Z")
                        .err())
                .contains("is in the past");
    }

    @Test
    void sameBytesInAnotherFormat_areAReleaseThatARollbackUndoes() {
        put("prod/format/a.yaml", "a: 1\n");
        run("file settings prod/format/a.yaml --format text");

        assertThat(put("prod/format/a.yaml", "a: 1\n")).contains("as release 2");
        assertThat(refused("get prod/format/a.yaml a")).contains("has no keys");
        run("rollback prod/format/a.yaml 1");
        assertThat(run("get prod/format/a.yaml a")).isEqualTo("1\n");
        assertThat(refused("file settings prod/format/a.yaml --format toml")).contains("contradicts");
    }

    @Test
    void promotion_keepsSpecificKeysAndCommentsAndEncryptsAgain() {
        put("staging/shop/a.yaml", "db: {url: live}\nsize: 1\nhosts: [a, b]\n");
        put("prod/shop/a.yaml", "# ours\ndb: {url: live}\nsize: 1\nhosts: [a, b]\nown: 1\npw: '{secret}old'\n");
        put(
                "staging/shop/a.yaml",
                "db: {url: stage, ssl: true}\nsize: 2\nhosts: [a]\nkey: '{secret}hunter2'\npw: plain\n");
        run("file settings prod/shop/a.yaml --environment-key *.url");

        assertThat(run("promote staging/shop prod --dry-run --accept-warning secret-empty"))
                .contains("~ size: 1 -> 2", "- hosts[1]: b", "skipped db.url", "skipped own")
                .doesNotContain("hunter2");
        assertThat(refused("promote staging/shop/a.yaml prod --key sise")).contains("Neither environment");
        run("promote staging/shop/a.yaml prod --key db");
        assertThat(run("get prod/shop/a.yaml")).contains("{url: live, ssl: true}\nsize: 1\n");
        run("promote staging/shop prod --strategy atomic --wait --copy-secrets");
        assertThat(run("promote staging/shop prod")).contains("skipped pw: a secret; to overwrite it in prod");
        assertThat(run("get prod/shop/a.yaml pw --reveal")).isEqualTo("old\n");
        run("promote staging/shop/a.yaml prod --key pw");

        assertThat(run("get prod/shop/a.yaml --reveal"))
                .isEqualTo(
                        "# ours\ndb: {url: live, ssl: true}\nsize: 2\nhosts: [a]\nown: 1\nkey: 'hunter2'\npw: 'plain'\n");
        assertThat(refused("get prod/shop/a.yaml pw")).contains("is a secret");
        assertThat(run("get prod/shop/a.yaml key --reveal")).isEqualTo("hunter2\n");
        assertThat(run("promote staging/shop prod")).contains("nothing to promote");
        run("promote staging/shop prod --prune");
        assertThat(refused("get prod/shop/a.yaml own")).contains("no such key");
    }

    @Test
    void promotion_copiesFlagsWhole_andTheSettingsOfNewFiles() {
        String flag = "{\"flags\": {\"x\": {\"variants\": {\"on\": true, \"off\": false}, %s}}}";
        String forAll = flag.formatted("\"defaultVariant\": \"on\"");
        String split = flag.formatted("\"targeting\": {\"fractional\": [[\"on\", 10], [\"off\", 90]]}");
        put("whole-from/common/shared.yaml", "a: 1\n");
        run("file settings whole-from/common/shared.yaml --public true");
        put("whole-from/shop/app.yaml", "attune.import: common/shared.yaml\n");
        put("whole-from/shop/flags.json", split);
        put("whole-from/shop/flags.json", forAll);
        put("whole-to/shop/flags.json", split);

        run("promote whole-from whole-to");

        assertThat(run("get whole-to/shop/flags.json").strip()).isEqualTo(forAll);
        assertThat(run("application variables whole-to/shop")).contains("A='1'");
        assertThat(cli.refused(split.replace("[\"on", "[\"On"), "put", "whole-to/shop/flags.json"))
                .contains("not a variant");
    }

    @Test
    void promotion_needsThePermissionsOfTheSource() throws IOException {
        put("staging/vault/a.properties", "pw={secret}x\n");
        put("prod/vault/a.properties", "pw={secret}x\n");
        put("staging/vault/a.properties", "pw={secret}x\nadded={secret}y\n");
        put("staging/hidden/a.properties", "a=1\n");
        run(
                "token create ci --role scoped --grant staging/vault/*:read --grant prod/*/*:edit,release,read-secret --to ci.token");
        var scoped = new InProcessCli(
                home,
                cli.endpoints(),
                Files.readString(home.resolve("ci.token")).strip());

        assertThat(scoped.ok("", "diff", "staging", "prod"))
                .contains("pw: secret, not compared")
                .doesNotContain("hidden");
        assertThat(scoped.refused("", "promote", "staging/vault", "prod", "--copy-secrets"))
                .contains("read-secret");
        assertThat(scoped.refused("", "promote", "staging/hidden", "prod")).contains("no such files");
    }

    @Test
    void promotionAndEdit_passTheReleaseGate() throws Exception {
        put("staging/gate/a.yaml", "n: 1\n");
        put("staging/gate/a.yaml", "n: 500\n");
        put("strict/gate/a.yaml", "n: 1\n");
        put("strict/gate/a.schema.json", "{\"properties\": {\"n\": {\"maximum\": 9}}}");
        run("file settings strict/gate/a.yaml --schema a.schema.json");
        assertThat(refused("promote staging/gate strict --dry-run")).contains("does not match its schema");
        run("set staging/gate/a.yaml n 5");
        assertThat(post("strict/promote", "{'from': 'staging', 'application': 'gate', 'digest': 'old'}"))
                .contains("CONFLICT");
        run("environment settings strict --approvals 1");

        assertThat(run("promote staging/gate strict"))
                .contains("needs approval")
                .isEqualTo(run("promote staging/gate strict"));
        assertThat(edit("strict/gate/a.yaml", "echo 'n: 2' >")).contains("needs approval");
        assertThat(run("get strict/gate/a.yaml n")).isEqualTo("1\n");
    }

    @Test
    void edit_releasesAValidContentAndSavesAnInvalidOne() {
        put("prod/edit/a.yaml", "a: 1\n");

        assertThat(edit("prod/edit/a.yaml", "true")).contains("no changes");
        assertThat(edit("prod/edit/a.yaml", "echo 'b: 2' >>")).contains("as release 2");
        String saved = edit("prod/edit/a.yaml", "echo 'b: 3' >>").replaceFirst("(?s).*is saved in ([^\n]+).*", "$1");

        assertThat(Path.of(saved)).hasContent("a: 1\nb: 2\nb: 3");
        assertThat(run("get prod/edit/a.yaml")).isEqualTo("a: 1\nb: 2\n");
    }

    @Test
    void slipsOnTheCommandLine_areReported(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("b.yaml"), "server:\n  port:8080\n");
        assertThat(run("apply prod/slips --dry-run " + folder)).contains("b.yaml: line 2 is read as one value");
        assertThat(put("prod/slips/a.yaml", "server:\n  port:8080\n")).contains("line 2 is read as one value");
        assertThat(put("prod/slips/conf.d/a.conf", "x")).contains("prod/slips/default/conf.d/a.conf");
        assertThat(refused("set prod/slips/a.yaml heap -Xmx1g")).contains("put --");
        run("set prod/slips/a.yaml handle @@team --profile qa");
        assertThat(run("get prod/slips/a.yaml handle --profile qa")).isEqualTo("@@team\n");
    }

    @Test
    void draftEdit_keepsLineEndsAndSecretsAndStoresNothing() throws Exception {
        String edited = post(
                "prod/apps/draft/files/a.properties/draft/edit",
                "{'text': 'a=1\\r\\npw={secret}x\\r\\n', 'edits': [{'key': 'a', 'remove': true}, {'key': 'pw', 'value': 'y'}]}");

        assertThat(edited)
                .contains("\"text\":\"pw={secret}y\\r\\n\"", "\"value\":\"••••••\"", "\"line\":1,\"column\":4");
        refused("get prod/draft/a.properties");
    }

    @Test
    void validate_reportsEveryFileWithoutAServer() throws IOException {
        Path files = Files.createDirectories(home.resolve("repo/orders/default"));
        Files.writeString(
                home.resolve("repo/attune.json"),
                "{'files': [{'application': 'orders', 'file': 'c.yaml', 'schema': 's.json'}, {'application': 'orders', 'file': 't.yaml', 'format': 'text'}]}"
                        .replace('\'', '"'));
        Files.writeString(files.resolve("a.yaml"), "attune.import: [shared/x.yaml, comon.yaml]\n");
        Files.writeString(files.resolve("b.yaml"), "attune.import: c.yaml\npw: '{secret}x'\n");
        Files.writeString(files.resolve("c.yaml"), "n: many\n");
        Files.writeString(files.resolve("s.json"), "{\"properties\": {\"n\": {\"type\": \"integer\"}}}");
        Files.writeString(files.resolve("t.yaml"), "a: {{ b }}\n");
        var offline = new InProcessCli(home, "not an address", "");

        assertThat(offline.refused("", "file", "validate", "repo"))
                .contains(
                        "repo/orders/default/a.yaml:1:32: error: import",
                        "not given: shared/x.yaml",
                        "c.yaml: error: does not match",
                        "5 checked, 2 not valid");
        offline.ok("", "file", "validate", files + "/c.yaml");
        Path spring = Files.createDirectory(home.resolve("spring"));
        Files.writeString(spring.resolve("application.yml"), "a.b: 1\na:\n  b: 1\n");
        Files.writeString(spring.resolve("shop.yml"), "spring.config.activate.on-profile: cloud\n---\nb: 2\n");
        assertThat(offline.ok("", "file", "validate", "spring", "--from", "spring"))
                .contains("2 checked, 0 not valid");
        assertThat(offline.refused("", "file", "validate", files + "/c.yaml", "--schema", files + "/s.json"))
                .contains("does not match");
    }

    @Test
    void unknownYamlTag_isRefusedOnlineAndOffline() throws IOException {
        String content = "a: 1\nb: !Ref other\n";
        Files.writeString(home.resolve("tag.yaml"), content);

        assertThat(cli.refused(content, "put", "tags/a/a.yaml")).contains("! starts a YAML tag");
        assertThat(refused("file validate tag.yaml")).contains("tag.yaml:2:4: error: ! starts a YAML tag");
    }

    @Test
    void otherSpellingOfAKey_mustMatchTheSchemaOffline() throws IOException {
        Files.writeString(home.resolve("pool.yaml"), "pool.maxSize: 500\n");
        Files.writeString(
                home.resolve("pool.json"),
                "{'properties': {'pool': {'properties': {'max-size': {'maximum': 100}}}}}".replace('\'', '"'));

        assertThat(refused("file validate pool.yaml --schema pool.json")).contains("maximum value of 100");
    }

    private String run(String command) {
        return cli.ok("", command.split(" ", -1));
    }

    private String refused(String command) {
        return cli.refused("", command.split(" ", -1));
    }

    private String put(String arguments, String content) {
        return cli.ok(content, ("put " + arguments).split(" ", -1));
    }

    private String edit(String file, String editor) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var environment = Map.of(
                "HOME",
                home.toString(),
                "TMPDIR",
                home.toString(),
                "ATTUNE_ENDPOINTS",
                cli.endpoints(),
                "ATTUNE_TOKEN",
                cli.token(),
                "EDITOR",
                editor);
        AttuneCli.run(
                new String[] {"edit", file, "--timeout", "120"},
                new Terminal(InputStream.nullInputStream(), stream, stream, false),
                environment,
                home);
        return output.toString(StandardCharsets.UTF_8);
    }

    /** Single quotes in the body stand for double quotes. */
    private String post(String path, String body) throws Exception {
        return RestClient.of(cli.endpoints())
                .withToken(cli.token())
                .send("POST", "/api/v1/envs/" + path, body.replace('\'', '"'))
                .body();
    }
}
