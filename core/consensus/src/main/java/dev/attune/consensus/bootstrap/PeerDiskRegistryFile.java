package dev.attune.consensus.bootstrap;

import dev.attune.model.os.DirectorySync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** The file that stores a member's {@link PeerDiskRegistry}. */
public final class PeerDiskRegistryFile {
    private static final String NAME = "disks";

    private final Path directory;

    /**
     * @param directory the engine's directory, which must exist
     */
    public PeerDiskRegistryFile(Path directory) {
        this.directory = directory;
    }

    /** Returns the registry; null if the file is missing or corrupt. */
    @Nullable PeerDiskRegistry read() throws IOException {
        Path file = directory.resolve(NAME);
        return Files.exists(file) ? PeerDiskRegistry.read(Files.readString(file, StandardCharsets.ISO_8859_1)) : null;
    }

    /** Replaces the registry atomically, and returns once it is durable. */
    public void write(PeerDiskRegistry book) throws IOException {
        Path temporary = directory.resolve(NAME + ".tmp");
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer text = ByteBuffer.wrap(book.write().getBytes(StandardCharsets.ISO_8859_1));
            while (text.hasRemaining()) channel.write(text);
            channel.force(true);
        }
        Files.move(
                temporary,
                directory.resolve(NAME),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        sync();
    }

    /** Fsyncs the directory. */
    void sync() throws IOException {
        DirectorySync.fsync(directory);
    }
}
