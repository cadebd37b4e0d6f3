package dev.attune.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.cluster.ClusterService;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.storage.disk.FileDisk;
import dev.attune.storage.snapshot.CheckedSnapshotWriter;
import dev.attune.storage.snapshot.SnapshotHeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupScheduleTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    @TempDir
    private Path directory;

    private static void whole(OutputStream out) throws IOException {
        CheckedSnapshotWriter writer = new CheckedSnapshotWriter(out, new SnapshotHeader("cluster", 7, 1));
        writer.write(new byte[100]);
        writer.finish();
    }

    /** One turn of a node that was just started. */
    private MemberHealth.Backups poll(String cluster, int minute, ClusterService.Backup backup) {
        Clock clock = Clock.fixed(START.plusSeconds(60L * minute), ZoneOffset.UTC);
        var schedule =
                new BackupSchedule(new BackupOptions(directory, Duration.ofHours(1), 2), "n1", cluster, backup, clock);
        schedule.poll();
        return schedule.state();
    }

    private List<String> files() throws IOException {
        return new FileDisk().list(directory);
    }

    @Test
    void backups_areSavedWhenDue_andOnlyTheOldestOfTheSameClusterGo() throws IOException {
        poll("former", 0, BackupScheduleTest::whole);
        for (int minute : new int[] {0, 59, 60, 61, 120, 150}) poll("c", minute, BackupScheduleTest::whole);

        assertThat(files())
                .containsExactlyInAnyOrder(
                        "20300101T000000Z-n1-former.snapshot",
                        "20300101T010000Z-n1-c.snapshot",
                        "20300101T020000Z-n1-c.snapshot");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(files().get(0)))))
                .isEqualTo("rw-------");
    }

    @Test
    void backupThatDoesNotReadBack_isToldAndPushesNoneOut() throws IOException {
        poll("c", 0, BackupScheduleTest::whole);
        poll("c", 60, BackupScheduleTest::whole);
        List<String> before = files();
        var bytes = new ByteArrayOutputStream();
        whole(bytes);

        MemberHealth.Backups state = poll("c", 120, out -> out.write(bytes.toByteArray(), 0, bytes.size() - 1));

        assertThat(state.problem()).contains("Damaged");
        assertThat(state.newestMillis()).isEqualTo(START.plusSeconds(3_600).toEpochMilli());
        assertThat(files()).hasSameElementsAs(before);
    }

    @Test
    void missingQuorum_isAProblemOnlyIfItLasts() {
        var schedule = new BackupSchedule(
                new BackupOptions(directory, Duration.ofHours(1), 2),
                "n1",
                "c",
                out -> {
                    throw new AttuneException(ErrorCode.UNAVAILABLE, "no quorum");
                },
                Clock.fixed(START, ZoneOffset.UTC));

        schedule.poll();
        schedule.poll();
        assertThat(schedule.state().problem()).isEmpty();
        assertThat(schedule.state().newestMillis()).isZero();
        schedule.poll();
        assertThat(schedule.state().problem()).contains("no quorum");
    }

    @Test
    void backupsDatedByAWrongClock_stopNoLaterOnes() throws IOException {
        for (int minute : new int[] {100_000, 200_000, 0}) poll("c", minute, BackupScheduleTest::whole);

        assertThat(files()).contains("20300101T000000Z-n1-c.snapshot");
    }
}
