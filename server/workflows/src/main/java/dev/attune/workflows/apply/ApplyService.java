package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DriftResponse;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileDrift;
import dev.attune.api.apply.FileSource;
import dev.attune.api.apply.ManagedPath;
import dev.attune.api.apply.SourceChange;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.apply.SourceState;
import dev.attune.api.apply.SourceStatusRequest;
import dev.attune.api.apply.SourceStopRequest;
import dev.attune.api.apply.SourceStopResponse;
import dev.attune.api.apply.SourceUpdate;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.apply.WithdrawnChanges;
import dev.attune.api.transfer.ImportCheckRequest;
import dev.attune.api.transfer.ImportCheckResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.secrets.SecretReadLog;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.PinnedValues;
import dev.attune.services.write.DryRunVote;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.services.write.stops.EditProtection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The steps that make an environment match a source: compare, stop obsolete rollouts, dry run, submit each change, update the source. A step holds no state
 * on its node, so any node serves any step. Thread-safe; blocks.
 */
public final class ApplyService {
    private static final int DIFF_BYTES_MAX = 4 << 20;

    private final Keyspace keyspace;
    private final KeyspaceClient store;
    private final Function<Keyspace, WritePipeline> pipelines;
    private final DryRuns dryRuns;
    private final DeclaredValues declared;
    private final FilePreparer.Services services;
    private final SettingsService settings;
    private final SourceChanges changes;
    private final Audit audit;
    private final SecretReadLog secretReads;

    /** @param pipelines creates a pipeline on a keyspace, because a dry run must share no cache with real writes */
    public ApplyService(
            Keyspace keyspace,
            Function<Keyspace, WritePipeline> pipelines,
            DeclaredValues declared,
            Secrets secrets,
            SettingsService settings,
            ChangeService changes,
            Audit audit,
            RolloutOperations rollouts) {
        this.keyspace = keyspace;
        this.store = new KeyspaceClient(keyspace);
        this.pipelines = pipelines;
        WritePipeline pipeline = pipelines.apply(keyspace);
        this.dryRuns = new DryRuns(pipeline);
        this.declared = declared;
        this.services = new FilePreparer.Services(
                store, new EditResolver(pipeline), declared, new PinnedValues(store, audit::millis), secrets, rollouts);
        this.settings = settings;
        this.audit = audit;
        this.secretReads = new SecretReadLog(store, audit);
        this.changes = new SourceChanges(store, changes);
    }

    /** Returns the files and changes of a source, as far as the caller may see them. An unknown source has none. */
    public SourceState read(Principal caller, SourceRef source) {
        caller.require(List.of(Verb.READ), source.environment(), "", "");
        List<KeyValue> records = store.range(ManagedFile.all(source.environment()), ReadLevel.LINEARIZABLE);
        List<SourceChanges.Tracked> tracked = changes.list(caller, source, "");
        List<ManagedPath> files = new ArrayList<>();
        for (KeyValue each : records) {
            ManagedFile managed = ManagedFile.decode(each);
            String path = ManagedFile.pathOf(each.key());
            if (managed.source().equals(source.name()) && caller.rights().allows(Verb.READ, source.file(path)))
                files.add(new ManagedPath(path, managed.origin()));
        }
        EditProtection protection = readProtection(caller, source.environment());
        return new SourceState(
                files,
                tracked.stream().map(SourceChanges.Tracked::id).toList(),
                protection.listFiles().stream()
                        .filter(file -> caller.rights().allows(Verb.READ, file))
                        .map(file -> file.application() + "/" + file.cluster() + "/" + file.file())
                        .sorted()
                        .toList(),
                store.one(source.commitKey(), ReadLevel.STALE)
                        .map(stored -> Records.read(stored.value(), AppliedCommit.class))
                        .orElse(null));
    }

    /** Returns the source that manages a file, and the values that it must not overwrite. */
    public FileSource findSource(Principal caller, Coordinate file) {
        caller.require(file, Verb.READ);
        ManagedFile managed = ManagedFile.decode(
                store.one(ManagedFile.key(file), ReadLevel.LINEARIZABLE).orElse(null));
        EditProtection.ProtectedKeys keys =
                readProtection(caller, file.environment()).listKeys(file);
        return new FileSource(
                ApiValues.emptyToNull(managed.source()),
                ApiValues.emptyToNull(managed.origin()),
                keys.emergency(),
                keys.rolledBack());
    }

    private EditProtection readProtection(Principal caller, String environment) {
        return new EditProtection(store, environment, ReadLevel.STALE, caller.rights());
    }

    /** Compares files with their current releases. Writes nothing. */
    public DriftResponse compare(Principal caller, SourceRef source, DriftRequest request) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        requireCount(request.files(), DriftRequest.FILES_PER_REQUEST);
        long diffBytes = 0;
        ReadLevel level = catchUp(source);
        FilePreparer preparer = new FilePreparer(services, level, caller, source, request.from());
        preparer.findObsoleteRollouts(request.files());
        List<CodedWarning> warnings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<FileDrift> files = new ArrayList<>();
        Map<String, List<String>> kept = new LinkedHashMap<>();
        Map<String, List<String>> overwritten = new LinkedHashMap<>();
        List<String> onlyRecorded = new ArrayList<>();
        List<String> stopped = new ArrayList<>();
        for (DesiredFile desired : request.files()) {
            String path = desired.path();
            Coordinate address = source.file(path);
            FileDrift drift;
            try {
                PreparedFile file = preparer.prepare(desired);
                notes.addAll(ManualEdits.describeKept(store, file));
                // The source may yet decide against a deletion.
                if (desired.base64() != null) notes.addAll(ManualEdits.describeOverwritten(store, file));
                if (!file.managed().listOverwritten().isEmpty())
                    overwritten.put(path, file.managed().listOverwritten());
                if (!file.managed().listKept().isEmpty())
                    kept.put(path, file.managed().listKept());
                if (!file.needsRelease())
                    file = preparer.findObsolete(address).stream()
                            .findFirst()
                            .map(file::asRevertOf)
                            .orElse(file);
                if (file.isOnlyRecorded()) onlyRecorded.add(path);
                if (file.needsRelease())
                    diffBytes += (long) file.current().size() + file.content().size();
                boolean withContents = file.needsRelease() && diffBytes <= DIFF_BYTES_MAX;
                drift = file.toDrift(withContents, each -> warnings.add(each.about(path)));
            } catch (RuntimeException failure) {
                String problem = FilePreparer.describeRefusal(address, failure);
                drift = new FileDrift(path, DriftState.REFUSED.name(), 0, false, "", null, null, problem, null, null);
                if (preparer.isStopped(address)) stopped.add(path);
            }
            files.add(drift.withRollouts(preparer.describeRollouts(address)));
        }
        warnings.addAll(RequestWarnings.drain());
        return new DriftResponse(
                files,
                ApiValues.emptyToNull(warnings),
                ApiValues.emptyToNull(notes),
                kept.isEmpty() ? null : kept,
                overwritten.isEmpty() ? null : overwritten,
                ApiValues.emptyToNull(onlyRecorded),
                ApiValues.emptyToNull(stopped));
    }

    /** Stops a rollout of the source, and waits a few seconds for its end. Idempotent. */
    public SourceStopResponse stop(Principal caller, SourceRef source, SourceStopRequest request) {
        caller.require(List.of(Verb.RELEASE), source.environment(), "", "");
        SourceRollouts rollouts =
                new SourceRollouts(store, services.rollouts(), source.environment(), source.changeKey(""));
        rollouts.stop(caller, request.rollout());
        return new SourceStopResponse(rollouts.awaitEnd(request.rollout()));
    }

    /** Stores the commit that the source has applied, and returns it. */
    public AppliedCommit recordCommit(Principal caller, SourceRef source, AppliedCommit commit) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        write(List.of(
                Operation.Put.of(source.commitKey(), Records.write(commit)),
                audit.record(caller.name(), "source.commit", source.toString(), commit.id())));
        return commit;
    }

    /** Stores whether a watched source could be applied, for the list of problems. */
    public SourceStatusRequest recordStatus(Principal caller, SourceRef source, SourceStatusRequest status) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        List<Operation> writes = new FailingSources(store).plan(caller.name(), source, status, audit);
        if (!writes.isEmpty()) write(writes);
        return status;
    }

    /** Reports what importing these files would do. Writes only audit records. */
    public ImportCheckResponse checkImport(Principal caller, String environment, ImportCheckRequest request) {
        caller.require(List.of(Verb.EDIT), environment, "", "");
        List<ImportCheckRequest.Entry> files = ApiValues.orEmpty(request.files());
        if (files.size() > ImportPreview.FILES_MAX)
            throw FileRequests.invalid("files: " + files.size() + " (expected: <= " + ImportPreview.FILES_MAX + ")");
        SourceRef source = new SourceRef(environment, "import");
        ReadLevel level = catchUp(source);
        ImportPreview preview = new ImportPreview(
                new FilePreparer(services, level, caller, source, request.from()),
                request,
                file -> declared.findTuned(file, level),
                file -> secretReads.recordCopy(
                        caller,
                        ApiValues.orEmpty(request.from()),
                        file.file(),
                        file.effects().copiedSecrets()));
        return new ImportCheckResponse(files.stream().map(preview::check).toList());
    }

    /** Applies every check of a release to a series of changes. Writes nothing. */
    public DryRunResponse dryRun(Principal caller, SourceRef source, DryRunRequest request) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        request.changes().forEach(each -> requireCount(each, Change.FILES_MAX));
        ApplyDryRun dryRun = startDryRun(caller, source, request, catchUp(source));
        return request.release() ? dryRun.run(request.changes()) : dryRun.preview(request.changes());
    }

    /**
     * Collects the votes of the running instances on the valid files of a series of changes. They run only checks
     * without side effects.
     */
    public VoteResponse vote(Principal caller, SourceRef source, DryRunRequest request) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        request.changes().forEach(each -> requireCount(each, Change.FILES_MAX));
        EnvironmentSettings rules = settings.environment(caller, source.environment());
        ReadLevel level = catchUp(source);
        ApplyDryRun dryRun = startDryRun(caller, source, request, level);
        dryRun.releaseAll(request.changes());
        List<Operation> writes = dryRun.listWrites();
        long revision = Math.max(1, level.minRevision());
        DryRunVote vote = rules.delivery().strategyOrDefault() == WriteStrategy.IMMEDIATE
                ? DryRunVote.unchecked("the environment's strategy is immediate")
                        .warnOfTunedValues(declared, writes, revision)
                : dryRuns.vote(source.environment(), writes, revision);
        return vote.warn(dryRun.describeEmptySecrets())
                .withChecks(dryRun.checks())
                .toResponse(caller, source.environment());
    }

    private ApplyDryRun startDryRun(Principal caller, SourceRef source, DryRunRequest request, ReadLevel level) {
        FilePreparer preparer = new FilePreparer(services, level, caller, source, request.from());
        DryRunKeyspace dry = new DryRunKeyspace(keyspace, level);
        return new ApplyDryRun(dry, pipelines.apply(dry), audit, preparer, caller, source);
    }

    /** Submits these files and their settings as one change. Settings that concern no release are stored afterwards. Idempotent while the change waits. */
    public Delivered<SourceChange> submit(Principal caller, SourceRef source, SourceChangeRequest request) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        requireCount(request.files(), Change.FILES_MAX);
        if (request.message().length() > Release.MESSAGE_LENGTH_MAX / 2)
            throw FileRequests.invalid("message: too long");
        ReadLevel level = catchUp(source);
        FilePreparer preparer = new FilePreparer(services, level, caller, source, request.from());
        preparer.findObsoleteRollouts(request.files());
        List<PreparedFile> prepared =
                request.files().stream().map(preparer::prepareRetained).toList();
        for (PreparedFile each : prepared)
            secretReads.recordCopy(
                    caller,
                    ApiValues.orEmpty(request.from()),
                    each.file(),
                    each.effects().copiedSecrets());
        EnvironmentSettings rules = PreparedFile.selectRules(
                new ApprovalQuery(store), settings.environment(caller, source.environment()), prepared);
        prepared.forEach(each -> each.checkSettings(settings, caller, rules));
        boolean releasesContent = prepared.stream().anyMatch(PreparedFile::needsRelease);
        List<PreparedFile> files = prepared.stream()
                .map(each -> each.defersSettings(rules, releasesContent) ? each : each.withoutSettings())
                .filter(PreparedFile::needsChange)
                .toList();

        endRollouts(caller, preparer.rollouts(), files);
        Delivered<SourceChange> submitted = files.isEmpty()
                ? Delivered.atOnce(new SourceChange("", ChangeState.RELEASED.name(), "", false))
                : changes.submit(caller, source, request, files, rules.approvals() > 0, preparer.isIntended());
        List<Operation> records = new ArrayList<>();
        for (PreparedFile each : prepared) {
            if (!each.defersSettings(rules, releasesContent)) each.storeSettings(settings, caller, rules);
            preparer.endProtection(each);
            if (each.outdatesRecord()) each.planOwnership(source, caller, "").ifPresent(records::add);
        }
        write(records);
        return submitted;
    }

    /** Ends the rollouts without which these files were planned. */
    private static void endRollouts(Principal caller, SourceRollouts rollouts, List<PreparedFile> files) {
        rollouts.listObsolete().forEach(number -> rollouts.stop(caller, number));
        files.stream()
                .flatMap(each -> rollouts.findEnding(each.file()).stream())
                .distinct()
                .forEach(rollouts::awaitEnd);
    }

    /** Updates which files a source manages, and withdraws its obsolete changes. */
    public WithdrawnChanges update(Principal caller, SourceRef source, SourceUpdate update) {
        caller.require(List.of(Verb.EDIT), source.environment(), "", "");
        Map<Coordinate, Optional<String>> origins = new LinkedHashMap<>();
        update.forget().forEach(path -> origins.put(source.file(path), Optional.empty()));
        update.adopt().forEach(each -> origins.put(source.file(each.path()), Optional.of(each.origin())));
        origins.keySet().forEach(file -> caller.require(file, Verb.EDIT));
        List<SourceChanges.Tracked> tracked = changes.list(caller, source, "");
        List<SourceChanges.Tracked> obsolete = tracked.stream()
                .filter(each -> each.state() != ChangeState.RELEASING
                        && !update.keepChanges().contains(each.id()))
                .toList();
        List<Operation> operations = new ArrayList<>();
        obsolete.forEach(each -> operations.add(Operation.Delete.of(each.key())));
        if (!origins.isEmpty())
            operations.add(audit.record(
                    caller.name(),
                    "source.update",
                    source.toString(),
                    update.adopt().size() + " files adopted, " + update.forget().size() + " forgotten"));
        origins.forEach((file, origin) -> operations.addAll(planOwnership(source, file, origin)));
        List<String> withdrawn = changes.withdraw(caller, source, obsolete);
        // A source adopts the files that it has unchanged. One that was managed before can still have manual edits.
        EditProtection protection = readProtection(caller, source.environment());
        for (ManagedPath each : update.adopt()) {
            Coordinate file = source.file(each.path());
            if (store.one(ManagedFile.key(file), ReadLevel.STALE).isPresent()) protection.forgetStopped(file, false);
            else protection.end(file);
        }
        write(operations);
        return new WithdrawnChanges(withdrawn);
    }

    private List<Operation> planOwnership(SourceRef source, Coordinate file, Optional<String> origin) {
        Optional<KeyValue> found = store.one(ManagedFile.key(file), ReadLevel.STALE);
        ManagedFile stored = ManagedFile.decode(found.orElse(null));
        if (origin.isPresent())
            return List.of(new ManagedFile(
                            source.name(),
                            origin.get(),
                            stored.author(),
                            stored.secrets(),
                            stored.ciphers(),
                            stored.values(),
                            Objects.requireNonNullElseGet(stored.submission(), () -> findSubmission(file, found)),
                            stored.listed())
                    .put(file));
        return stored.source().equals(source.name()) ? List.of(Operation.Delete.of(ManagedFile.key(file))) : List.of();
    }

    /** Returns the base of an adopted file whose record names none. Its content may have manual edits that the source lacks. */
    private ManagedFile.Submission findSubmission(Coordinate file, Optional<KeyValue> record) {
        long current = store.one(FileKeys.pointer(file), ReadLevel.STALE)
                .map(stored -> Pointer.decode(stored).stable())
                .orElse(0L);
        return ManagedFile.Submission.none(record.flatMap(stored -> SourceBase.read(store, file, current)
                        .map(release -> SourceBase.find(store, file, stored, release)
                                .release()
                                .release()
                                .number()))
                .orElse(current));
    }

    private void write(List<Operation> operations) {
        if (!operations.isEmpty()) store.run(new Operation.Txn(List.of(), operations, List.of()));
    }

    /** Makes one linearizable read, so that the many reads of a request can be local. */
    private ReadLevel catchUp(SourceRef source) {
        KeyspaceClient.Found found =
                store.found(Operation.Range.of(KeyRange.key(source.changeKey(""))), ReadLevel.LINEARIZABLE);
        return ReadLevel.atLeast(found.revision());
    }

    private static void requireCount(List<DesiredFile> files, int max) {
        if (files.isEmpty() || files.size() > max)
            throw FileRequests.invalid("files: " + files.size() + " (expected: 1.." + max + ")");
    }
}
