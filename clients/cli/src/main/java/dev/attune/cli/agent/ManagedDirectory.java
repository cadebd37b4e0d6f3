package dev.attune.cli.agent;

import static dev.attune.cli.agent.DiskOperations.exists;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of one application in a directory. Other files, including those of other applications, are left alone. The
 * state is in {@code .attune/ENV~APP}. Not thread-safe.
 */
public final class ManagedDirectory implements AutoCloseable {
    static final String STATE = ".attune";
    private static final String MANIFEST = "files";

    private final Path directory;
    private final Path state;
    private final Path unverified;
    private final OwnershipRules rules;
    private final Consumer<String> log;
    private final FileChannel lock;
    private final FileSwitch fileSwitch;
    // A file that is deleted by hand comes back with the mode and owner that it had.
    private final Map<String, FileOwnership> lastSeen = new HashMap<>();
    private final Set<String> takenOver = new HashSet<>();
    private final Set<String> warned = new HashSet<>();
    private Set<String> managed;

    /**
     * Opens the directory, and undoes a switch that a crash interrupted. Fails if another agent manages it for the same
     * application.
     *
     * @param application {@code ENV/APP}
     */
    public ManagedDirectory(Path directory, String application, OwnershipRules rules, Consumer<String> log)
            throws IOException {
        this.directory = directory.toAbsolutePath().normalize();
        this.rules = rules;
        this.log = log;
        Files.createDirectories(this.directory);
        Path states = DiskOperations.createFolder(this.directory.resolve(STATE), DiskOperations.SEARCHABLE);
        state = DiskOperations.createFolder(states.resolve(Names.toSegment(application)), DiskOperations.SEARCHABLE);
        unverified = state.resolve("unverified");
        fileSwitch = new FileSwitch(this.directory, state);
        lock = FileChannel.open(state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null)
                throw new IOException(directory + " is managed by another attune agent for " + application);
            fileSwitch.undo();
            managed = DiskOperations.readLines(state.resolve(MANIFEST));
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    Path path() {
        return directory;
    }

    /** Returns the default location of the offline cache. */
    public Path cacheDirectory() {
        return directory.resolve(STATE).resolve("cache");
    }

    /** Returns the file with which an operator pauses the agents of this directory. */
    Path pauseFile() {
        return directory.resolve(STATE).resolve("paused");
    }

    boolean isPaused() {
        return exists(pauseFile());
    }

    /** Returns whether an agent has written files of this application here. */
    public boolean isPopulated() {
        return !managed.isEmpty();
    }

    Set<String> listManaged() {
        return Collections.unmodifiableSet(managed);
    }

    /** Returns the changes that are needed for the wanted files. Fails if a file may not be written. */
    DirectoryPlan plan(Map<String, RenderedFile> files) throws IOException {
        Map<String, DirectoryPlan.Write> writes = new TreeMap<>();
        String lockout = null;
        for (Map.Entry<String, RenderedFile> each : files.entrySet()) {
            String name = each.getKey();
            RenderedFile file = each.getValue();
            if (!managed.contains(name)) requireUnclaimed(name);
            FileOwnership existing = readOwnership(name);
            if (file.secret() && warned.add(name)) rules.findSecretWarning(name).ifPresent(log);
            FileOwnership usual =
                    existing != null ? existing : OwnershipRules.findDefault(directory, name, file.secret());
            var write = new DirectoryPlan.Write(file.content(), rules.choose(name, file.secret(), usual));
            if (isInPlace(directory.resolve(name), write)) continue;
            requireWritable(name);
            writes.put(name, write);
            if (lockout == null && file.secret())
                lockout = rules.findLockout(name, usual).orElse(null);
        }
        Set<String> removals = new TreeSet<>(managed);
        removals.removeAll(files.keySet());
        removals.removeIf(name -> !exists(directory.resolve(name)) || !hasRealFolders(name));
        return new DirectoryPlan(new TreeSet<>(files.keySet()), writes, removals, lockout);
    }

    private @Nullable FileOwnership readOwnership(String name) throws IOException {
        Path file = directory.resolve(name);
        if (Files.isRegularFile(file))
            lastSeen.put(name, FileOwnership.of(Files.readAttributes(file, PosixFileAttributes.class)));
        return lastSeen.get(name);
    }

    private static boolean isInPlace(Path file, DirectoryPlan.Write wanted) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) return false;
        PosixFileAttributes actual = Files.readAttributes(file, PosixFileAttributes.class);
        return actual.size() == wanted.content().size()
                && wanted.ownership().matches(actual)
                && Bytes.wrap(Files.readAllBytes(file)).equals(wanted.content());
    }

    private void requireUnclaimed(String name) throws IOException {
        for (String other : DiskOperations.list(directory.resolve(STATE))) {
            Path otherState = state.resolveSibling(other);
            if (DiskOperations.readLines(otherState.resolve(MANIFEST)).contains(name))
                throw refuse(
                        name,
                        "belongs to " + Names.fromSegment(other) + ". To take it over, stop that agent and delete "
                                + otherState.resolve(MANIFEST));
        }
    }

    private void requireWritable(String name) {
        Path file = directory.resolve(name);
        if (Files.isDirectory(file)) throw refuse(name, "is a directory");
        if (!hasRealFolders(name)) throw refuse(name, "is below a file or a symbolic link (expected: directories)");
        Path folder = directory;
        for (String each : DiskOperations.listFolders(name))
            if (exists(directory.resolve(each))) folder = directory.resolve(each);
        if (!Files.isWritable(folder)) throw refuse(name, "is in a directory that the agent may not write to");
    }

    /** A link could lead outside the managed directory. */
    private boolean hasRealFolders(String name) {
        return DiskOperations.listFolders(name).stream()
                .map(directory::resolve)
                .allMatch(folder -> DiskOperations.isFolder(folder) || !exists(folder));
    }

    private AttuneException refuse(String name, String problem) {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, directory.resolve(name) + " " + problem);
    }

    /** Changes the files, or none of them. The caller then calls {@link #commit} or {@link #undo}. */
    void begin(DirectoryPlan plan) throws IOException {
        if (plan.changed().isEmpty()) return;
        try {
            fileSwitch.begin(plan);
        } catch (IOException e) {
            fileSwitch.undo();
            throw e;
        }
    }

    void undo() throws IOException {
        fileSwitch.undo();
    }

    /** Makes a switch final, and saves the originals of the files that it has taken over. */
    void commit(DirectoryPlan plan) throws IOException {
        for (String name : plan.managed()) {
            Path original = plan.writes().containsKey(name) ? fileSwitch.findPrevious(name) : directory.resolve(name);
            if (managed.contains(name) || !exists(original)) continue;
            DiskOperations.copy(original, findOriginal(name));
            takenOver.add(name);
            if (Files.isSymbolicLink(original))
                log.accept("warning: " + name + " was a link to " + Files.readSymbolicLink(original)
                        + " and is now a file, so changes of that target no longer affect it");
        }
        if (!managed.equals(plan.managed())) DiskOperations.writeLines(state.resolve(MANIFEST), plan.managed());
        managed = plan.managed();
        takenOver.retainAll(managed);
        lastSeen.keySet().retainAll(managed);
        fileSwitch.commit();
    }

    /** Brings back the files that existed before the agent, in place of those that a rollback has removed. */
    void restoreOriginals(DirectoryPlan plan) throws IOException {
        for (String name : plan.removals())
            if (takenOver.contains(name)) DiskOperations.copy(findOriginal(name), directory.resolve(name));
    }

    private Path findOriginal(String name) throws IOException {
        return DiskOperations.createFolder(state.resolve("original"), DiskOperations.PRIVATE)
                .resolve(FileSwitch.toBackupName(name));
    }

    /** Returns the files whose reload has not succeeded yet. */
    Set<String> readUnverified() throws IOException {
        return DiskOperations.readLines(unverified);
    }

    boolean hasUnverified() {
        return exists(unverified);
    }

    void markUnverified(Set<String> names) throws IOException {
        DiskOperations.writeLines(unverified, names);
    }

    void markVerified() throws IOException {
        Files.deleteIfExists(unverified);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
