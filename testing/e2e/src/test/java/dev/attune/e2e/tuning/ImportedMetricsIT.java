package dev.attune.e2e.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One node, a real Prometheus, and applications on one host that send Attune no metrics. */
@Needs("prometheus")
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ImportedMetricsIT {
    private static final String FILE = "prod/shop/app.properties";
    private static final int INSTANCES = 3;
    private static final int HISTORY_SCRAPES = 16;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Set<String> harmed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger scrapes = new AtomicInteger();

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) started.pop().close();
    }

    @Test
    @OnlyInLongRun
    void writes_areJudgedFromPrometheus_untilItStops(@TempDir Path directory) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        ServerCluster cluster = ServerCluster.prepare(1, directory.resolve("cluster"))
                .withArguments("--metric-step-ms", "1000", "--prometheus", "http://" + address);
        started.push(cluster);
        cluster.start();
        InProcessCli attune = new InProcessCli(directory, cluster.endpoints().get(0), cluster.token());
        StringBuilder jobs = new StringBuilder("global: {scrape_interval: 1500ms}\nscrape_configs:\n");
        for (String application : List.of("shop", "cart")) {
            attune.ok("status=200\nbanner=welcome\n", "put", "prod/" + application + "/app.properties", "-f", "-");
            jobs.append("- job_name: " + application + "\n  static_configs:\n");
            for (int i = 1; i <= INSTANCES; i++)
                jobs.append("  - {targets: ['127.0.0.1:%s'], labels: {pod: host%s}}\n"
                        .formatted(startInstance(cluster, application, "host" + i), i));
        }
        Files.writeString(directory.resolve("prometheus.yml"), jobs);
        AutoCloseable prometheus = ProcessLauncher.of(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + address)
                .in(directory)
                .start();
        started.push(prometheus);
        attune.ok("", "environment", "protect", "prod");
        await().atMost(Duration.ofMinutes(2)).until(() -> scrapes.get() >= 2 * INSTANCES * HISTORY_SCRAPES);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(attune.ok("", "application", "rules", "prod/shop"))
                        .contains("a canary and the bake time"));
        assertThat(attune.ok("", "set", FILE, "banner", "hello"))
                .contains("testing on the canary shop/host")
                .doesNotContain("could not judge");
        assertThat(attune.refused("", "set", FILE, "status", "500")).contains("Stopped on the canary shop/host");
        assertThat(harmed).hasSizeBetween(1, INSTANCES - 1);

        prometheus.close();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(attune.ok("", "application", "rules", "prod/shop"))
                        .contains("Prometheus is unreachable"));
        assertThat(attune.refused("", "set", FILE, "banner", "again"))
                .contains("Nothing was published: shop", "is unreachable", "--intended");
        assertThat(attune.ok("", "get", FILE)).contains("hello");
        attune.ok("", "set", FILE, "banner", "again", "--intended");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(attune.ok("", "cluster", "doctor")).containsOnlyOnce("are not judged"));
    }

    /** Returns the port of its metrics. */
    private int startInstance(ServerCluster cluster, String application, String id) throws Exception {
        AttuneClient client = AttuneClient.builder()
                .endpoints(cluster.endpoints())
                .token(cluster.token())
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
        started.push(client);
        Config config = client.config(InstanceSpec.of(id, "prod", application));
        Map<String, Integer> requests = new TreeMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/metrics", exchange -> {
            String status = config.getString("status", "");
            if (!status.equals("200")) harmed.add(id);
            config.getString("banner", "");
            requests.merge(status, 150, Integer::sum);
            serve(exchange, requests);
        });
        server.start();
        started.push(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange, Map<String, Integer> requests) throws IOException {
        StringBuilder text = new StringBuilder("# TYPE http_server_requests_seconds summary\n");
        requests.forEach((status, count) -> {
            String labels = "{uri=\"/\",status=\"" + status + "\"} ";
            text.append("http_server_requests_seconds_count" + labels + count + "\n");
            text.append("http_server_requests_seconds_sum" + labels + count / 50.0 + "\n");
        });
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.toString().getBytes(StandardCharsets.UTF_8));
        }
        scrapes.incrementAndGet();
    }
}
