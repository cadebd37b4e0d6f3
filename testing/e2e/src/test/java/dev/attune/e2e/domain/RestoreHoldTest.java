package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.attune.cli.output.CliJson;
import dev.attune.client.AttuneClient;
import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Operation;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.cluster.RestoreHold;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Restores backups with an overdue scheduled change next to the live node. */
final class RestoreHoldTest extends SharedNodeFixture {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void everySchedule_waitsForAPerson() throws Exception {
        put("due/cart/a.yaml", "v: saved\n");
        put("due/cart/b.yaml", "v: saved\n");
        ok("change create due --set cart/b.yaml:v=future --submit --at 2100-01-01");
        String future = changes("due", "APPROVED").get(0);
        String id;
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(directory.resolve("cache"))
                .build()) {
            put("due/pay/a.yaml", "v: saved\n");
            client.config(InstanceSpec.of("i1", "due", "pay"));
            ok("release due --set pay/a.yaml:v=staged --strategy staged --stage 1:3600");
            await().pollInterval(Duration.ofMillis(500))
                    .atMost(TIMEOUT)
                    .until(() -> ok("rollout list due -o json").contains("\"STAGE\""));
            id = backUpWithCancelledChange("due");
        }

        assertThat(ok("cluster snapshot restore due.snapshot --data-dir due --restore-keys node/secret-keys"))
                .doesNotContain("warning");

        try (AttuneNode restored = startRestored("due")) {
            InProcessCli cli = connect(restored);
            awaitScheduler(cli, "due");
            assertThat(ok(cli, "rollout list due")).contains("paused");
            assertThat(ok(cli, "get due/cart/a.yaml")).contains("saved");
            await().pollInterval(Duration.ofMillis(500))
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(diagnose(cli))
                            .contains("change release due " + id, "change schedule due " + future)
                            .doesNotContain("on hold"));
            ok(cli, "change release due " + id);
            ok(cli, "change schedule due " + future + " --at 2100-01-01");
            await().pollInterval(Duration.ofMillis(500))
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(diagnose(cli)).doesNotContain(id, future));
        }
    }

    @Test
    @OnlyInLongRun
    void temporaryNode_restoresOneApplicationAndNotifiesNobody() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
            write("hook.txt", url);
            ok("notify allow " + url);
            ok("environment create one");
            ok("notify set one/chat --type webhook --url-file hook.txt");
            put("one/cart/a.yaml", "v: saved\npassword: '{secret}hunter'\n");
            backUpWithCancelledChange("one");
            ok("application delete one/cart --with-files");

            ok("cluster snapshot restore one.snapshot --data-dir one --restore-hold --restore-keys node/secret-keys");

            try (AttuneNode temporary = startRestored("one")) {
                InProcessCli cli = connect(temporary);
                ok(cli, "put one/probe/announced.txt --text a");
                awaitScheduler(cli, "one");
                await().pollInterval(Duration.ofMillis(500))
                        .atMost(TIMEOUT)
                        .until(() -> diagnose(cli).contains("on hold"));
                assertThat(received).noneMatch(each -> each.contains("announced.txt"));
                ok(cli, "cluster accept-restore");
                await().pollInterval(Duration.ofMillis(500))
                        .atMost(TIMEOUT)
                        .until(() -> received.toString().contains("announced.txt"));
                awaitScheduler(cli, "accepted");
                ok(cli, "environment export one/cart cart.zip");
            }
            ok("apply one cart.zip");
            assertThat(ok("application effective one/cart --reveal")).contains("saved", "hunter");
        } finally {
            receiver.stop(0);
        }
    }

    /** Returns once the change is overdue. A hold keeps the live node from releasing it, however slow the backup is. */
    private String backUpWithCancelledChange(String environment) {
        KeyspaceClient store = new KeyspaceClient(node.keyspace());
        store.run(new Operation.Txn(List.of(), List.of(new RestoreHold(Long.MAX_VALUE, true, 0).store()), List.of()));
        ok("change create " + environment + " --set cart/a.yaml:v=cancelled --submit");
        String id = changes(environment, "APPROVED").get(0);
        ok("change schedule " + environment + " " + id + " --at now+2s");
        Instant overdue = Instant.now().plusSeconds(2);
        ok("cluster snapshot save " + environment + ".snapshot");
        ok("change close " + environment + " " + id);
        await().pollInterval(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .until(() -> Instant.now().isAfter(overdue));
        return id;
    }

    /** Waits for the release of a new schedule, which comes after the overdue ones. */
    private static void awaitScheduler(InProcessCli cli, String environment) {
        ok(cli, "put " + environment + "/probe/a.yaml --text {}");
        String id = CliJson.parse(ok(cli, "change create " + environment + " --set probe/a.yaml:v=ran --submit -o json")
                        .getBytes(UTF_8))
                .path("id")
                .asString();
        ok(cli, "change schedule " + environment + " " + id + " --at now+2s");
        await().pollInterval(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .until(() -> ok(cli, "get " + environment + "/probe/a.yaml").contains("ran"));
    }

    private AttuneNode startRestored(String name) throws Exception {
        AttuneNode started =
                AttuneNode.start(NodeOptions.single(new MemberId("n1"), directory.resolve(name), 0, 0), cause -> {});
        started.ready().get(60, TimeUnit.SECONDS);
        return started;
    }

    private InProcessCli connect(AttuneNode other) {
        return new InProcessCli(
                directory, "http://127.0.0.1:" + other.apiPort(), node.cli().token());
    }

    private static String diagnose(InProcessCli cli) {
        return cli.run("", "cluster", "doctor").text();
    }
}
