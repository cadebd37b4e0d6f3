package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.format.Format;
import dev.attune.config.release.FileKeys;
import dev.attune.consensus.MemberId;
import dev.attune.harness.process.FileTrees;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.PasswordHasher;
import dev.attune.services.auth.UserService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileView;
import dev.attune.services.node.upgrade.StoredLevel;
import dev.attune.services.node.upgrade.UpgradeService;
import dev.attune.services.write.publish.FileServices;
import dev.attune.storage.revisions.MvRevisionStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A data directory of each format, as its first version wrote it: see docs/operate/upgrades.md. */
@Tag("full")
final class StoredFormatsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"RAFT, true", "RAFT, false", "PAXOS, true", "PAXOS, false"})
    void aDirectoryOfTheFirstFormat_opensWithAllItHeld(Engine engine, boolean withState) throws Exception {
        unpack("/format-1/" + engine + ".zip");
        // Without its state a member builds it anew from the snapshot and the log.
        if (!withState) MvRevisionStore.delete(DataDirectory.state(directory));
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);

        for (int start = 0; start < 2; start++) {
            try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
                node.ready().get(60, TimeUnit.SECONDS);
                KeyspaceClient reads = new KeyspaceClient(node.core().keyspace());
                assertThat(value(reads, "plain")).isEqualTo("value 2");
                assertThat(value(reads, "engine")).isEqualTo(engine.toString());
                assertThat(releases(reads)).hasSize(4);
                assertMigratedFrom(0, reads);
                assertAuditChainIsIntact(reads);
                Operation put = Operation.Put.of(Bytes.utf8("later" + start), Bytes.utf8("x"));
                reads.run(new Operation.Txn(List.of(), List.of(put), List.of()));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Engine.class)
    void aLogOfTheSecondFormat_replaysItsStagedTransaction(Engine engine) throws Exception {
        unpack("/format-2/" + engine + ".zip");
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);
        try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            List<KeyValue> written = new KeyspaceClient(node.core().keyspace())
                    .range(KeyRange.prefix(Bytes.utf8("large/")), ReadLevel.LINEARIZABLE);
            assertThat(written)
                    .hasSize(300)
                    .extracting(KeyValue::modRevision)
                    .containsOnly(written.get(0).modRevision());
        }
    }

    @ParameterizedTest
    @EnumSource(Engine.class)
    void aDirectoryOf7b562636_opensWithItsFiles(Engine engine) throws Exception {
        unpack("/format-2/7b562636-" + engine + ".zip");
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);
        Coordinate file = new Coordinate("prod", "orders", Coordinate.DEFAULT_CLUSTER, "conf/limits");
        for (int start = 0; start < 2; start++) {
            try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
                node.ready().get(60, TimeUnit.SECONDS);
                KeyspaceClient reads = new KeyspaceClient(node.core().keyspace());
                FileView view = FileServices.create(node.core().keyspace(), Clock.systemUTC())
                        .reader()
                        .read(new Principal("ada", Optional.of(Role.ADMIN), "id"), file, ReadLevel.LINEARIZABLE);

                assertThat(view.format()).isEqualTo(Format.YAML);
                assertThat(view.release().text().toUtf8()).isEqualTo("size: 2\n");
                assertThat(releases(reads)).hasSize(2);
                assertThat(value(reads, "plain")).isEqualTo("value");
                assertMigratedFrom(1, reads);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Engine.class)
    void aDirectoryOf1cd661d2_opensWhole_andALaterFormatIsRefused(Engine engine) throws Exception {
        unpack("/format-2/1cd661d2-" + engine + ".zip");
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);
        Path identity = directory.resolve("identity.properties");
        for (int start = 0; start < 2; start++) {
            try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
                node.ready().get(60, TimeUnit.SECONDS);
                KeyspaceClient reads = new KeyspaceClient(node.core().keyspace());
                Audit audit = new Audit(Clock.systemUTC());

                var users = new UserService(
                        reads, new LoginService(reads, audit, Clock.systemUTC()), new PasswordHasher(1), audit);

                assertThat(releases(reads)).hasSize(2);
                assertThat(value(reads, "plain")).isEqualTo("value");
                assertThat(users.exists("ann@example.org")).isTrue();
                assertMigratedFrom(2, reads);
                assertAuditChainIsIntact(reads);
            }
        }

        Files.writeString(
                identity,
                Files.readString(identity)
                        .replace("format " + DataFormat.CURRENT, "format " + (DataFormat.CURRENT + 1)));
        assertThatThrownBy(() -> AttuneNode.start(options, cause -> {}))
                .hasMessageContaining("reads formats up to " + DataFormat.CURRENT);
    }

    @ParameterizedTest
    @EnumSource(Engine.class)
    void aDirectoryOf0b4cc7c4_opensWhole_alsoFromItsLog(Engine engine) throws Exception {
        unpack("/format-3/0b4cc7c4-" + engine + ".zip");
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);
        Path identity = directory.resolve("identity.properties");

        Coordinate file = new Coordinate("prod", "orders", Coordinate.DEFAULT_CLUSTER, "application.yaml");

        for (int start = 0; start < 2; start++) {
            try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
                node.ready().get(60, TimeUnit.SECONDS);
                KeyspaceClient reads = new KeyspaceClient(node.core().keyspace());
                FileView view = FileServices.create(node.core().keyspace(), Clock.systemUTC())
                        .reader()
                        .read(new Principal("ada", Optional.of(Role.ADMIN), "id"), file, ReadLevel.LINEARIZABLE);

                // An instance voted on the writes, and the last one was rolled back.
                assertThat(view.release().text().toUtf8()).isEqualTo("size: 2\n");
                assertThat(releases(reads)).hasSize(3);
                assertThat(value(reads, "plain")).isEqualTo("value");
                assertMigratedFrom(3, reads);
                assertAuditChainIsIntact(reads);
            }
            assertThat(Files.readString(identity)).contains("format " + DataFormat.CURRENT);
            // The second start replays the log.
            MvRevisionStore.delete(DataDirectory.state(directory));
        }
    }

    private static void assertMigratedFrom(int level, KeyspaceClient reads) {
        assertThat(StoredLevel.read(range -> reads.range(range, ReadLevel.LINEARIZABLE)))
                .isEqualTo(StoredLevel.MIGRATED);
        assertThat(UpgradeService.createProblemSource(reads).find(0))
                .extracting(each -> each.finding().subject())
                .containsExactly("level " + level);
    }

    private static void assertAuditChainIsIntact(KeyspaceClient reads) {
        AuditTrail.Verdict verdict = new AuditTrail(reads, new Audit(Clock.systemUTC()))
                .verify(new Principal("ada", Optional.of(Role.ADMIN), "id"));
        assertThat(verdict.problem()).isEmpty();
        assertThat(verdict.links()).isPositive();
    }

    private static String value(KeyspaceClient reads, String key) throws Exception {
        return reads.one(Bytes.utf8(key), ReadLevel.LINEARIZABLE)
                .orElseThrow()
                .value()
                .toUtf8();
    }

    private static List<KeyValue> releases(KeyspaceClient reads) throws Exception {
        KeyRange range = FileKeys.releases(
                new Coordinate("prod", "orders", Coordinate.DEFAULT_CLUSTER, "application.yaml"), 1, 100);
        return reads.range(range, ReadLevel.LINEARIZABLE);
    }

    private void unpack(String name) throws IOException {
        FileTrees.unzip(StoredFormatsTest.class, name, directory);
    }
}
