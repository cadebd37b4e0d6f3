package dev.attune.workflows.history;

import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.delivery.OpenWrites;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.outcomes.ReleaseOutcome;
import dev.attune.services.outcomes.ReleaseOutcomes;
import dev.attune.services.outcomes.RolloutIndexCache;
import dev.attune.services.outcomes.WriteResults;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the outcomes of an environment's writes. Not thread-safe; blocks. */
final class WriteResultReader {
    private static final WriteResult RELEASED = WriteResult.of(Outcome.RELEASED, "");

    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final StoreView view;
    private final String environment;
    private final Set<Long> openRevisions;

    WriteResultReader(KeyspaceClient store, RolloutIndexCache rollouts, StoreView view, String environment) {
        this.store = store;
        this.rollouts = rollouts;
        this.view = view;
        this.environment = environment;
        this.openRevisions = view.range(OpenWrites.toRange(environment)).stream()
                .map(KeyValue::createRevision)
                .collect(Collectors.toSet());
    }

    /** Returns the start of the oldest rollout that was in progress at a time, or else that time. */
    long findEarliestStart(long millis) {
        return rollouts.list(environment, view.level()).records().stream()
                .filter(each -> !each.phase().isEnd() || each.times().phaseMillis() >= millis)
                .mapToLong(each -> each.times().createdMillis())
                .reduce(millis, Math::min);
    }

    WriteResult read(AuditedWrite write) {
        if (write.refusal() != null) return WriteResult.of(Outcome.REFUSED, write.refusal());
        if (!write.mayBeOpen()) return RELEASED;
        if (openRevisions.contains(write.revision())) return WriteResult.of(Outcome.IN_PROGRESS, "");
        return WriteResults.read(view, environment, write.revision(), write.rollout())
                .orElseGet(() -> inferFromRelease(write));
    }

    /** Returns whether instances of an application are known to have got a write. */
    boolean hasReached(AuditedWrite write, String application) {
        return write.mayBeOpen()
                && WriteResults.read(view, environment, write.revision(), 0)
                        .filter(result -> result.applications().contains(application))
                        .isPresent();
    }

    /** No result is stored if no instance voted, or if an earlier version ended the write. */
    private WriteResult inferFromRelease(AuditedWrite write) {
        WriteRecord.Edit edit = EditComparison.complete(view, write.files().get(0), write.revision());
        if (edit.after() <= 0 || edit.rule() != null) return RELEASED;
        Optional<RolloutRecord> rollout = rollouts.findDelivering(edit.file(), edit.after(), view.level());
        if (rollout.isPresent()) return WriteResults.of(rollout.get(), WriteResults.NO_REPORTS);
        KeyValue pointer = view.get(FileKeys.pointer(edit.file())).orElse(null);
        KeyValue release = view.get(FileKeys.release(edit.file(), edit.after())).orElse(null);
        if (pointer == null || release == null) return RELEASED;
        boolean undone = new ReleaseOutcomes(edit.file(), Pointer.decode(pointer))
                .add(StoredRelease.decode(release)).resolve(store, view.level(), rollouts).values().stream()
                        .anyMatch(each -> each.state() == ReleaseOutcome.State.ABORTED);
        return undone ? WriteResult.of(Outcome.ROLLED_BACK, "") : RELEASED;
    }
}
