package dev.attune.services.base.cluster;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.util.List;

/** Lets an administrator spread the SDK's sessions evenly over the nodes. Thread-safe; blocks. */
public final class RebalanceService {
    /** Each write of this key starts a rebalancing on every node. */
    public static final Bytes REQUEST = SystemKeys.of("cluster/rebalance");

    private final KeyspaceClient keys;
    private final Audit audit;

    public RebalanceService(KeyspaceClient keys, Audit audit) {
        this.keys = keys;
        this.audit = audit;
    }

    /** Completes when the request is stored, before any session has moved. */
    public void start(Principal caller) {
        caller.require(Permission.ADMIN);
        List<Operation> writes = List.of(
                Operation.Put.of(REQUEST, Bytes.EMPTY), audit.record(caller.name(), "cluster.rebalance", "", ""));
        keys.run(new Operation.Txn(List.of(), writes, List.of()));
    }
}
