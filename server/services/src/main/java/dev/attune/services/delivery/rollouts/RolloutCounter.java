package dev.attune.services.delivery.rollouts;

import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The numbering of an environment's rollouts, in one view.
 *
 * @param next the number of a rollout that starts now
 */
record RolloutCounter(String environment, long next, long revision) {
    static RolloutCounter read(StoreView view, String environment) {
        Optional<KeyValue> stored = view.get(RolloutKeys.count(environment));
        long newest = stored.map(each -> new Decoder(each.value()).varint()).orElse(0L);
        return new RolloutCounter(
                environment, newest + 1, stored.map(KeyValue::modRevision).orElse(0L));
    }

    /** Returns the condition that holds until another rollout starts. */
    Compare unchanged() {
        return Compare.modRevisionIs(RolloutKeys.count(environment), revision);
    }

    /** Returns the writes that store the next rollouts, in the order of their numbers. */
    List<Operation> store(RolloutRecord... records) {
        List<Operation> writes = new ArrayList<>();
        writes.add(Operation.Put.of(
                RolloutKeys.count(environment),
                new Encoder(10).varint(next + records.length - 1).toBytes()));
        for (RolloutRecord each : records)
            writes.add(
                    Operation.Put.of(RolloutKeys.record(environment, each.number()), RolloutRecordCodec.encode(each)));
        return writes;
    }
}
