package dev.attune.services.delivery;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.keyspace.Keyspace;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.store.Command;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * The waiting writes of protected environments. Each has a ticket under {@code turn/ENV/ID}, and the revision that created it is its position.
 * A ticket has a lease, which every attempt of its write renews, so it expires when the writer gives up. Earlier versions ignore the tickets,
 * and expire them too. Thread-safe; blocks.
 */
final class WriteQueue {
    // An attempt waits for four seconds, and the next one may first try a node that is down.
    private static final long LEASE_MILLIS = 15_000;
    private static final String ROOT = "turn/";

    private final Keyspace keyspace;
    private final KeyspaceClient store;
    private final LongFunction<CompletableFuture<Long>> keepAlive;

    /** @param keepAlive renews a lease */
    WriteQueue(Keyspace keyspace, LongFunction<CompletableFuture<Long>> keepAlive) {
        this.keyspace = keyspace;
        this.store = new KeyspaceClient(keyspace);
        this.keepAlive = keepAlive;
    }

    /**
     * The stored description of a waiting write.
     *
     * @param applications those that use its files
     */
    record Entry(String author, List<String> files, List<String> applications) {}

    record Ticket(Bytes key, long lease, Entry write) {}

    static Bytes toKey(String environment, String id) {
        return SystemKeys.of(ROOT + environment + "/" + id);
    }

    /** Returns the tickets of an environment in the order of arrival. */
    List<Ticket> list(StoreView view, String environment) {
        return view.range(KeyRange.prefix(toKey(environment, ""))).stream()
                .sorted(Comparator.comparingLong(KeyValue::createRevision))
                .map(each -> new Ticket(each.key(), each.leaseId(), Records.read(each.value(), Entry.class)))
                .toList();
    }

    /** Stores a ticket, unless it exists. */
    void join(Bytes key, Entry write) {
        long lease = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        Futures.await(keyspace.write(new Command.GrantLease(lease, LEASE_MILLIS)));
        Operation put = new Operation.Put(key, Records.write(write), lease, false, false, false);
        store.run(new Operation.Txn(List.of(Compare.absent(key)), List.of(put), List.of()));
    }

    /** Does not wait. If the ticket has expired, the next attempt gets a new one. */
    void renew(Ticket ticket) {
        var unused = keepAlive.apply(ticket.lease);
    }

    /** Removes a ticket. If that fails, it expires. */
    void leave(Ticket ticket) {
        Futures.await(keyspace.write(new Command.RevokeLease(ticket.lease)).handle((revoked, failure) -> true));
    }
}
