package dev.attune.services.files.imports;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.Imports;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the files that import a file, so that deleting it does not remove their keys. It scans the served contents of
 * the file's application. If the file has settings, and so may be public, it scans all other applications too. An
 * instance serves one write, and reads each application once. Not thread-safe.
 */
public final class Importers {
    /** The maximum number of importers that an error message lists. */
    private static final int NAMED_MAX = 5;

    private final StoreView view;
    private final Map<Coordinate, Bytes> instead;
    private final Set<String> indexed = new HashSet<>();
    private final Map<FileName, Set<Coordinate>> readers = new HashMap<>();
    // Only the importers of these files are indexed.
    private final Set<FileName> wanted = new HashSet<>();
    private boolean allIndexed;

    /**
     * @param instead contents that are released together with the deletions; empty ones for files that are deleted
     */
    public Importers(StoreView view, Map<Coordinate, Bytes> instead) {
        this.view = view;
        this.instead = instead;
        instead.forEach((file, text) -> {
            if (text.size() == 0) wanted.add(new FileName(file.application(), file.file()));
        });
    }

    /** Fails with {@code FAILED_PRECONDITION} when files would lose what they import from this one. */
    public void requireNone(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        if (hasAnother(snapshot)) return;
        Set<String> found = find(snapshot);
        if (found.isEmpty()) return;
        List<String> named = found.stream().limit(NAMED_MAX).toList();
        int more = found.size() - named.size();
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                file + " is imported by " + String.join(", ", named)
                        + (more > 0 ? " and " + more + " more" : "")
                        + " (expected: no file that imports it; take it out of attune.import there, or delete"
                        + " it with force, then they lose its keys)");
    }

    /** Whether readers of the deleted overlay find the file in the default cluster. */
    private boolean hasAnother(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        if (file.cluster().equals(Coordinate.DEFAULT_CLUSTER)) return false;
        Coordinate below =
                new Coordinate(file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.file());
        return snapshot.readOther(below).current() > 0;
    }

    /** Returns the other applications that import each of these files. */
    public Map<Coordinate, List<String>> findApplications(List<FileSnapshot> files) {
        files.forEach(each ->
                wanted.add(new FileName(each.file().application(), each.file().file())));
        Map<Coordinate, List<String>> found = new HashMap<>();
        for (FileSnapshot each : files)
            found.put(
                    each.file(),
                    find(each).stream()
                            .map(address -> address.split("/", 3)[1])
                            .filter(name -> !name.equals(each.file().application()))
                            .distinct()
                            .toList());
        return found;
    }

    /** Returns the addresses of the files that import this file. */
    public Set<String> find(FileSnapshot snapshot) {
        Coordinate file = snapshot.file();
        if (wanted.add(new FileName(file.application(), file.file()))) {
            indexed.clear();
            allIndexed = false;
        }
        if (indexed.isEmpty() && !allIndexed) instead.forEach((at, text) -> index(at, Format.of(at.file()), text));
        if (allIndexed || snapshot.settings().equals(FileSettings.NONE)) {
            indexApplication(file);
        } else {
            ImportGraph.listApplications(view, FileKeys.ofEnvironment(file.environment()))
                    .forEach(this::indexApplication);
            allIndexed = true;
        }
        return readers.getOrDefault(new FileName(file.application(), file.file()), Set.of()).stream()
                // A reader in another cluster has a file of its own.
                .filter(at -> !at.equals(file) && mayRead(at, file))
                .map(Coordinate::toString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Indexes the releases that are being served in this file's application. */
    private void indexApplication(Coordinate any) {
        if (!indexed.add(any.application())) return;
        ImportGraph graph = new ImportGraph(view, any.environment());
        graph.files(any.application()).forEach((file, pointer) -> {
            if (instead.containsKey(file)) return;
            for (long number : pointer.served())
                graph.readRelease(file, number)
                        .ifPresent(release -> index(
                                file,
                                release.formatOf(file.file()),
                                release.release().text()));
        });
    }

    private static boolean mayRead(Coordinate reader, Coordinate file) {
        return reader.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                || Lookup.order(reader.cluster(), "").contains(file.cluster());
    }

    private void index(Coordinate at, Format format, Bytes text) {
        // Most files import nothing, and need not be parsed.
        if (!format.hasKeys() || !TextFile.shown(text).contains("import")) return;
        try {
            Map<String, String> keys = Document.stored(at.file(), format, text, NodeLimits.parsing())
                    .keys();
            if (keys == null) return;
            for (FileName each : Imports.of(at.application(), keys))
                if (wanted.contains(each))
                    readers.computeIfAbsent(each, name -> new HashSet<>()).add(at);
        } catch (InvalidDocumentException | IllegalArgumentException e) {
            // The file was released before imports were validated, and imports nothing in effect.
            return;
        }
    }
}
