package dev.attune.cli.migration;

import dev.attune.model.config.Release;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The files of a folder or zip file, by path. Paths always use forward slashes. Metadata files of operating systems and
 * version control are skipped.
 */
public final class SourceFiles {
    /** The maximum file size, in bytes. */
    static final int FILE_BYTES_MAX = Release.TEXT_BYTES_MAX;

    private static final int FILES_MAX = 10_000;
    private static final int ENTRIES_MAX = 4 * FILES_MAX;
    private static final long BYTES_MAX = 100 << 20;

    /** The most common encoding of zip entry names other than UTF-8. It is compatible with ASCII. */
    private static final Charset OTHER_NAMES = Charset.forName("GB18030");

    private static final Set<String> VERSION_CONTROL = Set.of(".git", ".svn", ".hg");
    private static final Set<String> LITTER = Set.of(".ds_store", "thumbs.db", "desktop.ini");

    private final String name;
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    // The targets of the files that were read through a symbolic link.
    private final SortedMap<String, String> links = new TreeMap<>();
    private final List<SkippedFile> skipped = new ArrayList<>();
    private final List<SkippedFile> refused = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final boolean live;
    private long bytes;

    private SourceFiles(String name, boolean live) {
        this.name = name;
        this.live = live;
    }

    /** Returns an empty source to be filled with {@link #add}. */
    public static SourceFiles named(String name) {
        return new SourceFiles(name, false);
    }

    /** Returns an empty source for the files of a running server. It may stay empty, and an invalid file does not stop the others. */
    public static SourceFiles ofServer(String name) {
        return new SourceFiles(name, true);
    }

    boolean isLive() {
        return live;
    }

    /** Records a file or folder that is deliberately left out. */
    public void skip(String path, String reason) {
        skipped.add(new SkippedFile(path, reason));
    }

    /** Records a file that should be imported but cannot be. */
    public void refuse(String path, String reason) {
        refused.add(new SkippedFile(path, reason));
    }

    List<SkippedFile> refused() {
        return refused;
    }

    /** Adds a remark for the user. */
    public void note(String note) {
        notes.add(note);
    }

    List<String> notes() {
        return notes;
    }

    /** Reads a folder or zip file. Throws {@link IllegalArgumentException} if it is invalid or too large. */
    public static SourceFiles read(Path path) throws IOException {
        SourceFiles source = named(path.getFileName() == null ? path.toString() : String.valueOf(path.getFileName()));
        if (Files.isDirectory(path)) source.folder(path.toRealPath());
        else if (Files.isRegularFile(path)) source.zip(path);
        else throw new IllegalArgumentException(path + ": no such folder or zip file");
        return source;
    }

    /** Returns the name of the source, for messages. */
    String name() {
        return name;
    }

    /** Returns the files, sorted by path. */
    SortedMap<String, byte[]> files() {
        return files;
    }

    /** Returns the content of a file, which must exist. */
    byte[] text(String path) {
        byte[] text = files.get(path);
        if (text == null) throw new IllegalArgumentException(name + ": there is no file " + path);
        return text;
    }

    /** Returns the files that were skipped so far. */
    List<SkippedFile> skipped() {
        return skipped;
    }

    /**
     * Leaves out the links to files that are imported too. An agent would replace such a link with a copy, which edits of
     * the target no longer reach. A target in a hidden folder, as in a mounted ConfigMap, is only storage for its link.
     */
    void skipLinksToOwnFiles() {
        links.forEach((link, target) -> {
            if (files.containsKey(target) && !FolderLayout.isInHiddenFolder(target) && files.remove(link) != null)
                skip(link, "a symbolic link to " + target + ", which is imported");
        });
    }

    private void folder(Path root) throws IOException {
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new FolderReader(root));
    }

    /** Follows only links that stay in the folder: others could lead to files that nobody meant to publish. */
    private final class FolderReader extends SimpleFileVisitor<Path> {
        private final Path root;
        private int entries;

        FolderReader(Path root) {
            this.root = root;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
            return admit(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (!admit(file) || !attributes.isRegularFile()) return FileVisitResult.CONTINUE;
            try (InputStream in = Files.newInputStream(file)) {
                add(relative(file), in);
            }
            Path target = file.toRealPath();
            if (!target.equals(file)) links.put(relative(file), relative(target));
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (!(failure instanceof FileSystemLoopException))
                throw new IOException(file + ": cannot be read", failure);
            skip(relative(file), "a symbolic link to a folder that contains it");
            return FileVisitResult.CONTINUE;
        }

        private boolean admit(Path path) throws IOException {
            if (++entries > ENTRIES_MAX) throw tooLarge(name);
            Path target = Files.isSymbolicLink(path) && Files.exists(path) ? path.toRealPath() : path;
            if (Files.isSymbolicLink(target) || !target.startsWith(root)) {
                skip(relative(path), "a symbolic link whose target is not in this folder");
                return false;
            }
            for (Path part : root.relativize(target))
                if (VERSION_CONTROL.contains(part.toString())) {
                    skip(relative(path), "the history of version control");
                    return false;
                }
            return true;
        }

        private String relative(Path path) {
            return root.relativize(path).toString().replace('\\', '/');
        }
    }

    private void zip(Path path) throws IOException {
        if (Files.size(path) > 2 * BYTES_MAX) throw tooLarge(name);
        try {
            zip(path, StandardCharsets.UTF_8);
        } catch (ZipException e) {
            files.clear();
            skipped.clear();
            bytes = 0;
            try {
                zip(path, OTHER_NAMES);
            } catch (ZipException again) {
                throw new IllegalArgumentException(
                        path + ": neither a folder nor a readable zip file (" + again.getMessage() + ")", again);
            }
        }
    }

    private void zip(Path path, Charset names) throws IOException {
        try (ZipFile zip = new ZipFile(path.toFile(), names)) {
            if (zip.size() > ENTRIES_MAX) throw tooLarge(name);
            Enumeration<? extends ZipEntry> entries = zip.entries();
            while (entries.hasMoreElements()) {
                ZipEntry entry = entries.nextElement();
                String file = entry.getName().replace('\\', '/');
                if (file.endsWith("/")) continue;
                try (InputStream in = zip.getInputStream(entry)) {
                    add(file, in);
                } catch (ZipException e) {
                    throw new IllegalArgumentException(
                            name + ": its entry " + file + " cannot be read (" + e.getMessage()
                                    + "; expected: neither encrypted nor damaged)",
                            e);
                }
            }
        }
    }

    /** Reads a file and enforces the size limits, regardless of the size that the source declares. */
    public void add(String path, InputStream in) throws IOException {
        String last = path.substring(path.lastIndexOf('/') + 1);
        if (path.startsWith("__MACOSX/") || path.contains("/__MACOSX/") || last.startsWith("._")) {
            skipped.add(new SkippedFile(path, "written by macOS beside the files"));
            return;
        }
        if (LITTER.contains(last.toLowerCase(Locale.ROOT))) {
            skipped.add(new SkippedFile(path, "written by the operating system"));
            return;
        }
        byte[] text = in.readNBytes(FILE_BYTES_MAX + 1);
        bytes += text.length;
        // One more file holds the settings of the others.
        if (bytes > BYTES_MAX || files.size() > FILES_MAX) throw tooLarge(name);
        if (files.put(path, text) != null)
            throw new IllegalArgumentException(name + ": contains " + path + " twice (expected: each file once)");
    }

    private static IllegalArgumentException tooLarge(String what) {
        return new IllegalArgumentException(what + ": too large (expected: at most " + FILES_MAX + " files and "
                + (BYTES_MAX >> 20) + " MiB in one import)");
    }
}
