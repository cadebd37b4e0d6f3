package dev.attune.services.delivery.rollouts.execution;

import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The retention of ended rollouts. The most recent ones are retained with their targets, older ones without, and the
 * oldest are deleted.
 */
final class RolloutRetention {
    /** The number of ended rollouts per environment whose targets are retained. */
    static final int TARGETS_KEPT = 20;

    /** The number of ended rollouts per environment that are retained. */
    static final int RECORDS_KEPT = 500;

    // Successful ordinary writes are kept only so that their writers can read the outcome. The history needs the
    // protected ones.
    private static final int WRITES_KEPT = 10;
    private static final int AT_ONCE = 10;

    private final List<EndedRollout> ended = new ArrayList<>();
    private final List<EndedRollout> writes = new ArrayList<>();

    private record EndedRollout(String environment, long number, long endMillis) {}

    /** Adds a rollout of the environment, without retaining its list of files. */
    void add(RolloutRecord record) {
        if (record.phase().isEnd())
            (record.isCompletedWrite() && record.kind() != RolloutKind.PROTECTED_WRITE ? writes : ended)
                    .add(new EndedRollout(
                            record.environment(),
                            record.number(),
                            record.times().phaseMillis()));
    }

    /**
     * Returns the deletions to run after a rollout has ended, which pushes one older rollout past each limit. Rollouts
     * are ordered by end time, not by number, because dozens may start and end during one that lasts for days.
     */
    List<Operation> outdated() {
        Comparator<EndedRollout> newestFirst = Comparator.comparingLong(EndedRollout::endMillis)
                .thenComparingLong(EndedRollout::number)
                .reversed();
        ended.sort(newestFirst);
        writes.sort(newestFirst);
        List<Operation> deletes = new ArrayList<>();
        if (ended.size() > TARGETS_KEPT) deletes.addAll(details(ended.get(TARGETS_KEPT)));
        Stream<EndedRollout> surplus =
                Stream.concat(ended.stream().skip(RECORDS_KEPT), writes.stream().skip(WRITES_KEPT));
        for (EndedRollout each : surplus.limit(AT_ONCE).toList()) {
            deletes.addAll(details(each));
            deletes.add(Operation.Delete.of(RolloutKeys.record(each.environment(), each.number())));
            deletes.add(Operation.Delete.of(RolloutKeys.write(each.environment(), each.number())));
            deletes.add(Operation.Delete.of(RolloutKeys.verdict(each.environment(), each.number())));
            deletes.add(Operation.Delete.of(RolloutKeys.guards(each.environment(), each.number())));
            deletes.add(Operation.Delete.of(RolloutKeys.firstGuards(each.environment(), each.number())));
        }
        return deletes;
    }

    private static List<Operation> details(EndedRollout ended) {
        return List.of(
                new Operation.Delete(RolloutKeys.instances(ended.environment(), ended.number()), false),
                new Operation.Delete(RolloutKeys.evidence(ended.environment(), ended.number()), false));
    }
}
