package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A stopped value, a pin, a tuned value and a queued rollout, which one version leaves in an environment and another continues. */
public final class UnfinishedWork {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String APPLY = "apply work/orders source --source config";
    // Without instances, only a guarded stage waits.
    private static final String STAGED = " --strategy staged --stage 1:3600 --guard default";
    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: queue, app: orders}
            spec:
              mode: auto
              file: app.properties
              key: queue
              envelope: [32, 1024]
              goal: {metric: 'avg(heap, 30s)', below: 0.8, kind: hard, gain: 0.0005}
              limits: {tick: 10s, onMissing: 200, missingFor: 10s}
            """;

    private final InProcessCli cli;

    public UnfinishedWork(InProcessCli cli) {
        this.cli = cli;
    }

    /** Leaves the work. Call it with the CLI of a release, to record its directory. */
    void create() throws IOException {
        writeSource(5);
        ok(APPLY);
        cli.ok(POLICY, "put", "work/orders/queue.policy");
        awaitOutput("get work/orders/app.properties", "queue=200");
        ok("tune pin work/orders workers=8 --file app.properties -m sale");

        writeSource(9);
        ok(APPLY + STAGED);
        ok("rollout abort work 1");
        cli.refused("", "rollout", "watch", "work", "1");

        cli.ok("size=1\n", "put", "work/billing/app.properties");
        ok("release work --set billing/app.properties:size=2" + STAGED);
        ok("release work --set billing/app.properties:size=3 --if-busy queue");
        assertThat(ok("rollout list work")).contains("queued");
    }

    /** Checks that each part still has its effect. */
    public void finish() throws IOException {
        writeSource(9);
        assertThat(cli.refused("", APPLY.split(" "))).contains("the stopped value of timeout");
        writeSource(6);
        ok(APPLY);
        assertThat(ok("get work/orders/app.properties")).isEqualTo("queue=200\nworkers=8\ntimeout=6\n");
        assertThat(ok("application effective work/orders")).contains("tuned by policy queue; declared: 256");
        assertThat(ok("tune pins work/orders")).contains("workers", "sale");

        assertThat(ok("rollout list work")).contains("queued");
        ok("rollout abort work 2");
        awaitOutput("get work/billing/app.properties", "size=3");
        ok("audit verify");
    }

    private void writeSource(int timeout) throws IOException {
        Path folder = Files.createDirectories(cli.home().resolve("source"));
        Files.writeString(folder.resolve("app.properties"), "queue=256\nworkers=8\ntimeout=" + timeout + "\n");
    }

    private void awaitOutput(String command, String expected) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(ok(command)).contains(expected));
    }

    private String ok(String command) {
        return cli.ok("", command.split(" "));
    }
}
