package dev.attune.services.notify.delivery;

import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The latest finished deliveries of each environment. Thread-safe; blocks. */
public final class DeliveryLog {
    /** The number of finished deliveries that are retained for each environment. */
    public static final int ENTRIES_MAX = 200;

    private static final int PENDING_SHOWN = 20;
    private static final int PENDING_LISTED_MAX = 1000;

    private final KeyspaceClient keys;
    private final Clock clock;

    public DeliveryLog(KeyspaceClient keys, Clock clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** Adds an entry, removes the oldest ones and runs {@code with}, in one transaction. */
    public void add(NotificationDelivery finished, Operation with) {
        KeyRange log = NotificationKeys.log(finished.notification().environment());
        Operation.Range names = Operation.Range.of(log).withView(Operation.View.KEYS_ONLY);
        KeyspaceClient.Found found = keys.found(names, ReadLevel.STALE);
        Bytes key = NotificationKeys.finished(finished, clock.millis());
        List<Operation> writes = new ArrayList<>(List.of(with, Operation.Put.of(key, Records.write(finished))));
        found.keyValues().stream()
                .limit(Math.max(0, Math.min(found.keyValues().size() + 1 - ENTRIES_MAX, 100)))
                .filter(old -> !old.key().equals(key))
                .forEach(old -> writes.add(Operation.Delete.of(old.key())));
        keys.run(new Operation.Txn(List.of(), writes, List.of()));
    }

    /**
     * Returns the first pending deliveries of each queue, then the finished deliveries, newest first.
     *
     * @param summarize returns the part of a delivery that is retained, because a pending webhook can have megabytes
     */
    public <T> List<T> list(String environment, Function<NotificationDelivery, T> summarize) {
        Function<KeyValue, T> decode = summarize.compose(NotificationDelivery::decode);
        KeyspaceClient.Found log =
                keys.found(Operation.Range.of(NotificationKeys.log(environment)), ReadLevel.LINEARIZABLE);
        List<T> finished = new ArrayList<>(log.keyValues().stream().map(decode).toList());
        Collections.reverse(finished);
        List<T> pending = listPending(environment, log.revision(), decode);
        return Stream.concat(pending.stream(), finished.stream()).toList();
    }

    private <T> List<T> listPending(String environment, long revision, Function<KeyValue, T> decode) {
        List<T> pending = new ArrayList<>();
        Operation.Range heads = Operation.Range.of(NotificationKeys.queues(environment))
                .atRevision(revision)
                .withLimit(PENDING_SHOWN);
        QueueScan.visitHeads(keys, heads, head -> {
            Operation.Range value = Operation.Range.of(KeyRange.key(head.key())).atRevision(revision);
            KeyspaceClient.Found found = keys.found(value, ReadLevel.STALE);
            pending.add(decode.apply(found.keyValues().get(0)));
            return pending.size() < PENDING_LISTED_MAX;
        });
        return pending;
    }
}
