package dev.attune.services.base.keys;

import dev.attune.config.audit.AuditSettings;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.Command;
import dev.attune.store.CommandCheck;
import dev.attune.store.CommandResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs writes of raw keys, leases and compactions, and audits them. A key write has its audit record in the same
 * transaction. A lease command or compaction is not a transaction, so its record is written just before it. Compactions
 * are always audited; keys and leases only if the {@link AuditSettings} say so. Thread-safe; never blocks.
 */
final class RecordedWrites {
    private static final int KEY_SHOWN_MAX = 200;

    private final Keyspace keyspace;
    private final KeyspaceClient reads;
    private final Audit audit;
    private volatile CachedSettings cached = new CachedSettings(0, AuditSettings.DEFAULT);

    /** The settings as of a revision. */
    private record CachedSettings(long revision, AuditSettings settings) {}

    RecordedWrites(Keyspace keyspace, Audit audit) {
        this.keyspace = keyspace;
        this.reads = new KeyspaceClient(keyspace);
        this.audit = audit;
    }

    CompletableFuture<CommandResult> write(String who, Command command) {
        if (command instanceof Command.Compact compact)
            return auditThenWrite(
                    audit.record(who, "keys.compact", "before revision " + compact.revision(), ""), command);
        return settings()
                .thenCompose(settings -> settings.keys() ? writeAudited(who, command) : keyspace.write(command));
    }

    /** Reads the settings from this node's state, so a change takes effect as soon as this node has applied it. */
    private CompletableFuture<AuditSettings> settings() {
        Operation.Range keyOnly =
                Operation.Range.of(KeyRange.key(AuditSettings.key())).withView(Operation.View.KEYS_ONLY);
        return reads.async().found(keyOnly, ReadLevel.STALE).thenCompose(found -> {
            long revision =
                    found.keyValues().isEmpty() ? 0 : found.keyValues().get(0).modRevision();
            CachedSettings current = cached;
            if (current.revision() == revision) return CompletableFuture.completedFuture(current.settings());
            return reads.async().one(AuditSettings.key(), ReadLevel.STALE).thenApply(this::cacheSettings);
        });
    }

    private AuditSettings cacheSettings(java.util.Optional<KeyValue> found) {
        CachedSettings now = found.map(
                        each -> new CachedSettings(each.modRevision(), AuditSettings.decode(each.value())))
                .orElse(new CachedSettings(0, AuditSettings.DEFAULT));
        cached = now;
        return now.settings();
    }

    private CompletableFuture<CommandResult> writeAudited(String who, Command command) {
        if (command instanceof Command.GrantLease grant)
            return auditThenWrite(
                    audit.record(who, "lease.grant", Long.toString(grant.id()), grant.ttlMillis() + " ms"), command);
        if (command instanceof Command.RevokeLease revoke)
            return auditThenWrite(audit.record(who, "lease.revoke", Long.toString(revoke.id()), ""), command);
        if (!(command instanceof Command.Mutate mutate) || CommandCheck.readsOnly(mutate.operation()))
            return keyspace.write(command);
        Operation operation = mutate.operation();
        Operation record = audit.record(who, action(operation), target(operation), "");
        if (operation instanceof Operation.Txn txn)
            return keyspace.write(new Command.Mutate(
                            mutate.requestId(),
                            new Operation.Txn(txn.compares(), with(txn.then(), record), with(txn.otherwise(), record))))
                    .thenApply(done -> withoutRecord(txn, done));
        return keyspace.write(new Command.Mutate(
                        mutate.requestId(), new Operation.Txn(List.of(), List.of(operation, record), List.of())))
                .thenApply(RecordedWrites::first);
    }

    /** Writes the audit record first. A failure may leave a record without its change, but never the reverse. */
    private CompletableFuture<CommandResult> auditThenWrite(Operation record, Command command) {
        return reads.async()
                .run(new Operation.Txn(List.of(), List.of(record), List.of()))
                .thenCompose(done -> keyspace.write(command));
    }

    /** Adds the audit record to a branch, unless the branch only reads and so must not create a revision. */
    private static List<Operation> with(List<Operation> branch, Operation record) {
        if (branch.stream().allMatch(CommandCheck::readsOnly)) return branch;
        List<Operation> all = new ArrayList<>(branch);
        all.add(record);
        return all;
    }

    private static CommandResult withoutRecord(Operation.Txn requested, CommandResult done) {
        if (!(done.result() instanceof OperationResult.Txn result)) return done;
        List<Operation> branch = result.succeeded() ? requested.then() : requested.otherwise();
        if (result.results().size() <= branch.size()) return done;
        return CommandResult.ok(
                done.revision(),
                new OperationResult.Txn(result.succeeded(), result.results().subList(0, branch.size())));
    }

    private static CommandResult first(CommandResult done) {
        if (!(done.result() instanceof OperationResult.Txn result)) return done;
        return CommandResult.ok(done.revision(), result.results().get(0));
    }

    private static String action(Operation operation) {
        if (operation instanceof Operation.Put) return "key.put";
        return operation instanceof Operation.Delete ? "key.delete" : "key.txn";
    }

    private static String target(Operation operation) {
        if (operation instanceof Operation.Put put) return describeKey(put.key());
        if (operation instanceof Operation.Delete delete) {
            KeyRange range = delete.range();
            return range.isSingleKey()
                    ? describeKey(range.start())
                    : describeKey(range.start()) + " … " + describeKey(range.end());
        }
        Operation.Txn txn = (Operation.Txn) operation;
        for (Operation each : txn.then()) if (!CommandCheck.readsOnly(each)) return target(each);
        for (Operation each : txn.otherwise()) if (!CommandCheck.readsOnly(each)) return target(each);
        return "";
    }

    private static String describeKey(Bytes key) {
        // The size of the key is not yet checked. A character takes at most four bytes.
        Bytes start = Bytes.wrap(Arrays.copyOf(key.unsafeArray(), Math.min(key.size(), 4 * (KEY_SHOWN_MAX + 1))));
        String text = start.toUtf8().replaceAll("\\p{Cntrl}", "?");
        return text.length() <= KEY_SHOWN_MAX ? text : text.substring(0, KEY_SHOWN_MAX) + "…";
    }
}
