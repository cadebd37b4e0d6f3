package dev.attune.server.backup;

import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.cluster.ClusterService;
import dev.attune.services.base.cluster.MemberHealth;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves a backup whenever the newest in the folder is old enough, so that restarts neither skip nor add any. */
public final class BackupSchedule {
    /** The interval of {@link #poll}, and therefore the delay before a failed backup is retried. */
    public static final long POLL_SECONDS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);

    // An election should not be reported as a backup failure.
    private static final int POSTPONED_POLLS = 2;

    private final BackupOptions options;
    private final BackupFolder folder;
    private final ClusterService.Backup backup;
    private final Clock clock;
    private int failedPolls;
    private volatile long newestMillis;
    private volatile String problem = "";

    /** @param backup fails when this node does not have the newest data */
    public BackupSchedule(
            BackupOptions options, String node, String clusterId, ClusterService.Backup backup, Clock clock) {
        this.options = options;
        this.folder = new BackupFolder(options.directory(), node, clusterId);
        this.backup = backup;
        this.clock = clock;
    }

    /** Saves a backup if one is due, and blocks while it is written. Not thread-safe. */
    public void poll() {
        try {
            Instant now = clock.instant();
            Instant newest = folder.newest(now).orElse(Instant.EPOCH);
            newestMillis = newest.toEpochMilli();
            if (!newest.plus(options.every()).isAfter(now)) {
                Path file = folder.save(now, backup, options.keep());
                newestMillis = now.toEpochMilli();
                LOG.info("event=backup-saved file={} advice=\"a restore also needs the file secret-keys\"", file);
            }
            problem = "";
            failedPolls = 0;
        } catch (IOException | RuntimeException e) {
            Throwable cause = Problems.unwrap(e);
            String reason = cause.getClass().getSimpleName() + ": " + cause.getMessage();
            boolean unavailable = cause instanceof AttuneException known && known.code() == ErrorCode.UNAVAILABLE;
            if (++failedPolls <= POSTPONED_POLLS && unavailable) {
                LOG.warn("event=backup-postponed reason=\"{}\"", cause.getMessage());
                return;
            }
            if (!reason.equals(problem)) LOG.error("event=backup-failed reason=\"{}\"", reason);
            problem = reason;
        }
    }

    /** Returns the backup status. Callable from any thread. */
    public MemberHealth.Backups state() {
        return new MemberHealth.Backups(options.every().toMillis(), newestMillis, problem);
    }
}
