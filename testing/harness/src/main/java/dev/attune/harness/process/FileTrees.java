package dev.attune.harness.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks, measures and removes the directories that processes write. */
public final class FileTrees {
    private FileTrees() {}

    /** Unpacks a zip file from the resources of a class. */
    public static void unzip(Class<?> owner, String resource, Path directory) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Objects.requireNonNull(owner.getResourceAsStream(resource), resource))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.copy(zip, file);
            }
        }
    }

    /** Deletes a directory with its content, if it exists. Does not follow symbolic links. */
    public static void delete(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) return;
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(path);
        }
    }

    /** Returns the total size of the files below a directory. Files that are removed meanwhile do not count. */
    public static long size(Path root) {
        File[] entries = root.toFile().listFiles();
        if (entries == null) return root.toFile().length();
        return Stream.of(entries).mapToLong(entry -> size(entry.toPath())).sum();
    }
}
