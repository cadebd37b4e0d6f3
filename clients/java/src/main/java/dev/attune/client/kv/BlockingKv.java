package dev.attune.client.kv;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The blocking form of {@link KvClient}. Methods throw {@link dev.attune.model.AttuneException}. Do not call them from
 * a listener or callback of the SDK, because that can deadlock.
 */
public final class BlockingKv {
    private final KvClient kv;

    BlockingKv(KvClient kv) {
        this.kv = kv;
    }

    /** See {@link KvClient#write}. */
    public WriteOutcome write(Operation operation) {
        return await(kv.write(operation));
    }

    /** Sets a key and returns the revision of the change. */
    public long put(Bytes key, Bytes value) {
        return await(kv.write(Operation.Put.of(key, value))).orThrow().revision();
    }

    /** Deletes a key. Returns 1 if the key existed, and 0 otherwise. */
    public long delete(Bytes key) {
        return await(kv.delete(key));
    }

    /** Deletes every key in a range and returns the number of deleted keys. */
    public long delete(KeyRange range) {
        return await(kv.delete(range));
    }

    /** Returns the current value of a key, or empty if the key does not exist. */
    public Optional<KeyValue> get(Bytes key) {
        return await(kv.get(key));
    }

    /** Reads a range of keys linearizably. */
    public ReadResult range(Operation.Range range) {
        return await(kv.range(range));
    }

    /** Reads a range of keys with the consistency of {@code mode}. */
    public ReadResult range(Operation.Range range, ReadMode mode) {
        return await(kv.range(range, mode));
    }

    /** Runs a transaction. */
    public TxnResult txn(Operation.Txn txn) {
        return await(kv.txn(txn));
    }

    /** See {@link KvClient#compareAndSet}. */
    public TxnResult compareAndSet(Bytes key, long modRevision, Bytes value) {
        return await(kv.compareAndSet(key, modRevision, value));
    }

    /** See {@link KvClient#grantLease}. */
    public long grantLease(Duration ttl) {
        return await(kv.grantLease(ttl));
    }

    /** Revokes a lease and deletes its keys. */
    public void revokeLease(long leaseId) {
        await(kv.revokeLease(leaseId)).orThrow();
    }

    /** Renews a lease. */
    public void keepAlive(long leaseId) {
        await(kv.keepAlive(leaseId)).orThrow();
    }

    /** See {@link KvClient#compact}. */
    public void compact(long revision) {
        await(kv.compact(revision)).orThrow();
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) throw cause;
            throw e;
        }
    }
}
