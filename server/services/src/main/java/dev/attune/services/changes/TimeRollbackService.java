package dev.attune.services.changes;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.changes.RollbackPlan;
import dev.attune.config.change.Change;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.model.config.Release;
import dev.attune.services.audit.Audit;
import dev.attune.services.files.FileRequests;
import dev.attune.services.imports.UnreadableImports;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.pipeline.Batch;
import dev.attune.services.pipeline.Clearance;
import dev.attune.services.pipeline.FileEdit;
import dev.attune.services.pipeline.WritePipeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the files of an environment or application back as they were at a time, in one change. Thread-safe; blocks. */
public final class TimeRollbackService {
    private final KeyspaceClient store;
    private final Transactions transactions;
    private final WritePipeline pipeline;
    private final ChangeService changes;
    private final ChangeRollback rollback;
    private final Audit audit;

    /**
     * The options of the write.
     *
     * @param digest the digest of the reviewed plan; empty for any
     * @param strategy null for the default of the environment
     */
    public record Options(String message, String digest, boolean emergency, @Nullable WriteStrategy strategy) {}

    public TimeRollbackService(KeyspaceClient store, WritePipeline pipeline, ChangeService changes, Audit audit) {
        this.store = store;
        this.transactions = new Transactions(store);
        this.pipeline = pipeline;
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
            // The errors of a plan can reveal contents, so only those who could write it get them.
            List<FileEdit> permitted = planned.edits().keySet().stream()
                    .filter(edit -> Stream.of(listVerbs(edit))
                            .allMatch(verb -> caller.rights().allows(verb, edit.file())))
                    .toList();
            Set<Long> ended = pipeline.findOverlappingRollouts(view, new Batch(permitted, metadata, Clearance.FULL));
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
                    findRestriction(view, permitted, metadata));
        });
    }

    private @Nullable String findRestriction(StoreView view, List<FileEdit> edits, ReleaseMetadata metadata) {
        try {
            pipeline.requireAdmitted(view, new Batch(edits, metadata, Clearance.ROLLOUT));
            return null;
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            // Fails again if an approval would not help.
            pipeline.requireAdmitted(view, new Batch(edits, metadata, Clearance.FULL));
            return e.getMessage();
        }
    }

    /** Releases the rollback. Fails with {@code CONFLICT} if it is not the reviewed one any more. */
    public ChangeRollback.Result release(Principal caller, RollbackScope scope, Options options) {
        caller.require(List.of(Verb.ROLLBACK), scope.environment(), scope.application(), "");
        String id = changes.generateId();
        return transactions.run(view -> {
            ReleaseMetadata metadata = toMetadata(caller, scope, options.message, options.emergency);
            List<FileEdit> edits = List.copyOf(
                    planReviewed(view, caller, scope, metadata, options.digest).keySet());
            for (FileEdit each : edits) {
                requirePermission(caller, each.file(), listVerbs(each));
                if (options.emergency) requirePermission(caller, each.file(), Verb.EMERGENCY);
            }
            return rollback.release(view, new Batch(edits, metadata, Clearance.ROLLOUT), options.strategy, id, null);
        });
    }

    private static Verb[] listVerbs(FileEdit edit) {
        return edit instanceof FileEdit.Delete
                ? new Verb[] {Verb.ROLLBACK, Verb.EDIT, Verb.RELEASE}
                : new Verb[] {Verb.ROLLBACK};
    }

    /** Names the file, which the caller may read and has not named. */
    private static void requirePermission(Principal caller, Coordinate file, Verb... verbs) {
        try {
            caller.require(file, verbs);
        } catch (AttuneException e) {
            throw new AttuneException(e.code(), file + ": " + e.getMessage(), e);
        }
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
                    ErrorCode.FAILED_PRECONDITION, "This rollback only stops rollouts, which needs no approval.");
        return changes.submit(
                caller,
                scope.environment(),
                changes.create(caller, scope.environment(), metadata.message(), texts)
                        .id());
    }

    private Map<FileEdit, Bytes> planReviewed(
            StoreView view, Principal caller, RollbackScope scope, ReleaseMetadata metadata, String digest) {
        var planned = new TimeRollbackPlanner(store, pipeline, view, caller, scope, metadata).plan();
        if (!digest.isEmpty() && !digest.equals(planned.diff().digest()))
            throw new AttuneException(
                    ErrorCode.CONFLICT, "The files have changed since this rollback was shown. Review it again.");
        if (planned.edits().isEmpty())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "There is nothing to roll back.");
        return planned.edits();
    }

    private ReleaseMetadata toMetadata(Principal caller, RollbackScope scope, String message, boolean emergency) {
        if (message.length() > Release.MESSAGE_LENGTH_MAX / 2) throw FileRequests.invalid("message: too long");
        String reason = message.isEmpty() && !emergency
                ? "Roll back to " + Instant.ofEpochSecond(scope.timeMillis() / 1000)
                : FreeText.requireNoSecret("message", message);
        return new ReleaseMetadata(caller.name(), reason, audit.millis(), ReleaseMetadata.ANY_BASE)
                .asRollback()
                .withExemptions(emergency ? Set.of(Exemption.EMERGENCY) : Set.of());
    }
}
