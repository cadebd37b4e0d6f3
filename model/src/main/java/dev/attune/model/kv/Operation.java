package dev.attune.model.kv;

import dev.attune.model.Bytes;
import java.util.List;

/** A request to the store, alone or in a transaction. The semantics are those of etcd v3. */
public sealed interface Operation {
    <R> R match(Cases<R> cases);

    /** Handles each kind of operation in a separate method, so that an unhandled kind is a compile error. */
    interface Cases<R> {
        R range(Range range);

        R put(Put put);

        R delete(Delete delete);

        R txn(Txn txn);
    }

    /**
     * Reads keys.
     *
     * @param limit the maximum number of keys; 0 for no limit
     * @param revision the revision to read at; 0 for the current revision
     * @param view the parts of each key to return
     */
    record Range(KeyRange range, long limit, long revision, Sort sort, View view, Filter filter) implements Operation {
        public Range {
            if (limit < 0) throw new IllegalArgumentException("limit: " + limit + " (expected: >= 0)");
            if (revision < 0) throw new IllegalArgumentException("revision: " + revision + " (expected: >= 0)");
        }

        /** Returns a read of all keys in {@code range} at the current revision, sorted by key. */
        public static Range of(KeyRange range) {
            return new Range(range, 0, 0, Sort.NONE, View.FULL, Filter.NONE);
        }

        /** Returns a copy that reads at this revision; 0 for the current revision. */
        public Range atRevision(long at) {
            return new Range(range, limit, at, sort, view, filter);
        }

        /** Returns a copy that reads at most this many keys; 0 for no limit. */
        public Range withLimit(long most) {
            return new Range(range, most, revision, sort, view, filter);
        }

        /** Returns a copy that reads only these parts of each key. */
        public Range withView(View wanted) {
            return new Range(range, limit, revision, sort, wanted, filter);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.range(this);
        }
    }

    /**
     * Writes one key.
     *
     * @param leaseId the lease to attach the key to, or 0 to detach it
     * @param previous whether to return the previous entry
     * @param keepValue whether to keep the current value. The key must exist (etcd: ignore_value)
     * @param keepLease whether to keep the current lease. The key must exist (etcd: ignore_lease)
     */
    record Put(Bytes key, Bytes value, long leaseId, boolean previous, boolean keepValue, boolean keepLease)
            implements Operation {
        public static Put of(Bytes key, Bytes value) {
            return new Put(key, value, 0, false, false, false);
        }

        /** Returns a copy that attaches the key to a lease. */
        public Put withLease(long lease) {
            return new Put(key, value, lease, previous, keepValue, keepLease);
        }

        /** Returns a copy whose result includes the previous entry. */
        public Put withPrevious() {
            return new Put(key, value, leaseId, true, keepValue, keepLease);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.put(this);
        }
    }

    /** Removes every key of {@code range}; with {@code previous} the removed keys are returned. */
    record Delete(KeyRange range, boolean previous) implements Operation {
        public static Delete of(Bytes key) {
            return new Delete(KeyRange.key(key), false);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.delete(this);
        }
    }

    /**
     * A transaction. Runs {@code then} if every comparison is true, and {@code otherwise} if not. All changes get the
     * same revision.
     */
    record Txn(List<Compare> compares, List<Operation> then, List<Operation> otherwise) implements Operation {
        public Txn {
            compares = List.copyOf(compares);
            then = List.copyOf(then);
            otherwise = List.copyOf(otherwise);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.txn(this);
        }
    }

    /** The sort order of a range. */
    record Sort(Target target, Order order) {
        public static final Sort NONE = new Sort(Target.KEY, Order.NONE);

        /** The sort field. The ordinal is the wire number, as in etcd. */
        public enum Target {
            KEY,
            VERSION,
            CREATE_REVISION,
            MOD_REVISION,
            VALUE
        }

        /** The sort direction. The ordinal is the wire number, as in etcd. */
        public enum Order {
            NONE,
            ASCENDING,
            DESCENDING
        }
    }

    /** The parts of each key that a range returns. The ordinal is the wire number. */
    enum View {
        FULL,
        KEYS_ONLY,
        COUNT_ONLY
    }

    /** Selects the keys whose revisions are within these limits. 0 means no limit. */
    record Filter(long modRevisionMin, long modRevisionMax, long createRevisionMin, long createRevisionMax) {
        public static final Filter NONE = new Filter(0, 0, 0, 0);
    }
}
