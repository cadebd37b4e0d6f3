package dev.attune.server.state;

import dev.attune.config.release.FileKeys;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.wire.Decoder;
import dev.attune.store.Command;
import dev.attune.store.Store;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the leader refuse new keys once the key index has used up its share of the heap. All members hold the same
 * keys, so they would run out of memory together, and again at each start.
 */
public final class FullHeapRule {
    // Caches, buffers and what a node holds without any key.
    private static final long OTHER_BYTES = 64L << 20;
    // The part of the limit that rollbacks, settings and logins may take in addition.
    private static final int RESERVE_DIVISOR = 20;
    // Leases take up to a fifth of what the index may take.
    private static final int INDEX_BYTES_PER_LEASE = 2_000;

    private final StateHost host;
    private final long indexBytesMax;

    public FullHeapRule(StateHost host, long indexBytesMax) {
        this.host = host;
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

    /** Fails with {@code NO_SPACE} if the heap has no space for the command. */
    public void check(Command command) {
        if (command instanceof Command.GrantLease) checkLeaseCount();
        if (command instanceof Command.Mutate write) checkHistory(write.operation());
        if (host.indexBytes() < indexBytesMax || !(command instanceof Command.Mutate mutate)) return;
        // A command that only deletes is accepted, with its audit record.
        if (!FullDiskRule.adds(command)
                || !host.inspect(store -> hasPut(mutate.operation(), put -> !store.isIndexed(put.key())))) return;
        if (host.indexBytes() < indexBytesMax + indexBytesMax / RESERVE_DIVISOR
                && !hasPut(mutate.operation(), FullHeapRule::writesContent)) return;
        throw new AttuneException(
                ErrorCode.NO_SPACE,
                "the leader's heap has no room for more keys, releases or audit records: their index takes all of its "
                        + (indexBytesMax >> 20)
                        + " MB. Raise ATTUNE_HEAP on one node after another, or retain fewer releases and audit records and compact");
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
