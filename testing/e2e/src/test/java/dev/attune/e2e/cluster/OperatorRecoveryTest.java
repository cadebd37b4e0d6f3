package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.consensus.MemberId;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.model.config.InstanceSpec;
import dev.attune.ports.Ports;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.node.Restore;
import dev.attune.server.options.NodeOptions;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that an operator needs after a loss, against a real node in this process. */
@Timeout(240)
@Tag("full")
final class OperatorRecoveryTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String FILE = "prod/orders/application.properties";

    private final int port = Ports.free();
    private String token = "";

    @TempDir
    private Path directory;

    private NodeOptions options(String name) {
        return NodeOptions.single(new MemberId("n1"), directory.resolve(name), port, 0);
    }

    private AttuneNode start(String name) throws Exception {
        AttuneNode node = AttuneNode.start(options(name), cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        if (token.isEmpty()) token = Files.readString(node.tokenFile()).strip();
        return node;
    }

    /** Returns the exit code, a space, and both output streams. */
    private String attune(String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Map<String, String> environment =
                Map.of("ATTUNE_ENDPOINTS", "127.0.0.1:" + port, "ATTUNE_TOKEN", token, "HOME", directory.toString());
        int exit = AttuneCli.run(
                line.split(" ", -1),
                new Terminal(InputStream.nullInputStream(), out, out, false),
                environment,
                directory);
        return exit + " " + bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void lostAdminToken_isReplacedThroughTheDataDirectory() throws Exception {
        try (AttuneNode node = start("data")) {
            Files.delete(node.tokenFile());
            token = "";

            assertThat(attune("token recover --data-dir elsewhere")).startsWith("2 ");
            assertThat(attune("token recover --data-dir data")).startsWith("0 ");

            token = Files.readString(node.tokenFile()).strip();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(attune("audit list")).contains("data-directory:n1"));
        }
    }

    @Test
    void restoreWithoutTheEncryptionKeys_isReportedUntilTheyAreCopied() throws Exception {
        AttuneNode old = start("old");
        try (old) {
            assertThat(attune("put prod/billing/a.properties --text v=1")).startsWith("0 ");
            assertThat(attune("put " + FILE + " --text v={secret}x")).startsWith("0 ");
            assertThat(attune("cluster snapshot save backup")).startsWith("0 ");
        }
        Restore.into(options("new"), directory.resolve("backup"), new Restore.Choices(false, null, true));

        AttuneNode restored = start("new");
        try (restored) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(attune("cluster doctor"))
                            .startsWith("1 ")
                            .contains("cannot decrypt"));
            Files.move(directory.resolve("old/secret-keys"), directory.resolve("new/secret-keys"));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(attune("cluster doctor")).doesNotContain("cannot decrypt"));

            Files.delete(directory.resolve("new/secret-keys"));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(attune("cluster doctor"))
                            .startsWith("1 ")
                            .contains("cannot read its encryption keys"));
        }
    }

    @Test
    void runningApplication_switchesToARestoredClusterOnlyWhenItIsAccepted() throws Exception {
        try (AttuneNode node = start("old")) {
            assertThat(attune("put " + FILE + " --text v=backup")).startsWith("0 ");
            assertThat(attune("cluster accept-restore")).contains("not restored");
            assertThat(attune("cluster snapshot save backup --data-dir old")).contains("in use");
            assertThat(node.core().notReady()).isEmpty();
        }
        assertThat(attune("cluster snapshot save backup --data-dir old")).startsWith("0 ");
        Files.createDirectories(directory.resolve("new/lost+found"));
        assertThat(Restore.into(options("new"), directory.resolve("backup")).from())
                .isNotEmpty();

        try (AttuneClient client = AttuneClient.builder()
                .endpoints("127.0.0.1:" + port)
                .token(token)
                .snapshotDirectory(directory.resolve("cache"))
                .build()) {
            List<String> heard = new CopyOnWriteArrayList<>();
            Config config;
            AttuneNode old = start("old");
            try (old) {
                for (int i = 0; i < 20; i++)
                    assertThat(attune("put " + FILE + " --text v=lost" + i)).startsWith("0 ");
                config = client.config(InstanceSpec.of("i1", "prod", "orders"));
                await().atMost(TIMEOUT).until(() -> config.getString("v", "").equals("lost19"));
                config.onChange(change -> heard.add(config.getString("v", "")));
            }
            AttuneNode restored = start("new");
            try (restored) {
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(attune("cluster doctor")).contains("on 1 host refuse"));
                assertThat(config.get("v")).contains("lost19");
                assertThat(attune("set " + FILE + " other 1"))
                        .startsWith("0 ")
                        .contains("will get the write without a vote", "accept-restore");

                assertThat(attune("cluster accept-restore")).startsWith("0 ");
                await().atMost(TIMEOUT).until(() -> heard.contains("backup"));
                assertThat(attune("cluster doctor")).doesNotContain("accept-restore");
                assertThat(attune("put " + FILE + " --text v=next"))
                        .startsWith("0 ")
                        .doesNotContain("restored cluster");
                await().atMost(TIMEOUT).until(() -> heard.contains("next"));
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(attune("audit list")).contains("restore.accept"));
            }
        }
    }

    @Test
    void applicationFromTheOfflineCache_isReportedUntilTheRestoreIsAccepted() throws Exception {
        InstanceSpec instance = InstanceSpec.of("i1", "prod", "orders");
        Path cache = directory.resolve("cache");
        AttuneNode old = start("old");
        AttuneClient.Builder clients = AttuneClient.builder()
                .endpoints("127.0.0.1:" + port)
                .token(token)
                .snapshotDirectory(cache);
        try (old;
                AttuneClient client = clients.build()) {
            assertThat(attune("put " + FILE + " --text v=backup")).startsWith("0 ");
            assertThat(attune("cluster snapshot save backup")).startsWith("0 ");
            assertThat(attune("put " + FILE + " --text v=lost")).startsWith("0 ");
            client.config(instance);
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(cache).isDirectoryContaining("glob:**.snapshot"));
        }
        Restore.into(options("new"), directory.resolve("backup"));

        try (AttuneClient client = clients.build()) {
            Config config = client.config(instance);
            AttuneNode restored = start("new");
            try (restored) {
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(attune("cluster doctor")).contains("on 1 host refuse"));
                assertThat(config.get("v")).contains("lost");

                assertThat(attune("cluster accept-restore")).startsWith("0 ");
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(config.get("v")).contains("backup"));
            }
        }
    }

    @Test
    void suspendedApprovals_appearInTheAuditLog() throws Exception {
        AttuneNode node = start("data");
        try (node) {
            assertThat(attune("environment create prod")).startsWith("0 ");
            for (int approvals : new int[] {2, 0})
                assertThat(attune("environment settings prod --approvals " + approvals))
                        .startsWith("0 ");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(attune("audit list")).contains("approvals=2", "approvals=0"));
        }
    }

    @Test
    void removedKeyThatOnlyAReferenceNeeds_isReported() throws Exception {
        AttuneNode node = start("data");
        try (node) {
            assertThat(attune("put " + FILE + " --text v={secret}x")).startsWith("0 ");
            assertThat(attune("put prod/orders/b.properties --text w=${orders/application.properties#v}"))
                    .startsWith("0 ");
            assertThat(attune("put " + FILE + " --text v=1")).startsWith("0 ");

            Files.writeString(directory.resolve("data/secret-keys"), "k2 " + "A".repeat(43) + "=");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(attune("cluster doctor")).contains("cannot decrypt"));
        }
    }

    @Test
    void applicationThatRefusesAnOldCopyOfTheServer_rejectsRollouts() throws Exception {
        InstanceSpec instance = InstanceSpec.of("i1", "prod", "orders");
        Path cache = directory.resolve("cache");
        AttuneNode first = start("data");
        try (first) {
            assertThat(attune("put " + FILE + " --text v=old")).startsWith("0 ");
        }
        ProcessLauncher.of("cp", "-a", directory + "/data", directory + "/copy").runOrFail();
        AttuneClient.Builder clients = AttuneClient.builder()
                .endpoints("127.0.0.1:" + port)
                .token(token)
                .snapshotDirectory(cache);
        AttuneNode second = start("data");
        try (second;
                AttuneClient client = clients.build()) {
            for (int i = 1; i <= 30; i++) attune("put " + FILE + " --text v=" + i);
            client.config(instance);
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(cache).isDirectoryContaining("glob:**.snapshot"));
        }

        AttuneNode copy = start("copy");
        try (copy;
                AttuneClient client = clients.build()) {
            Config config = client.config(instance);

            assertThat(attune("release prod --set orders/application.properties:v=new --strategy atomic --wait"))
                    .doesNotStartWith("0 ")
                    .contains("is behind");
            assertThat(attune("put " + FILE + " --text v=direct --strategy immediate"))
                    .contains("1 of 1 instances rejected");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(attune("instances prod/orders -o json")).contains("is behind"));
            assertThat(config.get("v")).contains("30");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "list --endpoints http://SECRET@127.0.0.1:PORT",
        "list --endpoints ftp://ann:SECRET@127.0.0.1:PORT",
        "list -o json --endpoints ann:SECRET^@127.0.0.1:PORT",
        "apply prod http://SECRET@127.0.0.1:PORT/x.git --clone clone",
        "list -o json prod orders http://SECRET@127.0.0.1:PORT"
    })
    void failure_doesNotPrintTheCredentialOfAUrl(String line) {
        assertThat(attune(line.replace("PORT", "" + port)))
                .doesNotStartWith("0 ")
                .doesNotContain("SECRET");
    }
}
