package dev.attune.workflows.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.services.audit.Audit;
import dev.attune.services.audit.AuditTrail;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreKeyspace;
import dev.attune.services.pipeline.FileEdit;
import dev.attune.services.pipeline.WritePipeline;
import dev.attune.services.publish.FileServices;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Lists the last hour of a large environment and of one with a tenth of its files and releases, on in-memory stores. Runs only when it is named. */
final class HistoryBenchmark {
    private static final Principal ADMIN = new Principal("ada", Optional.of(Role.ADMIN), "t");
    private static final int FILES_PER_APPLICATION = 20;
    private static final int RECENT_WRITES = 100;
    private static final int ROUNDS = 100;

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

    /** Stores the old releases directly, each with its audit record, and writes the recent ones through the pipeline. */
    private static HistoryService fill(StoreKeyspace keyspace, int files, int releases) {
        KeyspaceClient store = new KeyspaceClient(keyspace);
        WritePipeline pipeline =
                FileServices.create(keyspace, Clock.systemUTC()).pipeline();
        Audit yesterday = new Audit(Clock.offset(Clock.systemUTC(), Duration.ofDays(-1)));
        AuditTrail trail = new AuditTrail(store, yesterday);
        for (int from = 0; from < releases - RECENT_WRITES; from += FILES_PER_APPLICATION) {
            List<Operation> writes = new ArrayList<>();
            for (int i = from; i < from + FILES_PER_APPLICATION; i++)
                writes.addAll(planRelease(edit(i % files, i), i / files + 1, yesterday));
            store.runWithoutListLimit(new Operation.Txn(List.of(), writes, List.of()));
            if (from % 2_000 == 0) trail.seal();
        }
        for (int i = 0; i < RECENT_WRITES; i++)
            pipeline.write(
                    edit(i * (files / RECENT_WRITES), -1), writtenAt(System.currentTimeMillis()), List.of(), null);
        trail.seal();
        return new HistoryService(store, pipeline.rolloutIndex());
    }

    private static List<Operation> planRelease(FileEdit.Put edit, long number, Audit audit) {
        String sha256 = Digests.sha256(edit.content());
        var release = new Release(
                number,
                ReleaseKind.NORMAL,
                "ada",
                "",
                audit.millis(),
                0,
                number - 1,
                sha256,
                Digests.md5(edit.content()),
                edit.content());
        return List.of(
                Operation.Put.of(
                        FileKeys.release(edit.file(), number), new StoredRelease(release, Map.of(), false).encode()),
                Operation.Put.of(
                        FileKeys.pointer(edit.file()),
                        new Pointer(number, number, sha256, "ada", audit.millis(), 0).encode()),
                audit.record("ada", edit.auditAction(), edit.auditTarget(), ""));
    }

    private static FileEdit.Put edit(int file, int value) {
        return new FileEdit.Put(
                new Coordinate("prod", "app" + file / FILES_PER_APPLICATION, "default", file + ".properties"),
                ReleaseMetadata.ANY_BASE,
                Bytes.utf8("host=db\nsize=" + value));
    }

    private static ReleaseMetadata writtenAt(long millis) {
        return new ReleaseMetadata("ada", "", millis, ReleaseMetadata.ANY_BASE);
    }
}
