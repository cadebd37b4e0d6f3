package dev.attune.server.state;

import dev.attune.consensus.StateMachine;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Operation;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import dev.attune.store.CommandResult;
import dev.attune.store.ResultCodec;
import dev.attune.store.StateHash;
import dev.attune.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;

/**
 * Hosts the store as the log's state machine. A read-write lock, held for one batch or one read, separates the single
 * writer from readers on any thread. Listeners are notified after each batch is readable.
 */
public final class StateHost implements StateMachine, AutoCloseable {
    private final LongAdder appliedBytes = new LongAdder();
    private final Store store;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final AtomicInteger longReads = new AtomicInteger();
    private final HashTrail trail = new HashTrail();
    private volatile long revision;
    private volatile boolean closed;
    private volatile long appliedIndex;
    private volatile long indexBytes;
    private volatile long requestIndexBytes;
    private volatile long leaseBytes;
    private volatile long historyBytes;
    private volatile boolean leading;
    private final MemoryBudget memory =
            MemoryBudget.ofHeap(() -> indexBytes + requestIndexBytes + leaseBytes + historyBytes);

    /** Takes ownership of the store. */
    public StateHost(Store store) {
        this.store = store;
        publish();
    }

    /** Updates the fields that are read without the lock. */
    private void publish() {
        appliedIndex = store.appliedIndex();
        revision = store.revision();
        indexBytes = store.indexBytes();
        requestIndexBytes = store.requestIndexBytes();
        leaseBytes = store.leaseBytes();
        historyBytes = store.historyBytes();
    }

    /** Receives changes of the state. Called on an engine thread; must not block. */
    public interface Listener {
        /** A batch was applied and is readable; {@code leases} tells whether leases were granted or ended. */
        void applied(long revision, boolean leases);

        /** Reports a lease that a batch revoked, before {@link #applied}. */
        void leaseRevoked(long id);

        /** The whole state was replaced. */
        void restored(long revision);

        /** This member began or ceased to lead. */
        void leadershipChanged(boolean leading, long term);
    }

    /** Adds a listener, before the log starts. */
    public void listen(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the size of the commands that this process has applied. */
    public long appliedBytes() {
        return appliedBytes.sum();
    }

    @Override
    public List<byte[]> apply(List<Committed> batch) {
        List<byte[]> results = new ArrayList<>(batch.size());
        boolean leases = false;
        List<Long> revoked = new ArrayList<>();
        // A leader admits no more than this at once, but a member that catches up gets larger batches.
        long resultBytesLeft = memory.writes().limit() + Store.RESULT_BYTES_MAX;
        lock.writeLock().lock();
        try {
            for (Committed entry : batch) {
                byte[] command = entry.command();
                byte[] result = store.apply(entry.index(), command, Math.min(Store.RESULT_BYTES_MAX, resultBytesLeft));
                resultBytesLeft -= result.length;
                appliedBytes.add(command.length);
                results.add(result);
                if (CommandKind.concernsLeases(command)) {
                    leases = true;
                    if (ResultCodec.decode(result).error() == null
                            && CommandCodec.decode(command) instanceof Command.RevokeLease revoke)
                        revoked.add(revoke.id());
                }
                trail.passed(entry.index(), store);
            }
            store.commit();
            publish();
        } finally {
            lock.writeLock().unlock();
        }
        for (Listener each : listeners) {
            revoked.forEach(each::leaseRevoked);
            each.applied(revision, leases);
        }
        return results;
    }

    @Override
    public Frozen freeze() {
        lock.writeLock().lock();
        try {
            return new View(store.freeze());
        } finally {
            lock.writeLock().unlock();
        }
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
        lock.writeLock().lock();
        try {
            store.restore(snapshot);
            trail.clear();
            publish();
        } finally {
            lock.writeLock().unlock();
        }
        for (Listener each : listeners) each.restored(revision);
    }

    @Override
    public void leadershipChanged(boolean nowLeading, long newTerm) {
        leading = nowLeading;
        for (Listener each : listeners) each.leadershipChanged(nowLeading, newTerm);
    }

    @Override
    public long stateBytes() {
        return inspect(Store::storedBytes);
    }

    /** This member's newest revision. */
    public long revision() {
        return revision;
    }

    /** Returns the approximate heap size of the key index. */
    public long indexBytes() {
        return indexBytes;
    }

    long historyBytes() {
        return historyBytes;
    }

    /** Whether the engine last said that this member leads; only a hint. */
    public boolean leading() {
        return leading;
    }

    /** Runs a range, or a transaction that only reads. */
    public CommandResult read(Operation operation) {
        return inspect(open -> open.read(operation));
    }

    /** Reads the store under the read lock. {@code look} must be short, and must retain no reference into the store. */
    public <R> R inspect(Function<Store, R> look) {
        lockForReading();
        try {
            if (closed) throw new AttuneException(ErrorCode.UNAVAILABLE, "The node is stopping.");
            return look.apply(store);
        } finally {
            unlockAfterReading();
        }
    }

    /**
     * New readers queue behind a writer, which may itself be waiting for a long read. A thread that serves small requests joins that read
     * instead. Long reads do queue, so the writer cannot starve.
     */
    void lockForReading() {
        boolean small = NodeThreads.servesSmallRequests();
        if (small && longReads.get() > 0 && lock.readLock().tryLock()) return;
        lock.readLock().lock();
        if (!small) longReads.incrementAndGet();
    }

    void unlockAfterReading() {
        if (!NodeThreads.servesSmallRequests()) longReads.decrementAndGet();
        lock.readLock().unlock();
    }

    /** Reclaims some of the disk space of compacted history. */
    void reclaim() {
        lock.writeLock().lock();
        try {
            store.reclaim();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Returns the state hashes at the indexes that every member passes, and the current one (G8). */
    public List<HashTrail.Mark> marks() {
        return inspect(trail::marks);
    }

    /** Returns the node's memory budget: the heap that the index of this state leaves free. */
    public MemoryBudget memory() {
        return memory;
    }

    Store store() {
        return store;
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            closed = true;
            store.commit();
            store.close();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** The hash of the state as it is now. */
    public StateHash stateHash() {
        return inspect(Store::stateHash);
    }

    private record View(Store.Frozen frozen) implements Frozen {
        @Override
        public long index() {
            return frozen.index();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            frozen.writeTo(out);
        }

        @Override
        public void close() {
            frozen.close();
        }
    }
}
