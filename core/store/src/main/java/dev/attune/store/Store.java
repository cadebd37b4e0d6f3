package dev.attune.store;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.RequestId;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state machine: a revisioned key-value store with etcd's semantics, driven by {@link Command}s in log order.
 *
 * <p>One writer calls {@link #apply}, {@link #commit}, {@link #freeze}, {@link #restore}; readers call the other methods
 * from any thread while no writer runs. The host keeps the two apart, with a read-write lock for instance; the store
 * itself holds no lock. {@link DamagedStateException} from any method is fatal to the member.
 */
public final class Store implements AutoCloseable {
    /** The most that one command may return, as a {@link ResultMeter} counts it. The same on every member, whatever its heap. */
    public static final long RESULT_BYTES_MAX = 8 << 20;

    private final RevisionStore revisions;
    private final StoreOptions options;
    private StoreState state;
    private boolean uncommitted;

    private Store(RevisionStore revisions, StoreOptions options, StoreState state) {
        this.revisions = revisions;
        this.options = options;
        this.state = state;
    }

    /** As {@link #open(RevisionStore, StoreOptions)} with {@link StoreOptions#DEFAULT}. */
    public static Store open(RevisionStore revisions) {
        return open(revisions, StoreOptions.DEFAULT);
    }

    /**
     * Opens what was last committed to {@code revisions}, reading all of it once to index the keys and to check it.
     * Throws {@link DamagedStateException} when a record's checksum or the state hash differs from what was written;
     * the host then starts from a snapshot and the log.
     */
    public static Store open(RevisionStore revisions, StoreOptions options) {
        StoreState state = new StoreState(revisions, options);
        revisions.scan(0, Long.MAX_VALUE, (revision, sub, record) -> {
            state.load(revision, sub, record);
            return true;
        });
        state.finishLoading();
        return new Store(revisions, options, state);
    }

    /** The log index of the last applied command; 0 for none. */
    public long appliedIndex() {
        return state.appliedIndex();
    }

    /** The newest revision; 1 for the empty store, so that the first change makes 2, as in etcd. */
    public long revision() {
        return state.versions().revision();
    }

    /** The oldest readable revision; 0 before the first compaction. */
    public long compactedRevision() {
        return Math.max(0, state.versions().compacted());
    }

    /**
     * Returns a digest of the state without the applied index. It is equal on members that applied the same commands
     * (G8).
     */
    public StateHash stateHash() {
        return state.hash();
    }

    /** Returns the total size of the changes that are still readable, in bytes. */
    public long storedBytes() {
        return state.versions().storedBytes();
    }

    /** Returns the number of bytes that compactions have removed since this store was opened or restored. */
    public long forgottenBytes() {
        return state.versions().forgottenBytes();
    }

    /** Returns the number of keys with retained history, including deleted keys. */
    public int keyCount() {
        return state.versions().keyCount();
    }

    /** Returns the approximate heap size of the key index. */
    public long indexBytes() {
        return state.versions().indexBytes();
    }

    /** Returns about how much of the heap the earlier versions of keys take, until they are compacted. */
    public long historyBytes() {
        return state.versions().historyBytes();
    }

    /** Returns about how much of the heap the leases and their attachments take. */
    public long leaseBytes() {
        return state.leases().heapBytes();
    }

    /** Returns about how much of the heap the index of request ids takes. */
    public long requestIndexBytes() {
        return state.requests().heapBytes();
    }

    /** Whether the key has retained history, so that a change of it adds no key to the index. */
    public boolean isIndexed(Bytes key) {
        return state.versions().history(key) != null;
    }

    /** Returns the newest revision up to {@code at} that put or deleted a key of the range, or 0. Compaction removes deletes. */
    public long lastChange(KeyRange range, long at) {
        return state.versions().lastChange(range, at);
    }

    /** Returns the current leases, sorted by id. */
    public Collection<Lease> leases() {
        return state.leases().all();
    }

    public int leaseCount() {
        return state.leases().count();
    }

    /** Returns a view of a lease's keys, in order, which is valid until the next write. Fails with {@code LEASE_NOT_FOUND}. */
    public Set<Bytes> leaseKeys(long id) {
        return state.leases().keysOf(id);
    }

    /** Returns the lease, or empty if it does not exist. */
    public Optional<Lease> lease(long id) {
        return Optional.ofNullable(state.leases().get(id));
    }

    /**
     * Applies the encoded command at log position {@code index}, which must increase with each call, and returns the
     * encoded {@link CommandResult}. Malformed bytes and refused commands do not throw: they change nothing and give an
     * error result, which is the same on every member. A mutation whose request id was applied before returns its first
     * result (G4).
     */
    public byte[] apply(long index, byte[] command) {
        return apply(index, command, RESULT_BYTES_MAX);
    }

    /**
     * Applies a command like {@link #apply(long, byte[])}. If its result would exceed {@code resultBytesMax}, the command takes
     * effect all the same and the result is {@code ALREADY_APPLIED}. The limit has no influence on the state or its hash.
     */
    public byte[] apply(long index, byte[] command, long resultBytesMax) {
        Command decoded;
        try {
            decoded = CommandCodec.decode(command);
        } catch (MalformedException e) {
            begin(index);
            String message = e.getMessage();
            return ResultCodec.encode(CommandResult.refused(revision(), e.code(), message == null ? "" : message));
        }
        begin(index);
        byte[] repeated = state.findResponse(decoded);
        if (repeated != null) return repeated;
        ResultMeter meter = ResultMeter.upTo(resultBytesMax);
        byte[] result = ResultCodec.encode(run(decoded, meter));
        RequestId id = requestId(decoded);
        if (id != null) state.remember(id, meter.exceeded() ? null : result);
        return result;
    }

    /** As {@link #apply(long, byte[])}, without the encoding. */
    public CommandResult apply(long index, Command command) {
        begin(index);
        byte[] repeated = state.findResponse(command);
        if (repeated != null) return ResultCodec.decode(repeated);
        ResultMeter meter = ResultMeter.upTo(RESULT_BYTES_MAX);
        CommandResult result = run(command, meter);
        RequestId id = requestId(command);
        if (id != null) state.remember(id, meter.exceeded() ? null : ResultCodec.encode(result));
        return result;
    }

    private CommandResult run(Command command, ResultMeter meter) {
        CommandResult result = state.run(command, meter);
        if (!meter.exceeded()) return result;
        return CommandResult.refused(
                result.revision(),
                ErrorCode.ALREADY_APPLIED,
                "The write was applied at revision " + result.revision() + ", but its result is too large to return.");
    }

    /**
     * Returns how much a mutation would return or copy if it were applied now. Returns more than {@code bytesMax}, without
     * reading further, if it exceeds that limit.
     */
    public long measure(Command.Mutate mutate, long bytesMax) {
        if (state.findResponse(mutate) != null) return 0;
        ResultMeter meter = ResultMeter.upTo(bytesMax);
        state.evaluator().measure(mutate.operation(), meter);
        return meter.exceeded() ? bytesMax + 1 : meter.bytes();
    }

    /** Counts what a read would return, without reading the current values. */
    public ResultMeter measure(Operation read, ResultMeter meter) {
        CommandCheck.check(read);
        state.evaluator().measure(read, meter);
        return meter;
    }

    /** Ends a batch: its changes and the applied index are in the {@link RevisionStore} together or not at all. */
    public void commit() {
        if (!uncommitted) return;
        state.flush(revisions);
        revisions.commit();
        uncommitted = false;
    }

    /**
     * Runs a range, or a transaction that only reads, on the state as it is. Throws {@link AttuneException}:
     * {@code COMPACTED} and {@code FUTURE_REVISION} for a revision that cannot be read, {@code INVALID_ARGUMENT} for an
     * operation that is malformed or writes.
     */
    public CommandResult read(Operation operation) {
        return read(operation, ResultMeter.upTo(Long.MAX_VALUE));
    }

    /** Reads like {@link #read(Operation)}. Where the meter is exceeded, ranges end early with {@code more} set. */
    public CommandResult read(Operation operation, ResultMeter meter) {
        CommandCheck.check(operation);
        if (!CommandCheck.readsOnly(operation))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "operation: writes (expected: a read)");
        return CommandResult.ok(revision(), state.evaluator().read(operation, meter));
    }

    /** Commits, and returns a view of the state as it is now that may be written out later, from another thread. */
    public Frozen freeze() {
        commit();
        return new Frozen(appliedIndex(), revision(), stateHash(), revisions.freeze());
    }

    /**
     * Replaces the whole state with a snapshot that {@link Frozen#writeTo} wrote, and commits it. A truncated or
     * altered stream is refused with {@link DamagedStateException}. A small snapshot is verified in memory before
     * anything is replaced. If a larger one turns out to be corrupt, the store is left empty, never half-filled.
     */
    public void restore(InputStream snapshot) throws IOException {
        restore(snapshot, SnapshotReader.CHECKED_BYTES_MAX);
    }

    void restore(InputStream snapshot, long checkedBytesMax) throws IOException {
        commit();
        SnapshotReader reader = new SnapshotReader(snapshot, checkedBytesMax);
        // The old state is released before the rest is loaded, because two states may not fit in memory.
        state = reader.restore(
                revisions, () -> new StoreState(revisions, options), () -> state = new StoreState(revisions, options));
    }

    /** Reclaims some of the space of removed records. Called periodically between batches. */
    public void reclaim() {
        commit();
        revisions.reclaim();
    }

    /** Closes the {@link RevisionStore}; what was not committed is applied again from the log. */
    @Override
    public void close() {
        revisions.close();
    }

    Versions versions() {
        return state.versions();
    }

    RecentRevisions recent() {
        return state.recent();
    }

    RevisionStore revisionStore() {
        return revisions;
    }

    private void begin(long index) {
        state.applied(index);
        uncommitted = true;
    }

    private static @Nullable RequestId requestId(Command command) {
        return command instanceof Command.Mutate mutate ? mutate.requestId() : null;
    }

    /** A consistent view of the state, readable while newer commands are applied. Closed exactly once. */
    public static final class Frozen implements AutoCloseable {
        private final long index;
        private final long revision;
        private final StateHash hash;
        private final RevisionStore.View view;

        Frozen(long index, long revision, StateHash hash, RevisionStore.View view) {
            this.index = index;
            this.revision = revision;
            this.hash = hash;
            this.view = view;
        }

        /** The log index of the last command in the view. */
        public long index() {
            return index;
        }

        /** The newest revision in the view. */
        public long revision() {
            return revision;
        }

        /** The state hash of the view. */
        public StateHash stateHash() {
            return hash;
        }

        /** Writes the view as a snapshot: checked records and an end mark. The stream is flushed, not closed. */
        public void writeTo(OutputStream out) throws IOException {
            SnapshotWriter.write(view, hash, out);
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
