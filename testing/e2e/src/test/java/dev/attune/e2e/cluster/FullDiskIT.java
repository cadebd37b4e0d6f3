package dev.attune.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.RunScope;
import dev.attune.harness.node.ServerCluster;
import dev.attune.harness.node.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One process whose data lies on a small disk that somebody else fills. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Needs(SmallDisk.REQUIREMENT)
class FullDiskIT {
    private static final int NO_SPACE = 507;
    private static final Duration READY = Duration.ofSeconds(60);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private @Nullable SmallDisk disk;
    private ServerCluster cluster = ServerCluster.prepare(1, Path.of("unused"));

    @AfterEach
    void end() throws IOException {
        cluster.close();
        if (disk != null) disk.close();
    }

    @ParameterizedTest
    @MethodSource(RunScope.ENGINES)
    void a_full_disk_refuses_writes_and_nothing_else_until_there_is_room(String engine) throws Exception {
        cluster = ServerCluster.prepare(1, directory, engine);
        ServerProcess server = cluster.servers().get(0);
        SmallDisk small = SmallDisk.mount(server.dataDirectory(), 256);
        disk = small;
        cluster.start();
        String token = cluster.token();
        assertThat(server.send("PUT", "/api/v1/kv/a", token).statusCode()).isEqualTo(200);

        small.fill();
        awaitStatus(server, token, NO_SPACE);
        assertThat(server.send("PUT", "/api/v1/kv/b", token).body())
                .contains(server.dataDirectory().toString());
        assertThat(server.get("/api/v1/kv/a", token)).isNotNull();
        assertThat(server.send("DELETE", "/api/v1/kv/a", token).statusCode())
                .as("what gives room back is taken")
                .isNotEqualTo(500);
        small.free();
        awaitStatus(server, token, 200);

        small.fill();
        server.kill();
        server.start();
        server.awaitExit(READY);
        assertThat(Files.readString(server.log()))
                .contains("no room to start")
                .contains(server.dataDirectory().toString());
        small.free();
        server.start();
        server.awaitReady(READY);
        assertThat(server.get("/api/v1/kv/later", token)).isNotNull();
    }

    /** Writes until the answer is as wanted. */
    private static void awaitStatus(ServerProcess server, String token, int wanted) {
        await().atMost(Duration.ofMinutes(1))
                .failFast("the node has exited; see " + server.log(), () -> !server.isAlive())
                .untilAsserted(() -> assertThat(
                                server.send("PUT", "/api/v1/kv/later", token).statusCode())
                        .isEqualTo(wanted));
    }
}
