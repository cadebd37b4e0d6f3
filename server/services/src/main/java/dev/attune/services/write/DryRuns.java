package dev.attune.services.write;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.kv.Operation;
import dev.attune.model.text.TextFile;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.instances.subscribe.ProposedWrite;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.effect.CheckResult;
import dev.attune.services.write.effect.ContentPreview;
import dev.attune.services.write.effect.MissedVersion;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.PreparedWrite;
import dev.attune.services.write.warnings.WriteEffects;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Takes the steps of a write except its commit, and reports what it would do. Thread-safe; blocks. */
public final class DryRuns {
    private static final String NEW_SECRET = SecretSyntax.ENCRYPTED_START + "1.new.new~new}";

    private final BatchAdmitter admitter;
    private final WritePipeline pipeline;
    private final Transactions transactions;

    public DryRuns(WritePipeline pipeline) {
        this.admitter = pipeline.admitter;
        this.pipeline = pipeline;
        this.transactions = new Transactions(admitter.store);
    }

    /** Returns the writes of a draft, which are never committed. No lock refuses a draft, whose release may be later or urgent. */
    public PlannedWrites checkDraft(Batch batch) {
        return transactions.run(view -> {
            ReleaseGate.AdmittedPlan plan = admitter.admitDraft(view, batch);
            return plan.listLocks().isEmpty() ? plan.toWrites() : plan.toWrites(ReleaseMetadata.WAITING);
        });
    }

    /** Works like {@link #checkDraft}, for a release that follows at once. It would wait for an ordinary write, but a rollout refuses it. */
    public PlannedWrites checkRelease(Batch batch) {
        return transactions.run(view -> {
            ReleaseGate.AdmittedPlan plan = admitter.admitDraft(view, batch);
            boolean waits = plan.listLocks().stream().anyMatch(RolloutLock::isOfWrite)
                    || !pipeline.delivery.collectWritesInFlight(view, plan).isEmpty();
            return plan.toWrites(waits ? ReleaseMetadata.WAITING : 0);
        });
    }

    /**
     * The result of a dry run.
     *
     * @param policy the rollout policy that the batch must follow; empty too if an edit is invalid
     */
    public record CheckedBatch(PlannedWrites writes, Optional<PolicyRollout> policy, RequiredChecks checks) {}

    /** Returns the writes of the valid edits, and the reason of each other edit. */
    public CheckedBatch checkEdits(Batch batch) {
        return transactions.run(view -> {
            ReleaseGate.AdmittedPlan plan = admitter.admitValidEdits(view, batch);
            PlannedWrites writes = plan.toValidWrites(0);
            if (!writes.failures().isEmpty() || plan.files().isEmpty())
                return new CheckedBatch(writes, Optional.empty(), RequiredChecks.UNPROTECTED);
            Optional<PolicyRollout> policy = plan.findPolicy();
            return new CheckedBatch(writes, policy, chooseChecks(plan, policy));
        });
    }

    /** Asks the instances about a batch, and publishes nothing. */
    public DryRunVote vote(Batch batch) {
        return transactions.run(view -> {
            PreparedWrite write = pipeline.submit(view, batch, DeliveryRequest.of(DeliveryRequest.Kind.UNVOTED))
                    .prepare();
            ReleaseGate.AdmittedPlan plan = write.plan();
            EnvironmentSettings rules = plan.files()
                    .getFirst()
                    .allRules()
                    .requiring(ApprovalQuery.find(plan.unwrap().files()).count());
            return vote(view, write.writes().operations(), view.revision(), plan.editsRule())
                    .withConditions(rules.describeConditions(plan.metadata().timeMillis()))
                    .withChecks(chooseChecks(plan, plan.findPolicy()));
        });
    }

    private static RequiredChecks chooseChecks(ReleaseGate.AdmittedPlan plan, Optional<PolicyRollout> policy) {
        return policy.isPresent() ? RequiredChecks.ofStaged(plan) : RequiredChecks.of(plan, WriteStrategy.CHECKED);
    }

    /** Asks the instances about writes that were planned at this revision and will not be committed. */
    public DryRunVote vote(String environment, List<Operation> writes, long revision) {
        return transactions.read(ReadLevel.atLeast(revision), view -> vote(view, writes, revision, false));
    }

    private DryRunVote vote(StoreView view, List<Operation> writes, long revision, boolean editsRule) {
        ProposedWrite proposal = ProposedWrite.of(writes, revision);
        List<FileSnapshot> files = proposal.listFiles().stream()
                .map(each -> admitter.read(view, each))
                .toList();
        if (files.isEmpty()) return DryRunVote.NO_VOTERS;
        return pipeline.delivery
                .voteOnDryRun(files, proposal, revision, editsRule, listPrivateOwners(files, writes))
                .warnOfTunedValues(admitter.declared, writes, revision)
                .withGuards(
                        files.getFirst().environment().delivery(),
                        proposal.listFiles().stream().map(Coordinate::application));
    }

    /** Returns the applications with a written file that is private after these writes. The owner of a public file needs no instance. */
    private static Set<String> listPrivateOwners(List<FileSnapshot> files, List<Operation> writes) {
        Map<Bytes, Bytes> written = new HashMap<>();
        for (Operation each : writes) if (each instanceof Operation.Put put) written.put(put.key(), put.value());
        Set<String> owners = new HashSet<>();
        for (FileSnapshot each : files) {
            Coordinate file = each.file();
            Bytes next = written.get(FileSettings.key(file.environment(), file.application(), file.file()));
            FileSettings settings = next == null ? each.settings() : FileSettings.decode(next);
            if (!settings.shared() && !FlagSources.isShared(file)) owners.add(file.application());
        }
        return owners;
    }

    /**
     * Returns what releasing a content would do. A problem of the content is part of the result.
     *
     * @param base the release that the content was made from; 0 for none
     */
    public CheckResult preview(Coordinate file, Bytes content, long base, ReleaseMetadata metadata) {
        Batch batch = Batch.ofOne(
                new FileEdit.Put(file, base == 0 ? ReleaseMetadata.ANY_BASE : base, content), metadata, Clearance.FULL);
        return transactions.run(view -> {
            ContentPreview preview = new ContentPreview(admitter.read(view, file), base);
            try {
                ReleaseGate.AdmittedPlan plan = admitter.admitDraft(view, batch);
                return preview.describe(plan.unwrap().files().get(0), plan.findPolicy());
            } catch (AttuneException e) {
                return preview.describeRefusal(e);
            }
        });
    }

    /** Returns the text of a content with a stand-in for each value that its release would encrypt; empty if there is none. */
    public Optional<String> maskNewSecrets(Coordinate file, Bytes content, ReleaseMetadata metadata) {
        Bytes next = transactions
                .run(view -> admitter.parser.parse(admitter.read(view, file), null, content, metadata))
                .bytes();
        if (next.equals(content)) return Optional.empty();
        Set<String> given = Set.copyOf(SecretSyntax.findEncrypted(TextFile.shown(content)));
        return Optional.of(SecretSyntax.ENCRYPTED
                .matcher(TextFile.shown(next))
                .replaceAll(each -> given.contains(each.group()) ? each.group() : NEW_SECRET));
    }

    /** Returns the instances that these moves would miss, and the tuning that they would end. */
    public List<CodedWarning> previewEffects(List<FileMove> moves) {
        try {
            return transactions.run(view -> admitter.effects.list(view, moves, List.of(), Integer.MAX_VALUE));
        } catch (AttuneException e) {
            return List.of(WriteEffects.UNCHECKED);
        }
    }

    /** Returns what a release of a valid content would miss, among the overlays that the caller may read. */
    public List<MissedVersion> previewMissed(Coordinate file, Bytes content, Predicate<Coordinate> readable) {
        try {
            return transactions.run(
                    view -> admitter.effects.createFinder().preview(admitter.read(view, file), content, readable));
        } catch (InvalidDocumentException e) {
            // A content that is one secret has no keys to compare. The write itself still warns.
            return List.of();
        }
    }
}
