package dev.attune.consensus.raft;

import dev.attune.consensus.StateMachine;
import dev.attune.storage.disk.FileDisk;
import dev.attune.storage.log.LogReplay;
import dev.attune.storage.snapshot.CheckedSnapshotReader;
import dev.attune.storage.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replays a stopped Raft member's snapshot and log into a state machine. */
public final class RaftReplay {
    private static final String SNAPSHOT_PREFIX = "snapshot_";

    private RaftReplay() {}

    /** Loads the latest log snapshot if it is ahead of the state, then applies the log. See {@link LogReplay}. */
    public static void apply(Path directory, StateMachine machine) throws IOException {
        Path snapshots = directory.resolve(NodeSettings.SNAPSHOT_DIRECTORY);
        long latest = latestIndex(snapshots);
        if (latest > machine.appliedIndex()) {
            Path file = snapshots.resolve(SNAPSHOT_PREFIX + latest).resolve(MachineAdapter.SNAPSHOT_NAME);
            try (CheckedSnapshotReader content = SnapshotFiles.read(new FileDisk(), file)) {
                machine.restore(content);
            }
        }
        LogReplay.apply(
                directory.resolve(RaftLog.LOG_DIRECTORY),
                latest,
                machine,
                record -> record.kind() == LogEntryCodec.COMMAND ? record.payload() : new byte[0]);
    }

    private static long latestIndex(Path snapshots) throws IOException {
        if (!Files.isDirectory(snapshots)) return 0;
        return new FileDisk()
                .list(snapshots).stream()
                        .filter(name -> name.matches(SNAPSHOT_PREFIX + "[0-9]{1,18}"))
                        .mapToLong(name -> Long.parseLong(name.substring(SNAPSHOT_PREFIX.length())))
                        .max()
                        .orElse(0);
    }
}
