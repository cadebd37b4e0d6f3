package dev.attune.services.files.outcomes;

import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.List;
import java.util.function.Consumer;

/** Reads the rollout records of an environment a few at a time, because each can name thousands of files. */
public final class RolloutScanner {
    private static final int BATCH = 4;

    private RolloutScanner() {}

    /** Reads a range of records from this node's state, newest first. The reads are at one revision only if the range names one. */
    public static void scan(KeyspaceClient reads, Operation.Range records, Consumer<KeyValue> take) {
        KeyspaceClient.Found found = reads.found(records.withView(Operation.View.KEYS_ONLY), ReadLevel.STALE);
        List<KeyValue> keys = found.keyValues();

        for (int end = keys.size(); end > 0; end -= BATCH) {
            KeyRange batch = new KeyRange(
                    keys.get(Math.max(0, end - BATCH)).key(),
                    end == keys.size() ? records.range().end() : keys.get(end).key());
            KeyspaceClient.Found read = reads.found(
                    Operation.Range.of(batch).withLimit(BATCH).atRevision(records.revision()), ReadLevel.STALE);
            for (int i = read.keyValues().size() - 1; i >= 0; i--)
                take.accept(read.keyValues().get(i));
        }
    }
}
