package dev.attune.services.delivery.changes;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.config.change.Change;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.imports.UnreadableImports;
import dev.attune.services.write.BatchQueries;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.record.Delivered;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Puts the files of an environment or application back as they were at a time, in one change. Thread-safe; blocks. */
public final class TimeRollbackService {
    private static final int NAMES_LENGTH_MAX = 500;

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final WritePipeline pipeline;
    private final BatchQueries queries;
    private final ChangeService changes;
    private final ChangeRollback rollback;
    private final Audit audit;

    /**
     * The options of the write.
     *
     * @param digest the digest of the reviewed plan; empty for any
     * @param strategy null for the default of the environment
     */
    public record Options(
            String message,
            String digest,
            boolean emergency,
            @Nullable WriteStrategy strategy) {}

    public TimeRollbackService(KeyspaceClient store, WritePipeline pipeline, ChangeService changes, Audit audit) {
        this.store = store;
        this.transactions = new Transactions(store);
        this.pipeline = pipeline;
        this.queries = new BatchQueries(pipeline);
        this.changes = changes;
        this.rollback = new ChangeRollback(store, pipeline, audit);
        this.audit = audit;
    }

    /** Returns what the rollback would do. Fails if a needed release was pruned, or the change is too large. */
    public RollbackPlan preview(Principal caller, RollbackScope scope) {
        caller.require(List.of(Verb.READ), scope.environment(), scope.application(), "");
        ReleaseMetadata metadata = toMetadata(caller, scope, "", false);
        return transactions.run(view -> {
            var planned = new TimeRollbackPlanner(store, pipeline, view, caller, scope, metadata).plan();
            List<FileEdit> permitted =
                    RollbackRules.selectPermitted(caller, planned.edits().keySet());
            Set<Long> ended = queries.findOverlappingRollouts(view, new Batch(permitted, metadata, Clearance.FULL));
            return new RollbackPlan(
                    ApiValues.time(scope.timeMillis()),
                    planned.diff().files(),
                    planned.kept().stream()
                            .filter(each -> !each.reason().equals("rollout")
                                    || !ended.contains(Long.valueOf(each.names().get(0))))
                            .toList(),
                    UnreadableImports.list(
                            view, caller.rights(), scope.environment(), scope.application(), scope.timeMillis()),
                    List.copyOf(ended),
                    planned.diff().digest(),
                    queries.findRestriction(view, new Batch(permitted, metadata, Clearance.ROLLOUT)),
                    ApiValues.emptyToNull(planned.undecided()));
        });
    }

    /** Releases the rollback. Fails with {@code CONFLICT} if it is not the reviewed one any more. */
    public Delivered<Change> release(Principal caller, RollbackScope scope, Options options) {
        caller.require(List.of(Verb.ROLLBACK), scope.environment(), scope.application(), "");
        String id = changes.generateId();
        return transactions.run(view -> {
            ReleaseMetadata metadata = toMetadata(caller, scope, options.message, options.emergency);
            List<FileEdit> edits = List.copyOf(
                    planReviewed(view, caller, scope, metadata, options.digest).keySet());
            RollbackRules.requirePermissions(caller, edits, options.emergency);
            return rollback.release(view, new Batch(edits, metadata, Clearance.ROLLOUT), options.strategy, id, null);
        });
    }

    /** Submits the rollback as a change request. */
    public Change submit(Principal caller, RollbackScope scope, String message, String digest) {
        caller.require(List.of(Verb.EDIT), scope.environment(), scope.application(), "");
        ReleaseMetadata metadata = toMetadata(caller, scope, message, false);
        List<ChangeService.Text> texts = new ArrayList<>();
        transactions
                .run(view -> planReviewed(view, caller, scope, metadata, digest))
                .forEach((edit, content) -> {
                    if (!(edit instanceof FileEdit.RollBack back) || back.release() != back.base())
                        texts.add(new ChangeService.Text(ChangeRollback.toEdit(edit, edit.base()), content));
                });
        if (texts.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "This undo only stops rollouts, which needs no approval.");
        return changes.submit(
                caller,
                scope.environment(),
                changes.create(caller, scope.environment(), metadata.message(), texts)
                        .id());
    }

    private Map<FileEdit, Bytes> planReviewed(
            StoreView view, Principal caller, RollbackScope scope, ReleaseMetadata metadata, String digest) {
        var planned = new TimeRollbackPlanner(store, pipeline, view, caller, scope, metadata).plan();
        if (!planned.undecided().isEmpty()) throw refuseToGuess(planned.undecided());
        if (!digest.isEmpty() && !digest.equals(planned.diff().digest()))
            throw new AttuneException(
                    ErrorCode.CONFLICT, "The files have changed since this undo was shown. Review it again.");
        if (planned.edits().isEmpty())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "There is nothing to undo.");
        return planned.edits();
    }

    private static AttuneException refuseToGuess(List<RollbackPlan.Kept> undecided) {
        String names = undecided.stream()
                .flatMap(each -> each.names().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "Nothing was undone, because secrets have changed together with other keys: "
                        + Excerpts.truncate(names, NAMES_LENGTH_MAX)
                        + " (expected: --keep-secrets or keepSecrets=true to keep them with their user names, or --secrets or secrets=true to restore them)");
    }

    private ReleaseMetadata toMetadata(Principal caller, RollbackScope scope, String message, boolean emergency) {
        String fallback = "Undo back to " + Instant.ofEpochSecond(scope.timeMillis() / 1000);
        return RollbackRules.toMetadata(caller, message, fallback, emergency, audit.millis());
    }
}
