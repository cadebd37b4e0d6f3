package dev.attune.services.base.keys;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Confines the raw-key requests of every protocol to the users' part of the key space. Ranges are clipped, and a single
 * system key is refused with {@code PERMISSION_DENIED}. Arguments that are already inside are returned unchanged.
 */
public final class UserKeys {
    private UserKeys() {}

    /** Returns the key, or fails if it is empty or a system key. */
    public static Bytes key(Bytes key) {
        if (key.isEmpty()) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "key: empty");
        if (SystemKeys.isSystem(key))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "key: begins with byte 0, which Attune keeps for itself");
        return key;
    }

    /** Returns the part of a range that users may access. */
    public static KeyRange range(KeyRange range) {
        if (range.isSingleKey()) key(range.start());
        return SystemKeys.userPart(range);
    }

    /** Returns the operation with all its keys and ranges confined, including those of nested transactions. */
    public static Operation confine(Operation operation) {
        return operation.match(new Operation.Cases<Operation>() {
            @Override
            public Operation range(Operation.Range r) {
                KeyRange part = UserKeys.range(r.range());
                return part.equals(r.range())
                        ? r
                        : new Operation.Range(part, r.limit(), r.revision(), r.sort(), r.view(), r.filter());
            }

            @Override
            public Operation put(Operation.Put p) {
                key(p.key());
                return p;
            }

            @Override
            public Operation delete(Operation.Delete d) {
                KeyRange part = UserKeys.range(d.range());
                return part.equals(d.range()) ? d : new Operation.Delete(part, d.previous());
            }

            @Override
            public Operation txn(Operation.Txn t) {
                List<Compare> compares = each(t.compares(), UserKeys::confine);
                List<Operation> then = each(t.then(), UserKeys::confine);
                List<Operation> otherwise = each(t.otherwise(), UserKeys::confine);
                boolean inside =
                        compares.equals(t.compares()) && then.equals(t.then()) && otherwise.equals(t.otherwise());
                return inside ? t : new Operation.Txn(compares, then, otherwise);
            }
        });
    }

    private static Compare confine(Compare c) {
        KeyRange part = range(c.range());
        return part.equals(c.range()) ? c : new Compare(part, c.target(), c.relation(), c.number(), c.value());
    }

    /** Confines each element, and returns the given list if none changes. */
    private static <T> List<T> each(List<T> given, UnaryOperator<T> confine) {
        List<T> changed = null;
        for (int i = 0; i < given.size(); i++) {
            T one = confine.apply(given.get(i));
            if (one.equals(given.get(i))) continue;
            if (changed == null) changed = new ArrayList<>(given);
            changed.set(i, one);
        }
        return changed == null ? given : changed;
    }
}
