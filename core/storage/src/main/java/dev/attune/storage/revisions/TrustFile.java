package dev.attune.storage.revisions;

import dev.attune.storage.disk.Disk;
import dev.attune.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An fsynced marker file next to the store. It holds {@code clean}, or the machine's boot id while the store is open.
 *
 * <p>The writes of a crashed process survive, complete and in order, as long as the machine keeps running. After a
 * machine crash, any data that was not fsynced may be missing. So a store that was left open can be trusted only if the
 * boot id is unchanged.
 */
final class TrustFile {
    static final String NAME = "revisions.state";

    private static final String TEMPORARY = NAME + ".tmp";
    private static final String CLEAN = "clean";
    private static final int BYTES_MAX = 256;

    private final Disk disk;
    private final Path directory;
    private final String boot;

    TrustFile(Disk disk, Path directory, String boot) {
        this.disk = disk;
        this.directory = directory;
        this.boot = boot;
    }

    /** Returns the machine's boot id. It is empty, and so never trusted, if the system does not provide one. */
    static String currentBoot() throws IOException {
        Path file = Path.of("/proc/sys/kernel/random/boot_id");
        return Files.isReadable(file) ? Files.readString(file).strip() : "";
    }

    /** Returns whether the store was closed cleanly, or the machine has not rebooted since the store was opened. */
    boolean trusted() throws IOException {
        if (!disk.list(directory).contains(NAME)) return false;
        ByteBuffer bytes = ByteBuffer.allocate(BYTES_MAX);
        try (DiskFile file = disk.open(directory.resolve(NAME))) {
            file.read(bytes, 0);
        }
        String word = StandardCharsets.UTF_8.decode(bytes.flip()).toString();
        return word.equals(CLEAN) || !boot.isEmpty() && word.equals(opened());
    }

    void markOpen() throws IOException {
        write(opened());
    }

    void markClean() throws IOException {
        write(CLEAN);
    }

    private String opened() {
        return "open " + boot;
    }

    private void write(String word) throws IOException {
        Path temporary = directory.resolve(TEMPORARY);
        disk.delete(temporary);
        try (DiskFile file = disk.create(temporary)) {
            file.write(StandardCharsets.UTF_8.encode(word), 0);
            file.force();
        }
        disk.rename(temporary, directory.resolve(NAME));
        disk.syncDirectory(directory);
    }
}
