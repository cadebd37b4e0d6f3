package dev.attune.services.base.cluster;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.util.List;

/** Lets an administrator move all clients off a node. A drained node still replicates and votes. Thread-safe; blocks. */
public final class DrainService {
    /** Each drained member has an empty key with this prefix and its id. */
    public static final Bytes FOLDER = toKey("");

    private final KeyspaceClient keys;
    private final ClusterOperations cluster;
    private final Audit audit;

    public DrainService(KeyspaceClient keys, ClusterOperations cluster, Audit audit) {
        this.keys = keys;
        this.cluster = cluster;
        this.audit = audit;
    }

    /** Returns the member that a key in {@link #FOLDER} names. */
    public static MemberId parseKey(Bytes key) {
        return new MemberId(key.toUtf8().substring(FOLDER.size()));
    }

    /** Returns the operation that clears a member's mark. */
    public static Operation clearMark(MemberId member) {
        return Operation.Delete.of(toKey(member.value()));
    }

    private static Bytes toKey(String member) {
        return SystemKeys.of("cluster/drained/" + member);
    }

    /** Marks a member as drained, before any client has moved. Fails if no other member can serve its clients. */
    public void drain(Principal caller, MemberId member) {
        caller.require(Permission.ADMIN);
        requireMember(member);
        if (cluster.status().log().membership().witnesses().contains(member))
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, member + " is a witness, and has no clients.");

        if (Substitutes.find(member, cluster.status(), cluster.health()).isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "No other node can serve the clients of " + member + ". To see why: attune cluster doctor");
        write(caller, "member.drain", member, Operation.Put.of(toKey(member.value()), Bytes.EMPTY));
    }

    /** Lets a drained member serve clients again. */
    public void undo(Principal caller, MemberId member) {
        caller.require(Permission.ADMIN);
        requireMember(member);
        write(caller, "member.undrain", member, clearMark(member));
    }

    private void requireMember(MemberId member) {
        if (!cluster.status().log().membership().contains(member))
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "The cluster has no member " + member + ". To list them: attune cluster members");
    }

    private void write(Principal caller, String action, MemberId member, Operation change) {
        Operation record = audit.record(caller.name(), action, member.value(), "");
        keys.run(new Operation.Txn(List.of(), List.of(change, record), List.of()));
    }
}
