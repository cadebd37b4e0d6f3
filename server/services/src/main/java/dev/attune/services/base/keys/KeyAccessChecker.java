package dev.attune.services.base.keys;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import java.util.List;

/** Checks operations on raw keys against the caller's key grants. As in etcd, a range that exceeds a grant is refused, not filtered. */
final class KeyAccessChecker {
    private KeyAccessChecker() {}

    /** Returns the operation, limited to the users' keys, if the caller may run every part of it, in both branches of a transaction. */
    static Operation confine(Principal caller, Operation operation) {
        if (operation instanceof Operation.Txn txn) TxnSizeChecker.check(txn);
        Operation confined = UserKeys.confine(operation);
        if (!caller.may(Permission.PUBLISH)) check(caller, confined);
        return confined;
    }

    private static void check(Principal caller, Operation operation) {
        if (operation instanceof Operation.Range range) {
            require(caller, range.range(), false);
        } else if (operation instanceof Operation.Put put) {
            require(caller, KeyRange.key(put.key()), true);
        } else if (operation instanceof Operation.Delete delete) {
            require(caller, delete.range(), true);
        } else {
            Operation.Txn txn = (Operation.Txn) operation;
            txn.compares().forEach(each -> require(caller, each.range(), false));
            txn.then().forEach(each -> check(caller, each));
            txn.otherwise().forEach(each -> check(caller, each));
        }
    }

    /** Fails with {@code PERMISSION_DENIED} unless the caller may access the whole range. */
    static void require(Principal caller, KeyRange range, boolean write) {
        if (caller.mayAccess(range, write)) return;
        List<String> prefixes = caller.keyGrants().stream()
                .filter(each -> each.write() || !write)
                .map(each -> "'" + each.prefix() + "'")
                .toList();
        throw new AttuneException(
                ErrorCode.PERMISSION_DENIED,
                "This token may not " + (write ? "write" : "read") + " these keys."
                        + (prefixes.isEmpty() ? "" : " Its prefixes: " + String.join(", ", prefixes)));
    }
}
