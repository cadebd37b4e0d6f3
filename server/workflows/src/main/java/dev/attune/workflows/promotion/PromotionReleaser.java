package dev.attune.workflows.promotion;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.promotion.PromoteRequest;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeState;
import dev.attune.config.record.Records;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.http.WriteQueuedException;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.auth.holders.UnknownAuthors;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutRequestReader;
import dev.attune.services.write.BatchQueries;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns a promotion into a change request, and takes it as far as the target allows. It tracks the request, so that a
 * repeated promotion finds it, and withdraws it when the plan changes. Thread-safe; blocks.
 */
final class PromotionReleaser {
    private static final StartRolloutRequest DEFAULT_ROLLOUT =
            new StartRolloutRequest(null, null, null, null, null, null, null, null, null, null);

    private final KeyspaceClient store;
    private final SettingsService settings;
    private final ChangeService changes;
    private final BatchQueries queries;
    private final DryRuns dryRuns;
    private final Audit audit;

    PromotionReleaser(
            KeyspaceClient store,
            SettingsService settings,
            ChangeService changes,
            WritePipeline pipeline,
            Audit audit) {
        this.store = store;
        this.settings = settings;
        this.changes = changes;
        this.queries = new BatchQueries(pipeline);
        this.dryRuns = new DryRuns(pipeline);
        this.audit = audit;
    }

    Delivered<PromoteResponse> release(Principal caller, PromotionPlan plan, PromoteRequest request) {
        if ("draft".equals(request.mode())) {
            if (request.rollout() != null)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "rollout: this promotion only creates a change request (expected: choose the strategy when you release the change)");
            return Delivered.atOnce(plan.toResponse("draft", create(caller, plan, request, null), null, List.of()));
        }
        boolean reviewed = readRules(caller, plan).approvals() > 0;
        boolean later = request.releaseAt() != null;
        if (!reviewed) {
            // The release checks these too, but a refusal there would leave a change request behind.
            if (!later) dryRuns.checkDraft(plan.toDirectWrite(audit.millis()));
            for (FileEdit.PutEncrypted put : plan.puts()) caller.require(put.file(), Verb.RELEASE);
            if (request.rollout() != null) new RolloutRequestReader(request.rollout()).toRequest("");
        }
        Earlier earlier = withdrawObsolete(caller, plan, request);
        Change change = earlier.same != null
                ? earlier.same
                : submit(caller, plan, request, reviewed || later ? findRequested(request) : null);
        if (change.state() == ChangeState.REVIEW)
            return Delivered.atOnce(plan.toResponse("pending-approval", change.id(), null, earlier.withdrawn));
        if (later || change.dueMillis() > 0 || (reviewed && !mayReleaseApproved(caller, plan)))
            return Delivered.atOnce(plan.toResponse("approved", change.id(), null, earlier.withdrawn));
        return releaseNow(caller, plan, change.id(), request.rollout(), earlier.withdrawn);
    }

    EnvironmentSettings readRules(Principal caller, PromotionPlan plan) {
        return new ApprovalQuery(store)
                .selectRules(settings.environment(caller, plan.scope().to()), plan.puts());
    }

    private static boolean mayReleaseApproved(Principal caller, PromotionPlan plan) {
        return plan.puts().stream().allMatch(put -> caller.rights().allows(Verb.RELEASE, put.file()));
    }

    /**
     * The open requests of earlier runs.
     *
     * @param same the submitted request that has this plan; null for none
     */
    record Earlier(@Nullable Change same, List<String> withdrawn) {}

    /** Closes the open requests of the same selection that have another plan. */
    Earlier withdrawObsolete(Principal caller, PromotionPlan plan, PromoteRequest request) {
        String environment = plan.scope().to();
        Change same = null;
        List<String> withdrawn = new ArrayList<>();
        for (KeyValue each :
                store.range(KeyRange.prefix(trackingKey(plan.scope(), request, "")), ReadLevel.LINEARIZABLE)) {
            String path = each.key().toUtf8();
            String id = path.substring(path.lastIndexOf('/') + 1);
            Change change = store.one(Change.key(environment, id), ReadLevel.STALE)
                    .map(stored -> Change.decode(stored.value()))
                    .orElse(null);
            if (change != null
                    && (change.state() == ChangeState.RELEASING || !mayWithdraw(caller, plan.pairs(), change)))
                continue;
            if (change != null && change.state().isOpen()) {
                if (change.state() != ChangeState.DRAFT && isSame(each.value(), change, plan, request)) {
                    same = change;
                    continue;
                }
                changes.withdraw(
                        caller,
                        environment,
                        change.id(),
                        "superseded by a later promotion from " + plan.scope().from());
                withdrawn.add(change.id());
            }
            write(Operation.Delete.of(each.key()), Operation.Delete.of(sourceKey(plan.scope(), id)));
        }
        return new Earlier(same, withdrawn);
    }

    /** A caller who cannot read a source file does not have it in the plan, and cannot tell that its request is obsolete. */
    private static boolean mayWithdraw(Principal caller, FilePairing pairs, Change change) {
        return change.edits().stream()
                .map(edit -> change.file(pairs.scope().to(), edit))
                .allMatch(file -> caller.rights().allows(Verb.EDIT, file)
                        && caller.rights().allows(Verb.READ, pairs.toSource(file)));
    }

    static Bytes trackingKey(PromotionScope scope, PromoteRequest request, String id) {
        String selection =
                Digests.sha256(Records.write(List.of(scope, new TreeSet<>(ApiValues.orEmpty(request.keys())))));
        return SystemKeys.of("promote/change/" + scope.to() + "/" + selection + "/" + id);
    }

    /** Returns the key that ties a change to its source environment, whichever files and keys were selected. */
    static Bytes sourceKey(PromotionScope scope, String id) {
        return SystemKeys.of("promote/source/" + scope.to() + "/" + scope.from() + "/" + id);
    }

    /** The run that releases a reviewed change need not repeat its intent. */
    private static boolean isSame(Bytes identity, Change change, PromotionPlan plan, PromoteRequest request) {
        boolean reviewed =
                change.state() == ChangeState.REVIEW || !change.approvers().isEmpty();
        return identity.equals(identify(plan, request, Boolean.TRUE.equals(request.intended())))
                || (reviewed && identity.equals(identify(plan, request, true)));
    }

    private static Bytes identify(PromotionPlan plan, PromoteRequest request, boolean intended) {
        Bytes digest =
                Bytes.utf8(plan.digest() + ApiValues.orEmpty(request.releaseAt()) + (intended ? " intended" : ""));
        StartRolloutRequest rollout = findRequested(request);
        return rollout == null ? digest : Bytes.utf8(Digests.sha256(digest.concat(Records.write(rollout))));
    }

    /** Returns the rollout that needs an approval; null for the default. */
    private static @Nullable StartRolloutRequest findRequested(PromoteRequest request) {
        return request.rollout() != null && request.rollout().replacesDefault() ? request.rollout() : null;
    }

    private void write(Operation... operations) {
        store.run(new Operation.Txn(List.of(), List.of(operations), List.of()));
    }

    private Delivered<PromoteResponse> releaseNow(
            Principal caller,
            PromotionPlan plan,
            String id,
            @Nullable StartRolloutRequest strategy,
            List<String> withdrawn) {
        String environment = plan.scope().to();
        try {
            if (strategy == null && queries.findPolicy(plan.toDryRun()).isEmpty())
                return changes.release(caller, environment, id)
                        .map(released -> plan.toResponse("released", id, null, withdrawn));
            long rollout = changes.rollOut(
                            caller, environment, id, Objects.requireNonNullElse(strategy, DEFAULT_ROLLOUT))
                    .number();
            return Delivered.atOnce(plan.toResponse("rollout-started", id, rollout, withdrawn));
        } catch (AttuneException e) {
            if (e instanceof WriteQueuedException) throw e;
            throw new AttuneException(e.code(), "The promotion is stored as change " + id + ". " + e.getMessage(), e);
        }
    }

    private Change submit(
            Principal caller, PromotionPlan plan, PromoteRequest request, @Nullable StartRolloutRequest rollout) {
        String id = create(caller, plan, request, rollout);
        write(
                Operation.Put.of(
                        trackingKey(plan.scope(), request, id),
                        identify(plan, request, Boolean.TRUE.equals(request.intended()))),
                Operation.Put.of(sourceKey(plan.scope(), id), Bytes.EMPTY));
        return changes.submitForRelease(caller, plan.scope().to(), id);
    }

    private String create(
            Principal caller, PromotionPlan plan, PromoteRequest request, @Nullable StartRolloutRequest rollout) {
        List<ChangeService.Text> texts = new ArrayList<>();
        for (FileEdit.PutEncrypted put : plan.puts()) {
            Coordinate file = put.file();
            texts.add(new ChangeService.Text(
                    new ChangeEdit(file.application(), file.cluster(), file.file(), false, put.base(), put.settings()),
                    put.content()));
        }
        String message = plan.describe(ApiValues.orEmpty(request.message()));
        if (readRules(caller, plan).approvals() > 0) message = UnknownAuthors.addWarning(store, message);
        ChangeRequest header =
                new ChangeRequest(message, null, rollout, request.releaseAt(), request.reviewers(), request.intended());
        return changes.createWithCoauthors(caller, plan.scope().to(), header, texts, plan.authors())
                .id();
    }
}
