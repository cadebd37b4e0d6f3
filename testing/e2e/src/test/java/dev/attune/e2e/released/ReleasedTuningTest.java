package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.process.FileTrees;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.signals.series.Steps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the tuning policies that 4c0f4bf16 ran at level 0, with a metric step of one second. Each application of {@code prod} has one policy,
 * {@code p}, for its key {@code size}, which was declared as 24.
 *
 * <ul>
 *   <li>{@code climb} has hill climbing, which has won 39 and is running a trial, and a rollout policy in the same file.
 *   <li>{@code holdout} has set 30 with that field, {@code profiled} has a measured gain, and {@code shadow} has that mode and {@code return.when}.
 *   <li>{@code gain} has none, {@code staged} names no strategy, and {@code limit} has lowered its key.
 *   <li>A deployment has suspended {@code deployed}, and a person has turned {@code flag} on again.
 *   <li>{@code stopped} has set 30 and now only recommends. {@code steady} has set 30 and goes on.
 * </ul>
 */
@Tag("full")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedTuningTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String THRESHOLD = """
            kind: TuningPolicy
            metadata: {name: p, app: climb}
            spec: {mode: auto, key: size, steps: {when: 'true', for: 0s, set: 50}}
            """;

    @TempDir
    private Path directory;

    @Test
    void upgrade_changesNoValue_andNamesWhatItPaused() throws Exception {
        FileTrees.unzip(ReleasedTuningTest.class, "4c0f4bf16-tuning.zip", directory);
        NodeOptions options = NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0);
        try (AttuneNode node = AttuneNode.start(options, List.of(), new Steps(1_000), cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            String endpoint = "http://127.0.0.1:" + node.apiPort();
            // The recorded token was the first one of its cluster, which expires.
            new InProcessCli(directory, endpoint, "unused").ok("", "token", "recover", "--data-dir", "data");
            InProcessCli cli = new InProcessCli(
                    directory,
                    endpoint,
                    Files.readString(directory.resolve("data/admin-token")).strip());

            checkDoctor(cli);
            checkValues(cli);
            checkHistory(cli);
            checkWrites(cli);
            checkRemedies(cli);
        }
    }

    private static void checkDoctor(InProcessCli cli) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cli.run("", "cluster", "doctor").out().replaceAll("\\s+", " "))
                                .contains(
                                        "attune tune resume prod/gain/p",
                                        "attune tune resume prod/staged/p",
                                        "attune tune resume prod/limit/p",
                                        "attune tune resume prod/deployed/p",
                                        "attune tune resume prod/flag/p",
                                        "attune tune resume prod/profiled/p",
                                        "attune tune unpin prod/stopped size",
                                        "Policy prod/climb/p is paused, and its key keeps its value: maximize was removed",
                                        "Policy prod/holdout/p is paused")
                                .doesNotContain("prod/steady", "prod/shadow"));
    }

    private static void checkValues(InProcessCli cli) {
        // The leader needs several iterations over all applications to end the trial.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cli.ok("", "tune", "list", "prod", "-o", "json"))
                        .doesNotContain("\"rollout\""));
        Map.of(
                        "climb",
                        "39",
                        "holdout",
                        "30",
                        "shadow",
                        "24",
                        "gain",
                        "24",
                        "limit",
                        "21",
                        "deployed",
                        "40",
                        "flag",
                        "true",
                        "stopped",
                        "30",
                        "steady",
                        "30")
                .forEach((application, value) ->
                        assertThat(readSize(cli, application)).as(application).isEqualTo(value));
    }

    private static void checkHistory(InProcessCli cli) {
        assertThat(cli.ok("", "tune", "status", "prod/climb")).contains("paused, as maximize was removed");
        assertThat(cli.ok("", "tune", "describe", "prod/climb/p")).contains("maximize");
        assertThat(cli.ok("", "tune", "timeline", "prod/climb", "size")).contains("TRY", "WON");
        assertThat(cli.ok("", "tune", "explain", "prod/climb/p")).contains("applies it to all instances");
        assertThat(cli.ok("", "tune", "explain", "prod/climb/p", "1")).contains("not possible");
        assertThat(cli.ok("", "tune", "explain", "prod/limit/p", "10")).contains("gives the same decision");
        assertThat(cli.ok("", "tune", "explain", "prod/shadow/p", "5"))
                .contains("in shadow mode", "mode recommend", "gives the same decision");
    }

    private void checkWrites(InProcessCli cli) throws Exception {
        String policies = cli.ok("", "get", "prod/climb/tuning.policy");
        assertThat(cli.refused(policies + "# changed\n", "put", "prod/climb/tuning.policy"))
                .contains("maximize was removed (use a goal or steps instead)");
        assertThat(cli.refused("", "tune", "resume", "prod/climb/p")).contains("cannot run until you change it");
        assertThat(cli.ok("", "environment", "rules", "prod")).contains("careful");
        cli.ok(policies, "put", "prod/climb/tuning.policy");

        Path folder = Files.createDirectory(directory.resolve("repository"));
        Files.writeString(folder.resolve("tuning.policy"), policies);
        Files.writeString(folder.resolve("application.yaml"), "size: 24\nname: a\nother: 1\n");
        cli.ok("", "apply", "prod/climb", folder.toString());
        assertThat(cli.ok("", "get", "prod/climb/application.yaml")).contains("size: 39", "other: 1");

        cli.ok(THRESHOLD, "put", "prod/climb/tuning.policy");
        await().atMost(TIMEOUT).until(() -> readSize(cli, "climb").equals("50"));
        cli.ok("", "rollback", "prod/climb/tuning.policy", "--yes");
        assertThat(cli.ok("", "get", "prod/climb/tuning.policy")).isEqualTo(policies);
    }

    private static void checkRemedies(InProcessCli cli) {
        cli.ok("", "tune", "resume", "prod/profiled/p");
        assertThat(cli.ok("", "tune", "status", "prod/profiled")).doesNotContain("paused");
        assertThat(readSize(cli, "stopped")).isEqualTo("30");
        cli.ok("", "tune", "unpin", "prod/stopped", "size");
        await().atMost(TIMEOUT).until(() -> readSize(cli, "stopped").equals("24"));
    }

    private static String readSize(InProcessCli cli, String application) {
        return cli.ok("", "get", "prod/" + application + "/application.yaml", "size")
                .strip();
    }
}
