package dev.attune.store;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations against the keys, as etcd does. A transaction first chooses its branches and checks their
 * preconditions against the state before it, and only then writes. It therefore runs or is refused as a whole.
 */
final class Evaluator {
    private final Versions versions;
    private final Leases leases;

    Evaluator(Versions versions, Leases leases) {
        this.versions = versions;
        this.leases = leases;
    }

    /** Runs a checked operation. All its changes get the same revision. A refusal leaves the state unchanged. */
    OperationResult mutate(Operation operation, ResultMeter meter) {
        OperationResult result = run(operation, plan(operation), meter);
        versions.endRevision();
        return result;
    }

    /** Runs a checked operation that changes nothing. */
    OperationResult read(Operation operation, ResultMeter meter) {
        if (!(operation instanceof Operation.Range range)) return run(operation, plan(operation), meter);
        versions.requireReadable(range.revision());
        return Ranges.read(range, versions, meter);
    }

    /**
     * Returns in order whether the compares of each reached transaction succeed, and refuses an operation that cannot
     * run.
     */
    private Iterator<Boolean> plan(Operation operation) {
        if (operation instanceof Operation.Txn txn) {
            List<Boolean> branches = new ArrayList<>(1);
            choose(txn, branches);
            checkPuts(txn, branches.iterator());
            checkRanges(txn, branches.iterator());
            return branches.iterator();
        }
        if (operation instanceof Operation.Range range) {
            versions.requireReadable(range.revision());
        } else if (operation instanceof Operation.Put put) {
            // As in etcd, a single put checks its lease first, and a put in a transaction checks its key first.
            requireLease(put);
            requirePuttable(put);
        }
        return Collections.emptyIterator();
    }

    private void choose(Operation.Txn txn, List<Boolean> branches) {
        boolean succeeded = true;
        for (Compare compare : txn.compares()) {
            if (Compares.holds(compare, versions)) continue;
            succeeded = false;
            break;
        }
        branches.add(succeeded);
        for (Operation each : succeeded ? txn.then() : txn.otherwise())
            if (each instanceof Operation.Txn nested) choose(nested, branches);
    }

    private void checkPuts(Operation.Txn txn, Iterator<Boolean> branches) {
        for (Operation each : branches.next() ? txn.then() : txn.otherwise()) {
            if (each instanceof Operation.Put put) requirePuttable(put);
            else if (each instanceof Operation.Txn nested) checkPuts(nested, branches);
        }
    }

    private void checkRanges(Operation.Txn txn, Iterator<Boolean> branches) {
        for (Operation each : branches.next() ? txn.then() : txn.otherwise()) {
            if (each instanceof Operation.Range range) versions.requireReadable(range.revision());
            else if (each instanceof Operation.Txn nested) checkRanges(nested, branches);
        }
    }

    private void requirePuttable(Operation.Put put) {
        if (put.keepValue() || put.keepLease()) {
            KeyHistory history = versions.history(put.key());
            if (history == null || !history.live())
                throw new AttuneException(ErrorCode.NOT_FOUND, "key " + put.key() + " not found");
        }
        requireLease(put);
    }

    private void requireLease(Operation.Put put) {
        if (put.leaseId() != 0 && !leases.exists(put.leaseId())) throw Leases.unknown(put.leaseId());
    }

    private OperationResult run(Operation operation, Iterator<Boolean> branches, ResultMeter meter) {
        return operation.match(new Operation.Cases<OperationResult>() {
            @Override
            public OperationResult range(Operation.Range range) {
                return Ranges.read(range, versions, meter);
            }

            @Override
            public OperationResult put(Operation.Put put) {
                return Evaluator.this.put(put, meter);
            }

            @Override
            public OperationResult delete(Operation.Delete delete) {
                return Evaluator.this.delete(delete, meter);
            }

            @Override
            public OperationResult txn(Operation.Txn txn) {
                boolean succeeded = branches.next();
                List<Operation> branch = succeeded ? txn.then() : txn.otherwise();
                List<OperationResult> results = new ArrayList<>(branch.size());
                for (Operation each : branch) results.add(each.match(this));
                return new OperationResult.Txn(succeeded, results);
            }
        });
    }

    private OperationResult.Put put(Operation.Put put, ResultMeter meter) {
        boolean keeps = put.keepValue() || put.keepLease();
        if (!keeps && !put.previous()) {
            versions.put(put.key(), put.value(), put.leaseId());
            return new OperationResult.Put(null);
        }
        KeyHistory history = versions.history(put.key());
        KeyValue previous = history == null ? null : versions.at(history, versions.readRevision());
        KeyValue kept = keeps ? kept(previous, history) : null;
        long lease = kept != null && put.keepLease() ? kept.leaseId() : put.leaseId();
        versions.put(
                put.key(),
                kept != null && put.keepValue() ? kept.value() : put.value(),
                leases.exists(lease) ? lease : 0);
        return new OperationResult.Put(put.previous() && previous != null && meter.add(previous) ? previous : null);
    }

    /**
     * Returns the entry that keepValue and keepLease refer to: the current one, or the one that this transaction
     * deleted.
     */
    private @Nullable KeyValue kept(@Nullable KeyValue now, @Nullable KeyHistory history) {
        if (now != null || history == null) return now;
        return versions.at(history, versions.revision());
    }

    private OperationResult.Delete delete(Operation.Delete delete, ResultMeter meter) {
        List<KeyHistory> found = new ArrayList<>();
        for (KeyHistory each : versions.live(delete.range())) found.add(each);
        List<KeyValue> previous = new ArrayList<>();
        if (delete.previous()) {
            for (KeyHistory each : found) {
                KeyValue before = versions.at(each, versions.readRevision());
                if (before == null) continue;
                if (!meter.add(before)) break;
                previous.add(before);
            }
        }
        for (KeyHistory each : found) versions.delete(each);
        return new OperationResult.Delete(found.size(), previous);
    }

    /** Revokes a lease and deletes its keys at one revision. */
    void revoke(long leaseId) {
        for (Bytes key : List.copyOf(leases.keysOf(leaseId))) {
            KeyHistory history = versions.history(key);
            if (history != null && history.live()) versions.delete(history);
        }
        leases.remove(leaseId);
        versions.endRevision();
    }

    /** Counts what an operation would return or copy if it ran now, and changes nothing. It counts too much rather than too little. */
    void measure(Operation operation, ResultMeter meter) {
        measure(operation, meter, new ArrayList<>());
    }

    private void measure(Operation operation, ResultMeter meter, List<Operation.Put> earlier) {
        if (meter.exceeded()) return;
        if (operation instanceof Operation.Txn txn) {
            boolean succeeded = txn.compares().stream().allMatch(each -> Compares.holds(each, versions));
            for (Operation each : succeeded ? txn.then() : txn.otherwise()) measure(each, meter, earlier);
        } else if (operation instanceof Operation.Put put) {
            if (put.previous() || put.keepValue())
                Ranges.measure(Operation.Range.of(KeyRange.key(put.key())), versions, meter);
            earlier.add(put);
        } else if (operation instanceof Operation.Delete delete) {
            if (delete.previous()) Ranges.measure(Operation.Range.of(delete.range()), versions, meter);
        } else if (operation instanceof Operation.Range range && versions.isReadable(range.revision())) {
            Ranges.measure(range, versions, meter);
            for (Operation.Put put : earlier)
                if (range.view() == Operation.View.FULL && range.range().contains(put.key()))
                    meter.add(new KeyValue(put.key(), put.value(), 0, 0, 0, 0));
        }
    }
}
