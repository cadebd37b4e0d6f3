package dev.attune.services.base.audit;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.util.List;

/**
 * Audits actions that are not store transactions, such as membership changes. It writes a record before the action, and
 * another if the action fails. Thread-safe; blocks.
 */
public final class AuditLog {
    private final KeyspaceClient reads;
    private final Audit audit;

    public AuditLog(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.audit = audit;
    }

    /** Writes an audit record and then runs {@code step}. The step does not run if the record cannot be written. */
    public void around(String who, String action, String target, Runnable step) {
        write(who, action, target, "");
        try {
            step.run();
        } catch (RuntimeException failure) {
            ErrorCode code = failure instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
            try {
                write(who, action, target, "ended in " + code);
            } catch (AttuneException notRecorded) {
                failure.addSuppressed(notRecorded);
            }
            throw failure;
        }
    }

    /** Writes one audit record in its own transaction. */
    public void write(String who, String action, String target, String detail) {
        Operation record = audit.record(who, action, target, detail);
        reads.run(new Operation.Txn(List.of(), List.of(record), List.of()));
    }
}
