package dev.attune.services.base.keys;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.RequestId;
import dev.attune.model.config.FreeText;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.Command;
import dev.attune.store.CommandResult;
import dev.attune.store.ResultMeter;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves raw keys, leases and their history to callers. It checks permissions, confines requests to the users' part of
 * the key space, and audits writes. The server itself uses {@link Keyspace}.
 *
 * <p>Thread-safe. No method waits for I/O, but some take the store's read lock.
 * A failed permission check is thrown at once, unless it needs a read.
 */
public final class KeyService {
    /** Selects every lease. No lease has this id. */
    public static final long ALL_LEASES = 0;

    private static final Operation NO_KEYS =
            Operation.Range.of(KeyRange.key(Bytes.utf8("revision"))).withView(Operation.View.COUNT_ONLY);

    private static final String DESCRIPTIONS = "lease-description/";

    private final Keyspace keyspace;
    private final LeaseTracker leases;
    private final RecordedWrites writes;
    private final MemoryBudget memory;

    public KeyService(Keyspace keyspace, LeaseTracker leases, Audit audit) {
        this(keyspace, leases, audit, MemoryBudget.ofHeap());
    }

    public KeyService(Keyspace keyspace, LeaseTracker leases, Audit audit, MemoryBudget memory) {
        this.memory = memory;
        this.keyspace = keyspace;
        this.leases = leases;
        this.writes = new RecordedWrites(keyspace, audit);
    }

    /** Runs a range, or a transaction that only reads. */
    public CompletableFuture<CommandResult> read(Principal caller, Operation operation, ReadLevel level) {
        caller.require(Permission.READ_KEYS);
        return keyspace.readLimited(KeyAccessChecker.confine(caller, operation), level, false);
    }

    /** Reads a range. A large one ends early, after at least one key, with {@code more} set. */
    public CompletableFuture<CommandResult> readPage(Principal caller, Operation.Range range, ReadLevel level) {
        caller.require(Permission.READ_KEYS);
        return keyspace.readLimited(KeyAccessChecker.confine(caller, range), level, true);
    }

    /** Runs an operation. Retries with the same request id are idempotent. */
    public CompletableFuture<CommandResult> write(Principal caller, @Nullable RequestId id, Operation operation) {
        caller.require(Permission.WRITE_KEYS);
        Operation confined = KeyAccessChecker.confine(caller, operation);
        requireNoSecret(confined);
        return writes.write(caller.name(), new Command.Mutate(id, confined));
    }

    /** Checks only puts, so that a key which is stored with a mark can be compared, replaced and deleted. */
    private static void requireNoSecret(Operation operation) {
        if (operation instanceof Operation.Put put) {
            FreeText.requireNoSecret("key", put.key());
            FreeText.requireNoSecret("value", put.value());
        } else if (operation instanceof Operation.Txn txn) {
            txn.then().forEach(KeyService::requireNoSecret);
            txn.otherwise().forEach(KeyService::requireNoSecret);
        }
    }

    /** Returns a watch, which starts when it is given its sink. */
    public Function<WatchSink, Keyspace.Watch> watch(Principal caller, WatchSpec spec) {
        caller.require(Permission.READ_KEYS);
        WatchSpec confined = spec.within(UserKeys.range(spec.range()));
        KeyAccessChecker.require(caller, confined.range(), false);
        return CountedWatch.admit(keyspace, confined, memory.subscriptions());
    }

    /** Compacts the history before a revision. */
    public CompletableFuture<CommandResult> compact(Principal caller, long revision) {
        caller.require(Permission.ADMIN);
        return writes.write(caller.name(), new Command.Compact(revision));
    }

    public CompletableFuture<CommandResult> grantLease(Principal caller, long leaseId, long ttlMillis) {
        caller.require(Permission.WRITE_KEYS);
        return writes.write(caller.name(), new Command.GrantLease(leaseId, ttlMillis));
    }

    /** Grants a lease with a description, which is stored in a system key and deleted with the lease. */
    public CompletableFuture<CommandResult> grantLease(
            Principal caller, long leaseId, long ttlMillis, Bytes description) {
        FreeText.requireNoSecret("session", description);
        Operation put = Operation.Put.of(descriptionKey(leaseId), description).withLease(leaseId);
        return grantLease(caller, leaseId, ttlMillis)
                .thenCompose(granted -> keyspace.write(new Command.Mutate(null, put)));
    }

    /** Reads the description of one lease, or of all leases for {@link #ALL_LEASES}. Revision 0 is the latest. */
    public CompletableFuture<CommandResult> readLeaseDescriptions(
            Principal caller, long leaseId, long revision, ReadLevel level) {
        return keyspace.readLimited(
                Operation.Range.of(selectDescriptions(caller, leaseId)).atRevision(revision), level, false);
    }

    /** Returns the newest revision up to {@code revision} in which a lease with a description began or ended, or 0. */
    public CompletableFuture<Long> lastLeaseChange(Principal caller, long leaseId, long revision) {
        return keyspace.lastChanges(List.of(selectDescriptions(caller, leaseId)), revision)
                .thenApply(last -> last.get(0));
    }

    /** Returns a watch of lease descriptions, which starts when it is given its sink. */
    public Function<WatchSink, Keyspace.Watch> watchLeaseDescriptions(
            Principal caller, long leaseId, long startRevision) {
        WatchSpec spec = WatchSpec.of(selectDescriptions(caller, leaseId), startRevision);
        return CountedWatch.admit(keyspace, spec, memory.subscriptions());
    }

    private static KeyRange selectDescriptions(Principal caller, long leaseId) {
        caller.require(leaseId == ALL_LEASES ? Permission.READ : Permission.READ_KEYS);
        return leaseId == ALL_LEASES
                ? KeyRange.prefix(SystemKeys.of(DESCRIPTIONS))
                : KeyRange.key(descriptionKey(leaseId));
    }

    private static Bytes descriptionKey(long leaseId) {
        return SystemKeys.of(DESCRIPTIONS + Long.toHexString(leaseId));
    }

    /** Revokes a lease and deletes its keys, all of which the caller must be allowed to write. */
    public CompletableFuture<CommandResult> revokeLease(Principal caller, long leaseId) {
        caller.require(Permission.WRITE_KEYS);
        Command revoke = new Command.RevokeLease(leaseId);
        if (caller.may(Permission.PUBLISH)) return writes.write(caller.name(), revoke);
        // The lease's keys come from this node's state, which must be current first.
        return keyspace.read(NO_KEYS, ReadLevel.LINEARIZABLE).thenCompose(current -> {
            Bytes description = descriptionKey(leaseId);
            leases.readKeys(leaseId, keys -> {
                for (Bytes key : keys)
                    if (!key.equals(description)) KeyAccessChecker.require(caller, KeyRange.key(key), true);
            });
            return writes.write(caller.name(), revoke);
        });
    }

    /** Renews a lease, and completes with its TTL in milliseconds. */
    public CompletableFuture<Long> keepAlive(Principal caller, long leaseId) {
        caller.require(Permission.WRITE_KEYS);
        return leases.keepAlive(leaseId);
    }

    /** Completes with a lease and its remaining TTL. */
    public CompletableFuture<LeaseTracker.Lease> lease(Principal caller, long leaseId) {
        caller.require(Permission.READ_KEYS);
        return leases.lease(leaseId);
    }

    /** Completes with the ids of all leases. */
    public CompletableFuture<List<Long>> leases(Principal caller) {
        caller.require(Permission.READ);
        return leases.leases().thenApply(ids -> {
            memory.responses().requireRoom((long) ids.size() * ResultMeter.KEY_OVERHEAD_BYTES);
            return ids;
        });
    }

    /** Returns for each range the newest revision up to {@code revision} that put or deleted one of its keys, or 0. */
    public CompletableFuture<List<Long>> lastChanges(Principal caller, List<KeyRange> ranges, long revision) {
        return keyspace.lastChanges(confine(caller, ranges), revision);
    }

    /** Returns the size of the keys and values of these ranges in this node's state, without reading them. */
    public CompletableFuture<Long> measure(Principal caller, List<KeyRange> ranges) {
        return keyspace.measure(confine(caller, ranges));
    }

    private static List<KeyRange> confine(Principal caller, List<KeyRange> ranges) {
        caller.require(Permission.READ_KEYS);
        List<KeyRange> confined = ranges.stream().map(UserKeys::range).toList();
        confined.forEach(range -> KeyAccessChecker.require(caller, range, false));
        return confined;
    }

    /** Returns this node's latest revision. */
    public CompletableFuture<Long> revision(Principal caller) {
        caller.require(Permission.READ_KEYS);
        return keyspace.read(NO_KEYS, ReadLevel.STALE).thenApply(CommandResult::revision);
    }

    /** Returns the keys of a lease for a response, or fails if they do not fit in one. */
    public List<Bytes> listKeys(Principal caller, LeaseTracker.Lease lease) {
        caller.require(Permission.READ_KEYS);
        Predicate<Bytes> readable = key -> !SystemKeys.isSystem(key) && caller.mayAccess(KeyRange.key(key), false);
        List<Bytes> listed = new ArrayList<>();
        leases.readKeys(lease.id(), keys -> {
            requireRoomForKeys(keys.stream()
                    .filter(readable)
                    .mapToLong(key -> ResultMeter.KEY_OVERHEAD_BYTES + (long) key.size())
                    .sum());
            keys.stream().filter(readable).forEach(listed::add);
        });
        return listed;
    }

    private void requireRoomForKeys(long bytes) {
        if (bytes > memory.readBytesMax())
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    Keyspace.RESPONSE_TOO_LARGE + "the keys of this lease exceed " + memory.readBytesMax()
                            + " bytes, this node's limit for one read (derived from ATTUNE_HEAP).");
        memory.responses().requireRoom(bytes * MemoryBudget.READ_WEIGHT);
    }

    MemoryBudget memory() {
        return memory;
    }
}
