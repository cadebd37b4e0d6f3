package dev.attune.cli.apply;

import dev.attune.api.ApiValues;
import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DriftResponse;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileDrift;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.apply.FileSource;
import dev.attune.api.apply.ManagedPath;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.apply.SourceState;
import dev.attune.api.apply.SourceUpdate;
import dev.attune.api.apply.ValidChange;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.output.Progress;
import dev.attune.cli.output.Terminal;
import dev.attune.config.edit.TypoFinder;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeySet;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one plan: compares a source with its environment, and validates the differences. Releases nothing. */
public final class ApplyPlanner {
    private static final int CHANGES_PER_REQUEST = 10;

    private final SourceClient source;
    private final ImportedEnvironment imported;
    private final @Nullable String from;
    private final Terminal terminal;
    private final List<PlannedFile> differing = new ArrayList<>();
    private final Set<FileProblem> problems = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<CodedWarning> warnings = new LinkedHashSet<>();
    private final Map<String, CodedWarning> codedByMessage = new HashMap<>();
    private final Set<String> conditions = new LinkedHashSet<>();
    private final List<ManagedPath> adopt = new ArrayList<>();
    private final List<String> forget = new ArrayList<>();
    private final Map<Long, SourceRollout> rollouts = new TreeMap<>();
    private final Map<Coordinate, List<String>> kept = new LinkedHashMap<>();
    private final Map<String, List<String>> overwritten = new HashMap<>();
    private final Set<String> onlyRecorded = new HashSet<>();
    private final List<DesiredFile> recorded = new ArrayList<>();
    private final Set<String> stoppedFiles = new HashSet<>();
    private List<DesiredFile> deletions = List.of();
    /** Null if the command does not read Git. */
    private @Nullable CommitOrder commits;

    private List<String> deleteSecrets = List.of();
    private List<String> undoEmergency = List.of();
    private Set<String> emergencies = Set.of();
    private boolean copySecrets;
    private boolean selfHeal;
    private int unchanged;
    private int releasing;

    /** Decides about a managed file that its source did not list. */
    @FunctionalInterface
    public interface PruneRule {
        PruneRule ALWAYS = file -> Optional.empty();
        PruneRule NEVER = file -> Optional.of("it is no longer in the source; attune apply --prune deletes it");

        /** Returns why the file is kept; empty to delete it. */
        Optional<String> findReasonToKeep(ManagedPath file) throws IOException, InterruptedException;
    }

    public ApplyPlanner(SourceClient source, ImportedEnvironment imported, Terminal terminal) {
        this.source = source;
        this.imported = imported;
        this.terminal = terminal;
        this.from = imported.from().isEmpty() ? null : imported.from();
    }

    /** Lets the source delete the secrets with these keys. */
    public ApplyPlanner deleteSecrets(List<String> keys) {
        deleteSecrets = List.copyOf(keys);
        return this;
    }

    /** Lets the source undo the emergency releases of these keys. */
    public ApplyPlanner undoEmergency(List<String> keys) {
        undoEmergency = List.copyOf(keys);
        return this;
    }

    /** Decides whether the source overwrites the manual edits of keys that it has not changed. */
    public ApplyPlanner selfHeal(boolean overwrite) {
        selfHeal = overwrite;
        return this;
    }

    /** Decides whether an export of another environment brings the values of its secrets. */
    public ApplyPlanner copySecrets(boolean copy) {
        copySecrets = copy;
        return this;
    }

    /** Also deletes these files, whichever source manages them. Fails unless the given releases are current. */
    public ApplyPlanner delete(Map<Coordinate, Long> releases) {
        deletions = releases.entrySet().stream()
                .map(each -> new DesiredFile(PlannedFile.pathOf(each.getKey()), null, null, each.getValue(), null))
                .toList();
        return this;
    }

    /** Checks and records the Git commit that the files come from. */
    public ApplyPlanner commit(CommitOrder order) {
        commits = order;
        return this;
    }

    /**
     * @param release whether the plan is about to be carried out. The source's obsolete rollouts are then stopped first, because neither a freeze nor
     *     an invalid file may keep a reverted value spreading
     */
    public ApplyPlan plan(PruneRule prune, boolean release) throws IOException, InterruptedException {
        SourceState state = source.read();
        List<String> remarks = new ArrayList<>(imported.notes());
        List<CodedWarning> doubts = new ArrayList<>(imported.warnings());
        CommitOrder.Result commit =
                commits == null ? CommitOrder.Result.NONE : commits.check(state.commit(), doubts::add);
        compareAll(state, prune);
        List<SourceRollout> stopped = rollouts.values().stream()
                .filter(each -> release && each.obsolete())
                .toList();
        if (!stopped.isEmpty()) {
            stop(stopped, commit.newest());
            state = source.read();
            compareAll(state, prune);
        }
        // An older commit does not show that the source was corrected, so its unchanged files stay protected.
        if (commit.older()) List.of(adopt, recorded).forEach(List::clear);
        holdBackStopped();
        List<ApplyPlan.Step> steps = validate(release);
        remarks.addAll(notes);
        if (!kept.isEmpty() && !selfHeal)
            remarks.add(
                    "To copy manual edits into the source, use attune environment pull. To overwrite them, add --self-heal.");
        doubts.addAll(warnings);
        rollouts.values().forEach(each -> remarks.add(RolloutNotes.describe(each, false)));
        stopped.forEach(each -> rollouts.put(each.number(), each));
        return new ApplyPlan(
                imported,
                steps,
                problems.stream().map(this::addOrigin).toList(),
                problems.stream().allMatch(each -> stoppedFiles.contains(each.path())),
                unchanged,
                releasing,
                new ApplyPlan.Remarks(remarks.stream().distinct().toList(), List.copyOf(doubts)),
                List.copyOf(conditions),
                new ApplyPlan.Ownership(
                        new SourceUpdate(adopt, forget, state.changes()),
                        List.copyOf(recorded),
                        Set.copyOf(kept.keySet())),
                List.copyOf(rollouts.values()),
                commit.newest());
    }

    /**
     * Keys of a file whose values belong into the source. The name of the whole file is empty.
     *
     * @param target the file in the source, which may have renamed it
     */
    public record Edit(Coordinate file, Coordinate target, List<String> keys) {}

    /** Returns the manual edits that the source lacks, except the ordinary ones of keys that it has changed too. */
    public List<Edit> findManualEdits(Consumer<String> leftOut) {
        SourceState state = source.read();
        emergencies = Set.copyOf(ApiValues.orEmpty(state.emergencies()));
        List<PlannedFile> files =
                compare(imported.files().entrySet().stream().map(this::describe).toList());
        if (!stoppedFiles.isEmpty()) {
            // A refusal hides the other edits of its file.
            undoEmergency = List.of("*");
            files = compare(
                    imported.files().entrySet().stream().map(this::describe).toList());
        }
        List<Edit> edits = new ArrayList<>();
        Set<String> absent = new TreeSet<>();
        state.files().forEach(each -> absent.add(each.path()));
        for (PlannedFile each : files) {
            absent.remove(each.path());
            List<String> keys = new ArrayList<>(kept.getOrDefault(each.file(), List.of()));
            if (stoppedFiles.contains(each.path())) {
                FileSource protection = readProtection(each);
                keys.addAll(toEdits(each, protection.emergencyKeys()));
                keys.addAll(toEdits(each, protection.rollbackKeys()));
            }
            if (each.drift().kind() == DriftState.REFUSED)
                leftOut.accept(each.file() + ": " + each.drift().problem());
            else if (!keys.isEmpty() && each.drift().base() != 0) edits.add(new Edit(each.file(), each.file(), keys));
        }
        for (PlannedFile each : compare(absent.stream().map(this::deletion).toList())) {
            List<String> edited = overwritten.get(each.path());
            if (edited == null) continue;
            RemovedFile removed = RemovedFile.find(each, files);
            PlannedFile successor = removed.successor();
            List<String> keys = removed.selectLost(edited);
            if (successor == null || keys.isEmpty()) continue;
            if (removed.isRenamed()) edits.add(new Edit(each.file(), successor.file(), keys));
            else
                leftOut.accept(
                        each.file() + ": the source lacks this file, so copy the edit of " + name(keys) + " by hand");
        }
        return edits;
    }

    private FileSource readProtection(PlannedFile file) {
        return emergencies.contains(file.path())
                ? source.readProtection(file.file())
                : new FileSource(null, null, List.of(), null);
    }

    /** Returns protected keys as the names of edits, of which that of the whole file is empty. */
    private static List<String> toEdits(PlannedFile file, @Nullable List<String> keys) {
        return KeySet.ofNames(ApiValues.orEmpty(keys)).names().stream()
                .map(key -> key.equals(file.file().file()) ? "" : key)
                .toList();
    }

    private static String name(List<String> keys) {
        return KeySet.ofNames(keys).toString();
    }

    private void holdBack(PlannedFile file, String problem) {
        problems.add(new FileProblem(file.path(), problem));
        stoppedFiles.add(file.path());
    }

    /** Leaves out the applications that have a stopped edit, and those that need one of their files. */
    private void holdBackStopped() {
        if (stoppedFiles.isEmpty()) return;
        Set<String> held = new TreeSet<>();
        stoppedFiles.forEach(path -> held.add(toCoordinate(path).application()));
        ReleaseOrder order = new ReleaseOrder(differing);
        for (int known = 0; known < held.size(); ) {
            known = held.size();
            for (PlannedFile each : differing)
                if (order.needs(each).stream()
                        .anyMatch(needed -> held.contains(needed.file().application())))
                    held.add(each.file().application());
        }
        Predicate<String> isHeld = path -> held.contains(toCoordinate(path).application());
        if (differing.removeIf(each -> isHeld.test(each.path())))
            notes.add("The other changes of " + String.join(", ", held) + " wait until the source is corrected.");
        adopt.removeIf(each -> isHeld.test(each.path()));
    }

    /** Names the source's file if the import has renamed it. */
    private FileProblem addOrigin(FileProblem problem) {
        Coordinate file = toCoordinate(problem.path());
        String origin = imported.origins().getOrDefault(file, file.file());
        return origin.endsWith(file.file())
                ? problem
                : new FileProblem(problem.path(), "in " + origin + ": " + problem.problem(), problem.code());
    }

    private Coordinate toCoordinate(String path) {
        String[] names = path.split("/", 3);
        return new Coordinate(source.environment(), names[0], names[1], names[2]);
    }

    private void stop(List<SourceRollout> obsolete, @Nullable AppliedCommit commit) {
        List<SourceRollout> ending = new ArrayList<>();
        for (SourceRollout each : obsolete) {
            if (!source.stop(each.number())) ending.add(each);
            terminal.say(RolloutNotes.describe(each, true));
        }
        source.recordCommit(commit);
        while (!ending.isEmpty()) ending.removeIf(each -> source.stop(each.number()));
    }

    /** Replaces the result of an earlier comparison. */
    private void compareAll(SourceState state, PruneRule prune) throws IOException, InterruptedException {
        List.of(
                        differing,
                        problems,
                        notes,
                        warnings,
                        conditions,
                        adopt,
                        forget,
                        rollouts.values(),
                        kept.keySet(),
                        overwritten.keySet(),
                        onlyRecorded,
                        recorded,
                        stoppedFiles)
                .forEach(Collection::clear);
        unchanged = 0;
        releasing = 0;
        compare(deletions).forEach(this::add);
        emergencies = Set.copyOf(ApiValues.orEmpty(state.emergencies()));
        Map<String, ManagedPath> absent = new LinkedHashMap<>();
        state.files().forEach(each -> absent.put(each.path(), each));
        for (PlannedFile each :
                compare(imported.files().entrySet().stream().map(this::describe).toList())) {
            ManagedPath managed = new ManagedPath(
                    each.path(), Objects.requireNonNull(each.desired().origin()));
            // Adopting a file also tells the server that the source has caught up with an emergency release.
            boolean known = managed.equals(absent.remove(each.path()))
                    && (!emergencies.contains(each.path()) || kept.containsKey(each.file()));
            if (!known && each.drift().kind() == DriftState.SAME) adopt.add(managed);
            String other = each.drift().source();
            if (!other.isEmpty() && !other.equals(source.name())) takeOver(each, other);
            add(each);
        }
        for (PlannedFile each : differing)
            TypoFinder.findWarnings(each.file().file(), Format.of(each.file().file()), each.text())
                    .forEach(warning ->
                            warnings.add(WarningCode.TYPO.with(warning).about(each.path())));
        planDeletions(absent, prune);
        if (imported.settings() == null) PublicFileInference.apply(differing, notes);
    }

    private void takeOver(PlannedFile file, String other) {
        boolean first = notes.add("Files of source " + other + " move to source " + source.name()
                + ". If both are the same source, use --source " + other + ".");
        if (first)
            source.findNamesake(other).ifPresent(environment -> {
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Nothing was applied: the folder is named after environment " + environment + ", and "
                                + source.environment() + " has another source. If that is intended, add --source "
                                + other);
            });
        List<String> keys = overwritten.get(file.path());
        if (keys != null && !selfHeal && !undoEmergency.contains("*"))
            holdBack(
                    file,
                    "A new source would overwrite the manual edit of " + name(keys)
                            + " (expected: the same value in the source, or --self-heal)");
    }

    private DesiredFile describe(Map.Entry<Coordinate, byte[]> file) {
        boolean omitSecrets = from != null && !from.equals(source.environment()) && !copySecrets;
        String path = PlannedFile.pathOf(file.getKey());
        DesiredSettings settings = imported.settings() == null
                ? null
                : imported.settings().get(ImportedEnvironment.settingsKey(file.getKey()));
        return new DesiredFile(
                path,
                imported.origins().getOrDefault(file.getKey(), path),
                Base64.getEncoder().encodeToString(file.getValue()),
                null,
                settings,
                ApiValues.emptyToNull(deleteSecrets),
                findAllowedUndos(path),
                omitSecrets ? true : null,
                selfHeal ? true : null);
    }

    private DesiredFile deletion(String path) {
        return new DesiredFile(path, null, null, null, null, null, findAllowedUndos(path), null, null);
    }

    private @Nullable List<String> findAllowedUndos(String path) {
        // A new file may be a protected one of its application, renamed.
        String application = path.substring(0, path.indexOf('/') + 1);
        return !undoEmergency.isEmpty() && emergencies.stream().anyMatch(each -> each.startsWith(application))
                ? undoEmergency
                : null;
    }

    private void planDeletions(Map<String, ManagedPath> absent, PruneRule prune)
            throws IOException, InterruptedException {
        differing.forEach(each -> absent.remove(each.path()));
        for (PlannedFile each :
                compare(absent.keySet().stream().map(this::deletion).toList())) {
            ManagedPath managed = Objects.requireNonNull(absent.get(each.path()));
            if (each.drift().kind() == DriftState.SAME) {
                forget.add(each.path());
                continue;
            }
            Optional<String> reason = imported.leavesOut(managed.origin())
                    ? Optional.of("the source has " + managed.origin() + ", which was not read")
                    : prune.findReasonToKeep(managed);
            reason.ifPresentOrElse(why -> notes.add(each.path() + " is kept: " + why + "."), () -> prune(each));
        }
    }

    /** A deletion takes back no emergency value, and a rename no manual edit. */
    private void prune(PlannedFile file) {
        add(file);
        if (file.drift().kind() != DriftState.DELETED) return;
        FileSource protection = readProtection(file);
        List<String> urgent = toEdits(file, protection.emergencyKeys());
        List<String> edited = overwritten.getOrDefault(file.path(), List.of());
        if (urgent.isEmpty() && edited.isEmpty()) return;
        RemovedFile removed = RemovedFile.find(file, differing);
        List<String> lost = new ArrayList<>(removed.selectLost(edited));
        if (!lost.isEmpty())
            notes.add(DriftResponse.OVERWRITES + name(lost) + " in " + file.path() + ", which is deleted.");
        if (undoEmergency.contains("*")) return;
        // The server refuses a new file that repeats what was rolled back.
        lost.removeAll(toEdits(file, protection.rollbackKeys()));
        lost.removeAll(urgent);
        List<String> allowed = KeySet.ofNames(undoEmergency).names();
        List<String> undone = removed.selectLost(urgent).stream()
                .map(key -> key.isEmpty() ? file.file().file() : key)
                .filter(key -> !allowed.contains(key))
                .toList();
        String pull = removed.successor() == null
                ? "the file in the source"
                : "attune environment pull if the file was renamed";
        if (!undone.isEmpty())
            holdBack(
                    file,
                    "The deletion would undo the emergency release of " + name(undone) + " (expected: " + pull
                            + ", or --undo-emergency " + (undone.size() == 1 ? undone.get(0) : "KEY") + ")");
        if (!lost.isEmpty() && removed.successor() != null && !selfHeal)
            holdBack(
                    file,
                    "The deletion would drop the manual edit of " + name(lost) + " (expected: " + pull
                            + ", or --self-heal)");
    }

    private void add(PlannedFile file) {
        FileDrift drift = file.drift();
        for (SourceRollout each : ApiValues.orEmpty(drift.rollouts()))
            rollouts.merge(each.number(), each, (one, other) -> one.obsolete() ? one : other);
        if (drift.kind() == DriftState.REFUSED)
            problems.add(new FileProblem(file.path(), String.valueOf(drift.problem())));
        else if (drift.kind() == DriftState.RELEASING) releasing++;
        else if (drift.kind() == DriftState.SAME && (!drift.settingsChanged() || onlyRecorded.contains(file.path())))
            unchanged++;
        else differing.add(file);
        if (onlyRecorded.contains(file.path()) && !file.isDeletion()) recorded.add(file.desired());
        if (drift.kind() != DriftState.REFUSED && drift.problem() != null) warn(file, drift.problem());
        ApiValues.orEmpty(drift.warnings()).forEach(warning -> warn(file, warning));
    }

    private void warn(PlannedFile file, String message) {
        CodedWarning withoutCode = WarningCode.OTHER.with(message).about(file.path());
        warnings.add(codedByMessage.getOrDefault(withoutCode.message(), withoutCode));
    }

    private List<PlannedFile> compare(List<DesiredFile> files) {
        List<PlannedFile> compared = new ArrayList<>();
        try (Progress progress = terminal.progress("comparing files", files.size())) {
            for (List<DesiredFile> part :
                    ReleaseOrder.split(files, DriftRequest.FILES_PER_REQUEST, PlannedFile::sizeOf)) {
                DriftResponse response = source.compare(new DriftRequest(from, part));
                for (CodedWarning each : ApiValues.orEmpty(response.codedWarnings())) {
                    codedByMessage.put(each.message(), each);
                    if (each.code().equals(WarningCode.REFERENCE_STALE.word())) warnings.add(each);
                }
                notes.addAll(ApiValues.orEmpty(response.notes()));
                if (response.kept() != null)
                    response.kept().forEach((path, keys) -> kept.put(toCoordinate(path), keys));
                if (response.overwritten() != null) overwritten.putAll(response.overwritten());
                onlyRecorded.addAll(ApiValues.orEmpty(response.onlyRecorded()));
                stoppedFiles.addAll(ApiValues.orEmpty(response.stopped()));
                Iterator<FileDrift> drifts = response.files().iterator();
                for (DesiredFile each : part) {
                    FileDrift drift = drifts.next();
                    compared.add(new PlannedFile(
                            toCoordinate(each.path()), each.with(drift.base(), each.settings()), drift));
                }
                progress.at(compared.size());
            }
        }
        return compared;
    }

    private List<ApplyPlan.Step> validate(boolean release) {
        differing.sort(Comparator.comparing(PlannedFile::isDeletion));
        ReleaseOrder order = new ReleaseOrder(differing);
        List<ApplyPlan.Step> steps = new ArrayList<>();
        Set<PlannedFile> earlier = new HashSet<>();
        try (Progress progress = terminal.progress("validating files", differing.size())) {
            for (List<List<PlannedFile>> part : ReleaseOrder.split(
                    order.group(differing),
                    CHANGES_PER_REQUEST,
                    change -> change.stream()
                            .mapToInt(each -> PlannedFile.sizeOf(each.desired()))
                            .sum())) {
                Map<String, PlannedFile> own = new LinkedHashMap<>();
                part.forEach(change -> change.forEach(each -> own.put(each.path(), each)));
                // The server retains nothing between requests, so each request repeats the earlier files that it needs.
                Stream<List<PlannedFile>> needed = order.group(own.values()).stream()
                        .map(change -> change.stream().filter(earlier::contains).toList())
                        .filter(change -> !change.isEmpty());
                DryRunResponse response = source.dryRun(new DryRunRequest(
                        from,
                        release,
                        Stream.concat(needed, part.stream())
                                .map(change -> change.stream()
                                        .map(PlannedFile::desired)
                                        .toList())
                                .toList()));
                problems.addAll(response.problems());
                warnings.addAll(ApiValues.orEmpty(response.codedWarnings()));
                conditions.addAll(ApiValues.orEmpty(response.conditions()));
                for (ValidChange change : response.changes()) {
                    List<PlannedFile> files = change.paths().stream()
                            .flatMap(path -> Stream.ofNullable(own.get(path)))
                            .toList();
                    if (!files.isEmpty())
                        steps.add(new ApplyPlan.Step(
                                files,
                                files.stream()
                                        .flatMap(each -> order.needs(each).stream())
                                        .collect(Collectors.toSet()),
                                change.rolloutPolicy()));
                }
                earlier.addAll(own.values());
                progress.at(earlier.size());
            }
        }
        return steps;
    }
}
