package dev.attune.workflows.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.audit.Audit;
import dev.attune.services.audit.AuditTrail;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreKeyspace;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.pipeline.Batch;
import dev.attune.services.pipeline.Clearance;
import dev.attune.services.pipeline.FileEdit;
import dev.attune.services.pipeline.WritePipeline;
import dev.attune.services.publish.FileServices;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Lists the last hour of a large environment and of one with a tenth of its files and releases, on in-memory stores. Runs only when it is named. */
final class HistoryBenchmark {
    private static final Principal ADMIN = new Principal("ada", Optional.of(Role.ADMIN), "t");
    private static final int FILES_PER_APPLICATION = 20;
    private static final int RECENT_WRITES = 100;
    private static final int ROUNDS = 200;

    @Test
    void lastHour() {
        try (StoreKeyspace small = new StoreKeyspace();
                StoreKeyspace large = new StoreKeyspace()) {
            List<HistoryService> both = List.of(fill(small, 4_500, 10_000), fill(large, 45_000, 100_000));
            double[][] millis = new double[2][ROUNDS];
            // The second pass overwrites the warm-up.
            for (int round = 0; round < 2 * ROUNDS; round++)
                for (int i = 0; i < 2; i++) millis[i][round % ROUNDS] = measure(both.get(i));
            for (double[] each : millis) Arrays.sort(each);
            double tenth = millis[0][ROUNDS / 2];
            double whole = millis[1][ROUNDS / 2];
            System.out.printf(
                    "history, median of %d: %.2f ms, %.2f ms with a tenth, ratio %.2f%n",
                    ROUNDS, whole, tenth, whole / tenth);
        }
    }

    private static double measure(HistoryService history) {
        var query = new HistoryQuery("prod", "", "", "", System.currentTimeMillis() - 3_600_000, Long.MAX_VALUE, 200);
        long start = System.nanoTime();
        HistoryPage page = history.list(ADMIN, query);
        double millis = (System.nanoTime() - start) / 1e6;
        assertThat(page.writes()).hasSize(RECENT_WRITES);
        assertThat(page.before()).isNull();
        return millis;
    }

    /** Writes the old releases in batches, each release with its own audit record, and the recent ones one by one. */
    private static HistoryService fill(StoreKeyspace keyspace, int files, int releases) {
        KeyspaceClient store = new KeyspaceClient(keyspace);
        WritePipeline pipeline =
                FileServices.create(keyspace, Clock.systemUTC()).pipeline();
        Audit yesterday = new Audit(Clock.offset(Clock.systemUTC(), Duration.ofDays(-1)));
        AuditTrail trail = new AuditTrail(store, yesterday);
        for (int from = 0; from < releases - RECENT_WRITES; from += FILES_PER_APPLICATION) {
            List<FileEdit> edits = IntStream.range(from, from + FILES_PER_APPLICATION)
                    .mapToObj(i -> edit(i % files, i))
                    .toList();
            List<Operation> records = edits.stream()
                    .map(each -> yesterday.record("ada", each.auditAction(), each.auditTarget(), ""))
                    .toList();
            Batch batch = new Batch(edits, writtenAt(yesterday.millis()), Clearance.FULL);
            new Transactions(store)
                    .run(view -> pipeline.prepareDelivery(view, batch, null, "").commit(view, List.of(), records));
            if (from % 2_000 == 0) trail.seal();
        }
        for (int i = 0; i < RECENT_WRITES; i++)
            pipeline.write(
                    edit(i * (files / RECENT_WRITES), -1), writtenAt(System.currentTimeMillis()), List.of(), null);
        trail.seal();
        return new HistoryService(store, pipeline.rolloutIndex());
    }

    private static FileEdit edit(int file, int value) {
        return new FileEdit.Put(
                new Coordinate("prod", "app" + file / FILES_PER_APPLICATION, "default", file + ".properties"),
                ReleaseMetadata.ANY_BASE,
                Bytes.utf8("host=db\nsize=" + value));
    }

    private static ReleaseMetadata writtenAt(long millis) {
        return new ReleaseMetadata("ada", "", millis, ReleaseMetadata.ANY_BASE);
    }
}
