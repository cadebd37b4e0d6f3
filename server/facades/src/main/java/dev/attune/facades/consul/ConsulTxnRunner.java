package dev.attune.facades.consul;

import dev.attune.access.Principal;
import dev.attune.facades.consul.LockChecker.LockState;
import dev.attune.http.RequestMemory;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the keys of a transaction, evaluates its steps in memory, and commits the outcome if the keys have not changed. Thread-safe; blocks. */
final class ConsulTxnRunner {
    private static final int ATTEMPTS_MAX = 32;

    private final KeyService keys;
    private final ConsulReader reader;
    private final LockChecker locks;

    ConsulTxnRunner(KeyService keys, LockChecker locks) {
        this.keys = keys;
        this.reader = new ConsulReader(keys);
        this.locks = locks;
    }

    TxnOutcome run(Principal caller, List<TxnStep> steps, ReadLevel level) {
        // A write that fails or changes nothing never reaches the service, but needs the permission too.
        for (TxnStep step : steps)
            if (step.writes() && !caller.mayAccess(step.range(), true))
                throw new AttuneException(ErrorCode.PERMISSION_DENIED, "This token may not write these keys.");
        List<KeyRange> ranges = steps.stream()
                .filter(each -> each.verb() != TxnStep.Verb.DELETE_TREE)
                .map(TxnStep::range)
                .distinct()
                .toList();
        // The values stay in memory until the response is encoded.
        RequestMemory.announce(Futures.await(keys.measure(caller, ranges)) * MemoryBudget.READ_WEIGHT);
        List<Operation> reads =
                ranges.stream().<Operation>map(Operation.Range::of).toList();
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            try {
                CommandResult read =
                        Futures.await(keys.read(caller, new Operation.Txn(List.of(), reads, List.of()), level));
                Optional<TxnOutcome> outcome = attempt(caller, steps, read);
                if (outcome.isPresent()) return outcome.get();
            } catch (AttuneException e) {
                // The next attempt finds that the session has ended.
                if (e.code() != ErrorCode.LEASE_NOT_FOUND && e.code() != ErrorCode.NOT_FOUND) throw e;
            }
        }
        throw new AttuneException(
                ErrorCode.OVERLOADED, "The keys of this transaction were modified concurrently. Try again.");
    }

    private Map<Bytes, ConsulEntry> toEntries(Principal caller, CommandResult done, long revision) {
        OperationResult.Txn result = ConsulReader.result(done, OperationResult.Txn.class);
        Map<Bytes, ConsulEntry> entries = new TreeMap<>();
        for (ConsulEntry each : Futures.await(reader.toEntries(caller, result.results(), revision)))
            entries.put(each.stored().key(), each);
        return entries;
    }

    /** Returns the outcome, or nothing after a conflict. */
    private Optional<TxnOutcome> attempt(Principal caller, List<TxnStep> steps, CommandResult read) {
        Map<Bytes, ConsulEntry> entries = toEntries(caller, read, read.revision());
        Map<TxnStep, LockState> states = new HashMap<>();
        for (TxnStep step : steps)
            if (step.verb() == TxnStep.Verb.LOCK) states.put(step, locks.check(caller, step, read.revision()));
        TxnEvaluator evaluated = TxnEvaluator.evaluate(steps, entries, states, TxnEvaluator.UNCOMMITTED);
        List<Operation> writes = evaluated.toOperations();
        if (writes.isEmpty()) return Optional.of(evaluated.toOutcome(read.revision()));
        RequestMemory.requireConnected();
        return commit(caller, steps, entries, writes);
    }

    private Optional<TxnOutcome> commit(
            Principal caller, List<TxnStep> steps, Map<Bytes, ConsulEntry> entries, List<Operation> writes) {
        // No condition detects a delete below a prefix, so the commit reads the trees again.
        List<KeyRange> trees = steps.stream()
                .filter(each -> each.verb() == TxnStep.Verb.GET_TREE)
                .map(TxnStep::range)
                .toList();
        List<TxnStep> guarded = steps.stream()
                .filter(each -> !each.isTree() && each.verb() != TxnStep.Verb.DELETE)
                .toList();
        List<Compare> conditions = new ArrayList<>();
        for (TxnStep step : guarded) conditions.addAll(listConditions(step, entries.get(step.key()), !trees.isEmpty()));
        List<Operation> operations = new ArrayList<>();
        for (KeyRange each : trees) operations.add(Operation.Range.of(each));
        operations.addAll(writes);
        CommandResult done =
                Futures.await(keys.write(caller, null, new Operation.Txn(conditions, operations, List.of())));
        OperationResult.Txn result = ConsulReader.result(done, OperationResult.Txn.class);
        if (!result.succeeded()) return Optional.empty();
        boolean changed = result.results().stream().anyMatch(ConsulTxnRunner::isChange);
        Map<Bytes, ConsulEntry> current = toEntries(caller, done, changed ? done.revision() - 1 : done.revision());
        for (TxnStep step : guarded)
            if (entries.containsKey(step.key())) current.put(step.key(), entries.get(step.key()));
        return Optional.of(
                TxnEvaluator.evaluate(steps, current, Map.of(), done.revision()).toOutcome(done.revision()));
    }

    private static boolean isChange(OperationResult result) {
        return result instanceof OperationResult.Put
                || (result instanceof OperationResult.Delete delete && delete.deleted() > 0);
    }

    /** Returns the conditions under which the step's outcome is still right. Concurrent plain writes to one key do not conflict. */
    private static List<Compare> listConditions(TxnStep step, @Nullable ConsulEntry entry, boolean readsTrees) {
        Bytes key = step.key();
        if (entry == null) return List.of(Compare.absent(key));
        Bytes holder = ConsulEntry.holder(key);
        boolean overwrites = step.verb() == TxnStep.Verb.SET
                && !readsTrees
                && !step.value().equals(entry.stored().value());
        return List.of(
                entry.session().isEmpty()
                        ? Compare.absent(holder)
                        : Compare.valueIs(holder, Bytes.utf8(entry.session())),
                overwrites
                        ? Compare.number(
                                key,
                                Compare.Target.CREATE_REVISION,
                                Compare.Relation.EQUAL,
                                entry.stored().createRevision())
                        : Compare.modRevisionIs(key, entry.stored().modRevision()));
    }
}
