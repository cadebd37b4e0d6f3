package dev.attune.services.base.keyspace;

import dev.attune.config.audit.AuditRecord;
import dev.attune.http.CallContext;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.store.Command;
import dev.attune.store.CommandCheck;
import dev.attune.store.CommandResult;
import dev.attune.store.StagedTxn;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/** Writes a transaction of a service as one command, or as a {@link StagedTxn} if it exceeds one. Thread-safe; blocks. */
public final class TxnWriter {
    /** The revisions of a dry run follow this one. It is above every real revision, because caches identify a value by its key and revision. */
    public static final long DRY_RUN_REVISION = Long.MAX_VALUE / 2;

    private static final int COMMAND_BYTES = 4 << 20;
    private static final int OVERHEAD_BYTES = 16;
    private static final long STAGING_MILLIS = 300_000;

    private TxnWriter() {}

    /** Returns the approximate encoded size of the comparisons and puts of a transaction. */
    public static long estimateBytes(Operation.Txn txn) {
        long bytes = 0;
        for (Compare each : txn.compares())
            bytes += OVERHEAD_BYTES + each.range().start().size();
        for (Operation each : txn.then()) bytes += sizeOf(each);
        return bytes;
    }

    private static long sizeOf(Operation operation) {
        return operation instanceof Operation.Put put
                ? (long) OVERHEAD_BYTES + put.key().size() + put.value().size()
                : OVERHEAD_BYTES;
    }

    private static boolean fitsOneCommand(Operation.Txn txn) {
        return estimateBytes(txn) <= COMMAND_BYTES
                && Math.max(txn.compares().size(), txn.then().size()) <= CommandCheck.TXN_OPERATIONS_MAX;
    }

    /**
     * Every write passes here, so this is where it gets its {@link RequestMarker}, and where its request learns its number. Fails with
     * {@code ALREADY_APPLIED} if another attempt of the request was faster.
     */
    static CommandResult write(Keyspace keyspace, Operation.Txn txn) {
        String record = AuditRecord.findWrite(txn.then()).orElse(null);
        if (record == null) return submit(keyspace, txn);
        Operation.Put marker = CallContext.findRequest()
                .filter(request -> !request.hasStoredWrite())
                .flatMap(request -> RequestMarker.plan(request, record))
                .orElse(null);
        CommandResult result = submit(keyspace, marker == null ? txn : withNewKey(txn, marker));
        if (!(result.result() instanceof OperationResult.Txn done) || result.revision() >= DRY_RUN_REVISION)
            return result;
        if (done.succeeded()) RequestWarnings.addWrite(result.revision());
        else if (marker != null
                && new KeyspaceClient(keyspace)
                        .one(marker.key(), ReadLevel.atLeast(result.revision()))
                        .isPresent())
            throw new AttuneException(ErrorCode.ALREADY_APPLIED, "Another attempt of this request was faster.");
        return result;
    }

    private static Operation.Txn withNewKey(Operation.Txn txn, Operation.Put put) {
        List<Compare> conditions = new ArrayList<>(txn.compares());
        conditions.add(Compare.absent(put.key()));
        List<Operation> writes = new ArrayList<>(txn.then());
        writes.add(put);
        return new Operation.Txn(conditions, writes, txn.otherwise());
    }

    private static CommandResult submit(Keyspace keyspace, Operation.Txn txn) {
        // No single value may exceed a command, so the keyspace refuses such a transaction.
        if (fitsOneCommand(txn) || txn.then().stream().anyMatch(each -> sizeOf(each) > COMMAND_BYTES))
            return Futures.await(keyspace.write(new Command.Mutate(null, txn)));
        StagedTxn.requireSize(estimateBytes(txn));
        return writeStaged(keyspace, txn);
    }

    private static CommandResult writeStaged(Keyspace keyspace, Operation.Txn txn) {
        long leaseId = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        try {
            Futures.await(keyspace.write(new Command.GrantLease(leaseId, STAGING_MILLIS)));
            for (Operation.Put part : StagedTxn.split(txn, leaseId))
                Futures.await(keyspace.write(new Command.Mutate(null, part)));
            return Futures.await(keyspace.write(new Command.RunStaged(leaseId)));
        } finally {
            // If the revocation fails, the lease expires.
            Futures.await(keyspace.write(new Command.RevokeLease(leaseId)).handle((revoked, failure) -> true));
        }
    }
}
