package dev.attune.model.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes the creation, renaming and deletion of a directory's files durable. */
public final class DirectorySync {
    private DirectorySync() {}

    /** Fsyncs the directory. Does nothing on Windows, where Java cannot open one. */
    public static void fsync(Path directory) throws IOException {
        if (!PrivatePaths.isPosix(directory)) return;
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
