package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.e2e.manual.Page;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.junit.RunScope;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.config.InstanceSpec;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The example pipelines with the trust rules of their guide, against a node with one running instance. */
@Needs({"git", "curl", "jq"})
@SuppressWarnings("NullAway.Init")
final class PipelinesIT {
    private static final String FILE = "config/shop/default/a.properties";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private MockCiService service;
    private OneNode node;
    private AttuneClient client;
    private Config instance;
    private GitRepository git;

    /** The settings that the instance reads. */
    public record Shop(int size, String password) {}

    @BeforeEach
    void start() throws Exception {
        service = new MockCiService();
        node = OneNode.start(directory, "node", "k1 " + Centre.key(1));
        git = GitRepository.create(directory.resolve("repository"));
        git.commit("founder", FILE, "size=1\npassword={secret}hunter2\n");
        ok("apply prod repository/config");
        client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .build();
        instance = client.config(InstanceSpec.of("shop-1", "prod", "shop"));
        await().atMost(TIMEOUT)
                .until(() -> instance.getInt("size", 0) == 1
                        && ok("instances prod/shop").contains("applied"));
        instance.bind("", Shop.class);
    }

    @AfterEach
    void stop() {
        instance.close();
        client.close();
        node.close();
        service.close();
    }

    private String ok(String line) {
        return node.ok("", line.split(" +", -1));
    }

    static List<String> listIssuers() {
        String gitHub = "https://token.actions.githubusercontent.com";
        return RunScope.choose(List.of(gitHub), List.of(gitHub, "https://gitlab.com"));
    }

    @ParameterizedTest
    @MethodSource("listIssuers")
    void pullRequest_getsAComment_andItsMergeIsApprovedByWhoeverMerged(String issuer) throws Exception {
        for (String line : Files.readString(Page.root().resolve("docs/use/pipelines.md"))
                .replace("\\\n", "")
                .lines()
                .toList())
            if (line.contains(issuer))
                ok(line.substring("attune ".length())
                        .replace(issuer, service.url())
                        .replace("'", ""));
        ok("environment settings prod --approvals 1 --accept-warning unknown-environment");
        InProcessCli author = node.as("ann", "publisher");
        var pipeline = new ExamplePipeline(
                service,
                git,
                Map.of(
                        "ATTUNE_ENDPOINTS",
                        node.cli().endpoints(),
                        "ATTUNE_CLI_URL",
                        service.url() + "/cli.tar.gz",
                        "ATTUNE_CLI_SHA256",
                        publishCli()));
        git.branch();
        if (issuer.contains("gitlab")) {
            git.run("eve", "checkout", "main");
            git.commit("eve", "config/shop/default/later.properties", "a=1\n");
            git.run("ann", "checkout", "topic");
        }
        git.commit("ann", FILE, "size=5\npassword={secret}\n");
        run(pipeline, issuer, false);
        assertThat(service.comments.get(0).contains("later.properties"))
                .as("the GitLab job merges the target")
                .isEqualTo(issuer.contains("gitlab"));
        git.commit("ann", FILE, "size=2\npassword={secret}hunter3\nsizee=``` @all\n");

        run(pipeline, issuer, false);

        assertThat(service.comments)
                .singleElement()
                .asString()
                .contains(
                        "`prod`: accepted, with warnings",
                        "* `size`: **live** on 1 instance of `shop`",
                        "* **Warning:** `sizee`: **not read** on 1 instance of `shop` (`did you mean size?`)",
                        " ````diff\n",
                        " +size=2\n",
                        "(new secret)")
                .containsPattern("Commit [0-9a-f]{40}")
                .doesNotContain("hunter");
        assertThat(new InProcessCli(directory, node.cli().endpoints(), service.sign("attune"))
                        .run("", "set", "prod/shop/a.properties", "size", "3")
                        .code())
                .as("a branch may not release")
                .isEqualTo(6);

        git.merge("max");
        String id = run(pipeline, issuer, true).replaceFirst("(?s).*attune change approve prod (\\w+).*", "$1");

        assertThat(author.refused("", "change", "approve", "prod", id)).contains("author of the commit");
        assertThat(node.as("max", "publisher")
                        .run("", "change", "approve", "prod", id)
                        .text())
                .contains("change " + id + " is releas");
        assertThat(run(pipeline, issuer, true)).contains("No changes");
        await().atMost(TIMEOUT).until(() -> instance.getInt("size", 0) == 2);
    }

    private static String run(ExamplePipeline pipeline, String issuer, boolean merged) throws Exception {
        ProcessResult result = issuer.contains("github") ? pipeline.runOnGitHub(merged) : pipeline.runOnGitLab(merged);
        assertThat(result.code()).as(result.text()).isZero();
        return result.text();
    }

    /** Serves a small archive whose launcher runs the built distribution, and returns its checksum. */
    private String publishCli() throws Exception {
        ExamplePipeline.writeProgram(
                directory.resolve("attune-1.0/bin/attune"),
                "#!/bin/sh\nJAVA_HOME='" + System.getProperty("java.home") + "' ATTUNE_NO_CDS=1 exec '"
                        + Page.root().resolve("dist/target/attune/bin/attune").toAbsolutePath()
                        + "' \"$@\" --timeout 120\n");
        ProcessLauncher.of("tar", "-czf", "cli.tar.gz", "attune-1.0")
                .in(directory)
                .runOrFail();
        byte[] archive = Files.readAllBytes(directory.resolve("cli.tar.gz"));
        service.archive.set(archive);
        return Digests.sha256(Bytes.wrap(archive));
    }

    @OnlyInLongRun
    @Test
    void waitingJob_renewsItsToken_andReportsAnOpenOutcomeIfThatExpires() throws Exception {
        ok("trust put job --issuer " + service.url() + " --subject job --grant prod/*/*:edit,release");
        service.claims = Map.of("sub", "job");
        service.remainingSeconds = 600;
        Map<String, String> variables = new HashMap<>(service.identityVariables());
        variables.putAll(Map.of(
                "HOME",
                directory.toString(),
                "ATTUNE_ENDPOINTS",
                node.cli().endpoints(),
                "ATTUNE_GITHUB_AUDIENCE",
                "attune"));
        git.commit("ann", FILE, "size=2\npassword={secret}\n");
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        String command = "apply prod repository/config --strategy staged --stage 1:3600 --wait --timeout 120";
        CompletableFuture<Integer> job = CompletableFuture.supplyAsync(
                () -> AttuneCli.run(
                        command.split(" ", -1),
                        new Terminal(InputStream.nullInputStream(), stream, stream, false),
                        variables,
                        directory),
                task -> new Thread(task).start());
        await().atMost(TIMEOUT)
                .until(() -> job.isDone() || output.toString(UTF_8).contains("stage 1"));
        int before = service.tokenRequests.get();
        await().atMost(TIMEOUT).until(() -> job.isDone() || service.tokenRequests.get() > before);

        service.remainingSeconds = -1;

        assertThat(job.get(2, TimeUnit.MINUTES)).as(output.toString(UTF_8)).isEqualTo(7);
        assertThat(output.toString(UTF_8))
                .contains("expired at", "The outcome is open")
                .containsPattern("attune rollout watch prod (--write )?\\d+");
    }
}
