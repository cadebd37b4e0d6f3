package dev.attune.services.instances.subscribe;

import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.resolve.FileName;
import dev.attune.http.memory.LargeWork;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.subscribe.cache.FileCache;
import dev.attune.services.instances.subscribe.cache.Loaded;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files of one application, and of those it imports from, at one revision, parsed once for all subscribers. A
 * deleted file leaves a tombstone with its revision, so the changes since any earlier revision can be computed without
 * history. Not thread-safe.
 */
final class ApplicationState {
    // The entry of a file, its pointer, its maps and its cache slot.
    private static final int ENTRY_BYTES = 700;
    private static final long IMPORT_BYTES = 120;
    private static final int RULES_WEIGHT = 4;

    private final String environment;
    private final String application;
    /** By application and file name, then cluster. */
    private final Map<FileName, Map<String, Entry>> files = new HashMap<>();
    /** The names of the application's own files. */
    private final TreeSet<String> names = new TreeSet<>();
    /** The application's own files that have, or once had, imports. */
    private final Set<String> importers = new HashSet<>();
    /** Files whose release differs between instances. */
    private final Map<Coordinate, Pointer> gray = new HashMap<>();
    /** Files that a rollout has locked. */
    private final Map<Coordinate, LockedFile> held = new HashMap<>();

    private final FileCache cache;
    private boolean hasSharedFlags;
    private long revision;
    private long entryBytes;
    private volatile long parsedBytes;
    // The size at which an update was last found to be large.
    private volatile long expandedBytes;

    ApplicationState(String environment, String application, FileCache cache) {
        this.cache = cache;
        this.environment = environment;
        this.application = application;
    }

    /**
     * A file in one cluster.
     *
     * @param revision when the file last changed for an instance
     * @param pointer null when it is deleted
     * @param releases the releases that the pointer names, by number
     */
    record Entry(Coordinate file, long revision, @Nullable Pointer pointer, Map<Long, Loaded> releases) {
        static Entry deleted(Coordinate file, long revision) {
            return new Entry(file, revision, null, Map.of());
        }

        Optional<RolloutLock> findLock(long number) {
            return pointer == null ? Optional.empty() : pointer.findLock(number);
        }

        /** Estimates the memory of this entry, without the parsed releases. */
        long estimateBytes() {
            long imports = 0;
            for (Loaded each : releases.values())
                for (FileName name : each.imports())
                    imports += IMPORT_BYTES
                            + name.application().length()
                            + name.file().length();
            return ENTRY_BYTES
                    + imports
                    + 2L * file.toString().length()
                    + (pointer == null ? 0 : (long) RULES_WEIGHT * pointer.measureRules());
        }

        /**
         * Returns whether some instances may not get the file from this overlay, because it is deleted or a rollout
         * creates or deletes it.
         */
        boolean mayBeMissing() {
            if (pointer == null || pointer.stable() == 0) return true;
            return pointer.hold() != null && pointer.hold().release() == 0;
        }

        @Nullable Loaded release(CanarySelection selection) {
            if (pointer == null) return null;
            Long chosen = selection.releases().get(file);
            return releases.get(chosen == null ? Long.valueOf(pointer.stable()) : chosen);
        }
    }

    String application() {
        return application;
    }

    /** Returns the estimated size of all files when they are parsed or, if known to be large, expanded. Callable from any thread. */
    long parsedBytes() {
        return Math.max(parsedBytes, expandedBytes);
    }

    long revision() {
        return revision;
    }

    /** Records that all changes up to revision {@code to} have been applied. */
    void advance(long to) {
        revision = Math.max(revision, to);
    }

    /**
     * Reserves memory for entries and adds them. If there are new files that do not fit, this fails with {@code
     * OVERLOADED} and changes nothing.
     */
    void putAll(List<Entry> entries, MemoryPool share, Reservation held) {
        long added = 0;
        for (Entry each : entries) if (entry(each.file) == null) added += each.estimateBytes();
        // A reservation that is alone in its share could otherwise grow without limit.
        if (added > 0 && entryBytes > share.limit()) throw share.refusal();
        if (added > 0) held.require(entryBytes + added);
        entries.forEach(this::put);
        held.resize(entryBytes);
    }

    void put(Entry entry) {
        FileName name = new FileName(entry.file.application(), entry.file.file());
        Entry former = files.computeIfAbsent(name, n -> new HashMap<>()).put(entry.file.cluster(), entry);
        entryBytes += entry.estimateBytes() - (former == null ? 0 : former.estimateBytes());
        long total = parsedBytes;
        for (Loaded each : entry.releases.values()) total += each.bytes();
        for (Loaded each : former == null ? List.<Loaded>of() : former.releases.values()) {
            total -= each.bytes();
            if (!entry.releases.containsValue(each)) each.evict();
        }
        parsedBytes = total;
        if (name.application().equals(application)) {
            names.add(name.file());
            for (Loaded each : entry.releases.values()) if (!each.imports().isEmpty()) importers.add(name.file());
        }
        if (entry.pointer == null || entry.pointer.isSameForAll()) gray.remove(entry.file);
        else gray.put(entry.file, entry.pointer);
        if (entry.pointer == null || entry.pointer.hold() == null) held.remove(entry.file);
        else held.put(entry.file, new LockedFile(entry, entry.pointer));
    }

    /** Adds the shared feature flags for the views that have them. They are like a file of the application that only imports them. */
    void addSharedFlags() {
        hasSharedFlags = true;
        names.add(FlagSources.SHARED_FILE);
        importers.add(FlagSources.SHARED_FILE);
    }

    boolean hasSharedFlags() {
        return hasSharedFlags;
    }

    /** Counts every file that is not among {@code present} as deleted at {@code at}. */
    void dropOthers(Set<Coordinate> present, long at) {
        List<Entry> gone = new ArrayList<>();
        files.values()
                .forEach(byCluster -> byCluster.values().forEach(entry -> {
                    if (entry.pointer != null && !present.contains(entry.file)) gone.add(Entry.deleted(entry.file, at));
                }));
        gone.forEach(this::put);
    }

    /** Returns a release that is in the state; otherwise null. */
    @Nullable Loaded release(Coordinate file, long number) {
        Entry entry = entry(file);
        return entry == null ? null : entry.releases.get(number);
    }

    /** Returns the file and number of every release in the state. */
    Set<Held> held() {
        Set<Held> held = new HashSet<>();
        files.values()
                .forEach(byCluster -> byCluster
                        .values()
                        .forEach(entry ->
                                entry.releases.keySet().forEach(number -> held.add(new Held(entry.file, number)))));
        return held;
    }

    /** A file in one overlay. */
    record Address(FileName name, String cluster) {
        static Address of(Coordinate file) {
            return new Address(new FileName(file.application(), file.file()), file.cluster());
        }
    }

    /** One release of a file. */
    record Held(Coordinate file, long release) {}

    /** The application and every one that its files import from, directly or not. */
    Set<String> applications() {
        Set<String> applications = new TreeSet<>();
        applications.add(application);
        if (hasSharedFlags) applications.add(FlagSources.SHARED_APPLICATION);
        files.values()
                .forEach(byCluster -> byCluster
                        .values()
                        .forEach(entry -> entry.releases
                                .values()
                                .forEach(
                                        each -> each.imports().forEach(name -> applications.add(name.application())))));
        return applications;
    }

    /** The names of the application's own files, deleted ones too. */
    Set<String> names() {
        return names;
    }

    /** Returns the application's own files that a change of another file may affect. */
    Set<String> importers() {
        return importers;
    }

    /** Returns the canary (gray) releases that this instance gets. */
    CanarySelection selection(InstanceSpec instance) {
        return CanarySelection.of(gray, instance);
    }

    /** Returns the pointers of the files whose release differs between instances. */
    Map<Coordinate, Pointer> copyCanaries() {
        return Map.copyOf(gray);
    }

    /** Returns the releases that this instance would get instead of the stable ones after the rollout's switch. */
    CanarySelection selectionAfter(InstanceSpec instance, long rollout) {
        return selectLocked(instance, rollout, true);
    }

    /** Returns the releases that this instance would get instead of the stable ones after a rollback of the lock's holder. */
    CanarySelection selectionBefore(InstanceSpec instance, long lock) {
        return selectLocked(instance, lock, false);
    }

    private CanarySelection selectLocked(InstanceSpec instance, long lock, boolean applied) {
        Map<Coordinate, Long> chosen = new HashMap<>(selection(instance).releases());
        held.forEach((file, locked) -> locked.pointer()
                .findLock(lock)
                .ifPresent(found -> chosen.put(file, locked.pointer().findRelease(instance, found, applied))));
        return new CanarySelection(chosen);
    }

    /** Returns whether a lock is that of an edit of a canary rule which gives an instance no other content. */
    boolean isOutsideRuleEdit(InstanceSpec instance, long lock) {
        return held.values().stream().anyMatch(each -> each.isOutsideRuleEdit(instance, lock));
    }

    /** Returns the revision at which the files with this lock last changed for an instance; 0 if no file has it. */
    long findSwitchRevision(long lock) {
        for (Coordinate file : held.keySet()) {
            Entry entry = entry(file);
            if (entry != null && entry.findLock(lock).isPresent()) return entry.revision;
        }
        return 0;
    }

    /** Returns the undecided writes of the files that a view reads or imports. */
    UndecidedWrites findUndecided(ViewKey view, CanarySelection selection) {
        List<LockedFile> read = new ArrayList<>();
        Set<FileName> seen = new HashSet<>();
        List<String> roots = new ArrayList<>(held.isEmpty() ? Set.of() : importers);
        for (Coordinate each : held.keySet()) if (each.application().equals(application)) roots.add(each.file());
        for (String name : roots)
            if (view.sees(name))
                anyVisible(view, view.locate(application, name), seen, entry -> {
                    LockedFile locked = held.get(entry.file);
                    if (locked != null) read.add(locked);
                    return false;
                });
        read.sort(Comparator.comparingLong(each -> each.entry().revision));
        return new UndecidedWrites(read, selection);
    }

    /** Returns the write or rollout whose step has led to this entry; 0 if it holds no lock. */
    long findMover(Entry next) {
        if (next.pointer == null) return 0;
        LockedFile locked = held.get(next.file);
        Pointer last = locked == null ? null : locked.pointer();
        for (RolloutLock each : next.pointer.locks()) {
            RolloutLock old =
                    last == null ? null : last.findLock(each.rollout()).orElse(null);
            if (last == null
                    || old == null
                    || !old.cohort().equals(each.cohort())
                    || last.hasApplied(old) != next.pointer.hasApplied(each)) return each.rollout();
        }
        return 0;
    }

    /** Returns whether another change is in progress in a file with this lock, or was merged into its candidate. */
    boolean sharesFile(long lock) {
        return held.entrySet().stream()
                .anyMatch(each -> each.getValue()
                        .pointer()
                        .findLock(lock)
                        .filter(own ->
                                each.getValue().pointer().second() != null || isMerged(each.getKey(), own.release()))
                        .isPresent());
    }

    private boolean isMerged(Coordinate file, long number) {
        Loaded release = release(file, number);
        return release != null && release.parsed().merged();
    }

    /** Returns the entry of a pointer that has just moved. If it was only locked or unlocked, it keeps its revision, and causes no update. */
    Entry keepRevisionIfSame(Entry next) {
        Entry last = entry(next.file);
        if (last == null || last.pointer == null) return next;
        boolean same = next.pointer == null
                ? last.pointer.isDeleted() && last.pointer.isSameForAll()
                : next.pointer.servesSameAs(last.pointer);
        return same ? new Entry(next.file, last.revision, next.pointer, next.releases) : next;
    }

    /** Returns the changes to the view from one selection to the other. */
    ConfigUpdate difference(ViewKey view, CanarySelection now, CanarySelection then) {
        return difference(view, names, contents(view, now), contents(view, then));
    }

    /**
     * Returns what would change in a view if some files had other releases.
     *
     * @param proposed empty for a file that would be deleted
     */
    ConfigUpdate difference(ViewKey view, CanarySelection selection, Map<Address, Optional<Loaded>> proposed) {
        TreeSet<String> candidates = new TreeSet<>(importers);
        for (Address each : proposed.keySet())
            if (each.name.application().equals(application)) candidates.add(each.name.file());
        TreeSet<String> nextNames = new TreeSet<>(names);
        nextNames.addAll(candidates);
        Contents next = contents(view, nextNames, name -> winner(view, selection, name, proposed));
        if (!view.reader().asWritten())
            for (String name : names) if (view.sees(name) && next.refers(name)) candidates.add(name);
        return difference(view, candidates, contents(view, selection), next);
    }

    private ConfigUpdate difference(ViewKey view, Collection<String> candidates, Contents old, Contents next) {
        List<FileContent> contents = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        for (String name : candidates) {
            if (!view.sees(name)) continue;
            Optional<FileContent> before = old.of(name);
            Optional<FileContent> after = next.of(name);
            if (after.isEmpty() && before.isPresent()) removed.add(name);
            if (after.isPresent() && !(before.isPresent() && before.get().showsSameAs(after.get())))
                contents.add(after.get());
        }
        return new ConfigUpdate(revision, false, contents, removed);
    }

    /** Every file of the view. */
    ConfigUpdate complete(ViewKey view, CanarySelection selection) {
        return new ConfigUpdate(revision, true, contents(view, selection).listAll(), List.of());
    }

    /** Returns the view's changes after revision {@code earlier}; empty if there are none. */
    Optional<ConfigUpdate> since(ViewKey view, CanarySelection selection, long earlier) {
        return changes(view, selection, names, earlier);
    }

    /**
     * Returns the view's changes to the files in {@code among} after revision {@code earlier}; empty if there are none.
     */
    Optional<ConfigUpdate> changes(ViewKey view, CanarySelection selection, Collection<String> among, long earlier) {
        TreeSet<String> changed = new TreeSet<>();
        for (String name : among)
            if (view.sees(name)
                    && anyVisible(
                            view, view.locate(application, name), new HashSet<>(), entry -> entry.revision > earlier))
                changed.add(name);
        if (changed.isEmpty()) return Optional.empty();
        Contents all = contents(view, selection);
        // A placeholder's value may come from any file, including a deleted one.
        if (!view.reader().asWritten())
            for (String name : names) if (view.sees(name) && all.refers(name)) changed.add(name);
        List<FileContent> contents = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        for (String name : changed) {
            Optional<FileContent> content = all.of(name);
            content.ifPresent(contents::add);
            if (content.isEmpty()) removed.add(name);
        }
        return Optional.of(new ConfigUpdate(revision, false, contents, removed));
    }

    /**
     * Returns whether an entry whose changes are visible passes a test: one in the overlay that supplies the file, in an
     * overlay with higher precedence, or in the file's imports.
     */
    private boolean anyVisible(ViewKey view, FileName name, Set<FileName> seen, Predicate<Entry> test) {
        if (!seen.add(name)) return false;
        for (String cluster : view.clusters()) {
            Entry entry = entry(name, cluster);
            if (entry == null) continue;
            if (test.test(entry)) return true;
            if (entry.pointer == null) continue;
            for (Loaded each : entry.releases.values())
                for (FileName below : each.imports()) if (anyVisible(view, below, seen, test)) return true;
            if (!entry.mayBeMissing()) return false;
        }
        return false;
    }

    /** Returns the view's files whose values may depend on other files. */
    Set<String> listWithPlaceholders(ViewKey view, CanarySelection selection) {
        return names.stream()
                .filter(view::sees)
                .filter(contents(view, selection)::refers)
                .collect(Collectors.toSet());
    }

    /** Returns the current content of each file for the view. */
    Contents contents(ViewKey view, CanarySelection selection) {
        return contents(view, names, name -> winner(view, selection, name, Map.of()));
    }

    private Contents contents(ViewKey view, Collection<String> all, Function<FileName, @Nullable Loaded> find) {
        requireSuitableThread(expandedBytes);
        return new Contents(environment, application, all, view, find, bytes -> {
            cache.admitUpdate(application, bytes);
            requireSuitableThread(bytes);
        });
    }

    private void requireSuitableThread(long updateBytes) {
        if (!cache.isLarge(updateBytes) || LargeWork.isExclusive()) return;
        expandedBytes = updateBytes;
        throw new LargeUpdateException();
    }

    private @Nullable Loaded winner(
            ViewKey view, CanarySelection selection, FileName name, Map<Address, Optional<Loaded>> proposed) {
        for (String cluster : view.clusters()) {
            Entry entry = entry(name, cluster);
            Loaded loaded = entry == null ? null : entry.release(selection);
            if (!proposed.isEmpty())
                loaded = proposed.getOrDefault(new Address(name, cluster), Optional.ofNullable(loaded))
                        .orElse(null);
            if (loaded != null) return loaded;
        }
        return null;
    }

    private @Nullable Entry entry(Coordinate file) {
        return entry(new FileName(file.application(), file.file()), file.cluster());
    }

    private @Nullable Entry entry(FileName name, String cluster) {
        Map<String, Entry> byCluster = files.get(name);
        return byCluster == null ? null : byCluster.get(cluster);
    }
}
