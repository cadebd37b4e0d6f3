package dev.attune.facades.consul;

import dev.attune.facades.consul.LockChecker.LockState;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs the steps of a transaction in memory, so that each step sees the writes before it. Not thread-safe. */
final class TxnEvaluator {
    /** The revision of a write before its commit. No step can name it as an index. */
    static final long UNCOMMITTED = Long.MAX_VALUE;

    private static final long RESULT_BYTES_MAX = 8 << 20;
    // The JSON around the key and the value.
    private static final long ENTRY_BYTES = 128;

    private final Map<Bytes, ConsulEntry> original;
    private final TreeMap<Bytes, ConsulEntry> entries;
    private final long revision;
    private final TxnWrites writes = new TxnWrites();
    private final List<TxnOutcome.Result> results = new ArrayList<>();
    private final Map<Integer, String> errors = new TreeMap<>();
    private long resultBytes;

    private TxnEvaluator(Map<Bytes, ConsulEntry> original, long revision) {
        this.original = original;
        this.entries = new TreeMap<>(original);
        this.revision = revision;
    }

    /** Runs the steps on these entries. Written entries get this revision as their ModifyIndex. */
    static TxnEvaluator evaluate(
            List<TxnStep> steps, Map<Bytes, ConsulEntry> entries, Map<TxnStep, LockState> locks, long revision) {
        TxnEvaluator evaluator = new TxnEvaluator(entries, revision);
        // Consul checks lock delays first, and then reports no other error.
        for (int i = 0; i < steps.size(); i++)
            if (locks.get(steps.get(i)) == LockState.DELAYED)
                evaluator.errors.put(i, "failed to lock " + describeKey(steps.get(i)) + " due to lock delay");
        if (!evaluator.errors.isEmpty()) return evaluator;
        for (int i = 0; i < steps.size(); i++) {
            TxnStep step = steps.get(i);
            String problem = locks.get(step) == LockState.INVALID_SESSION
                    ? step.describeInvalidSession()
                    : findProblem(step, evaluator.entries.get(step.key()));
            if (problem.isEmpty()) evaluator.apply(step);
            else evaluator.errors.put(i, problem);
        }
        return evaluator;
    }

    private static String describeKey(TxnStep step) {
        return "key " + ConsulReplies.quote(step.key().toUtf8());
    }

    /** Returns why the step fails, or the empty string. The messages are Consul's, because clients such as Vault look for them. */
    private static String findProblem(TxnStep step, @Nullable ConsulEntry entry) {
        String key = describeKey(step);
        long index = entry == null ? 0 : entry.modifyIndex();
        String holder = entry == null ? "" : entry.session();
        boolean held = holder.equals(step.session());
        return switch (step.verb()) {
            case SET, GET_OR_EMPTY, GET_TREE, DELETE, DELETE_TREE -> "";
            case GET -> entry != null ? "" : key + " doesn't exist";
            case CAS -> index == step.index() ? "" : "failed to set " + key + ", index is stale";
            case DELETE_CAS ->
                entry == null || index == step.index() ? "" : "failed to delete " + key + ", index is stale";
            case CHECK_NOT_EXISTS -> entry == null ? "" : key + " exists";
            case LOCK -> holder.isEmpty() || held ? "" : "failed to lock " + key + ", lock is already held";
            case UNLOCK -> held ? "" : "failed to unlock " + key + ", lock isn't held, or is held by another session";
            case CHECK_INDEX -> {
                if (entry == null) yield "failed to check index, " + key + " doesn't exist";
                yield index == step.index()
                        ? ""
                        : "failed index check for " + key + ", current modify index " + index + " != " + step.index();
            }
            case CHECK_SESSION -> {
                if (entry == null) yield "failed to check session, " + key + " doesn't exist";
                yield held
                        ? ""
                        : "failed session check for " + key + ", current session " + ConsulReplies.quote(holder)
                                + " != " + ConsulReplies.quote(step.session());
            }
        };
    }

    private void apply(TxnStep step) {
        ConsulEntry empty =
                new ConsulEntry(new KeyValue(step.key(), Bytes.EMPTY, 0, 0, 0, 0), ConsulEntry.NO_FLAGS, "", 0, 0);
        ConsulEntry entry = entries.getOrDefault(step.key(), empty);
        KeyRange range = step.range();
        switch (step.verb()) {
            case SET, CAS -> write(step, entry, entry.session());
            case LOCK -> write(step, entry, ConsulSession.parse(step.session()).id());
            case UNLOCK -> write(step, entry, "");
            case GET, GET_OR_EMPTY -> addResult(entry, true);
            case CHECK_INDEX, CHECK_SESSION -> addResult(entry, false);
            case CHECK_NOT_EXISTS -> {}
            case GET_TREE -> {
                for (ConsulEntry each : entries.values())
                    if (range.contains(each.stored().key())) addResult(each, true);
            }
            case DELETE, DELETE_CAS, DELETE_TREE -> {
                entries.keySet().removeIf(range::contains);
                writes.delete(range);
            }
        }
    }

    private void write(TxnStep step, ConsulEntry before, String holder) {
        Bytes key = step.key();
        if (entries.containsKey(key)
                && before.stored().value().equals(step.value())
                && before.flags().equals(step.flags())
                && before.session().equals(holder)) {
            addResult(before, false);
            return;
        }
        ConsulSession session = holder.isEmpty() ? null : ConsulSession.parse(holder);
        long lease = session != null && session.deletes() ? session.lease() : 0;
        writes.put(key, step.value(), lease);
        if (step.flags().equals(ConsulEntry.NO_FLAGS)) writes.delete(KeyRange.key(ConsulEntry.flags(key)));
        else writes.put(ConsulEntry.flags(key), Bytes.utf8(step.flags()), lease);
        long lockIndex = before.lockIndex();
        if (!holder.equals(before.session())) {
            if (session == null) {
                writes.delete(KeyRange.key(ConsulEntry.holder(key)));
            } else {
                writes.put(ConsulEntry.holder(key), Bytes.utf8(holder), session.lease());
                lockIndex++;
            }
            writes.put(ConsulEntry.locked(key), Bytes.utf8(Long.toString(lockIndex)), lease);
        }
        // A key that is deleted and set again is only overwritten in the store, so it keeps its CreateIndex.
        ConsulEntry first = original.get(key);
        long created = first == null ? revision : first.stored().createRevision();
        KeyValue stored = new KeyValue(
                key, step.value(), created, revision, before.stored().version() + 1, lease);
        ConsulEntry written = new ConsulEntry(stored, step.flags(), holder, lockIndex, revision);
        entries.put(key, written);
        addResult(written, false);
    }

    private void addResult(ConsulEntry entry, boolean withValue) {
        resultBytes += ENTRY_BYTES
                + entry.stored().key().size()
                + (withValue ? entry.stored().value().size() : 0);
        if (revision == UNCOMMITTED && resultBytes > RESULT_BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, "This transaction would return more than 8 MiB. Nothing was changed.");
        results.add(new TxnOutcome.Result(entry, withValue));
    }

    /** Returns the operations that store the outcome; none if a step failed. */
    List<Operation> toOperations() {
        return errors.isEmpty() ? writes.toOperations() : List.of();
    }

    /** Returns the outcome as of the revision of the read or the commit. */
    TxnOutcome toOutcome(long at) {
        return new TxnOutcome(results, errors, at);
    }
}
