package dev.attune.cli.agent;

import dev.attune.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A directory whose managed files are replaced together. Each file is a link to {@code .attune/current/NAME}, and
 * {@code current} is a link to one version directory, so one rename switches all files. Other files in the directory are
 * left alone. Not thread-safe.
 */
public final class ManagedDirectory implements AutoCloseable {
    private static final String STATE = ".attune";
    private static final String CURRENT = "current";
    private static final String VERSION_PREFIX = "version-";

    private final Path directory;
    private final Path state;
    private final Path unverified;
    private final FileOwnership ownership;
    private final FileChannel lock;

    /** Creates the directory if necessary. Fails if another agent manages it. */
    public ManagedDirectory(Path directory, FileOwnership ownership) throws IOException {
        this.directory = directory.toAbsolutePath().normalize();
        this.state = this.directory.resolve(STATE);
        this.unverified = state.resolve("unverified");
        this.ownership = ownership;
        Files.createDirectories(state);
        makeSearchable(state);
        lock = FileChannel.open(state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException(directory + " is managed by another attune agent");
        }
    }

    /** The mode of the files decides who may read them, not the umask of the agent. */
    private static void makeSearchable(Path path) throws IOException {
        Set<PosixFilePermission> mode = PosixFilePermissions.fromString("rwxr-xr-x");
        if (!Files.getPosixFilePermissions(path).containsAll(mode)) Files.setPosixFilePermissions(path, mode);
    }

    Path path() {
        return directory;
    }

    /** Returns the default location of the offline cache. */
    public Path cacheDirectory() {
        return state.resolve("cache");
    }

    /** Returns whether an agent has written files here before. */
    public boolean isPopulated() throws IOException {
        return !listFiles(state.resolve(CURRENT)).isEmpty();
    }

    /** Returns the names of the files whose content, mode or owner differ from {@code files}, or that are extra. */
    Set<String> findDifferences(Map<String, Bytes> files) throws IOException {
        Set<String> different = listFiles(state.resolve(CURRENT));
        different.removeAll(files.keySet());
        for (Map.Entry<String, Bytes> each : files.entrySet()) {
            Path file = directory.resolve(each.getKey());
            boolean same = isLinked(each.getKey())
                    && Files.isRegularFile(file)
                    && Files.size(file) == each.getValue().size()
                    && ownership.matches(file)
                    && Bytes.wrap(Files.readAllBytes(file)).equals(each.getValue());
            if (!same) different.add(each.getKey());
        }
        return different;
    }

    /** Writes and fsyncs a version that is not in use yet. */
    Path stage(Map<String, Bytes> files) throws IOException {
        Path version = createVersion();
        for (Map.Entry<String, Bytes> each : files.entrySet()) {
            String name = each.getKey();
            if (name.equals(STATE) || Files.isDirectory(directory.resolve(name)))
                throw new IOException(directory.resolve(name) + " is a directory");
            if (!hasRealFolders(name))
                throw new IOException(
                        directory.resolve(name) + " is below a file or a symbolic link (expected: directories)");
            Path file = createFolders(version, name);
            var secret = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
            try (FileChannel out =
                    FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), secret)) {
                ByteBuffer content = ByteBuffer.wrap(each.getValue().unsafeArray());
                while (content.hasRemaining()) out.write(content);
                ownership.applyTo(file);
                out.force(true);
            }
        }
        fsyncFolders(version, files.keySet());
        return version;
    }

    /** Returns whether each folder of a name is a directory or absent. A link could lead outside the managed directory. */
    private boolean hasRealFolders(String name) {
        return listFolders(directory, name).stream()
                .allMatch(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                        || !Files.exists(folder, LinkOption.NOFOLLOW_LINKS));
    }

    /** Creates the folders of a name and returns the path of the file. Fails if a folder is a link. */
    private static Path createFolders(Path root, String name) throws IOException {
        for (Path folder : listFolders(root, name))
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) makeSearchable(Files.createDirectory(folder));
        return root.resolve(name);
    }

    private static List<Path> listFolders(Path root, String name) {
        List<Path> folders = new ArrayList<>();
        for (int slash = name.indexOf('/'); slash > 0; slash = name.indexOf('/', slash + 1))
            folders.add(root.resolve(name.substring(0, slash)));
        return folders;
    }

    private static void fsyncFolders(Path root, Set<String> names) throws IOException {
        Set<Path> folders = new TreeSet<>(Set.of(root));
        for (String name : names) folders.addAll(listFolders(root, name));
        for (Path folder : folders) fsync(folder);
    }

    private Path createVersion() throws IOException {
        Path version = Files.createTempDirectory(state, VERSION_PREFIX);
        makeSearchable(version);
        return version;
    }

    /** Creates a directory that looks as this one would with {@code version}, so that relative includes work. */
    Path preview(Path version) throws IOException {
        Path preview = createVersion();
        for (String name : listFiles(version))
            Files.createSymbolicLink(createFolders(preview, name), version.resolve(name));
        linkUnmanaged(preview, "");
        return preview;
    }

    private void linkUnmanaged(Path preview, String folder) throws IOException {
        for (String entry : list(directory.resolve(folder))) {
            String name = folder + entry;
            if (name.equals(STATE) || isLinked(name)) continue;
            Path shown = preview.resolve(name);
            if (Files.isDirectory(shown)
                    || Files.isDirectory(state.resolve(CURRENT).resolve(name))) {
                createFolders(preview, name + "/");
                linkUnmanaged(preview, name + "/");
            } else if (!Files.exists(shown)) {
                Files.createSymbolicLink(shown, directory.resolve(name));
            }
        }
    }

    /**
     * Switches to a staged version, which stays unverified until {@link #markVerified}. Returns the version to restore
     * after a failure. It includes the files that existed before the agent managed them.
     */
    Path activate(Path version) throws IOException {
        if (!Files.exists(state.resolve(CURRENT))) switchTo(createVersion());
        Path previous = state.resolve(CURRENT).toRealPath();
        for (String name : listFiles(version)) {
            Path file = directory.resolve(name);
            if (!isLinked(name) && Files.exists(file))
                Files.copy(
                        file,
                        createFolders(previous, name),
                        StandardCopyOption.REPLACE_EXISTING,
                        StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.write(unverified, new byte[0]);
        switchTo(version);
        return previous;
    }

    /** Makes a version current. A link to an added or removed file dangles for a moment, like a missing file. */
    void switchTo(Path version) throws IOException {
        Set<String> names = listFiles(version);
        for (String name : names) if (!isLinked(name)) replaceLink(createFolders(directory, name), linkTarget(name));
        replaceLink(state.resolve(CURRENT), version.getFileName());
        fsync(state);
        Set<String> earlier = list(directory);
        for (String name : list(state))
            if (name.startsWith(VERSION_PREFIX)) earlier.addAll(listFiles(state.resolve(name)));
        for (String name : earlier) if (!names.contains(name) && isLinked(name)) Files.delete(directory.resolve(name));
        fsyncFolders(directory, names);
    }

    /** Returns whether an agent stopped between switching the files and reloading the service. */
    boolean isUnverified() {
        return Files.exists(unverified);
    }

    void markVerified() throws IOException {
        Files.deleteIfExists(unverified);
    }

    /** Deletes all versions but the current one. */
    void deleteUnusedVersions() throws IOException {
        Path current = state.resolve(CURRENT);
        String active =
                Files.isSymbolicLink(current) ? Files.readSymbolicLink(current).toString() : "";
        for (String name : list(state))
            if (name.startsWith(VERSION_PREFIX) && !name.equals(active)) deleteTree(state.resolve(name));
    }

    private static void deleteTree(Path root) throws IOException {
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS))
            for (String name : list(root)) deleteTree(root.resolve(name));
        Files.delete(root);
    }

    private void replaceLink(Path link, Path target) throws IOException {
        Path temporary = state.resolve("link.tmp");
        Files.deleteIfExists(temporary);
        Files.createSymbolicLink(temporary, target);
        Files.move(temporary, link, StandardCopyOption.ATOMIC_MOVE);
    }

    private boolean isLinked(String name) throws IOException {
        Path file = directory.resolve(name);
        return hasRealFolders(name)
                && Files.isSymbolicLink(file)
                && Files.readSymbolicLink(file).equals(linkTarget(name));
    }

    private static Path linkTarget(String name) {
        return Path.of("../".repeat(Path.of(name).getNameCount() - 1) + STATE, CURRENT, name);
    }

    /** Returns the names of the files of a version, with their folders. */
    private static Set<String> listFiles(Path version) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String name : list(version))
            if (Files.isDirectory(version.resolve(name), LinkOption.NOFOLLOW_LINKS))
                listFiles(version.resolve(name)).forEach(below -> names.add(name + "/" + below));
            else names.add(name);
        return names;
    }

    private static Set<String> list(Path path) throws IOException {
        Set<String> names = new TreeSet<>();
        if (!Files.isDirectory(path)) return names;
        try (var entries = Files.newDirectoryStream(path)) {
            for (Path each : entries) names.add(String.valueOf(each.getFileName()));
        }
        return names;
    }

    private static void fsync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
