package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.instances.CanaryPreview;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.resolve.Imports;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.instances.InstanceDirectory.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Queries the connected instances for callers. What a caller may not read is refused or omitted. Thread-safe; blocks.
 */
public final class InstanceService {
    private static final int UNUSED_BYTES_MAX = 16 << 20;
    private static final int UNUSED_ENTRY_BYTES = 64;

    private final InstanceDirectory directory;
    private final FileService files;

    public InstanceService(InstanceDirectory directory, FileService files) {
        this.directory = directory;
        this.files = files;
    }

    /** Returns a page of an environment's instances, with the status of the files that the caller may read. */
    public FleetView<InstancePage> find(Principal caller, String environment, InstancePage.Criteria criteria) {
        caller.require(List.of(Verb.READ), environment, criteria.application(), criteria.file());
        Selection selection = Selection.of(environment, criteria.application());
        if (!criteria.file().isEmpty())
            selection = selection.onlyAffectedBy(
                    List.of(new Coordinate(environment, criteria.application(), criteria.cluster(), criteria.file())));
        return query(
                selection,
                new InstanceQuery.Search(caller.rights().onlyReading(), criteria),
                pages -> InstancePage.merge(pages.toList(), criteria.limit()));
    }

    /** Returns the instances that a change of the file would affect, also through imports. */
    public FleetView<List<InstanceRecord>> touched(Principal caller, Coordinate file) {
        caller.require(file, Verb.READ);
        return directory
                .listRecords(selectAffected(file, ""), ReadLevel.LINEARIZABLE)
                .map(all -> all.stream()
                        .filter(each -> caller.rights()
                                .allows(
                                        Verb.READ,
                                        file.environment(),
                                        each.spec().application(),
                                        ""))
                        .toList());
    }

    /** Returns which of the {@link #touched} instances a canary rule would select. */
    public CanaryPreview previewCanary(Principal caller, Coordinate file, GrayDraft rule) {
        return new CanaryMatcher(
                        files.read(caller, file, ReadLevel.LINEARIZABLE).pointer(), rule)
                .preview(touched(caller, file));
    }

    /** Returns the number of {@link #touched} instances. */
    public FleetView<Integer> countTouched(Principal caller, Coordinate file) {
        caller.require(file, Verb.READ);
        InstancePage.Criteria any = InstancePage.Criteria.unfiltered("", "", 1);
        return query(
                selectAffected(file, ""),
                new InstanceQuery.Search(caller.rights().onlyReading(), any),
                pages -> pages.mapToInt(InstancePage::found).sum());
    }

    /** Returns the outcome of a release on the instances of the file's application. */
    public FleetView<ReleaseTally> outcome(Principal caller, Coordinate file, long release) {
        caller.require(file, Verb.READ);
        return query(
                selectAffected(file, file.application()),
                new InstanceQuery.Outcome(
                        file.file(),
                        release,
                        files.countCopies(caller, file, release),
                        files.listOlderCanaries(caller, file, release)),
                tallies -> tallies.reduce(ReleaseTally.EMPTY, ReleaseTally::plus));
    }

    private static Selection selectAffected(Coordinate file, String application) {
        return Selection.of(file.environment(), application).onlyAffectedBy(List.of(file));
    }

    private <R, T> FleetView<T> query(Selection selection, InstanceQuery<R> query, Function<Stream<R>, T> merge) {
        return directory
                .runQuery(selection, query, ReadLevel.LINEARIZABLE)
                .map(parts -> merge.apply(parts.stream().map(InstanceDirectory.Part::result)));
    }

    /**
     * The config keys that no instance reads.
     *
     * @param instances the number of instances that reported which keys they read
     */
    public record Unused(int instances, List<Key> keys) {
        /** A config key and the file that defines it. */
        public record Key(Coordinate file, String key) {}
    }

    /** Returns the keys of an application's current files that no connected instance has read, also through imports. */
    public FleetView<Unused> unused(Principal caller, String environment, String application) {
        caller.require(List.of(Verb.READ), environment, application, "");
        FileListing listing = files.list(caller, environment, application, ReadLevel.LINEARIZABLE);
        Set<String> publicNames = files.listPublic(caller, environment, application);
        List<Coordinate> shared = listing.files().stream()
                .map(FileListing.Entry::file)
                .filter(each -> publicNames.contains(each.file()))
                .toList();
        FleetView<InstanceQuery.KeyUsage> own = readUsage(Selection.of(environment, application));
        FleetView<InstanceQuery.KeyUsage> usage =
                shared.isEmpty() ? own : readUsage(Selection.of(environment, "").onlyAffectedBy(shared));
        List<Unused.Key> unused = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        for (FileListing.Entry each : listing.files()) {
            Set<String> read = (publicNames.contains(each.file().file()) ? usage : own)
                    .value()
                    .keys();
            FileView view = files.read(caller, each.file(), each.pointer().stable(), ReadLevel.LINEARIZABLE);
            Map<String, String> keys = view.keys(each.file().file()).orElse(Map.of());
            if (each.file().file().equals(FlagSources.FILE) && FlagSources.areFlags(keys)) continue;
            for (String key : keys.keySet())
                if (!read.contains(key) && !Imports.isImport(key))
                    unused.add(countUnused(new Unused.Key(each.file(), key), bytes));
        }
        return usage.map(all -> new Unused(Math.max(all.instances(), own.value().instances()), unused));
    }

    private FleetView<InstanceQuery.KeyUsage> readUsage(Selection selection) {
        return query(selection, new InstanceQuery.ReadKeys(), Stream::toList)
                .map(parts -> new InstanceQuery.KeyUsage(
                        parts.stream()
                                .mapToInt(InstanceQuery.KeyUsage::instances)
                                .sum(),
                        parts.stream().flatMap(each -> each.keys().stream()).collect(Collectors.toSet())));
    }

    private static Unused.Key countUnused(Unused.Key unused, AtomicLong bytes) {
        int size = UNUSED_ENTRY_BYTES
                + unused.key.length()
                + unused.file.file().length()
                + unused.file.cluster().length();
        if (bytes.addAndGet(size) > UNUSED_BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, "The list of unused keys exceeds " + UNUSED_BYTES_MAX + " bytes.");
        return unused;
    }
}
