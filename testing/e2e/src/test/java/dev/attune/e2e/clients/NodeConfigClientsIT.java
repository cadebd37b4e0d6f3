package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.MayBeRerun;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.ToolProbe;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.ports.Ports;
import dev.attune.services.auth.TokenService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified Node.js and browser clients of Nacos, Apollo, Spring Cloud Config and OpenFeature, on one node. */
@Needs("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@MayBeRerun
final class NodeConfigClientsIT {
    private static final Path SCRIPTS = Path.of("src", "test", "node").toAbsolutePath();

    private final int nacos = Ports.freeWith(1_000);
    private final int apollo = Ports.free();
    private final int spring = Ports.free();
    private final int openFeature = Ports.freeWith(-3, -1);
    private final int page = Ports.free();
    private final String token = TokenService.generate(new SecureRandom());
    private Path directory;
    private ServerCluster cluster;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        Path tokenFile = Files.writeString(directory.resolve("token"), token);
        Files.setPosixFilePermissions(tokenFile, PosixFilePermissions.fromString("rw-------"));
        cluster = ServerCluster.prepare(1, directory);
        var node = cluster.servers().get(0);
        node.add("--bootstrap-token-file", tokenFile.toString());
        // These two clients send the token as a password.
        node.add("--facade", "nacos=127.0.0.1:" + nacos);
        node.add("--facade", "spring-config=127.0.0.1:" + spring);
        node.add("--facade", "apollo=127.0.0.1:" + apollo + ",anonymous=" + tokenFile);
        node.add(
                "--facade",
                "openfeature=127.0.0.1:" + openFeature + ",anonymous=" + tokenFile + ",origins=http://127.0.0.1:"
                        + page);
        cluster.start();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String api() {
        return "http://" + cluster.servers().get(0).endpoint();
    }

    private String run(String script, String... arguments) throws Exception {
        return ProcessLauncher.of("node", SCRIPTS.resolve(script).toString())
                .arguments(arguments)
                .in(directory)
                .timeout(Duration.ofMinutes(2))
                .runOrFail();
    }

    private String runClient(String client, int port) throws Exception {
        return run("config-clients.js", client, api(), Integer.toString(port), token);
    }

    @Test
    void nacosClient_readsPublishesAndListensWithAPassword() throws Exception {
        assertThat(runClient("nacos", nacos)).contains("passed");
    }

    @Test
    void apolloClients_readAndAreNotified() throws Exception {
        assertThat(runClient("apollo", apollo)).contains("passed");
    }

    @Test
    void springCloudConfigClient_readsProfiles() throws Exception {
        assertThat(runClient("spring", spring)).contains("passed");
    }

    @Test
    void serverProviders_agreeAndSeeARelease() throws Exception {
        assertThat(runClient("providers", openFeature)).contains("passed");
    }

    @Test
    @Needs(Needs.BROWSER)
    void webProviders_onAnotherOrigin_seeARelease() throws Exception {
        assertThat(run(
                        "config-clients.js",
                        "browser",
                        api(),
                        Integer.toString(openFeature),
                        token,
                        Integer.toString(page),
                        ToolProbe.browser()))
                .contains("passed");
    }

    @Test
    void generatedRules_evaluateAsInFlagdCore() throws Exception {
        long first = Long.getLong("attune.seed", 1);
        for (long seed = first; seed < first + 3; seed++)
            assertThat(run("flag-rules.js", api(), "http://127.0.0.1:" + openFeature, token, Long.toString(seed)))
                    .contains("20000 evaluations, 0 rules differ");
    }
}
