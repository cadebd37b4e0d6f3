package dev.attune.rollout.agent;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecordCodec;
import java.util.ArrayList;
import java.util.List;

/**
 * An update of an instance's stored state, derived from its responses. It is applied only if the record is still at the
 * step of the response (R6) and the instance's state is unchanged.
 *
 * @param recordRevision the revision of the record's key at that step
 * @param instanceRevision the expected revision of the instance's key
 */
public record InstanceWrite(
        String environment,
        long rollout,
        InstanceRef instance,
        InstanceProgress next,
        long recordRevision,
        long instanceRevision) {
    /** Returns the transaction for this write alone. */
    public Operation.Txn txn() {
        return toTxn(List.of(this));
    }

    /** Returns one transaction for writes that have the same rollout and record revision. */
    public static Operation.Txn toTxn(List<InstanceWrite> batch) {
        InstanceWrite first = batch.get(0);
        List<Compare> compares = new ArrayList<>();
        List<Operation> puts = new ArrayList<>();
        compares.add(Compare.modRevisionIs(RolloutKeys.record(first.environment, first.rollout), first.recordRevision));
        for (InstanceWrite each : batch) {
            Bytes key = RolloutKeys.instance(each.environment, each.rollout, each.instance);
            compares.add(Compare.modRevisionIs(key, each.instanceRevision));
            puts.add(Operation.Put.of(key, RolloutRecordCodec.encode(each.next)));
        }
        return new Operation.Txn(compares, puts, List.of());
    }

    /** Returns whether both writes store the same state and reason under the same conditions. Ignores the time. */
    boolean isEquivalentTo(InstanceWrite other) {
        return next.state() == other.next.state()
                && next.reason().equals(other.next.reason())
                && next.starts() == other.next.starts()
                && recordRevision == other.recordRevision
                && instanceRevision == other.instanceRevision;
    }
}
