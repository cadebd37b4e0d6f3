package dev.attune.services.instances.subscribe;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.instances.subscribe.cache.Loaded;
import dev.attune.services.instances.subscribe.cache.ParsedRelease;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads an application's current files, and those of the applications they import from, out of the keyspace. */
final class ApplicationReader {
    private static final int INLINE_BYTES = 64 << 10;

    private final KeyspaceClient reads;
    private final FileCache cache;
    // Null for a follower, whose subscribers may need only some files.
    private final @Nullable LongConsumer admit;
    private final String environment;
    private final String application;

    ApplicationReader(Keyspace keyspace, FileCache cache, String environment, String application) {
        this(keyspace, cache, environment, application, null);
    }

    /** @param admit receives the parsed size of a load after each file, and throws to end it */
    ApplicationReader(
            Keyspace keyspace, FileCache cache, String environment, String application, @Nullable LongConsumer admit) {
        this.admit = admit;
        this.cache = cache;
        this.reads = new KeyspaceClient(keyspace);
        this.environment = environment;
        this.application = application;
    }

    /**
     * Files at one revision.
     *
     * @param linearizable whether a majority confirmed that they include every acknowledged write
     * @param applications the applications that the files belong to
     */
    record Result(long revision, boolean linearizable, Set<String> applications, List<Found> files) {
        /** Returns the estimated size of the releases that were read, when they are parsed. */
        long parsedBytes() {
            return files.stream()
                    .flatMap(each -> each.releases().values().stream())
                    .mapToLong(Loaded::bytes)
                    .sum();
        }
    }

    /**
     * One file as read.
     *
     * @param releases those that the pointer names and the caller did not have, by number
     */
    record Found(Coordinate file, Pointer pointer, Map<Long, Loaded> releases) {}

    /**
     * Reads all files at one revision: the newest or, without a majority, this node's.
     *
     * @param also further applications whose files are needed
     * @param held releases that the caller already has
     */
    CompletableFuture<Result> load(Set<String> also, Set<ApplicationState.Held> held) {
        Operation.Range own = Operation.Range.of(FileKeys.pointers(environment, application));
        return reads.async()
                .found(own, ReadLevel.LINEARIZABLE)
                .thenApply(found -> new Loading(found.revision(), true, held).first(application, found.keyValues()))
                .exceptionallyCompose(noMajority -> reads.async()
                        .found(own, ReadLevel.STALE)
                        .thenApply(found ->
                                new Loading(found.revision(), false, held).first(application, found.keyValues())))
                .thenCompose(loading -> releases(loading.also(also)));
    }

    /** Reads this node's state once it has reached a revision, without a round trip to the leader. */
    CompletableFuture<Result> loadAtLeast(long revision, Set<String> also) {
        return reads.async()
                .found(Operation.Range.of(FileKeys.pointers(environment, application)), ReadLevel.atLeast(revision))
                .thenCompose(found -> releases(new Loading(found.revision(), false, Set.of())
                        .first(application, found.keyValues())
                        .also(also)));
    }

    /** Reads all files at a past revision, which must be at least 1. */
    CompletableFuture<Result> loadAt(long revision) {
        Operation.Range own =
                Operation.Range.of(FileKeys.pointers(environment, application)).atRevision(revision);
        return reads.async()
                .found(own, ReadLevel.LINEARIZABLE)
                .thenCompose(
                        found -> releases(new Loading(revision, true, Set.of()).first(application, found.keyValues())))
                .thenApply(read -> {
                    for (Found each : read.files())
                        if (!each.releases.keySet().containsAll(each.pointer.served()))
                            throw new AttuneException(ErrorCode.COMPACTED, "a release of that time is no longer kept");
                    return read;
                });
    }

    /** Completes with the newest revision, confirmed by a majority. */
    CompletableFuture<Long> newestRevision() {
        KeyRange anyKey =
                KeyRange.key(FileKeys.pointers(environment, application).start());
        return reads.async()
                .found(Operation.Range.of(anyKey), ReadLevel.LINEARIZABLE)
                .thenApply(KeyspaceClient.Found::revision);
    }

    // Releases are immutable, so any state at or after the pointers' revision gives the same result.
    private CompletableFuture<Result> releases(Loading loading) {
        while (!loading.missing.isEmpty()) {
            CompletableFuture<Void> step = CompletableFuture.supplyAsync(
                            () -> loadRelease(loading, loading.missing.removeFirst()),
                            cache.executorFor(loading.bytes, Runnable::run))
                    .thenCompose(read -> read);
            // A loop where reads complete at once, so that many files do not make a deep stack.
            if (!step.isDone() || step.isCompletedExceptionally()) return step.thenCompose(done -> releases(loading));
        }
        return nextApplication(loading);
    }

    private CompletableFuture<Void> loadRelease(Loading loading, ApplicationState.Held next) {
        return readRelease(loading, next).thenCompose(found -> {
            loading.storedBytes += found.map(each -> each.value().size()).orElse(0);
            // A request is refused during congestion. A follower is not, so it leaves the threads for small reads.
            if (admit == null && loading.storedBytes > INLINE_BYTES && !LargeWork.isCurrentThread())
                return CompletableFuture.supplyAsync(
                                () -> readRelease(loading, next).thenAccept(again -> addRelease(loading, next, again)),
                                LargeWork::execute)
                        .thenCompose(added -> added);
            addRelease(loading, next, found);
            return CompletableFuture.completedFuture(null);
        });
    }

    private CompletableFuture<Optional<KeyValue>> readRelease(Loading loading, ApplicationState.Held next) {
        return reads.async().one(FileKeys.release(next.file(), next.release()), ReadLevel.atLeast(loading.revision));
    }

    private void addRelease(Loading loading, ApplicationState.Held next, Optional<KeyValue> found) {
        Found file = loading.files.get(next.file());
        if (found.isPresent() && file != null)
            loading.add(file, next.release(), parse(file.file, file.pointer, StoredRelease.decode(found.get())));
        if (admit != null) admit.accept(loading.bytes);
    }

    /** Parses a release into the cache. For a follower, a large release without imports is parsed only when it is needed. */
    Loaded parse(Coordinate file, Pointer pointer, StoredRelease stored) {
        long number = stored.release().number();
        return parse(file, pointer, stored, () -> reread(file, pointer, number));
    }

    /** Caches a release that a vote has parsed already. */
    Loaded adopt(Coordinate file, Pointer pointer, ParsedRelease proposed) {
        long number = proposed.content().release();
        return new Loaded(proposed.atRevision(pointer.revision()), cache, () -> reread(file, pointer, number));
    }

    /** @param reload parses the release again after an eviction */
    Loaded parse(Coordinate file, Pointer pointer, StoredRelease stored, Supplier<ParsedRelease> reload) {
        Bytes content = stored.release().text();
        if (admit != null) return new Loaded(ParsedRelease.parseForRequest(file, pointer, stored), cache, reload);
        // The weight makes the follower run as large work, where it can read the release again without waiting.
        if (content.size() > LargeWork.BYTES
                && cache.isLarge((long) content.size() * MemoryBudget.PARSE_WEIGHT)
                && !mayImport(content.toUtf8())) return new Loaded(content.size(), cache, reload);
        return new Loaded(ParsedRelease.of(file, pointer, stored), cache, reload);
    }

    /** An escape or UTF-16 could hide the name of the key. */
    private static boolean mayImport(String text) {
        return text.contains("import") || text.indexOf('\\') >= 0 || text.indexOf(0) >= 0;
    }

    // A stale read waits for no other member, and this node had the release before.
    private ParsedRelease reread(Coordinate file, Pointer pointer, long number) {
        KeyValue stored = reads.async()
                .one(FileKeys.release(file, number), ReadLevel.STALE)
                .join()
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.UNAVAILABLE,
                        "Release " + number + " of " + file + " was removed while it was read. Try again."));
        return ParsedRelease.of(file, pointer, StoredRelease.decode(stored));
    }

    private CompletableFuture<Result> nextApplication(Loading loading) {
        Iterator<String> wanted = loading.wanted.iterator();
        while (wanted.hasNext()) {
            String next = wanted.next();
            if (!loading.applications.add(next)) continue;
            Operation.Range pointers =
                    Operation.Range.of(FileKeys.pointers(environment, next)).atRevision(loading.revision);
            return reads.async()
                    .found(pointers, ReadLevel.atLeast(loading.revision))
                    .thenCompose(found -> {
                        loading.pointers(found.keyValues());
                        return releases(loading);
                    });
        }
        return CompletableFuture.completedFuture(loading.result());
    }

    /** A load in progress. Only one step accesses it at a time. */
    private static final class Loading {
        private final long revision;
        private final boolean linearizable;
        private final Set<ApplicationState.Held> held;
        private final Set<String> applications = new TreeSet<>();
        private final Set<String> wanted = new LinkedHashSet<>();
        private final Map<Coordinate, Found> files = new HashMap<>();
        private final ArrayDeque<ApplicationState.Held> missing = new ArrayDeque<>();
        private long bytes;
        long storedBytes;

        Loading(long revision, boolean linearizable, Set<ApplicationState.Held> held) {
            this.revision = revision;
            this.linearizable = linearizable;
            this.held = held;
        }

        Loading first(String application, List<KeyValue> found) {
            applications.add(application);
            pointers(found);
            return this;
        }

        Loading also(Set<String> others) {
            wanted.addAll(others);
            return this;
        }

        void pointers(List<KeyValue> found) {
            for (KeyValue each : found) {
                Coordinate file = FileKeys.parse(each.key()).file();
                Pointer pointer = Pointer.decode(each);
                files.put(file, new Found(file, pointer, new HashMap<>()));
                for (Long number : pointer.served()) {
                    ApplicationState.Held release = new ApplicationState.Held(file, number);
                    if (!held.contains(release)) missing.add(release);
                }
            }
        }

        void add(Found file, long number, Loaded loaded) {
            file.releases.put(number, loaded);
            bytes += loaded.bytes();
            loaded.imports().forEach(each -> wanted.add(each.application()));
        }

        Result result() {
            return new Result(revision, linearizable, applications, List.copyOf(files.values()));
        }
    }
}
