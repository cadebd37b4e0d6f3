package dev.attune.autopilot.tuning.state;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.WriteRecords;
import java.util.ArrayList;
import java.util.List;

/** Builds a transaction. Not thread-safe. */
public final class TransactionBuilder {
    private final List<Compare> compares = new ArrayList<>();
    private final List<Operation> writes = new ArrayList<>();

    public TransactionBuilder when(Compare compare) {
        compares.add(compare);
        return this;
    }

    public TransactionBuilder when(List<Compare> more) {
        compares.addAll(more);
        return this;
    }

    public TransactionBuilder put(Bytes key, Bytes value) {
        writes.add(Operation.Put.of(key, value));
        return this;
    }

    public TransactionBuilder write(Operation operation) {
        writes.add(operation);
        return this;
    }

    public TransactionBuilder write(List<Operation> more) {
        writes.addAll(more);
        return this;
    }

    /** Adds a release and its record. Call this after the audit record was added. */
    public TransactionBuilder release(PlannedWrites plan) {
        List<Operation> own = List.copyOf(WriteRecords.attachImmediate(writes, plan));
        writes.clear();
        return when(plan.conditions()).write(plan.operations()).write(own);
    }

    public List<Compare> compares() {
        return compares;
    }

    public List<Operation> writes() {
        return writes;
    }

    public Operation.Txn txn() {
        return new Operation.Txn(compares, writes, List.of());
    }
}
