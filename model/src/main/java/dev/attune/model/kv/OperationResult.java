package dev.attune.model.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of one {@link Operation}. */
public sealed interface OperationResult {
    <R> R match(Cases<R> cases);

    /** Handles each kind of result in a separate method, so that an unhandled kind is a compile error. */
    interface Cases<R> {
        R range(Range range);

        R put(Put put);

        R delete(Delete delete);

        R txn(Txn txn);
    }

    /**
     * The result of a range read.
     *
     * @param more whether the limit truncated the result
     * @param count the total number of keys in the range, regardless of the limit
     */
    record Range(List<KeyValue> keyValues, boolean more, long count) implements OperationResult {
        public Range {
            keyValues = List.copyOf(keyValues);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.range(this);
        }
    }

    /**
     * The result of a put.
     *
     * @param previous the previous entry, if it was requested and existed
     */
    record Put(@Nullable KeyValue previous) implements OperationResult {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.put(this);
        }
    }

    /**
     * The result of a delete.
     *
     * @param deleted how many keys were removed
     * @param previous the removed keys if they were requested, otherwise empty
     */
    record Delete(long deleted, List<KeyValue> previous) implements OperationResult {
        public Delete {
            previous = List.copyOf(previous);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.delete(this);
        }
    }

    /**
     * The result of a transaction.
     *
     * @param succeeded whether every compare was true, so that {@code results} are those of {@code then}
     */
    record Txn(boolean succeeded, List<OperationResult> results) implements OperationResult {
        public Txn {
            results = List.copyOf(results);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.txn(this);
        }
    }
}
