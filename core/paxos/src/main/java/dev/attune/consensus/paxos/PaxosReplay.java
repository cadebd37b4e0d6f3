package dev.attune.consensus.paxos;

import dev.attune.consensus.StateMachine;
import dev.attune.consensus.paxos.message.Entry;
import dev.attune.storage.log.LogReplay;
import dev.attune.storage.snapshot.CheckedSnapshotReader;
import dev.attune.storage.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Replays a stopped Paxos member's snapshot and log into a state machine. */
public final class PaxosReplay {
    private PaxosReplay() {}

    /** Loads the latest log snapshot if it is ahead of the state, then applies the log. See {@link LogReplay}. */
    public static void apply(Path directory, StateMachine machine) throws IOException {
        SnapshotFiles snapshots = SnapshotFiles.open(directory.resolve("snapshots"));
        long latest = snapshots.newestIntact().orElse(0);
        if (latest > machine.appliedIndex()) {
            try (CheckedSnapshotReader content = snapshots.read(latest)) {
                MemberStorage.configuration(content);
                machine.restore(content);
            }
        }
        LogReplay.apply(directory.resolve("log"), latest, machine, record -> {
            Entry entry = PaxosRecordCodec.decode(record);
            return entry.kind() == Entry.Kind.COMMAND ? entry.value() : new byte[0];
        });
    }
}
