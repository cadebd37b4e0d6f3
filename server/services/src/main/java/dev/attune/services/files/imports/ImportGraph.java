package dev.attune.services.files.imports;

import dev.attune.config.instance.FileUse;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The files of one environment in a view, and the imports between them. It reads each application's list of files once. Not thread-safe. */
public final class ImportGraph {
    private final StoreView view;
    private final String environment;
    private final ImportListCache imports;
    private final Map<String, Map<Coordinate, Pointer>> applications = new HashMap<>();

    public ImportGraph(StoreView view, String environment) {
        this(view, environment, new ImportListCache());
    }

    public ImportGraph(StoreView view, String environment, ImportListCache imports) {
        this.imports = imports;
        this.view = view;
        this.environment = environment;
    }

    /** Returns the pointers of an application's files, including deleted ones. The canary rules come without their audiences. */
    public Map<Coordinate, Pointer> files(String application) {
        return applications.computeIfAbsent(application, name -> readFiles(view, environment, name));
    }

    public static Map<Coordinate, Pointer> readFiles(StoreView view, String environment, String application) {
        Map<Coordinate, Pointer> files = new LinkedHashMap<>();
        for (KeyValue each : view.range(FileKeys.pointers(environment, application)))
            files.put(FileKeys.parse(each.key()).file(), Pointer.decode(each).withoutAudiences());
        return files;
    }

    /** Returns the applications that have been listed so far. */
    public Set<String> listedApplications() {
        return applications.keySet();
    }

    public Optional<Pointer> findPointer(Coordinate file) {
        return Optional.ofNullable(files(file.application()).get(file));
    }

    /** Reads a release; empty if it has been removed. */
    public Optional<StoredRelease> readRelease(Coordinate file, long number) {
        return view.get(FileKeys.release(file, number)).map(StoredRelease::decode);
    }

    /**
     * Returns the files of an application and all that they import, in every overlay.
     *
     * @param releases selects the releases of a file whose imports count
     */
    public Map<Coordinate, Pointer> findUsedBy(
            String application, BiFunction<Coordinate, Pointer, Collection<Long>> releases) {
        Map<Coordinate, Pointer> used = new LinkedHashMap<>(files(application));
        Deque<Coordinate> open = new ArrayDeque<>(used.keySet());
        while (!open.isEmpty()) {
            Coordinate file = open.remove();
            for (long number : releases.apply(file, Objects.requireNonNull(used.get(file))))
                for (FileName name : listImports(file, number))
                    files(name.application()).forEach((each, pointer) -> {
                        if (each.file().equals(name.file()) && used.putIfAbsent(each, pointer) == null) open.add(each);
                    });
        }
        return used;
    }

    /** Like {@link #findUsedBy}, but with the files that the application or its token reads without importing them. */
    public Map<Coordinate, Pointer> findReadBy(
            String application, BiFunction<Coordinate, Pointer, Collection<Long>> releases) {
        Map<Coordinate, Pointer> read = findUsedBy(application, releases);
        for (FileName name : listRecordedUses(application))
            files(name.application()).forEach((file, pointer) -> {
                if (file.file().equals(name.file())) read.put(file, pointer);
            });
        return read;
    }

    /** Returns the files that an application or its token reads without importing them. */
    public Set<FileName> listRecordedUses(String application) {
        return view.range(FileUse.range(new InstanceScope(environment, application))).stream()
                .map(each -> FileUse.Stored.decode(each).use())
                .map(each -> new FileName(each.owner(), each.file()))
                .collect(Collectors.toSet());
    }

    public List<FileName> listImports(Coordinate file, long number) {
        return readRelease(file, number).map(each -> imports.list(file, each)).orElse(List.of());
    }

    /** Returns one file of each application in a range of file keys. It skips the releases of each application. */
    public static List<Coordinate> listApplications(StoreView view, KeyRange files) {
        List<Coordinate> found = new ArrayList<>();
        Optional<Bytes> next = view.firstKey(files);
        while (next.isPresent()) {
            Coordinate file = FileKeys.parse(next.get()).file();
            found.add(file);
            next = view.firstKey(new KeyRange(
                    FileKeys.ofApplication(file.environment(), file.application())
                            .end(),
                    files.end()));
        }
        return found;
    }

    /**
     * Visits files and everything that they import, depth first and each name once.
     *
     * @param load reads a file, and returns the names that it imports
     */
    public static void follow(List<FileName> names, Set<FileName> visited, Function<FileName, List<FileName>> load) {
        for (FileName each : names) if (visited.add(each)) follow(load.apply(each), visited, load);
    }
}
