package dev.attune.services.delivery.rollouts.execution;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.outcomes.RolloutScanner;
import java.util.ArrayList;
import java.util.List;

/** The keys of all rollouts that have not ended, at one revision of this node's state. A rollout's record precedes its other keys. */
record UnfinishedRollouts(List<KeyValue> keyValues, long revision) {
    private static final String ROOT = "rollout/";

    /** Skips from environment to environment with one small read for each. Blocks. */
    static UnfinishedRollouts load(KeyspaceClient store) {
        KeyspaceClient.Found next = findFirstKey(store, SystemKeys.of(ROOT), 0);
        UnfinishedRollouts all = new UnfinishedRollouts(new ArrayList<>(), next.revision());
        while (!next.keyValues().isEmpty()) {
            String environment = next.keyValues().get(0).key().toUtf8().split("/", -1)[1];
            all.addEnvironment(store, environment);
            next = findFirstKey(
                    store,
                    KeyRange.prefix(SystemKeys.of(ROOT + environment + "/")).end(),
                    all.revision);
        }
        return all;
    }

    private static KeyspaceClient.Found findFirstKey(KeyspaceClient store, Bytes from, long revision) {
        Operation.Range rest =
                Operation.Range.of(new KeyRange(from, RolloutKeys.all().end()));
        return store.found(rest.withLimit(1).withView(Operation.View.KEYS_ONLY).atRevision(revision), ReadLevel.STALE);
    }

    private void addEnvironment(KeyspaceClient store, String environment) {
        int first = keyValues.size();
        RolloutScanner.scan(store, atRevision(RolloutKeys.records(environment)), stored -> {
            RolloutRecord record = RolloutRecordCodec.decodeRecord(stored.value());
            if (record.phase().isEnd()) return;
            // The scan returns the newest record first.
            keyValues.add(first, stored);
            addRange(store, RolloutKeys.instances(environment, record.number()));
            addRange(store, KeyRange.key(RolloutKeys.verdict(environment, record.number())));
        });
    }

    private void addRange(KeyspaceClient store, KeyRange range) {
        keyValues.addAll(store.found(atRevision(range), ReadLevel.STALE).keyValues());
    }

    private Operation.Range atRevision(KeyRange range) {
        return Operation.Range.of(range).atRevision(revision);
    }
}
