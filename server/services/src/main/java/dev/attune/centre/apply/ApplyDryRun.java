package dev.attune.centre.apply;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.attune.access.Principal;
import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.apply.ValidChange;
import dev.attune.centre.audit.Audit;
import dev.attune.centre.concurrent.AsyncLoop;
import dev.attune.centre.files.FileBatch;
import dev.attune.centre.files.FileWrites;
import dev.attune.centre.files.SettingsService;
import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.policies.PolicyRollout;
import dev.attune.config.change.Change;
import dev.attune.config.release.Draft;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.store.CommandCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Releases changes into a {@link DryRunKeyspace}, and so applies every check of a real release. One step runs at a time. */
final class ApplyDryRun {
    // Leaves space for the records of the change, its rollout and the audit log.
    private static final int OPERATIONS_MAX = CommandCheck.TXN_OPERATIONS_MAX - 12;

    private final KeyspaceClient store;
    private final FileBatch batch;
    private final SettingsService settings;
    private final FilePreparer preparer;
    private final AsyncLoop loop;
    private final Principal caller;
    private final SourceRef source;
    private final Draft draft;
    private final List<ValidChange> valid = new ArrayList<>();
    private final List<FileProblem> problems = new ArrayList<>();

    ApplyDryRun(
            DryRunKeyspace keyspace,
            FileWrites writes,
            Audit audit,
            FilePreparer preparer,
            AsyncLoop loop,
            Principal caller,
            SourceRef source) {
        this.store = new KeyspaceClient(keyspace);
        this.batch = new FileBatch(writes.on(keyspace));
        this.settings = new SettingsService(store, audit);
        this.preparer = preparer;
        this.loop = loop;
        this.caller = caller;
        this.source = source;
        this.draft = new Draft(caller.name(), "", audit.millis(), Draft.ANY_BASE);
    }

    CompletableFuture<DryRunResponse> run(List<List<DesiredFile>> changes) {
        return loop.map(changes, this::check).thenApply(done -> new DryRunResponse(valid, problems));
    }

    /** Halves a change that fails, until its parts fit into a transaction or a single file is to blame. */
    private CompletableFuture<Void> check(List<DesiredFile> files) {
        return release(files).exceptionallyCompose(failure -> {
            String path = files.get(0).path();
            String problem = FilePreparer.describeRefusal(source.file(path), failure);
            int half = files.size() / 2;
            if (half > 0)
                return check(files.subList(0, half)).thenCompose(done -> check(files.subList(half, files.size())));
            problems.add(new FileProblem(path, problem));
            return completedFuture(null);
        });
    }

    private CompletableFuture<Void> release(List<DesiredFile> files) {
        List<FileBatch.Item> items = new ArrayList<>();
        return loop.map(files, desired -> preparer.prepare(desired).thenCompose(file -> {
                    if (file.needsRelease()) items.add(file.toItem());
                    return file.storeSettings(settings, caller);
                }))
                .thenCompose(done -> batch.plan(items, draft))
                .thenCompose(planned -> {
                    requireFits(items, planned);
                    return batch.policy(items).thenCompose(policy -> store.run(
                                    new Operation.Txn(List.of(), planned.operations(), List.of()))
                            .thenAccept(done -> valid.add(new ValidChange(
                                    files.stream().map(DesiredFile::path).toList(),
                                    policy.map(PolicyRollout::policy).orElse("")))));
                });
    }

    private static void requireFits(List<FileBatch.Item> items, FileBatch.Planned planned) {
        long bytes = items.stream()
                .mapToLong(each ->
                        each instanceof FileBatch.Item.Put put ? put.text().size() : 0)
                .sum();
        if (bytes > Change.BYTES_MAX
                || Math.max(planned.compares().size(), planned.operations().size()) > OPERATIONS_MAX)
            throw new AttuneException(ErrorCode.TOO_LARGE, "too many imports and references for one transaction");
    }
}
