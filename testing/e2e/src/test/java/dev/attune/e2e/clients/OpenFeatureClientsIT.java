package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.e2e.MayBeRerun;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import dev.attune.ports.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** OpenFeature's own providers: one that asks over HTTP, and flagd's, which evaluates itself or asks over gRPC. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@MayBeRerun
@OnlyInLongRun
final class OpenFeatureClientsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Map<String, Integer> PORT_ABOVE_BY_KIND = Map.of("ofrep", 0, "sync", -1, "rpc", -3);
    private static final String FLAGS = """
            {"flags": {
              "new-ui": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "DEFAULT",
                "targeting": {"if": [{"ends_with": [{"var": "email"}, "a@example.org"]}, "on", null]}},
              "colour": {"state": "ENABLED", "variants": {"red": "#f00", "blue": "#00f", "green": "#0f0"},
                "defaultVariant": "red", "targeting": {"fractional": [["red", 10], ["blue", 30], ["green", 60]]}},
              "limit": {"state": "ENABLED", "variants": {"small": 3, "large": 50}, "defaultVariant": "small",
                "targeting": {"if": [{"$ref": "recent"}, "large", null]}}
            }, "$evaluators": {"recent": {"sem_ver": [{"var": "version"}, ">=", "2.1.0"]}}}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<String, ClientProgram> programs = new LinkedHashMap<>();

    @AfterEach
    void end() {
        programs.values().forEach(ClientProgram::close);
    }

    private void start(String address) throws Exception {
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        for (String kind : PORT_ABOVE_BY_KIND.keySet()) start(kind, port, "");
        for (ClientProgram each : programs.values()) each.await("ready", SOON);
    }

    /** @param key empty for none */
    private ClientProgram start(String kind, int port, String key) throws Exception {
        String classPath = ClassPath.of(
                "dev.openfeature:sdk:1.23.0",
                "dev.openfeature.contrib.providers:flagd:0.15.0",
                "dev.openfeature.contrib.providers:ofrep:0.0.2");
        int own = port + Objects.requireNonNull(PORT_ABOVE_BY_KIND.get(kind));
        ClientProgram program = ClientProgram.start(
                directory, "OpenFeatureProgram.java", classPath, List.of(), kind, Integer.toString(own), key);
        programs.put(kind + key, program);
        return program;
    }

    @Test
    void providersWithoutAValidKey_areRefused() throws Exception {
        int port = Ports.freeWith(-3, -1);
        try (ServerCluster node = ServerCluster.prepare(1, directory)) {
            node.servers().get(0).add("--facade", "openfeature=127.0.0.1:" + port);
            node.start();
            List<ClientProgram> flagd = List.of(start("sync", port, node.token()), start("rpc", port, node.token()));
            ClientProgram known = start("ofrep", port, node.token());
            ClientProgram stranger = start("ofrep", port, "guessed");

            known.say("string missing ada 1.0.0");
            stranger.say("string missing ada 1.0.0");

            known.await("missing ada=none null FLAG_NOT_FOUND\n", SOON);
            stranger.await("missing ada=none null GENERAL\n", SOON);
            for (ClientProgram each : flagd) each.await("GeneralError", SOON);
        }
    }

    private ClientProgram program(String kind) {
        return Objects.requireNonNull(programs.get(kind));
    }

    private void all(String question, String answer) throws Exception {
        for (ClientProgram each : programs.values()) each.say(question);
        for (ClientProgram each : programs.values()) each.await(answer, SOON);
    }

    @Test
    @DisplayName("every provider gives every user the same, and hears of a release")
    void providers_agree() throws Exception {
        // This in-process provider hashes its keys in another way than those of other languages.
        try (FacadeCluster centre = FacadeCluster.start(1, directory, "openfeature", ",app=shop,bucketing=cbor")) {
            centre.release("shop", "flags.json", FLAGS.replace("DEFAULT", "off"));
            start(centre.facades().get(0));

            all("boolean new-ui ada 1.0.0", "new-ui ada=true on null\n");
            all("boolean new-ui bob 1.0.0", "new-ui bob=false off null\n");
            all("integer limit ada v2.10.0", "limit ada=50 large null\n");
            all("integer limit ada 2.0.9", "limit ada=3 small null\n");
            all("string missing ada 1.0.0", "missing ada=none null FLAG_NOT_FOUND\n");
            List<String> drawn = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                String question = "string colour user-" + i + " 1.0.0";
                program("sync").say(question);
                drawn.add(program("sync").line("colour user-" + i + "=", SOON));
                all(question, drawn.get(i) + "\n");
            }
            assertThat(drawn).anyMatch(each -> each.contains("red")).anyMatch(each -> each.contains("green"));

            centre.release("shop", "flags.json", FLAGS.replace("DEFAULT", "on"));
            program("sync").await("changed", SOON);
            program("rpc").await("changed", SOON);
            all("boolean new-ui bob 1.0.0", "new-ui bob=true on null\n");
            assertThat(centre.instances("shop")).contains("openfeature:", "flags.json");

            ServerProcess node = centre.nodes().get(0);
            node.kill();
            node.start();
            node.awaitReady(SOON);
            centre.release("shop", "flags.json", FLAGS.replace("DEFAULT", "off"));
            for (ClientProgram each : programs.values())
                await().atMost(SOON).until(() -> {
                    each.say("boolean new-ui bob 1.0.0");
                    return each.line("new-ui bob=", SOON).endsWith("false off null");
                });
        }
    }
}
