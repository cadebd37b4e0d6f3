package dev.attune.server.state;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.store.Command;
import java.util.List;
import java.util.stream.Stream;

/**
 * Limits the writes that a leader accepts while its disk is almost full to those that free space, and their audit
 * records.
 */
public final class FullDiskRule {
    // Reading the audit log first moves new records into its chain, and trimming it writes a marker.
    private static final KeyRange RECORDS = KeyRange.prefix(SystemKeys.of("audit/"));

    private final DiskRoom room;

    public FullDiskRule(DiskRoom room) {
        this.room = room;
    }

    /** Fails with {@code NO_SPACE} if the disk is almost full and the command adds data. */
    public void check(Command command) {
        if (room.low() && adds(command)) throw new AttuneException(ErrorCode.NO_SPACE, room.message());
    }

    static boolean adds(Command command) {
        if (command instanceof Command.GrantLease) return true;
        return command instanceof Command.Mutate mutate && adds(mutate.operation());
    }

    private static boolean adds(Operation operation) {
        if (operation instanceof Operation.Put put) return !RECORDS.contains(put.key());
        if (!(operation instanceof Operation.Txn txn)) return false;
        return Stream.of(txn.then(), txn.otherwise()).flatMap(List::stream).anyMatch(FullDiskRule::adds);
    }
}
