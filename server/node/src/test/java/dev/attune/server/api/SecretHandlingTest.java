package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.config.InstanceSpec;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The daily work with secrets, on a new node that has created its own key. */
@Timeout(120)
final class SecretHandlingTest extends SharedNodeFixture {
    private static final String ENVS = "/api/v1/envs/";
    private static final String YAML = "password: \"{secret}hunter2\"\nuser: shop\n";
    private static final String MASK = "••••••";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private Path keyFile = Path.of("");

    private String reader = "";

    @BeforeAll
    void start() throws Exception {
        keyFile = directory.resolve("data/secret-keys");
        reader = node.token("reader");
    }

    @Test
    void filesWithoutKeys_reachSubscribersInPlaintext_andReadersMasked() throws Exception {
        ok("PUT", "text/apps/a/files/a.env", "USER=shop\nPASSWORD={secret}hunter2\n");
        ok("PUT", "text/apps/a/files/key.json", "{secret}\n{\"private\": \"hunter2\"}\n");

        JsonNode files = subscribe("text", node.administrator());

        assertThat(files.findValuesAsString("text"))
                .containsExactlyInAnyOrder("USER=shop\nPASSWORD=hunter2\n", "{\"private\": \"hunter2\"}\n");
        for (JsonNode file : files)
            assertThat(file.path("sha256").asString())
                    .isEqualTo(Digests.sha256(Bytes.utf8(file.path("text").asString())));
        assertThat(subscribe("text", reader).findValues("text")).isEmpty();
        assertThat(subscribe("text", reader).findValuesAsString("maskedText"))
                .containsExactlyInAnyOrder("USER=shop\nPASSWORD=" + MASK + "\n", MASK);
        assertThat(node.call("GET", ENVS + "text/apps/a/files/a.env?secrets=reveal", reader, "")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void sdk_recoversWhenAMissingKeyIsAdded() throws Exception {
        String file = "lost/apps/a/files/a.yaml";
        ok("PUT", file, YAML);
        String keys = Files.readString(keyFile);
        try (AttuneClient client = AttuneClient.builder()
                .endpoints("127.0.0.1:" + node.port())
                .token(node.administrator())
                .snapshotDirectory(directory.resolve("cache"))
                .build()) {
            // The same keys under other ids.
            Files.writeString(keyFile, keys.replaceAll("(?m)^(?=\\w)", "x"));
            await().atMost(TIMEOUT)
                    .until(() ->
                            call("GET", ENVS + file + "?secrets=reveal", "").statusCode() == 412);
            try (Config config = client.optional().config(InstanceSpec.of("i", "lost", "a"))) {
                await().atMost(TIMEOUT).until(() -> config.failure().isPresent());

                Files.writeString(keyFile, keys);

                await().atMost(TIMEOUT)
                        .until(() -> config.getString("password", "").equals("hunter2"));
                assertThat(config.failure()).isEmpty();
            }
        } finally {
            Files.writeString(keyFile, keys);
        }
    }

    @Test
    void markInFreeText_isRefused_butMayBeMentioned() throws Exception {
        String file = "free/apps/a/files/a.yaml";
        String mark = "\"now {secret}hunter2\"";
        String edits = "[{\"application\": \"a\", \"file\": \"b.yaml\", \"text\": \"a: 1\"}]";
        ok("PUT", file + "?message=Use+%7Bsecret%7D+marks", YAML);

        for (List<String> call : List.of(
                List.of("PUT", file + "?message=%7Bsecret%7Dhunter2", "a: 1"),
                List.of("DELETE", file + "?message=%7BSECRET%7Dhunter2", ""),
                List.of("PUT", file + "/settings", "{\"tags\": [" + mark + "]}"),
                List.of("PUT", file + "/gray/g", "{\"text\": \"a: 1\", \"labels\": {" + mark + ": \"b\"}}"),
                List.of("POST", "free/changes", "{\"message\": " + mark + ", \"edits\": " + edits + "}"),
                List.of("POST", "free/rollouts", "{\"message\": " + mark + ", \"files\": " + edits + "}"))) {
            var response = node.call(call.get(0), ENVS + call.get(1), node.administrator(), call.get(2));

            assertThat(response.statusCode()).as("%s", call).isEqualTo(400);
            assertThat(response.body()).contains("stored in plaintext").doesNotContain("hunter2");
        }
    }

    @Test
    void maskedKey_isNeverAmongTheValues() throws Exception {
        ok("PUT", "masks/apps/a/files/a.properties", "user=shop\npassword={secret}hunter2\nurl=db?p=${password}\n");

        JsonNode file = subscribe("masks", reader).path(0);
        JsonNode effective = json(
                node.call("GET", ENVS + "masks/apps/a/effective", reader, "").body());

        assertThat(file.path("keys").toString()).isEqualTo("{\"user\":\"shop\"}");
        assertThat(file.at("/maskedKeys/password").asString()).isEqualTo(MASK);
        assertThat(file.at("/maskedKeys/url").asString()).isEqualTo("db?p=" + MASK);
        assertThat(effective.findValuesAsString("value")).containsExactly("shop");
        assertThat(effective.findValuesAsString("maskedValue")).containsExactlyInAnyOrder(MASK, "db?p=" + MASK);
        assertThat(subscribe("masks", node.administrator()).at("/0/keys/url").asString())
                .isEqualTo("db?p=hunter2");
    }

    @Test
    void secretKey_staysSecretWhenItIsSet() throws Exception {
        String file = "set/apps/a/files/a.yaml";
        ok("PUT", file, YAML);

        ok("PUT", file + "/keys/password", "second");
        assertThat(ok("GET", file, "")).doesNotContain("second");
        assertThat(ok("GET", file + "?secrets=reveal&key=password", "")).isEqualTo("second");

        ok(
                "POST",
                "set/rollouts?wait=30",
                "{\"files\": [{\"application\": \"a\", \"file\": \"a.yaml\", \"set\": {\"password\": \"third\"}}]}");
        assertThat(ok("GET", file + "?release=3", "")).doesNotContain("third");
        assertThat(ok("GET", file + "?release=3&secrets=reveal&key=password", ""))
                .isEqualTo("third");
    }

    @Test
    void valueThatWouldArriveAsAMask_isRefusedByEveryRoute() throws Exception {
        ok("PUT", "from/apps/a/files/a.yaml", YAML);
        String copied = ok("GET", "from/apps/a/files/a.yaml", "");
        Map<String, String> unusable = Map.of(
                "to/apps/a",
                copied,
                "from/apps/b",
                copied,
                "from/apps/a",
                copied.replaceFirst(".{9}}", ""),
                "from/apps/c",
                "password: " + MASK,
                "from/apps/d",
                "password: \"" + "\\u2022".repeat(6) + "\"",
                "from/apps/e",
                "password: \"\\x7bsealed:1.k1\"");

        for (var each : unusable.entrySet()) {
            String file = each.getKey() + "/files/copy.yaml";
            String[] names = each.getKey().split("/", -1);
            var edit = Map.of("application", names[2], "file", "copy.yaml", "text", each.getValue());
            for (HttpResponse<String> refused : List.of(
                    callEnvs("PUT", file, each.getValue()),
                    callEnvs(
                            "POST",
                            names[0] + "/changes",
                            Json.write(Map.of("edits", List.of(edit))).toUtf8()),
                    callEnvs(
                            "POST",
                            names[0] + "/rollouts",
                            Json.write(Map.of("files", List.of(edit))).toUtf8()))) {
                assertThat(refused.statusCode()).as(file).isEqualTo(400);
                assertThat(refused.body()).contains("password: ");
            }
            assertThat(ok("POST", file + "/check", each.getValue())).contains("\"valid\":false");
        }
    }

    @Test
    void purgedRelease_isGoneWithItsChange() throws Exception {
        String file = "purge/apps/a/files/a.yaml";
        String created = ok(
                "POST",
                "purge/changes",
                "{\"edits\": [{\"application\": \"a\", \"file\": \"a.yaml\", \"text\": \"password: hunter2\"}]}");
        String change = "purge/changes/" + json(created).path("id").asString();
        ok("POST", change + "/submit", "");
        ok("POST", change + "/release", "");
        assertThat(callEnvs("DELETE", file + "/releases/1", "").statusCode()).isEqualTo(412);
        ok("PUT", file, YAML);

        ok("DELETE", file + "/releases/1", "");

        assertThat(callEnvs("GET", file + "?release=1", "").statusCode()).isEqualTo(404);
        for (String path : List.of(change, file + "/releases", "purge/apps/a/timeline", "purge/history"))
            assertThat(ok("GET", path, "")).doesNotContain("hunter2");
        assertThat(callEnvs("GET", file + "/diff", "").body()).doesNotContain("hunter2");
    }

    @Test
    void readsOfSecrets_areAudited() throws Exception {
        String file = "audited/apps/a/files/a.yaml";
        ok("PUT", file, YAML);
        ok("PUT", "audited/apps/a/files/a.env", "A={secret}hunter2");
        String masked = node.call(
                        "GET", ENVS + file + "?secrets=mask", node.administrator(), "", "Accept", "application/json")
                .body();
        assertThat(masked).contains("\"secretKeys\":[\"password\"]").doesNotContain("hunter2");

        ok("GET", file + "?secrets=reveal", "");
        assertThat(reads()).containsExactly("audited/a/default/a.yaml release 1: password");

        node.call("PUT", "/api/v1/audit/settings", node.administrator(), "{\"secretReads\": true}");
        subscribe("audited", reader);
        ok("GET", "audited/apps/a/effective", "");
        await().atMost(TIMEOUT).until(() -> reads().size() == 2);
        subscribe("audited", node.administrator());
        await().atMost(TIMEOUT).until(() -> reads().contains("audited/a/default/a.env release 1: A"));
        assertThat(audit().findValuesAsString("who")).doesNotContain("reader");
    }

    @Test
    void newKey_isUsedWithoutARestart_andRotationUnderApprovalsSubmitsAChange() throws Exception {
        String file = "rotate/apps/a/files/a.env";
        ok("PUT", file, "A={secret}hunter2\n");
        ok("PUT", "rotate/settings", "{\"approvals\": 1}");

        Files.writeString(
                keyFile, "k2 " + Base64.getEncoder().encodeToString(new byte[32]) + "\n" + Files.readString(keyFile));
        await().atMost(TIMEOUT)
                .until(() -> node.call("GET", "/api/v1/cluster/members", node.administrator(), "")
                        .body()
                        .contains("\"secretKeys\":[\"k2:"));
        String change = ENVS + "rotate/changes/"
                + json(ok("POST", "rotate/apps/a/secrets/rotate", ""))
                        .at("/changes/0")
                        .asString();

        assertThat(ok("GET", file, "")).doesNotContain(".k2.");
        String approver = node.token("publisher");
        node.call("POST", change + "/approve", approver, "");
        node.call("POST", change + "/release", approver, "");
        assertThat(ok("GET", file, "")).contains(".k2.");
        assertThat(ok("GET", file + "?secrets=reveal", "")).isEqualTo("A=hunter2\n");
    }

    private JsonNode audit() throws Exception {
        return json(node.call("GET", "/api/v1/audit?target=audited/", node.administrator(), "")
                        .body())
                .path("records");
    }

    private List<String> reads() throws Exception {
        return audit().valueStream()
                .filter(each -> each.path("action").asString().equals("secret.read"))
                .map(each -> each.path("target").asString() + ": "
                        + each.path("detail").asString())
                .toList();
    }

    /** Returns the files of the first event. */
    private JsonNode subscribe(String environment, String token) throws Exception {
        try (var events = new BufferedReader(new InputStreamReader(
                node.stream(ENVS + environment + "/apps/a/subscribe", token), StandardCharsets.UTF_8))) {
            String data = events.lines()
                    .filter(line -> line.startsWith("data:"))
                    .findFirst()
                    .orElseThrow();
            return json(data.substring("data:".length())).path("files");
        }
    }

    @Test
    void purge_namesARollbackWithTheSameContent() throws Exception {
        String file = "copies/apps/a/files/a.yaml";
        ok("PUT", file, "word: hunter2\n");
        ok("PUT", file, "word: other\n");
        ok("POST", file + "/rollback?to=1", "");

        assertThat(json(ok("DELETE", file + "/releases/1", "")).path("sameContent"))
                .hasToString("[3]");
    }

    private HttpResponse<String> callEnvs(String method, String path, String body) throws Exception {
        return node.call(method, ENVS + path, node.administrator(), body);
    }

    private String ok(String method, String path, String body) throws Exception {
        HttpResponse<String> response = callEnvs(method, path, body);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isLessThan(300);
        return response.body();
    }

    private static JsonNode json(String text) {
        return Json.tree(Bytes.utf8(text));
    }
}
