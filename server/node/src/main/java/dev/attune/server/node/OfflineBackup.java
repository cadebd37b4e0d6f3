package dev.attune.server.node;

import dev.attune.model.os.PrivatePaths;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.datadir.FailureMessages;
import dev.attune.server.datadir.FileTree;
import dev.attune.server.membership.ReplicatedCluster;
import dev.attune.server.options.Engine;
import dev.attune.server.state.StateHost;
import dev.attune.storage.disk.FileDisk;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * Saves a backup from the data directory of a stopped node. The work is done on a temporary copy, so the directory, which may hold the only
 * surviving data, is not changed.
 *
 * <p>The whole log is applied, because a follower stores acknowledged writes before it learns that they are committed. The backup may
 * therefore also contain writes whose outcome was reported as unknown.
 */
public final class OfflineBackup {
    private OfflineBackup() {}

    /**
     * Describes a saved backup.
     *
     * @param logProblem why the log could not be applied to its end, so that later writes may be missing; empty if it was applied
     */
    public record Summary(String clusterId, long revision, String logProblem) {}

    /** Writes {@code target}. Fails if a node is using the directory. */
    public static Summary save(Path directory, Path target) throws IOException {
        DataDirectory original = DataDirectory.existing(directory);
        if (original.identity().witness())
            throw new IOException(directory + " belongs to a witness, which stores no data");
        Path work = PrivatePaths.createTempDirectory(
                Objects.requireNonNull(target.toAbsolutePath().getParent()), ".attune-backup");
        try {
            Engine engine = original.identity().engine();
            copyLocked(DataDirectory.state(directory), DataDirectory.state(directory), DataDirectory.state(work));
            copyLocked(original.log().resolve("log"), original.log(), DataDirectory.log(work, engine));
            original.identity().write(work);
            return write(DataDirectory.existing(work), target);
        } finally {
            FileTree.delete(work);
        }
    }

    private static void copyLocked(Path locked, Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) return;
        Closeable lock = Files.isDirectory(locked) ? new FileDisk().lock(locked) : () -> {};
        try (lock) {
            FileTree.copy(from, to);
        }
    }

    private static Summary write(DataDirectory copy, Path target) throws IOException {
        try (StateHost host = new StateHost(copy.openStore())) {
            String logProblem = "";
            try {
                LogStart.replay(copy.identity().engine(), copy.log(), host);
            } catch (IOException e) {
                logProblem = FailureMessages.text(e);
            }
            String clusterId = ReplicatedCluster.clusterId(host);
            if (clusterId.isEmpty())
                throw new IOException("the data directory holds no data, or its cluster has never started"
                        + (logProblem.isEmpty() ? "" : ": " + logProblem));
            try (FileChannel file = FileChannel.open(
                    target,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING)) {
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file));
                ReplicatedCluster.writeBackup(host, 1, out);
                out.flush();
                file.force(true);
            }
            return new Summary(clusterId, host.revision(), logProblem);
        }
    }
}
