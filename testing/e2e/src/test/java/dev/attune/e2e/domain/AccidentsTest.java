package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.cli.output.CliJson;
import dev.attune.client.AttuneClient;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends each evident accident, and its harmless neighbor, through each door. */
final class AccidentsTest extends SharedNodeFixture {
    private static final String CONTENT = "pool: 5\nhosts: [a, b]\n";
    private final AtomicInteger environments = new AtomicInteger();

    private enum Door {
        PUT,
        REST,
        RELEASE,
        CHANGE,
        APPLY,
        PROMOTE
    }

    /**
     * A write beside the file {@code prodN/shop/app.yaml}, which has the {@link #CONTENT}, and {@code db-dev.yaml}.
     *
     * @param code the code of its refusal; empty if it is harmless
     */
    private record Write(String environment, String file, String content, String code) {}

    static Stream<Arguments> writes() {
        return Stream.of(
                        new Write("prod", "app.yaml", "", "empty-content"),
                        new Write("prod", "app.yaml", "\uFEFF\r\n", "empty-content"),
                        new Write("prod", "app.yaml", "# Nothing is left.\n", ""),
                        new Write("prod", "new.yaml", "", ""),
                        new Write("prod", "east/app.yaml", "pool: 7\n", "hides-keys"),
                        new Write("prod", "east/app.yaml", "pool: 7\nhosts: [c]\n", ""),
                        new Write("prod", "app.yml", "pool: 7\n", "hides-keys"),
                        new Write("prod", "app-eu.yml", "pool: 7\n", ""),
                        new Write("prod", "application-dev.yaml", "pool: 7\n", "hides-keys"),
                        new Write("prod", "db.yaml", "pool: 7\n", "hides-keys"),
                        new Write("prod", "application-eu.yaml", "pool: 7\n", ""),
                        new Write("prod9", "app.yaml", "pool: 7\n", ""))
                .flatMap(write -> Stream.of(Door.values())
                        // A promotion merges keys, so it does not copy an empty content.
                        .filter(door -> door != Door.PROMOTE || write.content.contains("pool"))
                        .map(door -> Arguments.of(door, write)));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void accident_isRefusedUntilItIsAccepted_andItsNeighborIsReleased(Door door, Write write) throws Exception {
        int number = 100 + environments.incrementAndGet();
        put("prod" + number + "/shop/app.yaml", CONTENT);
        put("prod" + number + "/shop/db-dev.yaml", "url: dev\n");
        String environment = write.environment + number;
        String address = environment + "/shop/" + write.file;
        String before = run("get " + address).out();

        String response = send(door, environment, write, "");

        if (!write.code.isEmpty()) {
            assertThat(response).contains("If that is intended, add --accept-warning " + write.code);
            assertThat(run("get " + address).out()).isEqualTo(before);
            response = send(door, environment, write, write.code);
        }
        assertThat(response).isEmpty();
        assertThat(ok("get " + address).strip()).isEqualTo(write.content.strip());
    }

    @Test
    void changeThatClaimsToBeARollback_mayEmptyAFileOnlyIfThatWasEmpty() throws Exception {
        put("claim/shop/app.yaml", "");
        put("claim/shop/app.yaml", CONTENT);
        put("claim/shop/app.yaml", "pool: 6\n");
        String request =
                "{\"edits\": [{\"application\": \"shop\", \"file\": \"app.yaml\", \"base\": 3, \"rollback\": true, \"restores\": %d, \"text\": \"\"}]}";

        assertThat(rest("").send("POST", "/api/v1/envs/claim/changes", request.formatted(2))
                        .body())
                .contains("--accept-warning empty-content");
        assertThat(rest("").send("POST", "/api/v1/envs/claim/changes", request.formatted(1))
                        .body())
                .contains("DRAFT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file delete %s/shop/application-prod.yaml",
                "release %s --strategy atomic --wait --delete shop/application-prod.yaml",
                "change create %s --submit --delete shop/application-prod.yaml"
            })
    void deletionThatGivesAProfilesFileToAllInstances_isRefusedUntilItIsAccepted(String command) throws Exception {
        String line = command.formatted(importProfiles());

        assertThat(run(line).text())
                .contains("db-prod.yaml (prod -> *)", "--accept-warning hides-keys")
                .doesNotContain("db-dev.yaml");
        assertPasses(line + " --accept-warning hides-keys");
    }

    @Test
    void undo_andAWriteThatKeepsTheProfiles_needNoOption() throws Exception {
        String environment = importProfiles();
        String shop = environment + "/shop/";
        write("one.yaml", "one: 1\n");

        assertPasses("put " + shop + "east/application-prod.yaml -f one.yaml --accept-warning hides-keys");
        assertPasses("file delete " + shop + "east/application-prod.yaml");
        for (String line : List.of(
                "put " + shop + "application-dev.yaml -f one.yaml", "file delete " + shop + "application-prod.yaml")) {
            Matcher write =
                    Pattern.compile("write (\\d+)").matcher(assertPasses(line + " --accept-warning hides-keys"));
            assertThat(write.find()).isTrue();
            assertPasses("rollback " + environment + " --write " + write.group(1));
        }
        assertPasses(
                "release " + environment
                        + " --strategy atomic --wait --put shop/application-prod.yml=one.yaml --delete shop/application-prod.yaml");
        assertPasses("application rename " + environment + "/shop store");
        assertPasses("application delete " + environment + "/store --with-files");
    }

    /** Returns the new environment. */
    private String importProfiles() throws Exception {
        String environment = "profiles" + environments.incrementAndGet();
        for (String file : List.of("db-dev", "db-prod", "application-prod"))
            write(environment + "/" + file + ".yaml", "name: " + file + "\n");
        assertPasses("apply " + environment + "/shop " + environment);
        return environment;
    }

    private String assertPasses(String line) {
        ProcessResult result = run(line);
        assertThat(result.code()).as(result.text()).isZero();
        return result.text();
    }

    /** Returns the refusal, or an empty string. */
    private String send(Door door, String environment, Write write, String accepted) throws Exception {
        String path = "shop/" + write.file;
        String local = environment + "/" + path;
        write(local, write.content);
        String[] overlay = (write.file.contains("/") ? write.file : "default/" + write.file).split("/", 2);
        String line = switch (door) {
            case PUT -> "put " + local + " -f " + local;
            case RELEASE -> "release " + environment + " --strategy atomic --wait --put " + path + "=" + local;
            case CHANGE -> "change create " + environment + " --submit -o json --put " + path + "=" + local;
            case APPLY -> {
                write("git-" + environment + "/shop/" + String.join("/", overlay), write.content);
                yield "apply " + environment + " git-" + environment;
            }
            case PROMOTE -> {
                put("staging-" + local, write.content);
                yield "promote staging-" + local + " " + environment + " -y";
            }
            case REST -> "";
        };
        if (door == Door.REST) {
            HttpResponse<String> response = rest(accepted)
                    .send(
                            "PUT",
                            "/api/v1/envs/" + environment + "/apps/shop/files/" + overlay[1] + "?cluster=" + overlay[0],
                            write.content);
            return response.statusCode() < 300 ? "" : response.body();
        }
        ProcessResult result = run(line + (accepted.isEmpty() ? "" : " --accept-warning " + accepted));
        if (result.code() == 0 && door == Door.CHANGE) {
            String id = CliJson.parse(result.out().getBytes(UTF_8)).path("id").asString();
            result = run("change release " + environment + " " + id);
        }
        return result.code() == 0 ? "" : result.text();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment protect %s",
                "environment settings %s --approvals 0",
                "environment settings %s -o json",
                "environment rules %s",
                "environment export %s export.zip",
                "file settings %s/shop/app.yaml --owner team",
                "diff %s live",
                "diff live %s",
                "history %s",
                "list %s",
                "change list %s",
                "instances %s --restart-required",
                "instances %s/shop -o json"
            })
    void ruleOrRead_failsOnlyForAnUnknownEnvironment(String command) {
        put("live/shop/app.yaml", CONTENT);
        String known = "known" + environments.incrementAndGet();
        put(known + "/shop/app.yaml", CONTENT);

        ProcessResult mistyped = run(command.formatted("lvie"));

        assertThat(mistyped.code()).as(mistyped.text()).isEqualTo(3);
        assertThat(mistyped.text()).contains("There is no environment lvie.").containsOnlyOnce("Did you mean live");
        ProcessResult meant = run(command.formatted(known));
        assertThat(meant.code()).as(meant.text()).isZero();
    }

    @Test
    void ruleBeforeTheFirstFile_needsItsEnvironmentCreated() throws Exception {
        assertThat(rest("").send("PUT", "/api/v1/envs/fresh/settings", "{\"approvals\":1}")
                        .body())
                .contains("attune environment create fresh");
        assertThat(run("environment create fresh").code()).isZero();
        assertThat(run("environment protect fresh").code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"sandbox,sandbx,true", "canary,Canary,true", "europe,eur0pe,true", "zone-a,zone-b,false", "qa,qa2,false"
    })
    void newEnvironment_getsAHintIfItsNameLooksMistyped(String existing, String name, boolean hinted) {
        ok("environment create " + existing);

        assertThat(assertPasses("environment create " + name).contains("Did you mean " + existing + "?"))
                .isEqualTo(hinted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put %s/shop/app.yaml -f similar/app.yaml",
                "release %s --strategy atomic --wait --put shop/app.yaml=similar/app.yaml",
                "change create %s --put shop/app.yaml=similar/app.yaml",
                "apply %s/shop similar",
                "promote %2$s %1$s -y"
            })
    void firstFileOfASimilarEnvironment_getsOnlyAHint(String command) throws Exception {
        int number = 100 + environments.incrementAndGet();
        String existing = "prod" + number + "-eu";
        put(existing + "/shop/app.yaml", CONTENT);
        write("similar/app.yaml", CONTENT);

        assertThat(assertPasses(command.formatted("prod" + number + "-au", existing)))
                .containsOnlyOnce("Did you mean " + existing + "?");
        assertThat(assertPasses(
                        command.formatted("prod" + number + "-ru", existing) + " --accept-warning similar-name"))
                .doesNotContain("Did you mean");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-vote", "no-vote,similar-name"})
    void similarName_failsNoDryRun(String accepted) throws Exception {
        put("region-eu/shop/app.yaml", CONTENT);
        write("similar/app.yaml", CONTENT);

        assertPasses("apply region-au/shop similar --dry-run --fail-on-warning --accept-warning " + accepted);
    }

    @Test
    void applicationOfAnUnknownEnvironment_canStillSubscribe() throws Exception {
        assertThat(rest("").get("/api/v1/envs/later/apps/shop/effective").statusCode())
                .isEqualTo(200);
    }

    @Test
    void sdk_isRefusedWithTheCommandThatAcceptsTheCode() {
        put("program/shop/app.yaml", CONTENT);
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .callTimeout(Duration.ofMinutes(1))
                .build()) {
            Coordinate file = new Coordinate("program", "shop", "east", "app.yaml");

            assertThatThrownBy(() -> client.files()
                            .publish(file, Bytes.utf8("pool: 7\n"), "")
                            .join())
                    .hasMessageEndingWith("attune put program/shop/east/app.yaml --accept-warning hides-keys");
            client.files().publish(file, Bytes.utf8(CONTENT), "").join();
            assertThatThrownBy(
                            () -> client.files().publish(file, Bytes.EMPTY, "").join())
                    .hasMessageEndingWith("--accept-warning empty-content");
            assertThat(ok("get " + file)).isEqualTo(CONTENT);
        }
    }

    @Test
    void renamedExtension_andRenamedEnvironment_needNoOption() throws Exception {
        put("typo/shop/app.yaml", CONTENT);
        putHidingKeys("typo/shop/east/app.yaml", "pool: 7\n");
        write("renamed.yml", CONTENT);

        for (String line : List.of(
                "release typo --strategy atomic --wait --put shop/app.yml=renamed.yml --delete shop/app.yaml",
                "environment rename typo type")) {
            ProcessResult result = run(line);
            assertThat(result.code()).as(result.text()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "app.yaml, attune.import: base.yaml, ''",
        "app.yaml, attune.import: base.yaml, ' --submit'",
        "app.properties, attune.import=base.yaml, ''",
        "base-eu.yaml, pool: 7, ''",
        "app.yaml, 'hosts: [a, b]', ' --profile eu'"
    })
    void appendToAnInheritedList_keepsItsElements(String file, String content, String options) {
        String environment = "lists" + environments.incrementAndGet();
        put(environment + "/shop/base.yaml", CONTENT);
        String address = environment + "/shop/" + file;
        put(address, content + "\n");

        assertThat(run("set " + address + " hosts[+] c" + options).code()).isZero();

        if (options.equals(" --submit"))
            ok("change release " + environment + " "
                    + changes(environment, "APPROVED").get(0));
        String profile = options.contains("profile") ? options : "";
        assertThat(Stream.of(0, 1, 2).map(index -> ok("get " + address + " hosts[" + index + "]" + profile)))
                .containsExactly("a\n", "b\n", "c\n");
    }

    @Test
    void inheritedListThatCannotBeCopied_isNotDropped() {
        put("vault/shop/base.yaml", "keys: ['{secret}one']\nhosts: a,b\nports: []\n");
        put("vault/shop/app.yaml", "attune.import: base.yaml\n");

        for (String list : List.of("keys", "hosts"))
            assertThat(run("set vault/shop/app.yaml " + list + "[+] c").text()).contains("--accept-warning hides-keys");
        assertThat(run("set vault/shop/app.yaml ports[+] 80").code()).isZero();
    }

    private ProcessResult run(String line) {
        return node.cli().run("", line.split(" ", -1));
    }

    private RestClient rest(String accepted) {
        return RestClient.of(node.cli().endpoints())
                .withToken(node.cli().token())
                .accepting(accepted);
    }
}
