package dev.attune.services.base.cluster;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.util.List;

/** Lets an administrator tell running clients to accept a cluster that was restored from a backup. Thread-safe; blocks. */
public final class RestoreService {
    /** Holds the comma-separated ids of the clusters that this one descends from. Exists only in a restored cluster. */
    public static final Bytes PREDECESSORS = SystemKeys.of("cluster/restored-from");

    /** Exists once clients of the predecessors may switch to this cluster. */
    public static final Bytes ACCEPTED = SystemKeys.of("cluster/restore-accepted");

    private final KeyspaceClient reads;
    private final Audit audit;

    public RestoreService(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.audit = audit;
    }

    /** Accepts the restore; idempotent. Fails with {@code FAILED_PRECONDITION} if this cluster was not restored. */
    public void accept(Principal caller) {
        caller.require(Permission.ADMIN);
        List<Operation> writes =
                List.of(Operation.Put.of(ACCEPTED, Bytes.EMPTY), audit.record(caller.name(), "restore.accept", "", ""));
        KeyspaceClient.Done done =
                reads.run(new Operation.Txn(List.of(Compare.exists(PREDECESSORS)), writes, List.of()));
        if (!done.succeeded())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "This cluster was not restored from a backup.");
    }
}
