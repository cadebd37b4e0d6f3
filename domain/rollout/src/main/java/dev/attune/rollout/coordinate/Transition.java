package dev.attune.rollout.coordinate;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.Target;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The coordinator's next action. Its transactions have no effect if the record was modified concurrently. */
public sealed interface Transition {
    /** The maximum number of targets that one transaction changes. */
    int CHANGES_MAX = 100;

    /** The maximum number of targets that one {@link Mark} changes. */
    int MARKED_MAX = 10_000;

    /**
     * Adds or updates targets without changing the record. The changes are independent, so the host may split them into
     * any number of transactions and run those concurrently, in any order. The coordinator returns unapplied changes
     * again.
     *
     * @param changes at most {@link #MARKED_MAX}
     */
    record Mark(List<InstanceChange> changes) implements Transition {
        public Mark {
            changes = List.copyOf(changes);
            if (changes.isEmpty() || changes.size() > MARKED_MAX)
                throw new IllegalArgumentException("changes: " + changes.size() + " (expected: 1.." + MARKED_MAX + ")");
        }

        /**
         * Returns the transactions, each with at most {@code most} changes. One succeeds only if the record and the
         * targets that it changes are unmodified.
         *
         * @param most 1 to {@link #CHANGES_MAX}
         */
        public List<Operation.Txn> txns(Rollout rollout, int most) {
            if (most < 1 || most > CHANGES_MAX)
                throw new IllegalArgumentException("most: " + most + " (expected: 1.." + CHANGES_MAX + ")");
            List<Operation.Txn> txns = new ArrayList<>();
            for (int from = 0; from < changes.size(); from += most)
                txns.add(txn(rollout, changes.subList(from, Math.min(changes.size(), from + most))));
            return txns;
        }

        private static Operation.Txn txn(Rollout rollout, List<InstanceChange> changes) {
            RolloutRecord record = rollout.record();
            List<Compare> compares = new ArrayList<>();
            List<Operation> writes = new ArrayList<>();
            compares.add(recordUnchanged(rollout));
            for (InstanceChange each : changes) {
                Bytes key = RolloutKeys.instance(record.environment(), record.number(), each.instance());
                compares.add(Compare.modRevisionIs(key, each.expectedRevision()));
                writes.add(Operation.Put.of(key, RolloutRecordCodec.encode(each.next())));
            }
            return new Operation.Txn(compares, writes, List.of());
        }
    }

    /**
     * Replaces the record, usually with that of the next step.
     *
     * @param pointers the updates of the files' pointers in the same transaction; may be empty
     * @param exact whether the move fails if any target has changed since it was read
     * @param cause null unless this move starts an abort or a rollback
     * @param changes the updates of targets in the same transaction; usually empty
     */
    record Move(
            RolloutRecord next,
            List<PointerMove> pointers,
            boolean exact,
            @Nullable StopCause cause,
            List<InstanceChange> changes)
            implements Transition {
        /** Creates a move that changes no target. */
        public Move(RolloutRecord next, List<PointerMove> pointers, boolean exact, @Nullable StopCause cause) {
            this(next, pointers, exact, cause, List.of());
        }

        /** Creates a move that does not stop the rollout. */
        public Move(RolloutRecord next, List<PointerMove> pointers, boolean exact) {
            this(next, pointers, exact, null);
        }

        public Move {
            pointers = List.copyOf(pointers);
            changes = List.copyOf(changes);
        }

        /** Returns this move with updates of targets. It is exact, which covers their revisions. */
        Move with(List<InstanceChange> updates) {
            return new Move(next, pointers, true, cause, updates);
        }

        /** Returns this move with another form of its record. */
        public Move with(RolloutRecord record) {
            return new Move(record, pointers, exact, cause, changes);
        }

        /**
         * Returns the transaction. It succeeds only if the state that it depends on is unchanged.
         *
         * @param pointerParts the pointer updates, each with compares on the state that it was planned from
         */
        public Operation.Txn txn(Rollout rollout, List<Part> pointerParts) {
            RolloutRecord record = rollout.record();
            List<Compare> compares = new ArrayList<>();
            List<Operation> writes = new ArrayList<>();
            compares.add(recordUnchanged(rollout));
            if (exact) compares.add(targetsUnchanged(rollout));
            writes.add(Operation.Put.of(
                    RolloutKeys.record(record.environment(), record.number()), RolloutRecordCodec.encode(next)));
            for (InstanceChange each : changes)
                writes.add(Operation.Put.of(
                        RolloutKeys.instance(record.environment(), record.number(), each.instance()),
                        RolloutRecordCodec.encode(each.next())));
            for (Part each : pointerParts) {
                compares.addAll(each.compares());
                writes.addAll(each.writes());
            }
            return new Operation.Txn(compares, writes, List.of());
        }

        private static Compare targetsUnchanged(Rollout rollout) {
            long newest = rollout.targets().values().stream()
                    .mapToLong(Target::revision)
                    .max()
                    .orElse(0);
            return new Compare(
                    RolloutKeys.instances(
                            rollout.record().environment(), rollout.record().number()),
                    Compare.Target.MOD_REVISION,
                    Compare.Relation.LESS,
                    newest + 1,
                    Bytes.EMPTY);
        }
    }

    /** A part of a transaction. */
    record Part(List<Compare> compares, List<Operation> writes) {
        public Part {
            compares = List.copyOf(compares);
            writes = List.copyOf(writes);
        }
    }

    private static Compare recordUnchanged(Rollout rollout) {
        RolloutRecord record = rollout.record();
        return Compare.modRevisionIs(
                RolloutKeys.record(record.environment(), record.number()), rollout.recordRevision());
    }
}
