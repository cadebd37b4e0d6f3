package dev.attune.workflows.apply;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.apply.ValidChange;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.change.Change;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.keyspace.TxnWriter;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.files.secrets.GrantedPermissions;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.services.write.stops.Intent;
import dev.attune.store.Command;
import dev.attune.store.StagedTxn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Releases changes into a {@link DryRunKeyspace}, and so applies every check of a real release. One step runs at a time. */
final class ApplyDryRun {
    // The share of a file in the message and in the records of the change, its rollout and the audit log, apart from
    // its name.
    private static final int RECORD_BYTES = 250;

    private final DryRunKeyspace keyspace;
    private final WritePipeline pipeline;
    private final DryRuns dryRuns;
    private final SettingsService settings;
    private final FilePreparer preparer;
    private final Principal caller;
    private final SourceRef source;
    private final ReleaseMetadata metadata;
    private final List<ValidChange> valid = new ArrayList<>();
    private final List<FileProblem> problems = new ArrayList<>();
    private final List<FileMove> moves = new ArrayList<>();
    private final Set<String> conditions = new LinkedHashSet<>();
    private final List<CodedWarning> emptySecrets = new ArrayList<>();

    // The names of the files whose settings change, by application.
    private final Map<String, Set<String>> reconfigured = new TreeMap<>();

    private boolean releasesNow;
    private RequiredChecks checks = RequiredChecks.UNPROTECTED;

    ApplyDryRun(
            DryRunKeyspace keyspace,
            WritePipeline pipeline,
            Audit audit,
            FilePreparer preparer,
            Principal caller,
            SourceRef source) {
        this.keyspace = keyspace;
        this.pipeline = pipeline;
        this.dryRuns = new DryRuns(pipeline);
        this.settings = new SettingsService(new KeyspaceClient(keyspace), audit);
        this.preparer = preparer;

        this.caller = caller;
        this.source = source;
        this.metadata = new ReleaseMetadata(caller.name(), "", audit.millis(), ReleaseMetadata.ANY_BASE)
                .withPermissions(new GrantedPermissions(caller.rights()))
                .withExemptions(source.intent() == Intent.DECLARED ? Set.of(Exemption.INTENDED) : Set.of());
    }

    /** Returns the checks of the first change that would be tested, or else those of the last one. */
    RequiredChecks checks() {
        return checks;
    }

    /** Checks the changes as the releases of this caller. One that needs no approval must pass the gate now. */
    DryRunResponse run(List<List<DesiredFile>> changes) {
        releasesNow = true;
        releaseAll(changes);
        return new DryRunResponse(valid, problems, null, ApiValues.emptyToNull(RequestWarnings.drain()));
    }

    /** Works like {@link #run}, but leaves the warnings with the request. */
    void releaseAll(List<List<DesiredFile>> changes) {
        EnvironmentSettings rules = settings.environment(caller, source.environment());
        preparer.findObsoleteRollouts(changes.stream().flatMap(List::stream).toList());
        for (List<DesiredFile> each : changes) check(each, rules);
        if (problems.isEmpty())
            reconfigured.forEach((application, names) -> pipeline.rules()
                    .checkSaved(caller, source.environment(), application, rule -> names.contains(rule.file())));
    }

    /** Works like {@link #run}, and adds what only a release would otherwise report. */
    DryRunResponse preview(List<List<DesiredFile>> changes) {
        releaseAll(changes);
        List<CodedWarning> effects = dryRuns.previewEffects(moves);
        return new DryRunResponse(
                valid,
                problems,
                ApiValues.emptyToNull(List.copyOf(conditions)),
                ApiValues.emptyToNull(Stream.concat(effects.stream(), RequestWarnings.drain().stream())
                        .toList()));
    }

    /** Returns a warning for each secret that the valid files would release without a value. */
    List<CodedWarning> describeEmptySecrets() {
        return emptySecrets;
    }

    private void endRollouts(Coordinate file) {
        preparer.findPointerAfterStops(file).ifPresent(pointer -> {
            List<Operation> writes = new Transactions(new KeyspaceClient(keyspace))
                    .read(
                            ReadLevel.STALE,
                            view -> StoredPointers.planMove(view, file, pointer, metadata.timeMillis())
                                    .writes());
            Futures.await(keyspace.write(new Command.Mutate(null, new Operation.Txn(List.of(), writes, List.of()))));
        });
    }

    /** Returns what the valid files would store. */
    List<Operation> listWrites() {
        return keyspace.listPuts();
    }

    private void check(List<DesiredFile> change, EnvironmentSettings all) {
        List<PreparedFile> prepared = new ArrayList<>();
        for (DesiredFile desired : change) {
            try {
                prepared.add(preparer.prepareRetained(desired));
            } catch (RuntimeException failure) {
                report(desired, failure);
            }
        }
        EnvironmentSettings rules =
                PreparedFile.selectRules(new ApprovalQuery(new KeyspaceClient(keyspace)), all, prepared);
        boolean isDirect = releasesNow && rules.approvals() == 0;
        if (isDirect) prepared.forEach(each -> caller.require(each.file(), Verb.RELEASE));

        List<PreparedFile> files = new ArrayList<>();
        for (PreparedFile each : prepared) {
            try {
                if (each.changesSettings())
                    reconfigured
                            .computeIfAbsent(each.file().application(), name -> new HashSet<>())
                            .add(each.file().file());
                files.add(each.storeSettings(settings, caller, rules));
            } catch (RuntimeException failure) {
                report(each.desired(), failure);
            }
        }
        files.forEach(each -> endRollouts(each.file()));
        release(files, isDirect ? Clearance.ROLLOUT : Clearance.FULL);
        if (files.stream().anyMatch(PreparedFile::needsChange))
            conditions.addAll(rules.describeConditions(metadata.timeMillis()));
    }

    private void report(DesiredFile file, RuntimeException failure) {
        String code = failure instanceof AttuneException known ? known.code().name() : null;
        problems.add(
                new FileProblem(file.path(), FilePreparer.describeRefusal(source.file(file.path()), failure), code));
    }

    /** Checks again without the invalid files, on which others may depend, and halves a change that exceeds the limits. */
    private void release(List<PreparedFile> files, Clearance clearance) {
        if (files.isEmpty()) return;
        List<FileEdit> items = files.stream()
                .filter(PreparedFile::needsChange)
                .map(PreparedFile::toItem)
                .toList();
        Batch batch = new Batch(items, metadata, clearance);
        DryRuns.CheckedBatch result = dryRuns.checkEdits(batch);
        PlannedWrites checked = result.writes();
        List<PreparedFile> accepted = new ArrayList<>();
        for (PreparedFile each : files) {
            AttuneException failure = checked.failures().get(each.file());
            if (failure == null) accepted.add(each);
            else report(each.desired(), failure);
        }
        if (accepted.size() < files.size()) {
            release(accepted, clearance);
            return;
        }
        if (!checks.hasTest()) checks = result.checks();
        List<Operation> writes = new ArrayList<>(checked.operations());
        writes.addAll(SettingsEdit.planWrites(
                source.environment(), files.stream().map(PreparedFile::toEdit).toList()));
        Operation.Txn txn = new Operation.Txn(checked.conditions(), writes, List.of());
        int half = files.size() / 2;
        if (half > 0 && !fits(files, txn)) {
            release(files.subList(0, half), clearance);
            release(files.subList(half, files.size()), clearance);
            return;
        }
        Futures.await(keyspace.write(new Command.Mutate(null, txn)));
        moves.addAll(checked.listMoves());
        for (PreparedFile each : files)
            each.listEmptySecrets()
                    .forEach(key -> emptySecrets.add(WarningCode.SECRET_EMPTY.with("the secret " + key + " of "
                            + each.file() + " has no value, and would be withheld from programs")));
        valid.add(new ValidChange(
                files.stream().map(each -> each.desired().path()).toList(),
                result.policy().map(PolicyRollout::policy).orElse("")));
    }

    private static boolean fits(List<PreparedFile> files, Operation.Txn txn) {
        long contents = files.stream().mapToLong(each -> each.content().size()).sum();
        long records = files.stream()
                .mapToLong(each -> RECORD_BYTES + 3L * each.file().toString().length())
                .sum();
        return contents <= Change.BYTES_MAX && TxnWriter.estimateBytes(txn) + records <= StagedTxn.BYTES_MAX;
    }
}
