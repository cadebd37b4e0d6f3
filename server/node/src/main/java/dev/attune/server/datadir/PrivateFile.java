package dev.attune.server.datadir;

import dev.attune.model.os.DirectorySync;
import dev.attune.model.os.PrivatePaths;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Reads and writes small files that only their owner may read. A write is atomic, even across a power loss. */
public final class PrivateFile {
    private PrivateFile() {}

    /** Replaces the file. */
    public static void write(Path file, String text) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(temporary);
        try (FileChannel channel = FileChannel.open(
                PrivatePaths.createFile(temporary), StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) channel.write(bytes);
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null) DirectorySync.fsync(parent);
    }

    /** Returns the secret in a file. Refuses a file that everybody can access; Kubernetes gives Secrets to a group. */
    public static String readPrivate(Path file) throws IOException {
        if (PrivatePaths.isOpenToAll(file))
            throw new IOException(file + " is open to all users (expected: chmod 600 " + file
                    + ", or defaultMode: 0440 for a Kubernetes Secret)");
        return TextFile.secret(file.toString(), Files.readAllBytes(file));
    }
}
