package dev.attune.services.write;

import dev.attune.config.release.FilePlan;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ReferenceBinder;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.edits.Overlays;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PreparedWrite;
import dev.attune.services.write.record.PublishResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Takes the edit of one file through the {@link WritePipeline}, and commits it with its audit record. Thread-safe; blocks. */
public final class FileWriter {
    private final WritePipeline pipeline;
    private final BatchAdmitter admitter;
    private final Transactions transactions;
    private final Audit audit;

    public FileWriter(WritePipeline pipeline) {
        this.pipeline = pipeline;
        this.admitter = pipeline.admitter;
        this.transactions = new Transactions(admitter.store);
        this.audit = pipeline.audit;
    }

    /**
     * Applies one edit for all instances. The call is idempotent: a content that is already current makes no release.
     *
     * @param attached further writes, which are skipped if the file does not change. They share its transaction
     * @param strategy null for the default of the environment
     */
    public PublishResult write(
            FileEdit edit, ReleaseMetadata metadata, List<Operation> attached, @Nullable WriteStrategy strategy) {
        return transactions.runOptimistically(
                view -> commit(view, planOne(view, List.of(edit), metadata, attached, strategy)));
    }

    /** Works like {@link #write}, but each attempt first passes the file to a check, which throws to refuse the edit. */
    public PublishResult writeIf(
            Consumer<FileSnapshot> check, FileEdit edit, ReleaseMetadata metadata, @Nullable WriteStrategy strategy) {
        return transactions.runOptimistically(view -> {
            check.accept(admitter.read(view, edit.file()));
            return commit(view, planOne(view, List.of(edit), metadata, List.of(), strategy));
        });
    }

    /**
     * Edits keys in a default file and in all its overlays, in one write. The result is that of the default file.
     *
     * @param authorize fails if the caller may not write a file
     */
    public PublishResult writeWithOverlays(
            FileEdit.EditKeys edit,
            ReleaseMetadata metadata,
            @Nullable WriteStrategy strategy,
            Consumer<Coordinate> authorize) {
        return transactions.run(view -> {
            List<FileEdit> edits = new Overlays().expand(admitter.read(view, edit.file()), edit);
            edits.forEach(each -> authorize.accept(each.file()));
            return commit(view, planOne(view, edits, metadata, List.of(), strategy));
        });
    }

    private PublishResult commit(StoreView view, SingleWrite write) {
        LongConsumer checks = admitter.checks.prepareAfterCommit(write.prepared);
        PublishResult result = write.result.apply(write.prepared.commit(view, List.of(), write.records));
        checks.accept(result.revision());
        return result;
    }

    /** The write of one edit, and the records that share its transaction. */
    private record SingleWrite(
            PreparedWrite prepared, List<Operation> records, Function<DeliveryStatus, PublishResult> result) {}

    private SingleWrite planOne(
            StoreView view,
            List<FileEdit> edits,
            ReleaseMetadata metadata,
            List<Operation> attached,
            @Nullable WriteStrategy strategy) {
        Batch batch =
                new Batch(edits, metadata, strategy == null ? Clearance.NONE : Clearance.ROLLOUT, edits.size() == 1);
        PreparedWrite prepared = pipeline.submit(view, batch, DeliveryRequest.direct(strategy, ""))
                .prepare();
        List<PlannedWrites.Move> moves = prepared.writes().moves();
        List<Operation> records = new ArrayList<>();
        for (int i = 0; i < edits.size(); i++) {
            FileEdit edit = edits.get(i);
            if (!(moves.get(i).plan() instanceof FilePlan.Unchanged)
                    || prepared.plan()
                            .unwrap()
                            .files()
                            .get(i)
                            .resolved()
                            .findStoppedRelease()
                            .isPresent())
                records.add(audit.record(
                        metadata.author(),
                        edit.auditAction(),
                        edit.auditTarget(),
                        edit.auditDetail(metadata.message())));
        }
        if (records.isEmpty()) {
            view.requireCurrent();
        } else {
            if (strategy != null)
                prepared.plan()
                        .describePolicy()
                        .ifPresent(policy -> records.add(audit.record(
                                metadata.author(),
                                "policy.override",
                                edits.get(0).auditTarget(),
                                "strategy " + strategy.word() + " overrides " + policy)));
            records.addAll(attached);
        }
        return new SingleWrite(
                prepared, records, describe(prepared.plan(), moves.get(0).plan()));
    }

    /** Reads what the result needs before the commit, after which the attempt must not be repeated. */
    private static Function<DeliveryStatus, PublishResult> describe(ReleaseGate.AdmittedPlan plan, FilePlan move) {
        Plan.PlannedEdit file = plan.unwrap().files().get(0);
        List<TunedKey> tuned = file.resolved().tuning().kept();
        if (move instanceof FilePlan.Publish made) {
            Set<String> unresolved = ReferenceBinder.findUnresolved(file.snapshot(), made.open());
            // Instances that accept a placeholder have resolved it.
            return status -> new PublishResult(
                    made.at(status.revision()),
                    true,
                    status.revision(),
                    Objects.requireNonNullElse(status.votes(), 0) > 0 ? Set.of() : unresolved,
                    tuned,
                    status);
        }
        if (!(move instanceof FilePlan.Unchanged same))
            return status -> new PublishResult(null, false, status.revision(), Set.of(), tuned, status);
        Release current = file.snapshot().readRelease(same.release()).release();
        return status -> new PublishResult(
                current,
                false,
                status.revision(),
                Set.of(),
                tuned,
                plan.files().size() > 1 ? status : DeliveryStatus.NONE.at(status.revision()));
    }
}
