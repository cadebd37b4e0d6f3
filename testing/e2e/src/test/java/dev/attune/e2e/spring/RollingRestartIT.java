package dev.attune.e2e.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.e2e.guarded.OrdersProcess;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.CliProcess;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three instances of the sample service, each under a supervisor loop, behind nginx and under load. */
@Needs("nginx")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@OnlyInLongRun
final class RollingRestartIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);
    private static final String FILE = "orders/application.properties";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<RunningProcess> processes = new ArrayList<>();
    private final List<RunningProcess> supervisors = new ArrayList<>();
    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger served = new AtomicInteger();

    @AfterEach
    void stop() {
        load.shutdownNow();
        supervisors.forEach(RunningProcess::kill);
        processes.forEach(RunningProcess::kill);
    }

    @Test
    @DisplayName("R12: a restart reaches all instances without a failed request, and a failed start reaches only one")
    void restarts_failNoRequest() throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(1, directory)) {
            cluster.start();
            CliProcess cli = cluster.cli();
            cli.runOrFail("put", "demo/" + FILE, "--text", "prices.discount-percent=10");
            List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
            for (int port : ports) supervisors.add(supervise(cluster, port));
            for (int port : ports)
                await().atMost(TIMEOUT)
                        .until(() -> RestClient.of("127.0.0.1:" + port)
                                .tryGet("/greeting")
                                .isPresent());
            startLoad(startNginx(ports));

            ProcessResult valid = release(cli, "spring.task.execution.pool.queue-capacity=32");
            assertThat(valid.code()).as(valid.text()).isZero();
            assertThat(countSuccessfulStarts()).containsExactly(2L, 2L, 2L);
            assertThat(cli.runOrFail("instances", "demo", "--restart-required")).contains("no instance");

            ProcessResult invalid = release(cli, "stock.redis.port=" + Ports.free());
            assertThat(invalid.code()).as(invalid.text()).isEqualTo(9);
            assertThat(invalid.text()).contains("cannot connect to Redis", "3 on the previous release");
            assertThat(countSuccessfulStarts()).containsExactlyInAnyOrder(2L, 2L, 3L);
            assertThat(cli.run("instances", "demo/orders").text())
                    .contains("failed to start", "cannot connect to Redis");

            assertThat(failures).isEmpty();
            assertThat(served.get()).isPositive();
        }
    }

    private static ProcessResult release(CliProcess cli, String edit) throws Exception {
        return cli.launcher("release", "demo", "--set", FILE + ":" + edit, "--restart", "--deadline", "120", "--wait")
                .timeout(TIMEOUT)
                .run();
    }

    private List<Long> countSuccessfulStarts() throws IOException {
        List<Long> counts = new ArrayList<>();
        for (RunningProcess each : supervisors)
            counts.add(each.output()
                    .lines()
                    .filter(line -> line.contains("Started OrdersApplication"))
                    .count());
        return counts;
    }

    /** The instance has no configured id, so the starter must find the same one after each restart. */
    private RunningProcess supervise(ServerCluster cluster, int port) throws Exception {
        return ProcessLauncher.of("sh", "-c", "while :; do \"$@\"; done", "supervisor", ProcessLauncher.jdkTool("java"))
                .arguments(ProcessLauncher.fastStart(192))
                .arguments(
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        OrdersProcess.BUILT.toAbsolutePath() + "/*",
                        "dev.attune.examples.orders.OrdersApplication")
                .arguments(
                        "--server.address=127.0.0.1",
                        "--server.port=" + port,
                        "--attune.endpoints=" + cluster.endpoints().get(0))
                .arguments("--attune.start.local-copies=false")
                .arguments(
                        "--attune.restart.enabled=true", "--attune.restart.drain=0s", "--attune.restart.min-uptime=2s")
                .environment("ATTUNE_TOKEN", cluster.token())
                .output(directory.resolve(port + ".log"))
                .start();
    }

    private RestClient startNginx(List<Integer> ports) throws Exception {
        int port = Ports.free();
        String servers = ports.stream()
                .map(each -> "server 127.0.0.1:" + each + " max_fails=0;")
                .collect(Collectors.joining(" "));
        Path config = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off;
                  client_body_temp_path body; proxy_temp_path proxy;
                  fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                  upstream orders { %s }
                  server { listen 127.0.0.1:%s; location / { proxy_pass http://orders; } }
                }
                """.formatted(servers, port));
        processes.add(ProcessLauncher.of("nginx", "-e", "stderr", "-p", directory.toString(), "-c", config.toString())
                .start());
        RestClient proxy = RestClient.of("127.0.0.1:" + port).withTimeout(Duration.ofSeconds(60));
        await().atMost(TIMEOUT).until(() -> proxy.tryGet("/greeting").isPresent());
        return proxy;
    }

    private void startLoad(RestClient proxy) {
        var unused = load.scheduleWithFixedDelay(
                () -> {
                    try {
                        int status = proxy.send("GET", "/greeting", "").statusCode();
                        if (status == 200) served.incrementAndGet();
                        else failures.add("status " + status);
                    } catch (IOException e) {
                        failures.add(e.toString());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                0,
                20,
                TimeUnit.MILLISECONDS);
    }
}
