package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.services.files.secrets.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants a marked secret at random offsets of files of every format, and unmarked ones beside a ciphertext or a placeholder. It writes them by
 * every route, and looks for the plaintext everywhere. {@code -Dattune.seed=7 -Dattune.tries=2000} makes another and longer run.
 */
@Timeout(600)
@Tag("full")
final class SecretLeakTest {
    private static final String ENV = "/api/v1/envs/prod";
    private static final String APP = ENV + "/apps/orders";
    private static final String SECRET = "Zq7plaintext";
    private static final String CONTROL = "Zq7unmarked";
    private static final List<Map.Entry<String, String>> SAMPLES = List.of(
            Map.entry("properties", "# note\nurl=jdbc:x?p=1\nname=\"q\"\ntwice=a\ntwice=b\nlong=a\\\n  b\n"),
            Map.entry("yaml", "# note\na: &x \"one\"\nb: *x\nc: [\"d\", 'e']\nf: |\n  g\n  h\ni: j k\n---\nl: m\n"),
            Map.entry("json", "{\"alpha\": \"beta gamma\", \"list\": [\"delta\", {\"e\": \"f\\\"g\"}], \"n\": 1}\n"),
            Map.entry(
                    "toml", "a = \"b\" # c\ni = {p = \"qq\"}\nl = ['rr']\n[[t]]\np = \"uu\"\nm = \"\"\"\nv\n\"\"\"\n"),
            Map.entry("xml", "<r a=\"bb\"><!-- c --><d>eee</d><f><![CDATA[ggg]]></f><h>i&amp;j</h></r>\n"),
            Map.entry("env", "# note\r\nUSER=shop\r\nPASSWORD=\"quoted\"\r\n"),
            Map.entry("conf", "server {\n  password value;\n}\n"),
            Map.entry("pem", "-----BEGIN KEY-----\nabc\n-----END KEY-----\n"));

    private static final Map<String, String> ONE_VALUE = new TreeMap<>(Map.of(
            "properties", "password=%s\n",
            "yaml", "password: \"%s\"\n",
            "json", "{\"password\": \"%s\"}\n",
            "env", "PASSWORD=%s\n"));
    private static final List<String> UNMARKED =
            List.of("OLDNEW", "NEWOLD", "${DB:NEW}", "pg://app:NEW@${HOST:db}/shop");

    private final long seed = Long.getLong("attune.seed", 1);
    private final Random random = new Random(seed);
    private final Map<String, String> seen = new LinkedHashMap<>();

    @Test
    void secret_isEncryptedOrRefused_andInPlaintextNowhere(@TempDir Path directory) throws Exception {
        PrintStream err = System.err;
        PrintStream out = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        System.setOut(System.err);
        try (RunningNode node = RunningNode.start(directory)) {
            node.call("PUT", APP + "/files/control.txt", node.administrator(), CONTROL);
            List<String> accepted = plant(node);
            assertThat(accepted).as("seed %d", seed).hasSizeGreaterThan(SAMPLES.size());
            accepted.addAll(plantUnmarked(node));
            collect(node, accepted);
        } finally {
            System.setErr(err);
            System.setOut(out);
        }
        seen.put("log", log.toString(StandardCharsets.UTF_8));
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                seen.merge("disk", Files.readString(file, StandardCharsets.ISO_8859_1), String::concat);
        }

        for (String source : List.of("disk", "backup", "export"))
            assertThat(seen.getOrDefault(source, "").contains(CONTROL))
                    .as("%s can be searched", source)
                    .isTrue();
        assertThat(seen.keySet())
                .as("where the secret is in plaintext, with seed %d", seed)
                .noneMatch(source -> seen.getOrDefault(source, "").contains(SECRET));
    }

    /** Returns the files that were released with a secret. */
    private List<String> plant(RunningNode node) throws Exception {
        List<String> accepted = new ArrayList<>();
        for (int i = 0; i < Integer.getInteger("attune.tries", 160); i++) {
            Map.Entry<String, String> sample = SAMPLES.get(i % SAMPLES.size());
            String name = "f" + i + "." + sample.getKey();
            int offset =
                    i < SAMPLES.size() ? 0 : random.nextInt(sample.getValue().length() + 1);
            String text = new StringBuilder(sample.getValue())
                    .insert(offset, "{secret}" + SECRET)
                    .toString();
            int route = random.nextInt(8);
            HttpResponse<String> response = write(node, route, name, 0, sample.getValue(), text);
            assertThat(response.statusCode())
                    .as("%s: %s", text, response.body())
                    .isIn(200, 201, 400);
            seen.put("response to " + text + " by route " + route, response.body());
            HttpResponse<String> raw = i % 2 == 0
                    ? node.call("PUT", "/api/v1/kv/" + name, node.administrator(), text)
                    : node.call(
                            "POST",
                            "/api/v1/kv/txn",
                            node.administrator(),
                            json(Map.of("then", List.of(Map.of("put", Map.of("key", name, "value", text))))));
            assertThat(raw.body())
                    .as(text)
                    .contains("would be stored in plaintext")
                    .doesNotContain(SECRET);
            if (route > 3 && response.statusCode() == 201) accepted.add(name);
        }
        return accepted;
    }

    /** Returns the files that were released with a secret. Each route must accept each value. */
    private List<String> plantUnmarked(RunningNode node) throws Exception {
        List<String> accepted = new ArrayList<>();
        int count = 0;
        for (var sample : ONE_VALUE.entrySet())
            for (String value : UNMARKED)
                for (int route = 0; route <= 4; route++) {
                    String name = "u" + count++ + "." + sample.getKey();
                    String file = APP + "/files/" + name;
                    node.call(
                            "PUT", file, node.administrator(), sample.getValue().formatted("{secret}old"));
                    String stored =
                            node.call("GET", file, node.administrator(), "").body();
                    String typed = value.replace("OLD", Secrets.tokens(stored).getFirst())
                            .replace("NEW", SECRET);
                    HttpResponse<String> response = write(
                            node, route, name, 1, stored, sample.getValue().formatted(typed));
                    assertThat(response.statusCode())
                            .as("%s: %s", name, response.body())
                            .isIn(200, 201);
                    seen.put("response for " + name, response.body());
                    if (route == 4) accepted.add(name);
                }
        return accepted;
    }

    private static HttpResponse<String> write(
            RunningNode node, int route, String name, int base, String sample, String text) throws Exception {
        String admin = node.administrator();
        String file = APP + "/files/" + name;
        var edit = List.of(Map.of("application", "orders", "file", name, "text", text, "base", base));
        if (route == 0 && base == 0) node.call("PUT", file, admin, sample);
        return switch (route) {
            case 0 -> node.call("PUT", file + "/gray/canary", admin, json(Map.of("text", text)));
            case 1 -> node.call("POST", ENV + "/changes", admin, json(Map.of("edits", edit)));
            case 2 -> node.call("POST", ENV + "/rollouts", admin, json(Map.of("files", edit)));
            case 3 -> node.call("POST", file + "/check", admin, text);
            default -> node.call("PUT", file, admin, text);
        };
    }

    private void collect(RunningNode node, List<String> accepted) throws Exception {
        String admin = node.administrator();
        String reader = node.token("reader");
        for (String name : accepted) {
            String file = APP + "/files/" + name;
            // The secret is encrypted, not lost.
            assertThat(node.call("GET", file + "?secrets=reveal", admin, "").body())
                    .as(name)
                    .contains(SECRET);
            seen.put(
                    file,
                    node.call("GET", file, reader, "", "Accept", "application/json")
                            .body());
            seen.put(
                    file + "/diff", node.call("GET", file + "/diff", reader, "").body());
        }
        for (String path : List.of(APP + "/effective", ENV + "/changes", ENV + "/rollouts"))
            seen.put(path, get(node, path, reader));
        for (String path : List.of(
                "/api/v1/audit?limit=500", "/api/v1/search?q=f", "/api/v1/search?q=zq7", APP + "/timeline?limit=500"))
            seen.put(path, get(node, path, admin));
        try (InputStream backup = node.stream("/api/v1/cluster/snapshot", admin)) {
            seen.put("backup", new String(backup.readAllBytes(), StandardCharsets.ISO_8859_1));
        }
        try (ZipInputStream export = new ZipInputStream(node.stream(ENV + "/export?settings=true", admin))) {
            while (export.getNextEntry() != null)
                seen.merge("export", Bytes.wrap(export.readAllBytes()).toUtf8(), String::concat);
        }
    }

    private static String get(RunningNode node, String path, String token) throws Exception {
        HttpResponse<String> response = node.call("GET", path, token, "");
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }

    private static String json(Object value) {
        return Json.write(value).toUtf8();
    }
}
