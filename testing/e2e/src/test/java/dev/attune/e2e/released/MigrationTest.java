package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.e2e.cluster.UnfinishedWork;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Migrates a cluster that 7b562636 created, and that 4c0f4bf16 ran at level 1. It has the {@link UnfinishedWork}, a password in {@code
 * prod/shop/db.properties} and another in its overlay {@code east}, and a token for the folder {@code prod/shop/east/*}.
 */
@Tag("full")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class MigrationTest {
    private static final long RECORDED_REVISION = 54;
    private static final String DATABASE = "prod/shop/db.properties";

    @TempDir
    private Path directory;

    private AttuneNode node;
    private InProcessCli cli;

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest(name = "restored from its backup: {0}")
    @ValueSource(booleans = {false, true})
    void migration_changesNoValue_widensNoGrant_andLosesNoStop(boolean restores) throws Exception {
        unpack(restores);
        start();

        assertThat(ok("get work/orders/app.properties")).isEqualTo("queue=200\nworkers=8\ntimeout=5\n");
        assertThat(connect("east.token").refused("", "get", DATABASE, "--overlay", "east", "--reveal"))
                .doesNotContain("eastern");
        assertThat(cli.refused("", "cluster", "doctor")).contains("compatibility level 1", "prod/shop/east/*");
        assertThat(ok("audit list")).contains("cluster.migrate");
        if (restores) ok("rollout resume work 3");
        new UnfinishedWork(cli).finish();

        ok("cluster accept-upgrade");
        node.close();
        start();
        assertThat(cli.run("", "cluster", "doctor").text()).doesNotContain("compatibility level", "prod/shop/east/*");
    }

    @Test
    void migratedCluster_hasTheSafeBehaviorOfANewOne() throws Exception {
        unpack(false);
        start();

        cli.ok("user=shop\npassword=second\n", "put", DATABASE);
        assertThat(ok("get " + DATABASE)).doesNotContain("second");

        cli.ok("user=shop\n", "put", "staging/shop/db.properties");
        cli.ok("user=other\npassword={secret}of-staging\n", "put", "staging/shop/db.properties");
        ok("promote staging/shop prod -y");
        assertThat(ok("get " + DATABASE + " --reveal")).contains("user=other", "password=second");
    }

    /** Each write of the migration is one transaction, so a kill leaves the keys of one of its revisions. */
    @Test
    void migration_thatIsKilledAfterAnyWrite_endsWithTheSameData() throws Exception {
        unpack(false);
        start();
        long finished = readKeys(0).get(SystemKeys.of("cluster/level").toUtf8()).modRevision();
        Map<String, Bytes> expected = readMigratedKeys();
        assertThat(expected.keySet())
                .filteredOn(key -> key.contains("upgrade-note/"))
                .hasSize(2);

        for (long revision = RECORDED_REVISION; revision < finished; revision++) {
            resetTo(readKeys(revision));
            node.close();
            start();
            assertThat(readMigratedKeys())
                    .as("after a kill at revision %d", revision)
                    .isEqualTo(expected);
        }
    }

    private void resetTo(Map<String, KeyValue> earlier) {
        List<Operation> writes = new ArrayList<>();
        Map<String, KeyValue> present = readKeys(0);
        present.forEach((key, stored) -> {
            if (!earlier.containsKey(key)) writes.add(Operation.Delete.of(stored.key()));
        });
        earlier.forEach((key, stored) -> {
            if (!present.containsKey(key) || !present.get(key).value().equals(stored.value()))
                writes.add(Operation.Put.of(stored.key(), stored.value()));
        });
        new KeyspaceClient(node.core().keyspace()).run(new Operation.Txn(List.of(), writes, List.of()));
    }

    private Map<String, Bytes> readMigratedKeys() {
        Map<String, Bytes> values = new TreeMap<>();
        readKeys(0).forEach((key, stored) -> {
            if (key.matches("\0(upgrade-note|stopped|token|file|cluster).*")) values.put(key, stored.value());
            // These have the time of the migration.
            else if (key.startsWith("\0tun")) values.put(key, Bytes.EMPTY);
        });
        return values;
    }

    /** Returns Attune's own keys at a revision, or the newest for 0, without those of the audit log. */
    private Map<String, KeyValue> readKeys(long revision) {
        Operation.Range past =
                Operation.Range.of(KeyRange.prefix(SystemKeys.of(""))).atRevision(revision);
        Map<String, KeyValue> keys = new TreeMap<>();
        for (KeyValue each : new KeyspaceClient(node.core().keyspace())
                .found(past, ReadLevel.LINEARIZABLE)
                .keyValues()) keys.put(each.key().toUtf8(), each);
        keys.keySet().removeIf(key -> key.startsWith("\0audit/"));
        return keys;
    }

    private void unpack(boolean restores) throws IOException {
        ReleasedWorkTest.unpack("4c0f4bf16-level-1.zip", directory, createOptions(), restores);
    }

    private NodeOptions createOptions() {
        return NodeOptions.single(new MemberId("n1"), directory.resolve("data"), 0, 0);
    }

    private void start() throws Exception {
        node = AttuneNode.start(createOptions(), cause -> {});
        node.ready().get(60, TimeUnit.SECONDS);
        cli = connect("token");
    }

    private InProcessCli connect(String tokenFile) throws IOException {
        String token = Files.readString(directory.resolve(tokenFile)).strip();
        return new InProcessCli(directory, "http://127.0.0.1:" + node.apiPort(), token);
    }

    private String ok(String command) {
        return cli.ok("", command.split(" ", -1));
    }
}
