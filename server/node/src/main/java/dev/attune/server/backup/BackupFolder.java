package dev.attune.server.backup;

import dev.attune.model.os.PrivatePaths;
import dev.attune.services.base.cluster.ClusterService;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.storage.disk.FileDisk;
import dev.attune.storage.snapshot.CheckedSnapshotReader;
import dev.attune.storage.snapshot.SnapshotFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The backups of one node of one cluster in a folder. Those of other nodes and clusters are left alone, so that a node
 * that was reinitialized by mistake cannot rotate out the backups that are needed. Not thread-safe.
 */
final class BackupFolder {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path directory;
    private final String owner;
    private final Pattern own;

    BackupFolder(Path directory, String node, String clusterId) {
        this.directory = directory;
        this.owner = node + "-" + clusterId.substring(0, Math.min(8, clusterId.length()));
        this.own = Pattern.compile("\\d{8}T\\d{6}Z-" + Pattern.quote(owner) + "\\.snapshot");
    }

    /** Returns the time of the newest backup, ignoring those that a wrong clock dated after {@code now}. */
    Optional<Instant> newest(Instant now) throws IOException {
        return newestFirst().stream()
                .map(name -> TIME.parse(name.substring(0, name.indexOf('-')), Instant::from))
                .filter(made -> !made.isAfter(now))
                .findFirst();
    }

    /** Saves a backup. It is fsynced and verified before it gets its final name and older backups are deleted. */
    Path save(Instant now, ClusterService.Backup backup, int keep) throws IOException {
        Files.createDirectories(directory);
        Path part = directory.resolve("." + owner + ".part");
        String name = TIME.format(now) + "-" + owner + ".snapshot";
        try {
            write(part, backup);
            try (CheckedSnapshotReader reader = SnapshotFiles.readOnly(part)) {
                reader.verify();
            }
            Files.move(part, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
        new FileDisk().syncDirectory(directory);
        for (String each : newestFirst().stream()
                .filter(other -> !other.equals(name))
                .skip(keep - 1L)
                .toList()) Files.delete(directory.resolve(each));
        return directory.resolve(name);
    }

    private void write(Path part, ClusterService.Backup backup) throws IOException {
        Files.deleteIfExists(part);
        PrivatePaths.createFile(part);
        try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE)) {
            // The data directory may be on the same disk.
            OutputStream out = new BufferedOutputStream(DiskRoom.at(directory).sparing(Channels.newOutputStream(file)));
            backup.write(out);
            out.flush();
            file.force(true);
        }
    }

    private List<String> newestFirst() throws IOException {
        if (!Files.exists(directory)) return List.of();
        return new FileDisk()
                .list(directory).stream()
                        .filter(own.asMatchPredicate())
                        .sorted(Comparator.reverseOrder())
                        .toList();
    }
}
