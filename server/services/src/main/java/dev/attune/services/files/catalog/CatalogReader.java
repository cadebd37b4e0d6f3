package dev.attune.services.files.catalog;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decides which environments and applications exist. Checks no permissions. Thread-safe; blocks. */
public final class CatalogReader {
    private final KeyspaceClient store;

    public CatalogReader(KeyspaceClient store) {
        this.store = store;
    }

    /** Fails with {@code FAILED_PRECONDITION} if a new file would create an environment or application where that is forbidden. */
    public void requireKnownNames(FileSnapshot snapshot) {
        if (snapshot.pointer().filter(each -> !each.isDeleted()).isPresent()) return;
        String environment = snapshot.file().environment();
        ReadLevel level = snapshot.view().level();
        List<KeyValue> found = snapshot.view().getAll(List.of(CatalogEntry.ROOT, CatalogEntry.key(environment, "")));
        if (CatalogEntry.decode(found.get(1)).strict()) {
            require(environment, snapshot.file().application(), level);
            return;
        }
        if (CatalogEntry.decode(found.get(0)).strict()) require(environment, "", level);
    }

    /** Fails with {@code FAILED_PRECONDITION} unless the name exists. */
    public void require(String environment, String application, ReadLevel level) {
        if (exists(environment, application, level)) return;
        String kind = application.isEmpty() ? "environment" : "application";
        String name = application.isEmpty() ? environment : environment + "/" + application;
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                kind + " " + name + " does not exist (expected: correct the name, or run attune " + kind + " create "
                        + name + ")");
    }

    /** @param application empty for the environment itself */
    public boolean exists(String environment, String application, ReadLevel level) {
        Optional<KeyValue> entry = store.one(CatalogEntry.key(environment, application), level);
        if (entry.isEmpty())
            return findFirst(range(environment, application), level).isPresent();
        return CatalogEntry.decode(entry.get()).deleted()
                ? countFiles(environment, application, level, file -> true) > 0
                : true;
    }

    /** Returns the applications of an environment, or the environments for an empty name. */
    public NameListing listNames(String environment, ReadLevel level) {
        return complete(
                environment,
                environment.isEmpty()
                        ? names(
                                FileKeys.all(),
                                level,
                                key -> FileKeys.parse(key).file().environment(),
                                FileKeys::ofEnvironment)
                        : names(
                                FileKeys.ofEnvironment(environment),
                                level,
                                key -> FileKeys.parse(key).file().application(),
                                name -> FileKeys.ofApplication(environment, name)));
    }

    /** Lists the names with one small read each, skipping the keys below each name. */
    private NameListing names(
            KeyRange all, ReadLevel level, Function<Bytes, String> name, Function<String, KeyRange> below) {
        Set<String> names = new TreeSet<>();
        KeyRange rest = all;
        ReadLevel pageLevel = level;
        while (true) {
            KeyspaceClient.Found first =
                    store.found(Operation.Range.of(rest).withLimit(1).withView(Operation.View.KEYS_ONLY), pageLevel);
            if (first.keyValues().isEmpty()) return new NameListing(first.revision(), List.copyOf(names));
            String found = name.apply(first.keyValues().get(0).key());
            names.add(found);
            rest = new KeyRange(below.apply(found).end(), all.end());
            pageLevel = ReadLevel.atLeast(first.revision());
        }
    }

    /** Adds created names to those that have had files, and removes deleted names. An empty environment stands for the list of environments. */
    private NameListing complete(String environment, NameListing withFiles) {
        ReadLevel level = ReadLevel.atLeast(withFiles.revision());
        Bytes folder = CatalogEntry.folder(environment);
        List<KeyValue> entries = store.range(KeyRange.prefix(folder), level);
        Set<String> names = new TreeSet<>(withFiles.names());

        for (KeyValue each : entries) {
            String name = each.key().toUtf8().substring(folder.size());
            boolean exists = environment.isEmpty() ? exists(name, "", level) : exists(environment, name, level);
            if (exists) names.add(name);
            else names.remove(name);
        }
        return new NameListing(withFiles.revision(), List.copyOf(names));
    }

    /** Returns the files that are current, or that a rollout is creating. */
    public List<Coordinate> listFiles(String environment, String application, ReadLevel level) {
        List<Coordinate> files = new ArrayList<>();
        visit(range(environment, application), level, files::add);
        return files;
    }

    /** Counts the matching files of {@link #listFiles} without retaining them. */
    public int countFiles(String environment, String application, ReadLevel level, Predicate<Coordinate> matches) {
        AtomicInteger count = new AtomicInteger();
        visit(range(environment, application), level, file -> {
            if (matches.test(file)) count.incrementAndGet();
        });
        return count.get();
    }

    private void visit(KeyRange range, ReadLevel level, Consumer<Coordinate> files) {
        Optional<Coordinate> next = findFirst(range, level);
        // After the first read, this node's state is recent enough.
        while (next.isPresent()) {
            Coordinate any = next.get();
            for (KeyValue each : store.range(FileKeys.pointers(any.environment(), any.application()), ReadLevel.STALE))
                if (!Pointer.decode(each).served().isEmpty())
                    files.accept(FileKeys.parse(each.key()).file());
            next = findFirst(
                    new KeyRange(range(any.environment(), any.application()).end(), range.end()), ReadLevel.STALE);
        }
    }

    private Optional<Coordinate> findFirst(KeyRange range, ReadLevel level) {
        return store
                .found(Operation.Range.of(range).withLimit(1).withView(Operation.View.KEYS_ONLY), level)
                .keyValues()
                .stream()
                .findFirst()
                .map(each -> FileKeys.parse(each.key()).file());
    }

    private static KeyRange range(String environment, String application) {
        return application.isEmpty()
                ? FileKeys.ofEnvironment(environment)
                : FileKeys.ofApplication(environment, application);
    }
}
