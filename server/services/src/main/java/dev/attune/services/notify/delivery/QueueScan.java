package dev.attune.services.notify.delivery;

import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.function.Predicate;

/** Reads the first deliveries of each queue, and skips the rest of long queues. */
final class QueueScan {

    private QueueScan() {}

    /**
     * Visits at most {@code read.limit()} keys of each queue in the range, one at a time and without their values. Reads this node's state.
     *
     * @param visitor returns whether to continue
     */
    static void visitHeads(KeyspaceClient keys, Operation.Range read, Predicate<KeyValue> visitor) {
        Operation.Range rest = read;
        while (true) {
            List<KeyValue> found = keys.found(rest.withView(Operation.View.KEYS_ONLY), ReadLevel.STALE)
                    .keyValues();
            if (found.isEmpty()) return;
            KeyRange queue = NotificationKeys.queueOf(found.get(0).key());
            for (KeyValue each : found) if (queue.contains(each.key()) && !visitor.test(each)) return;
            rest = Operation.Range.of(new KeyRange(queue.end(), read.range().end()))
                    .withLimit(read.limit())
                    .atRevision(read.revision());
        }
    }
}
