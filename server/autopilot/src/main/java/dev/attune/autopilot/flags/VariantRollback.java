package dev.attune.autopilot.flags;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.flags.FlagFinding;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes a harmful variant back, and stores the finding. Thread-safe; blocks. */
public final class VariantRollback {
    private static final Principal CALLER = new Principal(WriteRecord.UNDO_AUTHOR, Optional.of(Role.ADMIN), "");

    private final WritePipeline pipeline;
    private final RolloutService rollouts;
    private final Audit audit;

    public VariantRollback(WritePipeline pipeline, RolloutService rollouts, Audit audit) {
        this.pipeline = pipeline;
        this.rollouts = rollouts;
        this.audit = audit;
    }

    /** Stops the rollout that is introducing the definition. */
    void abort(FileSnapshot file, long rollout, FlagFinding finding) {
        rollouts.command(CALLER, finding.environment(), rollout, RolloutControl.Kind.ABORT, finding.describe());
        Operation record = finding.withRemedy(true, "Attune stopped the write that was changing the flag.")
                .store();
        file.view().store().run(new Operation.Txn(List.of(), List.of(record), List.of()));
    }

    /**
     * Releases the former share at once. Users have had that share, or the variant gets none, so no approval or freeze holds it back. There is no
     * vote, because harmed instances may not respond.
     */
    void release(ReportedFlag reported, FlagFinding finding) {
        FileSnapshot file = reported.file();
        FormerShare former = FormerShare.find(reported, finding.variant());
        FlagFinding done = finding.withRemedy(
                true, "Attune set the variant back to " + former.formatShare(finding.variant()) + " of the users.");
        FileEdit edit = new FileEdit.PutEncrypted(
                file.file(),
                file.current(),
                former.content().document().bytes(),
                null,
                Set.of(),
                former.reversal(),
                List.of());
        ReleaseMetadata metadata = new ReleaseMetadata(
                        CALLER.name(), done.describe(), audit.millis(), ReleaseMetadata.ANY_BASE)
                .asRollback();
        Operation record = audit.record(CALLER.name(), "file.rollback", edit.auditTarget(), metadata.message());
        pipeline.submit(
                        file.view(),
                        Batch.ofOne(edit, metadata, Clearance.FULL),
                        DeliveryRequest.direct(WriteStrategy.IMMEDIATE, ""))
                .prepare()
                .commit(file.view(), List.of(), List.of(record, done.store()));
    }
}
