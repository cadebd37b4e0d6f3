package dev.attune.storage.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Operations on directories and whole files. Creating, renaming or deleting a file is durable only after
 * {@link #syncDirectory}.
 */
public interface Disk {
    /**
     * Creates the directory if it is missing, and locks it until the result is closed. Fails if it is already locked.
     */
    Closeable lock(Path directory) throws IOException;

    /** The names of the files in {@code directory}, in no particular order. */
    List<String> list(Path directory) throws IOException;

    /** Creates an empty file. Fails if it exists. */
    DiskFile create(Path file) throws IOException;

    /** Opens an existing file. */
    DiskFile open(Path file) throws IOException;

    /** Renames a file atomically, replacing an existing target. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file if it exists. */
    void delete(Path file) throws IOException;

    /** Makes the names in {@code directory} durable. */
    void syncDirectory(Path directory) throws IOException;
}
