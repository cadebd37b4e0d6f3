package dev.attune.workflows.history;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.OpenWrites;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the outcomes of an environment's writes. Not thread-safe; blocks. */
final class WriteResultReader {
    static final WriteResult RELEASED = WriteResult.of(Outcome.RELEASED, "");

    private final RolloutIndexCache rollouts;
    private final StoreView view;
    private final String environment;
    private final Set<Long> openRevisions;

    WriteResultReader(RolloutIndexCache rollouts, StoreView view, String environment) {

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
                // No result is stored if no instance has voted.
                .orElseGet(() -> write.checks() != null && write.rollout() == 0
                        ? RELEASED
                        : EarlierWrites.inferResult(view, rollouts, write));
    }

    /** Returns whether instances of an application are known to have got a write. */
    boolean hasReached(AuditedWrite write, String application) {
        return write.mayBeOpen()
                && WriteResults.read(view, environment, write.revision(), 0)
                        .filter(result -> result.applications().contains(application))
                        .isPresent();
    }
}
