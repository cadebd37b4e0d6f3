package dev.attune.services.write.stops;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.config.diff.StoppedEdit;
import dev.attune.config.format.Document;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TunedValues;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.write.plan.ResolvedEdit;
import dev.attune.services.write.stops.EditProtection.Candidate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stopped edits of an environment, as one request sees them. Not thread-safe; blocks. */
public final class StoppedEdits {
    private final KeyspaceClient store;
    private final ReadLevel level;
    private final FilePermissions permissions;
    private final Map<Coordinate, List<StoppedWrite>> stops = new LinkedHashMap<>();
    private final Map<StoppedWrite, Long> revisions = new HashMap<>();

    StoppedEdits(KeyspaceClient store, String environment, ReadLevel level, FilePermissions permissions) {
        this.store = store;
        this.level = level;
        this.permissions = permissions;
        for (KeyValue each : store.range(StoppedWrite.all(environment), level))
            revisions.put(Records.read(each.value(), StoppedWrite.class), each.modRevision());
        revisions.keySet().stream()
                .sorted(Comparator.comparing(StoppedWrite::kind)
                        .thenComparingLong(each -> -revisions.getOrDefault(each, 0L)))
                .forEach(each -> stops.computeIfAbsent(each.file(), file -> new ArrayList<>())
                        .add(each));
    }

    /** Returns the files that have a stopped edit. */
    Set<Coordinate> listFiles() {
        return stops.keySet();
    }

    /** Fails with {@code FAILED_PRECONDITION} if the content of a queued release repeats a rollout that was stopped while it waited. */
    static void requireNoneSince(FileSnapshot file, StoredRelease queued, Bytes next, List<String> declares) {
        Candidate write = new Candidate(
                file.file(),
                file.format(),
                file.current() == 0 ? null : file.readCurrentContent(),
                next,
                SecretAliases.NONE,
                declares);
        for (KeyValue each : file.view().range(StoppedWrite.all(file.file().environment()))) {
            if (each.modRevision() <= queued.release().revision()) continue;
            StoppedWrite stop = Records.read(each.value(), StoppedWrite.class);
            if (stop.kind() != StoppedWrite.Kind.ROLLOUT || !stop.file().equals(file.file())) continue;
            Optional<CodedWarning> repeated =
                    new RepeatedParts(file.file().file(), compare(file.view(), stop, write)).toWarning();
            if (repeated.isPresent())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        file.file() + ": " + repeated.get().message());
        }
    }

    /** Returns whether an edit is known to repeat a part of one that was stopped, or that a rollout is still testing. */
    public static boolean isRepeatedBy(StoreView view, ResolvedEdit edit) {
        FileSnapshot file = edit.snapshot();
        Candidate write = new Candidate(
                file.file(),
                file.format(),
                file.current() == 0 ? null : file.readCurrentContent(),
                edit.bytes(),
                SecretAliases.NONE);
        Stream<StoppedWrite> stopped = view.range(StoppedWrite.all(file.file().environment())).stream()
                .map(each -> Records.read(each.value(), StoppedWrite.class))
                .filter(each -> each.file().equals(file.file()));
        Stream<StoppedWrite> tested = file.pointer().stream()
                .flatMap(pointer -> pointer.locks().stream())
                .map(lock -> new StoppedWrite(
                        file.file(), StoppedWrite.Kind.ROLLOUT, lock.former(), lock.release(), "", null, null));
        return Stream.concat(stopped, tested)
                .flatMap(stop -> compare(view, stop, write).stream())
                .anyMatch(RepeatedParts.Entry::known);
    }

    /** Returns the parts of stopped edits that a write repeats. */
    RepeatedParts find(Candidate write) {
        List<StoppedWrite> candidates = new ArrayList<>(stops.getOrDefault(write.file(), List.of()));
        // A new file may be another one of its application, renamed.
        if (write.current() == null)
            stops.forEach((file, others) -> {
                if (!file.equals(write.file())
                        && file.application().equals(write.file().application())
                        && permissions.allows(Verb.READ, file)) candidates.addAll(others);
            });
        List<RepeatedParts.Entry> entries = new ArrayList<>();
        for (StoppedWrite stop : candidates)
            entries.addAll(new Transactions(store).read(level, view -> compare(view, stop, write)));
        return new RepeatedParts(write.file().file(), entries);
    }

    static List<RepeatedParts.Entry> compare(StoreView view, StoppedWrite stop, Candidate write) {
        boolean own = stop.file().equals(write.file());
        TunedValues tuned = DeclaredValues.readStored(view, write.file()).orElse(TunedValues.NONE);
        Document current = own ? write.parse(write.current(), tuned) : readCurrent(view, stop);
        Document next = write.parse(write.next(), tuned.without(write.declares()::contains));
        List<RepeatedParts.Entry> entries = new ArrayList<>();
        boolean known = stop.forEachEdit(view, (before, after) -> {
            StoppedEdit edit = new StoppedEdit(before, after, write.secrets().forEdit(before, after, current));
            if (own || (next != null && edit.resembles(next)))
                // A file that was deleted since shows nothing of what the edit removed or moved.
                edit.findRepeats(current == null ? before : current, next)
                        .forEach(each -> entries.add(new RepeatedParts.Entry(stop, each, true)));
        });
        if (!known && own && (next != null || stop.after() == 0))
            entries.add(
                    new RepeatedParts.Entry(stop, new StoppedEdit.Repeat(StoppedEdit.Action.CHANGES, "", ""), false));
        return entries;
    }

    private static @Nullable Document readCurrent(StoreView view, StoppedWrite stop) {
        long number = view.get(FileKeys.pointer(stop.file()))
                .map(stored -> Pointer.decode(stored).stable())
                .orElse(0L);
        return stop.parse(StoppedWrite.readRelease(view, stop.file(), number).orElse(null));
    }

    /** Returns the keys of a file at which a source with its rolled-back writes would be refused. A secret's value stays on the server. */
    List<String> listRolledBack(Coordinate file) {
        Set<String> names = new TreeSet<>();
        for (StoppedWrite stop : stops.getOrDefault(file, List.of()))
            if (stop.kind() == StoppedWrite.Kind.UNDO || stop.kind() == StoppedWrite.Kind.ROLLBACK) {
                boolean known = new Transactions(store).read(level, view -> {
                    Document current = readCurrent(view, stop);
                    return stop.forEachEdit(
                            view,
                            (before, after) -> new StoppedEdit(before, after, Secrets::mask)
                                    .findRepeats(current, after)
                                    .forEach(each -> names.add(each.name(file.file()))));
                });
                if (!known) names.add(file.file());
            }
        return List.copyOf(names);
    }

    /** Forgets the edits of a file unless the source of a promotion has one, which a promotion of other keys could still copy. */
    void forgetUnlessIn(Candidate source) {
        boolean givenUp = source.next() == null
                ? source.current() == null
                : find(source).entries().stream().noneMatch(RepeatedParts.Entry::known);
        if (givenUp) forget(source.file());
    }

    /** Forgets the edits of a file, because the source has given them up or may release them. Those that were stopped during the request stay. */
    void forget(Coordinate file) {
        forget(stops.getOrDefault(file, List.of()));
    }

    /** Forgets that a file was created or deleted. Edits of its content stay, because it may return under another name. */
    void forgetAfterDeletion(Coordinate file) {
        forget(stops.getOrDefault(file, List.of()).stream()
                .filter(each -> each.before() == 0 || each.after() == 0)
                .toList());
    }

    private void forget(List<StoppedWrite> ended) {
        for (StoppedWrite each : ended)
            store.run(new Operation.Txn(
                    List.of(Compare.modRevisionIs(each.key(), revisions.getOrDefault(each, 0L))),
                    List.of(Operation.Delete.of(each.key())),
                    List.of()));
    }
}
