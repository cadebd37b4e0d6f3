package dev.attune.server.state;

import dev.attune.config.release.FileKeys;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.wire.Decoder;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.store.Command;
import dev.attune.store.Store;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the leader refuse new data while its disk or the key index in its heap is full. All members hold the same data, so they would
 * run out of space together, and again at each start. Both have a reserve for the writes that an operator needs then.
 */
public final class SpaceRule {
    /** The commands that free space, on the disk and in the index. */
    public static final String REMEDY = "To free space, run: attune environment settings ENV --keep-releases N, "
            + "attune environment prune ENV, attune audit settings --keep-records N, attune cluster compact";

    // Reading the audit log first moves new records into its chain, and trimming it writes a marker.
    private static final KeyRange RECORDS = KeyRange.prefix(SystemKeys.of("audit/"));
    // Caches, buffers and what a node holds without any key.
    private static final long OTHER_BYTES = 64L << 20;
    // The part of the limit that rollbacks, settings and logins may take in addition.
    private static final int RESERVE_DIVISOR = 20;
    // Leases take up to a fifth of what the index may take.
    private static final int INDEX_BYTES_PER_LEASE = 2_000;

    private final StateHost host;
    private final DiskRoom disk;
    private final long indexBytesMax;

    public SpaceRule(StateHost host, DiskRoom disk, long indexBytesMax) {
        this.host = host;
        this.disk = disk;
        this.indexBytesMax = indexBytesMax;
    }

    /**
     * Returns the size limit of the index in this process. The rest of the heap is for sessions, history and garbage
     * collection.
     */
    public static long indexBytesMax() {
        long heap = Runtime.getRuntime().maxMemory();
        return Math.max(heap / 4, (heap - OTHER_BYTES) / 5 * 3);
    }

    /** Fails with {@code NO_SPACE} if there is no space for the command. */
    public void check(Command command) {
        if (command instanceof Command.GrantLease) {
            if (disk.low()) throw refuse(disk.message());
            checkLeaseCount();
        }
        if (!(command instanceof Command.Mutate mutate)) return;
        Operation write = mutate.operation();
        if (disk.low() && !fitsWhenFull(write, disk.hasSpareReserve())) throw refuse(disk.message());
        checkHistory(write);
        long index = host.indexBytes();
        if (index >= indexBytesMax
                && !fitsWhenFull(write, index < indexBytesMax + indexBytesMax / RESERVE_DIVISOR)
                && host.inspect(store -> hasPut(write, put -> !store.isIndexed(put.key()))))
            throw refuse("the key index takes all of its " + (indexBytesMax >> 20)
                    + " MB in the leader's heap. Raise ATTUNE_HEAP, one node at a time");
    }

    /** Deletes and their audit records always fit. Rollbacks, settings and other writes without new content may use the reserve. */
    private static boolean fitsWhenFull(Operation write, boolean hasReserve) {
        return !hasPut(write, hasReserve ? SpaceRule::writesContent : put -> !RECORDS.contains(put.key()));
    }

    private static AttuneException refuse(String shortage) {
        return new AttuneException(ErrorCode.NO_SPACE, shortage + ". " + REMEDY);
    }

    /** Retention limits revisions, but one revision can overwrite thousands of keys. */
    private void checkHistory(Operation operation) {
        long max = Math.max(indexBytesMax / 8, Math.min(indexBytesMax / 2, indexBytesMax - host.indexBytes()));
        if (host.historyBytes() >= max && hasPut(operation, put -> !SystemKeys.isSystem(put.key())))
            throw new AttuneException(
                    ErrorCode.NO_SPACE,
                    "The leader's heap has no room for more history of raw keys (limit: " + max
                            + " bytes). Run attune cluster compact, retain less history, or raise ATTUNE_HEAP.");
    }

    private void checkLeaseCount() {
        long max = indexBytesMax / INDEX_BYTES_PER_LEASE;
        if (host.inspect(Store::leaseCount) >= max)
            throw new AttuneException(
                    ErrorCode.NO_SPACE,
                    "The leader's heap has no room for more than " + max
                            + " leases. Revoke unused leases, or raise ATTUNE_HEAP.");
    }

    /** Returns whether the operation writes a raw key, or a release that is not a rollback. */
    private static boolean writesContent(Operation.Put put) {
        if (!SystemKeys.isSystem(put.key())) return true;
        return FileKeys.all().contains(put.key())
                && !FileKeys.parse(put.key()).isPointer()
                && ConfigCodec.readRelease(new Decoder(put.value()), 1).kind() != ReleaseKind.ROLLBACK;
    }

    private static boolean hasPut(Operation operation, Predicate<Operation.Put> matches) {
        if (operation instanceof Operation.Put put) return matches.test(put);
        if (!(operation instanceof Operation.Txn txn)) return false;
        return Stream.of(txn.then(), txn.otherwise()).flatMap(List::stream).anyMatch(each -> hasPut(each, matches));
    }
}
