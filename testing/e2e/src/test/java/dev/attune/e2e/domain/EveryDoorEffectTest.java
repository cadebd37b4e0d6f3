package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.facades.apollo.Apollo;
import dev.attune.facades.nacos.Nacos;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.node.facade.ForeignProtocol;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends writes that affect other files through every door, and expects the same result for the same effect. {@link WriteRulesTest} and
 * {@link AccidentsTest} do that for the written file itself.
 */
final class EveryDoorEffectTest extends SharedNodeFixture {
    private static final String SHARED = "ENV/shared/limits.properties";
    private static final String FIRST = "daily=100\nown=1\n";
    private static final String NAMES_PAYMENTS = "This changes values of payments: .* approved by 2 people";
    private static final String ACCEPT = " --accept-warning breaks-files";
    private static final Pattern WRITE = Pattern.compile("write (\\d+)");

    private final AtomicInteger environments = new AtomicInteger();

    @Override
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[] {new Nacos(), new Apollo()};
    }

    /** The doors that release at once, or not at all. Each sets {@code KEY} to 900. */
    static Stream<String> directDoors() {
        return Stream.of(
                "put " + SHARED + " -f ENV/shared/default/limits.properties",
                "set " + SHARED + " KEY 900",
                "set " + SHARED + " KEY 900 --strategy immediate",
                "release ENV --wait --set shared/limits.properties:KEY=900",
                "canary set " + SHARED + " all -f ENV/shared/default/limits.properties; canary release " + SHARED
                        + " all",
                "@sdk",
                "@nacos");
    }

    /** The doors that submit a change where approvals are required. */
    static Stream<String> changeDoors() {
        return Stream.of(
                "set " + SHARED + " KEY 900 --submit; @release",
                "change create ENV --submit --set shared/limits.properties:KEY=900; @release",
                "apply ENV ENV --self-heal",
                "put ENV-test/shared/limits.properties -f ENV/shared/default/limits.properties; promote ENV-test/shared ENV -y",
                "@apollo");
    }

    static Stream<String> doors() {
        return Stream.concat(directDoors(), changeDoors());
    }

    @ParameterizedTest
    @MethodSource("directDoors")
    void importedValue_needsTheApprovalsOfItsImporter(String door) throws Exception {
        Trial trial = share();

        assertThat(trial.set(door, "daily")).containsPattern(NAMES_PAYMENTS);
        assertThat(trial.read(SHARED)).isEqualTo(FIRST);
    }

    @ParameterizedTest
    @MethodSource("changeDoors")
    void importedValue_isReleasedAfterTheApprovalsOfItsImporter(String door) throws Exception {
        Trial trial = share();

        String told = trial.set(door, "daily");

        assertThat(trial.read(SHARED)).as(told).isEqualTo(FIRST);
        assertThat(changes(trial.name, "REVIEW")).as(told).hasSize(1);
        String id = changes(trial.name, "REVIEW").getFirst();
        assertThat(trial.run("change show ENV " + id + " -o json")).containsPattern("\"requiredApprovals\" ?: ?2");
        for (String reviewer : List.of("ann", "bob")) {
            assertThat(changes(trial.name, "REVIEW")).containsExactly(id);
            var cli = node.as(reviewer + "-" + trial.name, "admin");
            ok(cli, "change show " + trial.name + " " + id);
            ok(cli, "change approve " + trial.name + " " + id);
        }
        trial.pass("change release ENV " + id);
        assertThat(trial.read(SHARED)).contains("daily=900");
    }

    @ParameterizedTest
    @MethodSource("doors")
    void valueThatTheImporterOverrides_needsNoApproval(String door) throws Exception {
        Trial trial = share();

        String told = trial.set(door, "own");

        assertThat(trial.read(SHARED)).as(told).contains("own=900");
    }

    @ParameterizedTest
    @MethodSource("doors")
    void freeze_holdsASharedFile(String door) throws Exception {
        Trial trial = share();
        trial.pass("environment settings ENV --freeze now-1h..now+6h");

        assertThat(trial.set(door, "own")).contains("frozen");
        assertThat(trial.read(SHARED)).isEqualTo(FIRST);
    }

    @ParameterizedTest
    @MethodSource("doors")
    void schemaOfTheImporter_holdsASharedFile(String door) throws Exception {
        Trial trial = share();
        trial.pass("environment settings ENV --app-approvals payments=");
        trial.put(
                "ENV/payments/app.schema.json",
                "{\"properties\": {\"daily\": {\"type\": \"integer\", \"maximum\": 500}}}");
        trial.pass("file settings ENV/payments/app.properties --schema app.schema.json");

        assertThat(trial.set(door, "daily")).contains("500");
        assertThat(trial.read(SHARED)).isEqualTo(FIRST);
    }

    @Test
    void dryRuns_showTheApprovalsOfTheImporter() throws Exception {
        Trial trial = share();
        String check = "/api/v1/envs/" + trial.name + "/apps/shared/files/limits.properties/check";

        for (Map.Entry<String, Integer> each : Map.of("daily", 2, "own", 0).entrySet()) {
            String content = replace(each.getKey());
            assertThat(rest().json("POST", check, content).path("approvals").asInt(-1))
                    .isEqualTo(each.getValue());
            assertThat(trial.set("apply ENV ENV --self-heal --dry-run", each.getKey())
                            .contains("needs 2 approvals"))
                    .isEqualTo(each.getValue() > 0);
        }
        assertThat(trial.read(SHARED)).isEqualTo(FIRST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set " + SHARED + " KEY 900 --dry-run",
                "put " + SHARED + " -f ENV/shared/default/limits.properties --dry-run",
                "apply ENV ENV --self-heal --dry-run",
                "put ENV-test/shared/limits.properties -f ENV/shared/default/limits.properties; promote ENV-test/shared ENV --dry-run"
            })
    void dryRun_namesTheApprovalsAndTheFreeze(String door) throws Exception {
        Trial trial = share();

        assertThat(trial.set(door, "own")).doesNotContain("approval", "frozen");
        trial.pass("environment settings ENV --freeze now-1h..now+6h");
        assertThat(trial.set(door, "daily")).contains("needs 2 approvals", "frozen until");
    }

    @Test
    void check_reportsAnAccident_unlessItIsAccepted() throws Exception {
        String check = "/api/v1/envs/" + share().name + "/apps/shared/files/limits.properties/check";

        assertThat(rest().json("POST", check, "\n").toString()).contains("\"valid\":false", "empty-content");
        assertThat(rest().accepting("empty-content").json("POST", check, "\n").toString())
                .contains("\"valid\":true");
    }

    @Test
    void approvedChange_isNotReleased_onceAStricterApplicationImportsItsFile() throws Exception {
        Trial trial = share();
        trial.pass("set " + SHARED + " own 900 --submit");
        trial.pass("unset ENV/payments/app.properties own --emergency -m test");

        assertThat(trial.run("@release")).contains("needed: 2");
        assertThat(trial.read(SHARED)).isEqualTo(FIRST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file delete " + SHARED + " --force",
                "unset " + SHARED + " daily",
                "put ENV/shared/east/limits.properties --text daily=900\nown=1",
                "set " + SHARED + " daily 2 --emergency -m test; set " + SHARED
                        + " daily 3 --emergency -m test; rollback " + SHARED + " 1 -y"
            })
    void otherEffectOnTheImporter_needsItsApprovals(String steps) throws Exception {
        assertThat(share().run(steps)).containsPattern(NAMES_PAYMENTS);
    }

    @Test
    void comment_emergency_undo_andARuleForAnotherApplication_needNoApproval() throws Exception {
        Trial trial = share();

        trial.pass("put " + SHARED + " --text #limits\n" + FIRST);
        trial.pass("set " + SHARED + " daily 900 --emergency -m outage");
        trial.pass("rollback " + SHARED + " 2 -y");
        assertThat(trial.read(SHARED)).isEqualTo("#limits\n" + FIRST);
        write("rule.properties", replace("daily"));
        trial.pass("canary set " + SHARED + " mail -f rule.properties --for-app mail");
        assertThat(trial.run("canary release " + SHARED + " mail")).containsPattern(NAMES_PAYMENTS);
    }

    @Test
    void settingsOfAnImportedFile_andItsEncryption_needTheApprovalsOfItsImporter() throws Exception {
        Trial trial = share();
        String[] words = {"file", "settings", trial.expand(SHARED), "--public", "false", "--force"};

        assertThat(node.as("publisher-" + trial.name, "publisher").refused("", words))
                .contains("This changes values of payments");

        trial.pass("set " + SHARED + " db.password tiger-4711-scott --plaintext --emergency -m test");
        String told = trial.run("secret encrypt ENV/shared");
        assertThat(changes(trial.name, "REVIEW")).as(told).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file delete ENV/shop/app.schema.json",
                "release ENV --wait --delete shop/app.schema.json",
                "change create ENV --submit --delete shop/app.schema.json; @release",
                "apply ENV ENV --prune",
                "rollback ENV --write WRITE -y"
            })
    void deletionOfASchemaInUse_isRefusedUntilItIsAccepted(String door) throws Exception {
        Trial trial = useSchema();

        assertThat(trial.run(door)).contains("is the schema of " + trial.name + "/shop/default/app.yaml", ACCEPT);
        assertThat(trial.read("ENV/shop/app.schema.json")).isEqualTo("{}");

        trial.pass(door.replaceFirst("(;|$)", ACCEPT + "$1"));
        assertThat(trial.run("list ENV/shop")).contains("app.yaml").doesNotContain("app.schema.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply ENV ENV --prune --dry-run", "rollback ENV --write WRITE --dry-run"})
    void dryRun_refusesTheDeletionOfASchemaInUse(String door) throws Exception {
        assertThat(useSchema().run(door)).contains("is the schema of", ACCEPT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "release ENV --wait --delete shop/app.schema.json --delete shop/app.yaml",
                "put ENV/shop/east/app.schema.json --text {}; file delete ENV/shop/east/app.schema.json",
                "file delete ENV/shop/app.schema.json --force"
            })
    void deletionOfASchema_passesIfNoFileLosesIt_orWithForce(String steps) throws Exception {
        useSchema().pass(steps);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rollback ENV/shop/app.yaml 1 -y",
                "rollback ENV --write WRITE -y",
                "release ENV --wait --rollback shop/app.yaml=1"
            })
    void returnToADeletedImport_isRefusedUntilItIsAccepted(String door) throws Exception {
        Trial trial = loseImport();

        assertThat(trial.run(door)).contains("lacks the keys of shop/db.yaml", ACCEPT);
        assertThat(trial.read("ENV/shop/app.yaml")).isEqualTo("host: own\n");

        trial.pass(door + ACCEPT);
        assertThat(trial.read("ENV/shop/app.yaml")).contains("attune.import");
    }

    @Test
    void returnToADeletedImport_isRefusedInADryRunAndTheSdk_andPassesTogetherWithThatFile() throws Exception {
        Trial trial = loseImport();
        Coordinate file = new Coordinate(trial.name, "shop", "default", "app.yaml");

        assertThat(trial.run("rollback ENV --write WRITE --dry-run")).contains("lacks the keys of", ACCEPT);
        assertThat(callSdk(client -> client.files().rollBack(file, 1, ""))).contains("lacks the keys of", ACCEPT);

        trial.pass("release ENV --wait --rollback shop/app.yaml=1 --rollback shop/db.yaml=1");
    }

    /** Only {@code payments} needs approvals. It imports the shared file, and overrides the key {@code own}. */
    private Trial share() {
        Trial trial = new Trial();
        trial.put(SHARED, FIRST);
        trial.put("ENV-test/shared/limits.properties", FIRST);
        trial.pass("file settings " + SHARED + " --public true");
        trial.put("ENV/payments/app.properties", "attune.import=shared/limits.properties\nown=5\n");
        trial.pass("environment settings ENV --app-approvals payments=2");
        return trial;
    }

    /** The last write has created the schema, whose source no longer has it. */
    private Trial useSchema() throws Exception {
        Trial trial = new Trial();
        write(trial.name + "/shop/default/app.yaml", "pool: 1\n");
        trial.pass("apply ENV ENV");
        write(trial.name + "/shop/default/app.schema.json", "{}");
        trial.put("ENV/shop/app.schema.json", "{}");
        trial.pass("apply ENV ENV; file settings ENV/shop/app.yaml --schema app.schema.json");
        remove(trial.name + "/shop/default/app.schema.json");
        return trial;
    }

    /** The write that is remembered has removed an import, whose file was then deleted. */
    private Trial loseImport() {
        Trial trial = new Trial();
        trial.put("ENV/shop/db.yaml", "host: db\n");
        trial.put("ENV/shop/app.yaml", "attune.import: shop/db.yaml\n");
        trial.put("ENV/shop/app.yaml", "host: own\n");
        trial.pass("file delete ENV/shop/db.yaml");
        return trial;
    }

    private static String replace(String key) {
        return FIRST.replaceFirst(key + "=\\d+", key + "=900");
    }

    private RestClient rest() {
        return RestClient.of(node.cli().endpoints()).withToken(node.cli().token());
    }

    private String callSdk(Function<AttuneClient, CompletableFuture<?>> call) {
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .callTimeout(Duration.ofMinutes(1))
                .build()) {
            return String.valueOf(call.apply(client).join());
        } catch (CompletionException e) {
            return e.toString();
        }
    }

    /** One environment. Steps are command lines, separated by semicolons, that end at the first failure. */
    private final class Trial {
        private final String name = "case" + (100 + environments.incrementAndGet());
        private String lastPut = "";
        private boolean hasFailed;

        String expand(String text) {
            return text.replace("ENV", name).replace("WRITE", lastPut);
        }

        void put(String file, String content) {
            Matcher write = WRITE.matcher(node.ok(content, "put", expand(file)));
            if (write.find()) lastPut = write.group(1);
        }

        String read(String file) {
            return node.cli().run("", "get", expand(file)).out();
        }

        void pass(String steps) {
            String told = run(steps);
            assertThat(hasFailed).as("%s: %s", steps, told).isFalse();
        }

        /** Returns all that the caller is told. */
        String run(String steps) {
            StringBuilder told = new StringBuilder();
            for (String step : steps.split("; ", -1)) {
                String line = step.equals("@release") ? "change release ENV " + findOpenChange() : step;
                var result = node.cli().run("", expand(line).split(" ", -1));
                told.append(result.text());
                hasFailed = result.code() != 0;
                if (hasFailed) break;
            }
            return told.toString();
        }

        private String findOpenChange() {
            return Stream.of("APPROVED", "REVIEW")
                    .flatMap(state -> changes(name, state).stream())
                    .findFirst()
                    .orElseThrow();
        }

        /** Sets a key of the shared file at a door. */
        String set(String door, String key) throws Exception {
            String content = replace(key);
            write(name + "/shared/default/limits.properties", content);
            return switch (door) {
                case "@sdk" ->
                    callSdk(client -> client.files()
                            .publish(
                                    new Coordinate(name, "shared", "default", "limits.properties"),
                                    Bytes.utf8(content),
                                    ""));
                case "@nacos" ->
                    RestClient.of(node.facade(0))
                            .send(
                                    "POST",
                                    "/nacos/v1/cs/configs?group=shared&dataId=limits.properties&tenant=" + name
                                            + "&accessToken=" + node.cli().token() + "&content="
                                            + URLEncoder.encode(content, UTF_8),
                                    "")
                            .body();
                case "@apollo" -> {
                    RestClient apollo = rest().at(node.facade(1));
                    String namespace = "/openapi/v1/envs/" + name + "/apps/shared/clusters/default/namespaces/limits";
                    yield apollo.send("PUT", namespace + "/items/" + key, "{\"value\": \"900\"}")
                                    .body()
                            + apollo.send("POST", namespace + "/releases", "{\"releaseTitle\": \"new\"}")
                                    .body();
                }
                default -> run(door.replace("KEY", key));
            };
        }
    }
}
