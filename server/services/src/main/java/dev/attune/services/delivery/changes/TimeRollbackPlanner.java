package dev.attune.services.delivery.changes;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.config.change.Change;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.Importers;
import dev.attune.services.files.outcomes.PastReleases;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.undo.KeptSecrets;
import dev.attune.services.write.undo.LaterRollouts;
import dev.attune.services.write.undo.RollbackIntent;
import dev.attune.services.write.warnings.UndoneEmergencies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Turns a rollback to a time into ordinary edits of the files that the caller may read. It only reads, and serves one attempt. */
final class TimeRollbackPlanner {
    private final EditResolver resolver;
    private final StoreView view;
    private final Principal caller;
    private final RollbackScope scope;
    private final ReleaseMetadata metadata;
    private final ImportGraph graph;
    private final PastReleases history;
    private final Map<Coordinate, PastReleases.Found> past = new HashMap<>();
    private final Map<FileEdit, Bytes> edits = new LinkedHashMap<>();
    private final List<RollbackPlan.Kept> kept = new ArrayList<>();
    private final List<RollbackPlan.Kept> undecided = new ArrayList<>();
    private final RollbackDiff diff = new RollbackDiff();
    private final KeptSecrets secrets = new KeptSecrets();
    private long bytes;

    /**
     * @param edits the edits with the contents that they lead to
     * @param undecided the secrets that the caller must choose to keep or to restore. The edits keep them
     */
    record Planned(
            Map<FileEdit, Bytes> edits,
            RollbackDiff diff,
            List<RollbackPlan.Kept> kept,
            List<RollbackPlan.Kept> undecided) {}

    TimeRollbackPlanner(
            KeyspaceClient store,
            WritePipeline pipeline,
            StoreView view,
            Principal caller,
            RollbackScope scope,
            ReleaseMetadata metadata) {
        this.resolver = new EditResolver(pipeline);
        this.view = view;
        this.caller = caller;
        this.scope = scope;
        this.metadata = metadata;
        this.graph = new ImportGraph(view, scope.environment());
        this.history = new PastReleases(store, pipeline.rolloutIndex(), view, scope.timeMillis());
    }

    Planned plan() {
        FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();
        List<FileSnapshot> changed = new ArrayList<>();
        listFiles().forEach((file, pointer) -> {
            if (pointer.timeMillis() < scope.timeMillis()) return;
            notePartialReleases(file, pointer);
            PastReleases.Found then = findPast(file, pointer);
            if (then.release() == pointer.stable() && (pointer.isDeleted() || pointer.hold() == null)) return;
            if (then.release() == 0 && !scope.deleteNew()) keep(file, "new", List.of());
            else changed.add(FileSnapshot.read(view, cache, file));
            if (changed.size() > Change.FILES_MAX) throw refuseAsTooLarge();
        });
        Map<Coordinate, List<String>> importers = new Importers(view, Map.of())
                .findApplications(changed.stream()
                        .filter(each -> each.settings().shared())
                        .toList());
        for (FileSnapshot each : changed)
            secrets.add(each, findPast(each.file(), each.pointer().orElseThrow()));
        for (FileSnapshot each : changed) planFile(each, importers.getOrDefault(each.file(), List.of()));
        return new Planned(edits, diff, kept, undecided);
    }

    private Map<Coordinate, Pointer> listFiles() {
        Map<Coordinate, Pointer> files = new LinkedHashMap<>();
        if (scope.application().isEmpty())
            for (Coordinate each : ImportGraph.listApplications(view, FileKeys.ofEnvironment(scope.environment())))
                files.putAll(graph.files(each.application()));
        else
            files.putAll(graph.findUsedBy(
                    scope.application(),
                    (file, pointer) -> Stream.of(
                                    pointer.stable(), findPast(file, pointer).release())
                            .distinct()
                            .toList()));
        files.keySet().removeIf(file -> !caller.rights().allows(Verb.READ, file));
        if (files.isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "There are no files in " + scope.environment()
                            + (scope.application().isEmpty() ? "" : "/" + scope.application()) + ".");
        return files;
    }

    private PastReleases.Found findPast(Coordinate file, Pointer pointer) {
        return past.computeIfAbsent(file, absent -> history.find(file, pointer));
    }

    /** Names what only some instances have got since. */
    private void notePartialReleases(Coordinate file, Pointer pointer) {
        RolloutLock lock = pointer.hold();
        if (lock != null && !lock.isOfWrite() && lock.release() != pointer.stable())
            keep(file, "rollout", List.of(Long.toString(lock.rollout())));
        for (GrayRule rule : pointer.gray()) keep(file, "canary", List.of(rule.name()));
    }

    private void planFile(FileSnapshot snapshot, List<String> importers) {
        Coordinate file = snapshot.file();
        List<String> visible = importers.stream()
                .filter(name -> caller.rights().allows(Verb.READ, scope.environment(), name, ""))
                .toList();
        boolean excluded = !scope.shared()
                && !scope.application().isEmpty()
                && (!importers.isEmpty() || !file.application().equals(scope.application()));
        PastReleases.Found found = findPast(file, snapshot.pointer().orElseThrow());
        if (found.certainty() == PastReleases.Certainty.PRUNED) {
            if (!excluded)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Nothing was undone, because release " + found.release() + " of " + file
                                + " was pruned (expected: a later time, or another application)");
            keep(file, "shared", visible);
            return;
        }
        KeptSecrets.Selection staying = scope.secrets() == RollbackScope.Secrets.RESTORE_ALL
                ? KeptSecrets.Selection.NONE
                : secrets.select(snapshot);
        if (scope.secrets() == RollbackScope.Secrets.KEEP_ROTATED
                && !excluded
                && !staying.undecided().isEmpty())
            undecided.add(
                    new RollbackPlan.Kept(RollbackDiff.locate(file), "secrets", List.copyOf(staying.undecided())));
        RollbackIntent.ToTime intent = new RollbackIntent.ToTime(scope.timeMillis(), staying.names());
        FileEdit edit = found.release() == 0
                ? new FileEdit.Delete(file, snapshot.current(), false)
                : new FileEdit.RollBack(file, snapshot.current(), found.release(), intent);
        RollbackDiff.Side now = readCurrent(snapshot);
        RollbackDiff.Side then = edit instanceof FileEdit.RollBack back
                ? readTarget(snapshot, back, intent.keptSecrets())
                : RollbackDiff.Side.ABSENT;
        if (now.hasSameValues(then)) {
            if (!stopsRollout(snapshot, intent)) return;
            edit = new FileEdit.RollBack(
                    file,
                    snapshot.current(),
                    snapshot.current(),
                    new RollbackIntent.ToTime(scope.timeMillis(), Set.of()));
            then = now;
        }
        if (excluded) keep(file, "shared", visible);
        else if (found.certainty() == PastReleases.Certainty.MAYBE_DELETED)
            keep(file, "recreated", List.of(Long.toString(found.release())));
        else {
            bytes += then.content().size();
            if (bytes > Change.BYTES_MAX) throw refuseAsTooLarge();
            edits.put(edit, then.content());
            diff.add(snapshot, now, then, visible, UndoneEmergencies.listKeys(snapshot, then.content()));
        }
    }

    private static boolean stopsRollout(FileSnapshot snapshot, RollbackIntent intent) {
        return !LaterRollouts.find(snapshot, snapshot.current(), intent).isEmpty();
    }

    private static RollbackDiff.Side readCurrent(FileSnapshot snapshot) {
        if (snapshot.current() == 0) return RollbackDiff.Side.ABSENT;
        StoredRelease current = snapshot.readRelease(snapshot.current());
        return new RollbackDiff.Side(
                snapshot.current(),
                current.formatOf(snapshot.file().file()),
                current.release().text(),
                current.bindings());
    }

    /** Also names the secrets that stay. */
    private RollbackDiff.Side readTarget(FileSnapshot snapshot, FileEdit.RollBack back, Set<String> rotated) {
        StoredRelease target = KeptSecrets.apply(snapshot, snapshot.readRelease(back.release()), rotated);
        if (!rotated.isEmpty())
            keep(
                    back.file(),
                    "secrets",
                    target.release().number() == back.release()
                            ? rotated.stream().sorted().toList()
                            : List.of());
        return new RollbackDiff.Side(
                back.release(),
                target.formatOf(back.file().file()),
                resolver.resolveContent(view, back, metadata),
                target.bindings(),
                resolver.listRedeclared(snapshot, back, metadata));
    }

    private void keep(Coordinate file, String reason, List<String> names) {
        if (kept.size() == Change.FILES_MAX) throw refuseAsTooLarge();
        kept.add(new RollbackPlan.Kept(RollbackDiff.locate(file), reason, names));
    }

    private static AttuneException refuseAsTooLarge() {
        return new AttuneException(
                ErrorCode.TOO_LARGE,
                "Nothing was undone, because one change has at most " + Change.FILES_MAX + " files and "
                        + Change.BYTES_MAX + " bytes (expected: a later time, or one application at a time)");
    }
}
