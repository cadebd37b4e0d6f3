package dev.attune.services.delivery;

import dev.attune.config.record.Records;
import dev.attune.config.release.FilePlanner;
import dev.attune.http.CallerDeadline;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.concurrent.WaitingWrites;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.store.Command;
import dev.attune.store.WatchSpec;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * The waiting writes. One that waits for a test has a ticket under {@code turn/ENV/ID}, and the revision that created it is its position. A
 * ticket has a lease, which every attempt of its write renews, so it expires when the writer gives up. Thread-safe; blocks.
 */
final class WriteQueue {
    // With a vote and its reports after it, a response still comes within the ten seconds that clients allow.
    static final long TURN_MILLIS = 4_000;
    // Most writes are confirmed within milliseconds, and need not be replaced.
    private static final long URGENT_MILLIS = 1_000;
    // An attempt waits for four seconds, and the next one may first try a node that is down.
    private static final long LEASE_MILLIS = 15_000;
    private static final String ROOT = "turn/";

    private final Keyspace keyspace;
    private final KeyspaceClient store;
    private final LongFunction<CompletableFuture<Long>> keepAlive;
    private final WaitingWrites waiting;
    private final long turnMillis;

    /**
     * @param keepAlive renews a lease
     * @param turnMillis how long the attempts of one request wait in all
     */
    WriteQueue(
            Keyspace keyspace,
            LongFunction<CompletableFuture<Long>> keepAlive,
            WaitingWrites waiting,
            long turnMillis) {
        this.waiting = waiting;
        this.turnMillis = turnMillis;
        this.keyspace = keyspace;
        this.store = new KeyspaceClient(keyspace);
        this.keepAlive = keepAlive;
    }

    /** What is known of a waiting writer. Stored by name. */
    enum Presence {
        /** Its first request is still waiting. */
        ARRIVED,
        /** That request has failed. The ticket delays others but fails none, or a client that changes its request for each retry would wait for itself forever. */
        AWAY,
        /** It has repeated the request. */
        RETRYING
    }

    /**
     * The stored description of a waiting write.
     *
     * @param files the names of the written keys of each file, in which the empty name stands for the whole file
     * @param applications those that use its files
     * @param replacedBy the author of a later write of the same keys that has not waited; otherwise empty
     */
    record Entry(
            String author,
            Map<String, List<String>> files,
            List<String> applications,
            Presence presence,
            String replacedBy) {
        boolean overlaps(String file, List<String> keys) {
            List<String> own = files.getOrDefault(file, List.of());
            return !own.isEmpty()
                    && !keys.isEmpty()
                    && (own.contains("") || keys.contains("") || !Collections.disjoint(own, keys));
        }
    }

    record Ticket(Bytes key, long revision, long lease, Entry write) {
        private Operation.Txn toUpdate(Presence presence, String replacedBy) {
            Entry next = new Entry(write.author, write.files, write.applications, presence, replacedBy);
            Operation put = new Operation.Put(key, Records.write(next), 0, false, false, true);
            return new Operation.Txn(List.of(Compare.modRevisionIs(key, revision)), List.of(put), List.of());
        }
    }

    static Bytes toKey(String environment, String id) {
        return SystemKeys.of(ROOT + environment + "/" + id);
    }

    /** Returns the tickets of an environment in the order of arrival. */
    List<Ticket> list(StoreView view, String environment) {
        return view.range(KeyRange.prefix(toKey(environment, ""))).stream()
                .sorted(Comparator.comparingLong(KeyValue::createRevision))
                .map(each -> new Ticket(
                        each.key(), each.modRevision(), each.leaseId(), Records.read(each.value(), Entry.class)))
                .toList();
    }

    /** Stores a ticket, unless it exists. */
    void join(Bytes key, Entry write) {
        long lease = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        Futures.await(keyspace.write(new Command.GrantLease(lease, LEASE_MILLIS)));
        Operation put = new Operation.Put(key, Records.write(write), lease, false, false, false);
        store.run(new Operation.Txn(List.of(Compare.absent(key)), List.of(put), List.of()));
    }

    /** Returns the writes together with a mark on the ticket of an earlier write that they replace. */
    static PlannedWrites markReplaced(PlannedWrites writes, Ticket ticket, String author) {
        Operation.Txn update = ticket.toUpdate(ticket.write.presence, author);
        return writes.with(update.compares(), update.then());
    }

    /** Ends the attempt if the ticket has changed. */
    void markPresence(StoreView view, Ticket ticket, Presence presence) {
        if (!store.run(ticket.toUpdate(presence, ticket.write.replacedBy)).succeeded()) throw view.outdated();
    }

    /** Does not wait. If the ticket has expired, the next attempt gets a new one. */
    void renew(Ticket ticket) {
        var unused = keepAlive.apply(ticket.lease);
    }

    /** Removes a ticket. If that fails, it expires. */
    void leave(Ticket ticket) {
        Futures.await(keyspace.write(new Command.RevokeLease(ticket.lease)).handle((revoked, failure) -> true));
    }

    /**
     * Waits until a key changes. Returns false if the request's time is over first.
     *
     * @param urgent whether to wait only for a moment
     */
    boolean awaitChange(StoreView view, Bytes key, boolean urgent) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        WatchSpec changes = new WatchSpec(KeyRange.key(key), view.revision() + 1, false, true, true, false, 0);
        Keyspace.Watch watch = store.watch(changes, message -> {
            changed.complete(true);
            return true;
        });
        try (watch) {
            return waiting.run(urgent, () -> await(view, changed, urgent ? URGENT_MILLIS : turnMillis));
        }
    }

    /** Waits for an earlier write. Returns false if this time, counted from the first attempt, is over first. */
    static boolean await(StoreView view, CompletableFuture<Boolean> earlier, long millis) {
        long left = CallerDeadline.limit(millis - view.elapsedMillis());
        return Futures.await(earlier.completeOnTimeout(false, left, TimeUnit.MILLISECONDS));
    }

    /** Returns what to throw after a wait: the next attempt begins if the earlier write has moved on, and otherwise the client must retry. */
    static RuntimeException endAttempt(StoreView view, boolean hasMoved) {
        return hasMoved ? view.outdated() : FilePlanner.refuseAsBusy();
    }
}
