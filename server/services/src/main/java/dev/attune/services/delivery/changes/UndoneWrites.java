package dev.attune.services.delivery.changes;

import dev.attune.api.ApiValues;
import dev.attune.api.overview.HistoryPage;
import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.OpenWrites;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** Finds the rollbacks that have undone the writes of an environment. One instance serves one request. Not thread-safe; blocks. */
public final class UndoneWrites {
    private static final int ROLLBACKS_MAX = 1_000;
    private static final long CLOCK_SKEW_MILLIS = 60_000;

    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final StoreView view;
    private final Map<Coordinate, FileRollbacks> byFile = new HashMap<>();
    // By the revision of the undone write.
    private final Map<Long, HistoryPage.Undo> ofRules = new HashMap<>();

    /** @param sinceMillis the time of the oldest write that will be looked up */
    public UndoneWrites(
            KeyspaceClient store, RolloutIndexCache rollouts, StoreView view, String environment, long sinceMillis) {
        this(store, rollouts, view, environment, sinceMillis, any -> true);
    }

    /** @param revisions selects the rollbacks that may concern the files of these writes */
    public UndoneWrites(
            KeyspaceClient store,
            RolloutIndexCache rollouts,
            StoreView view,
            String environment,
            long sinceMillis,
            LongPredicate revisions) {
        this.store = store;
        this.rollouts = rollouts;
        this.view = view;

        Operation.Range keys = Operation.Range.of(
                        RollbackRecord.between(sinceMillis - CLOCK_SKEW_MILLIS, Long.MAX_VALUE))
                .withView(Operation.View.KEYS_ONLY);
        Set<Long> open = view.range(OpenWrites.toRange(environment)).stream()
                .map(KeyValue::createRevision)
                .collect(Collectors.toSet());
        store.found(keys, view.level()).keyValues().stream()
                .filter(each -> revisions.test(each.createRevision()) && !open.contains(each.createRevision()))
                .sorted(Comparator.comparingLong(KeyValue::createRevision).reversed())
                .limit(ROLLBACKS_MAX)
                .forEachOrdered(each -> view.get(each.key()).ifPresent(stored -> addIfReleased(environment, stored)));
    }

    private void addIfReleased(String environment, KeyValue stored) {
        RollbackRecord record = RollbackRecord.decode(stored.value());
        RollbackRecord.Rule rule = record.rule();
        if (!(rule == null ? record.files().get(0).file() : rule.file())
                .environment()
                .equals(environment)) return;

        boolean released = WriteResults.read(view, environment, stored.createRevision(), 0)
                .map(result -> result.outcome() == WriteResult.Outcome.RELEASED)
                .orElse(!record.byRollout());
        if (!released) return;
        if (rule != null)
            ofRules.put(
                    rule.write(),
                    new HistoryPage.Undo(
                            record.author(), ApiValues.time(record.timeMillis()), stored.createRevision()));

        for (RollbackRecord.Entry each : record.files())
            byFile.computeIfAbsent(each.file(), file -> new FileRollbacks(store, rollouts, view, file))
                    .addOlder(new FileRollbacks.Rollback(
                            stored.createRevision(), record.author(), record.timeMillis(), each));
    }

    /** Returns the rollback that has undone the released write of a canary rule at this revision. */
    public Optional<HistoryPage.Undo> findOfRule(long revision) {
        return Optional.ofNullable(ofRules.get(revision));
    }

    /** Returns the rollback that has undone the last of the files of a released write; empty while one of them stays. */
    public Optional<HistoryPage.Undo> find(List<FileMove> write) {
        List<FileRollbacks.Rollback> found = new ArrayList<>();
        for (FileMove move : write) {
            if (move.before() == move.after()) continue;
            var rollback = Optional.ofNullable(byFile.get(move.file()))
                    .flatMap(each -> each.findUndoing(move.before(), move.after()));
            if (rollback.isEmpty()) return Optional.empty();
            found.add(rollback.get());
        }
        return found.stream()
                .max(Comparator.comparingLong(FileRollbacks.Rollback::revision))
                .map(last -> new HistoryPage.Undo(last.author(), ApiValues.time(last.timeMillis()), last.revision()));
    }
}
