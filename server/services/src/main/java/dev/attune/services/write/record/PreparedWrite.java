package dev.attune.services.write.record;

import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A write that is ready for its commit, to which the caller adds its own records.
 *
 * @param statusWithoutVote the status of a write that involves no instance
 * @param committer null if the write is one transaction and involves no instance
 * @param checks null until the pipeline has added them
 */
public record PreparedWrite(
        ReleaseGate.AdmittedPlan plan,
        PlannedWrites writes,
        DeliveryStatus statusWithoutVote,
        @Nullable Committer committer,
        @Nullable RequiredChecks checks) {
    /** Commits a write for which instances are asked, and waits for its outcome. */
    @FunctionalInterface
    public interface Committer {
        DeliveryStatus commit(PlannedWrites all, Function<String, List<Operation>> onRefusal);
    }

    public PreparedWrite(
            ReleaseGate.AdmittedPlan plan,
            PlannedWrites writes,
            DeliveryStatus statusWithoutVote,
            @Nullable Committer committer) {
        this(plan, writes, statusWithoutVote, committer, null);
    }

    public PreparedWrite(ReleaseGate.AdmittedPlan plan, PlannedWrites writes, DeliveryStatus statusWithoutVote) {
        this(plan, writes, statusWithoutVote, null);
    }

    public PreparedWrite(ReleaseGate.AdmittedPlan plan, PlannedWrites writes, Committer committer) {
        this(plan, writes, DeliveryStatus.NONE, committer);
    }

    /**
     * Commits the writes with the caller's, or ends the attempt if a condition does not hold. Fails with {@code FAILED_PRECONDITION} if the
     * instances refuse the write, or if it was rolled back.
     */
    public DeliveryStatus commit(StoreView view, List<Compare> ownConditions, List<Operation> ownOperations) {
        return commit(view, ownConditions, ownOperations, reason -> List.of());
    }

    /** @param onRefusal returns what to store instead if the instances refuse the write for this reason */
    public DeliveryStatus commit(
            StoreView view,
            List<Compare> ownConditions,
            List<Operation> ownOperations,
            Function<String, List<Operation>> onRefusal) {
        PlannedWrites all = complete(ownConditions, ownOperations);
        if (committer != null) return committer.commit(all, onRefusal);
        return statusWithoutVote.at(view.commit(all.conditions(), all.operations()));
    }

    public PreparedWrite with(RequiredChecks required) {
        return new PreparedWrite(plan, writes, statusWithoutVote, committer, required);
    }

    /** Returns the writes together with the caller's, one of whose audit records gets the record of the write. */
    private PlannedWrites complete(List<Compare> ownConditions, List<Operation> ownOperations) {
        return writes.with(ownConditions, WriteRecords.attach(ownOperations, this));
    }
}
