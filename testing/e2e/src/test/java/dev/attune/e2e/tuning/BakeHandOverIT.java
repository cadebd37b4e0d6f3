package dev.attune.e2e.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.signal.Measurement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, and a value that fails every request once all three instances have it. */
@OnlyInLongRun
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BakeHandOverIT {
    private static final int STEP_MILLIS = 1_000;
    private static final int HISTORY_REPORTS = 3 * 18;
    private static final String FILE = "prod/orders/app.properties";

    private final List<Config> instances = new CopyOnWriteArrayList<>();
    private final AtomicInteger reports = new AtomicInteger();

    @Test
    void stageThatSpansAChangeOfLeader_isFollowedByItsBakeTime(@TempDir Path directory) throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(3, directory.resolve("cluster"))
                .withArguments("--metric-step-ms", Integer.toString(STEP_MILLIS))) {
            cluster.start();
            String survivor = cluster.follower().endpoint();
            InProcessCli attune = new InProcessCli(directory, survivor, cluster.token());
            attune.ok("mode=old\n", "put", FILE, "-f", "-");
            try (AttuneClient client = AttuneClient.builder()
                    .endpoints(survivor)
                    .token(cluster.token())
                    .snapshotDirectory(null)
                    .signalInterval(Duration.ofMillis(STEP_MILLIS))
                    .build()) {
                for (int i = 0; i < 3; i++) start(client.config(InstanceSpec.of("i" + i, "prod", "orders")));
                attune.ok("", "environment", "protect", "prod");
                await().atMost(Duration.ofMinutes(1)).until(() -> reports.get() >= HISTORY_REPORTS);

                var write = attune.runUntilItSays("testing on the canary", "set", FILE, "mode", "new");
                cluster.leader().stop();

                assertThat(write.get().code()).as(write.get().text()).isZero();
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(attune.ok("", "history", "prod/orders"))
                                .contains("attune:bake-time", "orders: worse: "));
                assertThat(attune.ok("", "get", FILE)).contains("mode=old");
            }
        }
    }

    private void start(Config config) {
        instances.add(config);
        config.onChange("mode", (before, after) -> {});
        config.signals().source(report -> {
            boolean fails = instances.stream()
                    .allMatch(each -> each.getString("mode", "").equals("new"));
            Map<String, String> labels = Map.of("uri", "/", "status", fails ? "500" : "200");
            report.accept(Measurement.now("http_server_requests_seconds_count", labels, new Measurement.Increase(100)));
            report.accept(Measurement.now("http_server_requests_seconds_sum", labels, new Measurement.Increase(2)));
            reports.incrementAndGet();
        });
    }
}
