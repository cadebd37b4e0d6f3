package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.e2e.cluster.EarlierVersions;
import dev.attune.harness.node.CliProcess;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what the programs of a released version get before and after their node is upgraded. It runs alone, because
 * the released {@code attune env} fails if its JVM needs over five seconds to subscribe, and has no option to wait longer.
 */
@Tag("exclusive")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class UpgradeProgramsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String FLAGS =
            """
            {"flags": {"ui": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off",
              "targeting": {"fractional": [["on", 50], ["off", 50]]}}}}
            """;
    private static final String COMMENT = "# write passwords as {secret}value\nsize=1\n";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private RestClient administrator = RestClient.ofPort(1);
    private String reader = "";

    static Stream<Path> versions() {
        return EarlierVersions.listLibraries().stream();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void programs_getTheSameAfterAnUpgrade_untilTheLevelIsRaised(Path lib) throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(1, directory)) {
            ServerProcess node = cluster.servers().get(0);
            node.useRelease(lib);
            node.useSecretKeys("k1 " + Base64.getEncoder().encodeToString(new byte[32]));
            cluster.start();
            administrator = cluster.rest();
            reader = administrator
                    .json("POST", "/api/v1/tokens", "{\"name\": \"programs\", \"role\": \"reader\"}")
                    .path("token")
                    .asText();
            storeFiles();
            if (Files.exists(lib.resolve("attune-facades-0.1.0-SNAPSHOT.jar"))) restartWithCompatibilityApis(node);
            Map<String, String> environment = Map.of("ATTUNE_ENDPOINTS", node.address(), "ATTUNE_TOKEN", reader);
            Command released = arguments -> ProcessLauncher.java(
                            ProcessLauncher.FAST_START, lib + "/*", "dev.attune.cli.AttuneCli")
                    .arguments(arguments)
                    .environment(environment)
                    .environment("HOME", directory.toString())
                    .run();
            Command current = new CliProcess(directory, environment)::run;

            boolean hasNewestLevel;
            try (ClientProgram application = startApplication(lib, node)) {
                awaitGreeting(application, "hello");
                Map<String, String> requests = sendRequests();
                Map<String, String> commands = runCommands(released);

                node.stop();
                node.useRelease(null);
                node.start();
                node.awaitReady(TIMEOUT);

                assertThat(sendRequests()).isEqualTo(requests);
                assertThat(runCommands(released)).isEqualTo(commands);
                assertThat(runCommands(current)).isEqualTo(commands);
                checkMetricSettings(cluster.cli());
                put("orders", "application.properties", "greeting=again\n");
                awaitGreeting(application, "again");
                hasNewestLevel = readLevel() == CompatibilityLevel.NEWEST.number();
                if (!hasNewestLevel) checkRaisedLevel(cluster.cli(), current, requests);
            }

            if (hasNewestLevel) checkDowngradeWorks(node, lib);
            else checkDowngradeIsRefused(node, lib);
        }
    }

    private void checkDowngradeWorks(ServerProcess node, Path lib) throws Exception {
        Map<String, String> requests = sendRequests();
        restartAs(node, lib);
        node.awaitReady(TIMEOUT);
        assertThat(sendRequests()).isEqualTo(requests);
    }

    /** The level was raised, and lowering it again does not bring the earlier format back. */
    private void checkDowngradeIsRefused(ServerProcess node, Path lib) throws Exception {
        administrator.call("PUT", "/api/v1/cluster/level", "{\"level\": 1}");
        restartAs(node, lib);
        node.awaitExit(TIMEOUT);
        assertThat(Files.readString(node.log()))
                .containsPattern("data format 6, (which needs a later version|and this version reads formats up to)");
    }

    private static void restartAs(ServerProcess node, Path lib) throws Exception {
        node.stop();
        node.useRelease(lib);
        node.start();
    }

    private int readLevel() throws Exception {
        return administrator
                .json("GET", "/api/v1/cluster/level", "")
                .path("level")
                .asInt();
    }

    private void checkMetricSettings(CliProcess cli) throws Exception {
        cli.runOrFail("metrics", "settings", "prod/orders", "--keep", "queue_size");
        String settings = cli.runOrFail("metrics", "settings", "prod/orders", "--label", "metrics");
        assertThat(settings.contains("queue_size")).as(settings).isEqualTo(readLevel() >= 3);
    }

    private void checkRaisedLevel(CliProcess cli, Command current, Map<String, String> before) throws Exception {
        int level = readLevel();
        boolean wasFirstLevel = level == 0;
        assertThat(cli.runOrFail("cluster", "doctor")).contains("attune cluster level");
        String preview = cli.runOrFail("cluster", "level");
        assertThat(preview).contains("Level 6:", "cannot be downgraded");
        if (level < 2) assertThat(preview).contains("Level 2:", "prod/shop/default/application.properties");
        if (wasFirstLevel) assertThat(preview).contains("prod/flags/default/flags.json", "token programs");

        assertThat(cli.runOrFail("cluster", "level", "6")).contains("can no longer be downgraded");

        assertThat(current.run("env", "--env=prod", "--app=shop").code()).isNotZero();
        Map<String, String> changed = sendRequests();
        changed.entrySet().removeAll(before.entrySet());
        if (!wasFirstLevel) assertThat(changed).isEmpty();
        else if (ports.isEmpty()) assertThat(changed).containsOnlyKeys("comment", "raw key");
        else
            assertThat(changed)
                    .containsOnlyKeys(
                            "apollo secret", "booleans", "comment", "datacenter", "flags", "raw key", "spring secret");
    }

    /** Clients without a credential get the permissions of the reader. */
    private void restartWithCompatibilityApis(ServerProcess node) throws Exception {
        Path token = Files.writeString(directory.resolve("reader.token"), reader);
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
        node.stop();
        for (String name : List.of("apollo", "consul", "etcd", "nacos", "openfeature", "spring-config")) {
            ports.put(name, Ports.freeWith(-3, -1, 1000));
            node.add("--facade", name + "=127.0.0.1:" + ports.get(name) + ",anonymous=" + token);
        }
        node.start();
        node.awaitReady(TIMEOUT);
    }

    private void storeFiles() throws Exception {
        put("orders", "application.properties", "greeting=hello\n");
        put("plain", "application.properties", "size=5\n");
        put("shop", "application.properties", "greeting=hello\ndb.password={secret}example\n");
        put("geo", "application.yaml", "country: NO\nmode: off\n");
        put("flags", "flags.json", FLAGS);
        put("limits", "flags.json", "{\"newCheckout\": true, \"limit\": 5}");
        administrator.call("PUT", "/api/v1/kv/cfg/a", "raw");
    }

    private void put(String application, String file, String content) throws Exception {
        administrator.call("PUT", "/api/v1/envs/prod/apps/" + application + "/files/" + file, content);
    }

    private ClientProgram startApplication(Path lib, ServerProcess node) throws Exception {
        return ClientProgram.start(
                directory,
                "ReleasedStarterProgram.java",
                lib.resolveSibling("examples/orders") + "/*",
                List.of(),
                "--attune.endpoints=" + node.address(),
                "--attune.environment=prod",
                "--attune.token=" + reader);
    }

    private static void awaitGreeting(ClientProgram application, String greeting) {
        await().atMost(TIMEOUT).until(() -> {
            application.say("greeting");
            return application.line("value: ", TIMEOUT).equals("value: " + greeting);
        });
    }

    private interface Command {
        ProcessResult run(String... arguments) throws Exception;
    }

    private static Map<String, String> runCommands(Command command) throws Exception {
        ProcessResult variables = command.run("env", "--env=prod", "--app=limits");
        ProcessResult program = command.run("exec", "--env=prod", "--app=shop", "--once", "--", "printenv", "GREETING");
        return Map.of(
                "env", variables.code() + " " + variables.out().contains("LIMIT="),
                "exec", program.code() + " " + program.out().contains("hello"));
    }

    /** Sends the requests of each API's clients. A refusal is recorded by its status only. */
    private Map<String, String> sendRequests() throws Exception {
        Map<String, String> results = new TreeMap<>();
        results.put(
                "raw key",
                findOutcome(administrator.send("PUT", "/api/v1/kv/hook", "https://hook/x?key={secret}&a=1")));
        String commented = "/api/v1/envs/prod/apps/notes/files/app.properties";
        results.put(
                "comment",
                findOutcome(administrator.send("PUT", commented, COMMENT))
                        + findOutcome(administrator.send("PUT", commented + "/keys/size", "2")));
        if (ports.isEmpty()) return results;
        results.put("spring secret", describe(api("spring-config").get("/shop-default.properties")));
        results.put("booleans", describe(api("spring-config").get("/geo-default.properties")));
        results.put("consul", describe(api("consul").get("/v1/kv/cfg/a?raw")));
        results.put("datacenter", describe(api("consul").get("/v1/kv/cfg/a?raw&dc=eu-west")));
        results.put("apollo", describe(api("apollo").get("/configfiles/json/plain/default/application")));
        results.put("apollo secret", describe(api("apollo").get("/configfiles/json/shop/default/application")));
        results.put(
                "nacos",
                describe(api("nacos")
                        .get("/nacos/v1/cs/configs?dataId=application.properties&group=plain&tenant=prod")));
        results.put(
                "etcd",
                api("etcd")
                        .json("POST", "/v3/kv/range", "{\"key\": \"Y2ZnL2E=\"}")
                        .findPath("value")
                        .asText());
        StringBuilder variants = new StringBuilder();
        for (int user = 0; user < 40; user++)
            variants.append(api("openfeature")
                    .json(
                            "POST",
                            "/ofrep/v1/evaluate/flags/ui",
                            "{\"context\": {\"targetingKey\": \"user" + user + "\"}}")
                    .path("variant"));
        results.put("flags", variants.toString());
        assertThat(results.get("consul") + results.get("etcd") + results.get("apollo") + results.get("nacos"))
                .contains("raw", "cmF3", "\"size\"", "size=5");
        return results;
    }

    private RestClient api(String name) {
        return RestClient.ofPort(ports.getOrDefault(name, 0));
    }

    private static String findOutcome(HttpResponse<String> response) {
        return response.statusCode() < 300 ? "ok" : String.valueOf(response.statusCode());
    }

    private static String describe(HttpResponse<String> response) {
        return response.statusCode() == 200 ? response.body() : findOutcome(response);
    }
}
