package dev.attune.e2e.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.harness.rest.RestClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Small requests that need much memory for parsing, on a node with the default heap and the threads of a 16-core machine. */
@Timeout(600)
final class ParsingLoadIT {
    private static final String APPS = "/api/v1/envs/prod/apps/";
    private static final String FILES = APPS + "orders/files/";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @Test
    @OnlyInLongRun
    void concurrentParsing_endsNoNode() throws Exception {
        try (ServerCluster cluster = prepare()) {
            RestClient api = start(cluster, "512m");
            api.call(
                    "PUT",
                    FILES + "aliases.yaml",
                    "a: &a [" + "1,".repeat(199) + "1]\n" + "k".repeat(190) + ": [" + "*a,".repeat(240) + "1]");
            api.call("PUT", FILES + "plain.properties", join(11_000, i -> "key" + i + "=1\n"));
            // Each reference has its own copy of what is below its target.
            String references = join(50, i -> "{\"$ref\": \"#/$defs/t" + "/not".repeat(i) + "\"},");
            String nested = "{\"not\": ".repeat(50) + "{\"examples\": [" + "0,".repeat(40_000) + "0]}" + "}".repeat(50);
            String schema = "{\"allOf\": [" + references + "{}], \"$defs\": {\"t\": " + nested + "}}";

            flood(api, 12, "PUT", FILES + "s.schema.json", schema);
            flood(api, 60, "POST", FILES + "aliases.yaml/check", "a: 1");
            flood(api, 60, "GET", APPS + "orders/effective", "");
            flood(api, 400, "POST", FILES + "plain.properties/check", "a=1");

            await().atMost(TIMEOUT)
                    .until(() ->
                            api.send("PUT", FILES + "aliases.yaml/keys/z", "1").statusCode() < 300);
        }
    }

    @Test
    @OnlyInLongRun
    void textThatIsCopiedForEachKey_endsNoNode() throws Exception {
        String name = "n".repeat(100_000);
        Map<String, String> files = new TreeMap<>(Map.of(
                "profile.properties",
                        "#---\nspring.config.activate.on-cloud-platform=" + name + "\n"
                                + join(8_000, i -> "k" + i + "=1\n"),
                "lists.properties", "#---\n" + join(2_000, i -> "k" + i + "[0]".repeat(335) + "=1\n"),
                "lines.properties", "a\n".repeat(1_000_000),
                "maps.yaml",
                        "a: &a [" + "{},".repeat(400) + "{}]\n" + "k".repeat(900) + ": [" + "*a,".repeat(500) + "1]",
                "tag.yaml", "a: !" + name + " [" + "1,".repeat(8_000) + "1]",
                "prefix.yaml", "...\n%TAG ! !" + name + "\n---\na: [" + "!t 1,".repeat(8_000) + "1]"));
        try (ServerCluster cluster = prepare()) {
            RestClient api = start(cluster, "256m");
            api.call("PUT", FILES + "first.properties", "a=1");
            for (Map.Entry<String, String> each : files.entrySet()) {
                String file = "/apps/orders/files/" + each.getKey();
                int status = api.send("PUT", "/api/v1/envs/test" + file, "p: 1\n" + each.getValue())
                        .statusCode();
                // Unknown tags are refused.
                assertThat(status).as(file).isIn(each.getValue().contains("!") ? 400 : 201, 413);
                if (status != 201) continue;

                String compare = "/api/v1/envs/prod/compare?from=test&application=orders&file=" + each.getKey();
                await(file)
                        .atMost(TIMEOUT)
                        .until(() -> Set.of(200, 413)
                                .contains(api.send("GET", compare, "").statusCode()));
            }
        }
    }

    @Test
    @OnlyInLongRun
    void fileWithThousandsOfSecrets_isEncryptedAndRevealed() throws Exception {
        String content = join(10_000, i -> "k" + i + ": '{secret}v" + i + "'\n");
        try (ServerCluster cluster = prepare()) {
            RestClient api = start(cluster, "512m");
            api.call("PUT", FILES + "secrets.yaml", content);

            assertThat(api.withHeader("Accept", "text/plain").call("GET", FILES + "secrets.yaml?secrets=reveal", ""))
                    .isEqualTo(content.replace("{secret}", ""));
        }
    }

    @Test
    void storedFileAboveTheLimitForNewFiles_isDeliveredAndCanBeReplaced() throws Exception {
        String content = "size = 7\nlist = [" + "{},".repeat(400_000) + "{}]";
        try (ServerCluster cluster = prepare()) {
            start(cluster, "1g").call("PUT", FILES + "wide.toml", content);
            cluster.servers().get(0).kill();
            RestClient api = start(cluster, "512m");

            assertThat(api.send("PUT", FILES + "copy.toml", content).body()).contains("TOO_LARGE", "ATTUNE_HEAP");
            assertThat(api.withHeader("Accept", "text/plain").call("GET", FILES + "wide.toml", ""))
                    .isEqualTo(content);
            assertThat(readFirstUpdate(api)).contains("\"size\":\"7\"");
            api.call("PUT", FILES + "wide.toml", "size = 8");
            assertThat(readFirstUpdate(api)).contains("\"size\":\"8\"");
        }
    }

    @OnlyInLongRun
    @Test
    void unfinishedRollouts_areRefusedAboveTheirPool_untilOthersEnd() throws Exception {
        String rollouts = "/api/v1/envs/prod/rollouts";
        IntFunction<String> body = number ->
                "{\"strategy\": \"progressive\", \"taken\": \"queue\", \"stages\": [{\"count\": 1, \"seconds\": 3600}], \"files\": ["
                        + join(
                                        1_000,
                                        i -> ",{\"application\": \"orders\", \"file\": \"" + "n".repeat(120) + i
                                                + ".txt\", \"text\": \"" + number + "\"}")
                                .substring(1)
                        + "]}";
        try (ServerCluster cluster = prepare()) {
            RestClient api = start(cluster, "128m");
            try (Stream<String> events = api.get(
                            APPS + "orders/subscribe?instance=i1", HttpResponse.BodyHandlers.ofLines())
                    .body()) {
                assertThat(events.iterator()).hasNext();
                int number = 0;
                HttpResponse<String> response;
                do response = api.send("POST", rollouts, body.apply(++number));
                while (response.statusCode() < 300 && number < 10);
                assertThat(response.body()).contains("OVERLOADED", "memory for rollouts");

                for (int queued = 2; queued < number; queued++)
                    api.call("POST", rollouts + "/" + queued + "/abort", "");
                await().atMost(TIMEOUT)
                        .until(() -> api.send("POST", rollouts, body.apply(0)).statusCode() < 300);
            }
        }
    }

    @Test
    @OnlyInLongRun
    void listsAndImportsThatCannotFit_areTooLarge_andTokensCanStillBeRevoked() throws Exception {
        String grant = ",{\"environment\": \"N\", \"application\": \"N\", \"file\": \"N\", \"verbs\": [\"read\"]}";
        String token = "{\"name\": \"t\", \"role\": \"scoped\", \"grants\": ["
                + join(64, i -> grant.replace("N", "n".repeat(110) + i)).substring(1) + "]}";
        try (ServerCluster cluster = prepare()) {
            RestClient api = start(cluster, "128m");
            HttpResponse<String> created;
            int count = 0;
            do created = api.send("POST", "/api/v1/tokens", token);
            while (created.statusCode() < 300 && ++count < 500);
            assertThat(created.body()).contains("The stored tokens have reached");
            assertThat(api.call("GET", "/api/v1/tokens", "")).contains("scoped");

            cluster.servers().get(0).kill();
            start(cluster, "256m");
            String id = "";
            for (int i = 0; i < 120; i++)
                id = api.json("POST", "/api/v1/tokens", token).path("id").asString();
            cluster.servers().get(0).kill();
            start(cluster, "128m");
            assertThat(api.send("GET", "/api/v1/tokens", "").statusCode()).isEqualTo(413);
            api.call("DELETE", "/api/v1/tokens/" + id, "");

            String edits = join(7_000, i -> ",{\"application\": \"a\", \"file\": \"" + i + ".txt\", \"text\": \"1\"}");
            for (int i = 0; i < 3; i++)
                api.call("POST", "/api/v1/envs/prod/changes", "{\"edits\": [" + edits.substring(1) + "]}");
            assertThat(api.send("GET", "/api/v1/envs/prod/changes", "").statusCode())
                    .isEqualTo(413);

            for (int i = 0; i < 30; i++) api.call("PUT", FILES + i + ".properties", "k=" + "v".repeat(1 << 20));
            String imports =
                    "attune.import=" + join(30, i -> "," + i + ".properties").substring(1);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(api.send("PUT", FILES + "all.properties", imports)
                                    .body())
                            .contains("TOO_LARGE", "depends on"));
        }
    }

    private static String readFirstUpdate(RestClient api) throws Exception {
        try (Stream<String> lines = api.get(APPS + "orders/subscribe", HttpResponse.BodyHandlers.ofLines())
                .body()) {
            return lines.filter(each -> each.contains("wide.toml")).findFirst().orElseThrow();
        }
    }

    /** Sends the requests at once. Each must get a response. */
    private static void flood(RestClient api, int count, String method, String path, String body) {
        var responses = IntStream.range(0, count)
                .mapToObj(i -> api.sendAsync(method, path, body))
                .toList();
        for (var each : responses) {
            HttpResponse<String> response = each.join();
            assertThat(response.statusCode()).as(response.body()).isIn(200, 400, 429, 503);
        }
    }

    private static String join(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining());
    }

    private ServerCluster prepare() {
        ServerProcess.JvmSetup usual = ServerProcess.JvmSetup.forTests();
        List<String> options = new ArrayList<>(usual.options());
        options.addAll(List.of("-XX:ActiveProcessorCount=16", "@" + directory.resolve("heap")));
        return ServerCluster.prepare(
                1, directory, new ServerProcess.JvmSetup(List.of(), options, usual.classPath(), Map.of()));
    }

    private RestClient start(ServerCluster cluster, String heap) throws Exception {
        Files.writeString(directory.resolve("heap"), "-Xmx" + heap);
        cluster.start();
        return cluster.rest().withTimeout(TIMEOUT);
    }
}
