package dev.attune.server.backup;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Where and how often a node saves backups.
 *
 * @param keep how many of the newest backups are retained
 */
public record BackupOptions(Path directory, Duration every, int keep) {
    public BackupOptions {
        if (every.toMinutes() < 1)
            throw new IllegalArgumentException("--backup-minutes: " + every.toMinutes() + " (expected: >= 1)");
        if (keep < 1) throw new IllegalArgumentException("--backup-keep: " + keep + " (expected: >= 1)");
    }
}
