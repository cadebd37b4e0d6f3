package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.consensus.MemberId;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.FileTrees;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.server.state.DiskReclaim;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.compaction.HistoryCompactor;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.storage.disk.DiskRoom;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a whole node's directory and backup weigh once history was forgotten. */
@Tag("full")
final class DiskReclaimTest {
    private static final int VALUES = 60;
    private static final int VALUE_BYTES = 1 << 20;
    // The log's segments, which are made ahead, are most of it.
    private static final long SMALL_BYTES = 80L << 20;
    private static final long SEGMENT_BYTES = 16L << 20;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    @Timeout(600)
    void forgottenHistory_leavesTheBackupAndTheDisk(Engine engine) throws Exception {
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);
        try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            KeyspaceClient reads = new KeyspaceClient(node.core().keyspace());
            byte[] value = new byte[VALUE_BYTES];
            for (int i = 0; i < VALUES; i++) {
                new Random(i).nextBytes(value);
                Operation put = Operation.Put.of(Bytes.utf8("k"), Bytes.wrap(value.clone()));
                reads.run(new Operation.Txn(List.of(), List.of(put), List.of()));
            }
            assertThat(backupBytes(node)).isGreaterThan((long) VALUES * VALUE_BYTES);
            assertThat(FileTrees.size(directory)).isGreaterThan(2 * SMALL_BYTES);

            Clock clock = Clock.systemUTC();
            new HistoryCompactor(node.core().keyspace(), node.core()::compactedRevision, new Audit(clock), clock)
                    .forget(Callers.administrator("ada"));

            assertThat(backupBytes(node)).isLessThan(2L * VALUE_BYTES);
            await().atMost(Duration.ofMinutes(4)).until(() -> FileTrees.size(directory) <= SMALL_BYTES);
        }
    }

    @ParameterizedTest
    @MethodSource(TestedEngines.SOURCE)
    @Timeout(300)
    @OnlyInLongRun
    void smallCompaction_freesALogSegment_onlyOnAFullDisk(Engine engine) throws Exception {
        NodeOptions options =
                NodeOptions.single(new MemberId("n1"), directory, 0, 0).withEngine(engine);
        try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
            node.ready().get(60, TimeUnit.SECONDS);
            NodeCore core = node.core();
            KeyspaceClient store = new KeyspaceClient(core.keyspace());
            Bytes key = Bytes.utf8("k");
            List<Operation> small = List.of(Operation.Put.of(key, Bytes.utf8("v")));
            List<Operation> large = List.of(Operation.Put.of(key, Bytes.wrap(new byte[VALUE_BYTES])));
            // The branch that does not run takes space only in the log.
            for (int i = 0; i < 20; i++) store.run(new Operation.Txn(List.of(), small, large));
            Clock clock = Clock.systemUTC();
            new HistoryCompactor(core.keyspace(), core::compactedRevision, new Audit(clock), clock)
                    .forget(Callers.administrator("ada"));
            AtomicLong free = new AtomicLong(100);
            var reclaim = new DiskReclaim(core.host(), core.log(), new DiskRoom(directory, free::get, 100, 0));

            await().during(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(1)).until(() -> {
                reclaim.poll();
                return FileTrees.size(directory) >= 3 * SEGMENT_BYTES;
            });
            free.set(99);
            await().pollInterval(Duration.ofSeconds(DiskReclaim.EVERY_SECONDS))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        reclaim.poll();
                        return FileTrees.size(directory) < 3 * SEGMENT_BYTES;
                    });
        }
    }

    private static long backupBytes(AttuneNode node) throws IOException {
        AtomicLong written = new AtomicLong();
        node.core().cluster().writeBackup(new OutputStream() {
            @Override
            public void write(int value) {
                written.incrementAndGet();
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                written.addAndGet(length);
            }
        });
        return written.get();
    }
}
