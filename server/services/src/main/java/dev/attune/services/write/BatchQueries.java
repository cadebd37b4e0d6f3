package dev.attune.services.write;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.VersionMerger;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the approvals, rollouts and rollout policies that a write would meet. It waits for no other write. Thread-safe; blocks. */
public final class BatchQueries {
    private final BatchAdmitter admitter;
    private final Transactions transactions;

    public BatchQueries(WritePipeline pipeline) {
        this.admitter = pipeline.admitter;
        this.transactions = new Transactions(admitter.store);
    }

    /** Returns why a batch takes an approval or an emergency; null if it does not. */
    public @Nullable String findRestriction(StoreView view, Batch batch) {
        try {
            requireAdmitted(view, batch);
            return null;
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            // Fails again if an approval would not help.
            requireAdmitted(view, new Batch(batch.edits(), batch.metadata(), Clearance.FULL));
            return e.getMessage();
        }
    }

    private void requireAdmitted(StoreView view, Batch batch) {
        admitter.admit(view, batch, admitter.findLaterRollouts(view, batch), VersionMerger.Mode.ORDINARY);
    }

    /** Returns the rollouts that an urgent release of a batch would end. */
    public Set<Long> findOverlappingRollouts(StoreView view, Batch batch) {
        Set<Long> replaced = admitter.findLaterRollouts(view, batch);
        while (true) {
            ReleaseGate.AdmittedPlan plan = admitter.admit(view, batch, replaced, VersionMerger.Mode.URGENT);
            if (!admitter.addOverlapping(plan, replaced)) return replaced;
        }
    }

    /** Returns the rollout policy that a valid batch must follow. */
    public Optional<PolicyRollout> findPolicy(Batch batch) {
        return transactions.run(view -> admitter.admit(view, batch).findPolicy());
    }

    /** Returns the rollout that keeps an ordinary write of this key out of its file; 0 for none. */
    public long findHolder(Coordinate file, String key) {
        return transactions.read(ReadLevel.STALE, view -> admitter.rollouts.findHolder(admitter.read(view, file), key));
    }
}
