package dev.attune.services.write.plan;

import dev.attune.config.release.FilePlan;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a delivery must commit in one transaction, together with its own records.
 *
 * @param moves one for each valid edit, in the order of the batch
 * @param failures the reason for each invalid edit; empty except in a dry run
 * @param rollout the rollout that the writes start; null if they make the releases current at once
 */
public record PlannedWrites(
        List<Move> moves,
        List<Compare> conditions,
        List<Operation> operations,
        Map<Coordinate, AttuneException> failures,
        @Nullable RolloutId rollout) {
    /** Returns these writes together with others. */
    public PlannedWrites with(List<Compare> moreConditions, List<Operation> moreOperations) {
        return new PlannedWrites(
                moves, concat(conditions, moreConditions), concat(operations, moreOperations), failures, rollout);
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        if (second.isEmpty()) return first;
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return List.copyOf(all);
    }

    public PlannedWrites byRollout(RolloutId id) {
        return new PlannedWrites(moves, conditions, operations, failures, id);
    }

    /** Returns the files that get another release, or other canary rules. */
    public List<FileMove> listMoves() {
        List<FileMove> listed = new ArrayList<>(moves.size());
        for (Move each : moves)
            if (each.changesOnlyRules()) listed.add(new FileMove(each.file(), each.before(), each.before()));
            else if (each.after() != each.before()) listed.add(new FileMove(each.file(), each.before(), each.after()));
        return listed;
    }

    /**
     * The planned write of one file, whose current release is {@code before}. The number 0 means that the file does not
     * exist.
     */
    public record Move(Coordinate file, long before, FilePlan plan, boolean changesOnlyRules) {
        /** Returns the release that an edit of the whole file makes current. */
        public long after() {
            if (plan instanceof FilePlan.Publish publish)
                return publish.release().number();
            if (plan instanceof FilePlan.Move move) return move.stable();
            return plan instanceof FilePlan.Unchanged same ? same.release() : 0;
        }
    }
}
