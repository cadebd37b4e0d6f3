package dev.attune.server.keyspace;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Raises the cluster's {@link DataFormat} once every member has this release, and refuses new data until then. A member rewrites its record
 * before it serves, so a member that is down counts with its last release. Witnesses hold no state and do not count. Thread-safe; blocks.
 */
public record FormatGate(KeyspaceClient store, Supplier<LogStatus> log) {
    /** Returns the cluster's format in this node's state. */
    public int readFormat() {
        return DataFormat.read(range -> store.range(range, ReadLevel.STALE));
    }

    /** Returns the other members whose release has a lower format than this one. */
    public List<MemberId> listBelow(int format, ReadLevel level) {
        LogStatus status = log.get();
        Membership members = status.membership();
        return store.range(Member.ALL, level).stream()
                .filter(each -> Member.readFormat(each) < format)
                .map(each -> Member.idOfKey(each.key()))
                .filter(id -> !id.equals(status.self())
                        && members.contains(id)
                        && !members.witnesses().contains(id))
                .toList();
    }

    /** Stores the highest format that the members allow, and at least that of the last release. Returns the members that prevent more. */
    public List<MemberId> raise() {
        while (true) {
            List<KeyValue> stored = store.range(KeyRange.key(DataFormat.KEY), ReadLevel.LINEARIZABLE);
            int present = DataFormat.read(range -> stored);
            if (present >= DataFormat.CURRENT) return List.of();
            List<MemberId> older = listBelow(DataFormat.CURRENT, ReadLevel.LINEARIZABLE);
            int format = older.isEmpty() ? DataFormat.CURRENT : DataFormat.LAST_RELEASE;
            if (present >= format) return older;
            Compare unchanged = Compare.modRevisionIs(
                    DataFormat.KEY, stored.isEmpty() ? 0 : stored.get(0).modRevision());
            Operation put = Operation.Put.of(DataFormat.KEY, Bytes.utf8(Integer.toString(format)));
            store.run(new Operation.Txn(List.of(unchanged), List.of(put), List.of()));
        }
    }

    void require(String subject) {
        if (readFormat() >= DataFormat.CURRENT) return;
        List<MemberId> older = raise();
        if (!older.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    subject + " is possible only after all nodes are upgraded. Nodes with an earlier release: "
                            + older.stream().map(MemberId::value).collect(Collectors.joining(", "))
                            + ". Upgrade or remove them first.");
    }
}
