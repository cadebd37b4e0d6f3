package dev.attune.services.delivery.rollouts.execution;

import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.course.DeliveryRequest;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.stops.QueuedEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the releases of a queued rollout again when it starts, so that it keeps what the rollouts before it have set. Thread-safe; blocks. */
public final class QueuedStart {
    private final Transactions transactions;
    private final WritePipeline pipeline;

    /** The record with its new releases, and the writes that store them and lock their files. */
    record Planned(RolloutRecord next, Transition.Part releases) {}

    public QueuedStart(KeyspaceClient store, WritePipeline pipeline) {
        this.transactions = new Transactions(store);
        this.pipeline = pipeline;
    }

    /** Returns nothing if the stored releases can be used as they are. Fails if the result is invalid, or the edits conflict. */
    Optional<Planned> plan(RolloutRecord queued, RolloutRecord next) {
        return transactions.run(view -> {
            FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();
            List<FileEdit> edits = new ArrayList<>();
            boolean outdated = false;
            for (FileMove each : queued.plan().files()) {
                FileSnapshot file = FileSnapshot.read(view, cache, each.file());
                if (file.pointer().map(Pointer::hold).isPresent()) throw FilePlanner.refuseAsBusy();
                // Canary rules get their copies only now.
                outdated |= file.current() != each.before()
                        || (file.current() > 0 && !file.present().gray().isEmpty());
                edits.add(QueuedEdits.rebase(file, each.before(), each.after()));
            }
            return outdated ? Optional.of(planReleases(view, edits, next)) : Optional.empty();
        });
    }

    /** The rollout passed the gate when it was queued. */
    private Planned planReleases(StoreView view, List<FileEdit> edits, RolloutRecord next) {
        ReleaseMetadata metadata = new ReleaseMetadata(
                next.plan().author(), next.plan().message(), next.times().phaseMillis(), ReleaseMetadata.ANY_BASE);
        PlannedWrites writes = pipeline.submit(
                        view,
                        new Batch(edits, metadata, Clearance.FULL),
                        DeliveryRequest.of(DeliveryRequest.Kind.ROLLOUT_OF_FILES))
                .plan()
                .toWrites(next.number());
        if (writes.listMoves().isEmpty())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "its values are current already");
        return new Planned(
                next.withPlan(next.plan().withFiles(writes.listMoves())),
                new Transition.Part(writes.conditions(), writes.operations()));
    }
}
