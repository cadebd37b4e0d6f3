package dev.attune.server;

import dev.attune.server.backup.BackupOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for scheduled backups. */
final class BackupSettings {
    @Option(
            names = "--backup-dir",
            paramLabel = "DIR",
            description = "Save backups to this folder, on another disk than the data. Default: none are saved")
    private @Nullable Path directory;

    @Option(names = "--backup-minutes", paramLabel = "N", description = "Save one every N minutes. Default: 60")
    private int minutes = 60;

    @Option(names = "--backup-keep", paramLabel = "N", description = "Keep the newest N. Default: 48")
    private int keep = 48;

    Optional<BackupOptions> options() {
        return Optional.ofNullable(directory).map(to -> new BackupOptions(to, Duration.ofMinutes(minutes), keep));
    }
}
