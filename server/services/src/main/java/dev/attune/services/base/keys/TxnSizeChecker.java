package dev.attune.services.base.keys;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.store.CommandCheck;

/** Limits a transaction together with its nested ones. The limits of each level multiply, and each range may visit every key. */
final class TxnSizeChecker {
    private static final int ELEMENTS_MAX = 16_384;
    private static final int RANGES_MAX = 512;

    private int elements;
    private int ranges;

    private TxnSizeChecker() {}

    /** Fails with {@code INVALID_ARGUMENT} if the transaction is too large. */
    static void check(Operation.Txn txn) {
        new TxnSizeChecker().visit(txn);
    }

    private void visit(Operation operation) {
        count((operation instanceof Operation.Range read && !read.range().isSingleKey())
                || (operation instanceof Operation.Delete delete
                        && !delete.range().isSingleKey()));
        if (!(operation instanceof Operation.Txn txn)) return;
        txn.compares().forEach(each -> count(!each.range().isSingleKey()));
        txn.then().forEach(this::visit);
        txn.otherwise().forEach(this::visit);
    }

    private void count(boolean isRange) {
        elements++;
        if (isRange) ranges++;
        if (elements > ELEMENTS_MAX || ranges > RANGES_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    CommandCheck.TOO_MANY_OPERATIONS + "too many with nested ones (expected: <= " + ELEMENTS_MAX
                            + " operations and comparisons, <= " + RANGES_MAX + " of them on ranges)");
    }
}
