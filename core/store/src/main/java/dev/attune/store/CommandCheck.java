package dev.attune.store;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.KvCodec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The checks that need no state, so that a host can refuse a command before it reaches the log. The rules are etcd's.
 */
public final class CommandCheck {
    /** Starts the message for a transaction with too many operations. The etcd API has its own text for it. */
    public static final String TOO_MANY_OPERATIONS = "operations in transaction: ";

    /** Ends the message for a key that a transaction writes twice. The etcd API has its own text for it. */
    public static final String WRITTEN_TWICE = " written twice in one transaction";

    /**
     * The maximum number of compares, and of operations per branch, in a transaction. Nested transactions share the
     * limit.
     */
    public static final int TXN_OPERATIONS_MAX = 128;

    private static final int FEW_OPERATIONS = 8;

    private CommandCheck() {}

    /** Throws {@link AttuneException} with {@code INVALID_ARGUMENT} if the operation is invalid in every state. */
    public static void check(Operation operation) {
        check(operation, TXN_OPERATIONS_MAX);
    }

    static void check(Operation operation, int operationsMax) {
        check(operation, operationsMax, 1);
        if (operation instanceof Operation.Txn txn && !readsOnly(txn)) {
            if (mayOverlap(txn.then())) writesOf(txn.then());
            if (mayOverlap(txn.otherwise())) writesOf(txn.otherwise());
        }
    }

    /** Returns false if {@link #writesOf} would accept a branch. A few writes are compared sooner than they are collected. */
    private static boolean mayOverlap(List<Operation> branch) {
        if (branch.size() > FEW_OPERATIONS) return true;
        for (int i = 0; i < branch.size(); i++) {
            if (branch.get(i) instanceof Operation.Txn) return true;
            if (!(branch.get(i) instanceof Operation.Put put)) continue;
            for (int j = 0; j < branch.size(); j++) {
                if (j > i
                        && branch.get(j) instanceof Operation.Put later
                        && later.key().equals(put.key())) return true;
                if (branch.get(j) instanceof Operation.Delete delete
                        && delete.range().contains(put.key())) return true;
            }
        }
        return false;
    }

    /** Whether {@code operation} can never change anything. */
    public static boolean readsOnly(Operation operation) {
        if (operation instanceof Operation.Range) return true;
        if (!(operation instanceof Operation.Txn txn)) return false;
        for (Operation each : txn.then()) if (!readsOnly(each)) return false;
        for (Operation each : txn.otherwise()) if (!readsOnly(each)) return false;
        return true;
    }

    private static void check(Operation operation, int allowance, int depth) {
        if (operation instanceof Operation.Range range) {
            requireKey(range.range().start());
        } else if (operation instanceof Operation.Put put) {
            requireKey(put.key());
            if (put.keepValue() && !put.value().isEmpty())
                throw refused("value: given (expected: none with keepValue)");
            if (put.keepLease() && put.leaseId() != 0) throw refused("lease: given (expected: none with keepLease)");
        } else if (operation instanceof Operation.Delete delete) {
            requireKey(delete.range().start());
        } else if (operation instanceof Operation.Txn txn) {
            checkTxn(txn, allowance, depth);
        }
    }

    private static void checkTxn(Operation.Txn txn, int allowance, int depth) {
        if (depth > KvCodec.TXN_DEPTH_MAX)
            throw refused("transaction depth: " + depth + " (expected: <= " + KvCodec.TXN_DEPTH_MAX + ")");
        int count = Math.max(
                txn.compares().size(),
                Math.max(txn.then().size(), txn.otherwise().size()));
        if (count > allowance) throw refused(TOO_MANY_OPERATIONS + count + " (expected: <= " + allowance + ")");
        for (Compare compare : txn.compares()) requireKey(compare.range().start());
        for (Operation each : txn.then()) check(each, allowance - count, depth + 1);
        for (Operation each : txn.otherwise()) check(each, allowance - count, depth + 1);
    }

    /**
     * Collects the writes of a branch, and refuses a key that is put twice, or put and deleted. As in etcd, the open
     * end {@code \0} of a delete is compared as a plain byte, so an unbounded delete never overlaps a put. Also as in
     * etcd, the deletes of a nested transaction are compared only with the puts that are collected after it.
     */
    private static Writes writesOf(List<Operation> branch) {
        Writes writes = new Writes(new LinkedHashSet<>(), new ArrayList<>());
        for (Operation each : branch) if (each instanceof Operation.Delete delete) writes.deletes.add(delete.range());
        for (Operation each : branch) {
            if (!(each instanceof Operation.Txn txn)) continue;
            Writes then = writesOf(txn.then());
            Writes otherwise = writesOf(txn.otherwise());
            for (Bytes key : then.puts) writes.put(key, null);
            for (Bytes key : otherwise.puts) writes.put(key, then.puts);
            writes.deletes.addAll(then.deletes);
            writes.deletes.addAll(otherwise.deletes);
        }
        for (Operation each : branch) if (each instanceof Operation.Put put) writes.put(put.key(), null);
        return writes;
    }

    private static void requireKey(Bytes key) {
        if (key.isEmpty()) throw refused("key: empty (expected: at least one byte)");
    }

    private static AttuneException refused(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }

    private record Writes(Set<Bytes> puts, List<KeyRange> deletes) {
        /** Adds a put. A key in {@code exclusive} may be repeated, because only one of the two branches runs. */
        void put(Bytes key, @Nullable Set<Bytes> exclusive) {
            boolean repeated = !puts.add(key) && (exclusive == null || !exclusive.contains(key));
            if (repeated || deleted(key)) throw refused("key: " + key + WRITTEN_TWICE);
        }

        private boolean deleted(Bytes key) {
            for (KeyRange each : deletes) {
                if (each.isSingleKey() ? each.start().equals(key) : inside(each, key)) return true;
            }
            return false;
        }

        private static boolean inside(KeyRange range, Bytes key) {
            return key.compareTo(range.start()) >= 0 && key.compareTo(range.end()) < 0;
        }
    }

    /** Returns whether the operation can return or copy stored keys, so that its size depends on the state. */
    public static boolean readsKeys(Operation operation) {
        if (operation instanceof Operation.Put put) return put.previous() || put.keepValue();
        if (operation instanceof Operation.Delete delete) return delete.previous();
        if (!(operation instanceof Operation.Txn txn)) return true;
        for (Operation each : txn.then()) if (readsKeys(each)) return true;
        for (Operation each : txn.otherwise()) if (readsKeys(each)) return true;
        return false;
    }
}
