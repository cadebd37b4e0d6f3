package dev.attune.workflows.catalog;

import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayList;
import java.util.List;

/** Collects the writes of an erasure, and commits them in order, in small transactions. None touches a key that is newer than the view. Not thread-safe. */
final class ErasureWriter {
    private static final int KEYS_MAX = 1_000;
    private static final int STEPS_MAX = 100;

    private final StoreView view;
    private final List<Step> steps = new ArrayList<>();

    private record Step(KeyRange range, Operation write, int deletedKeys) {}

    ErasureWriter(StoreView view) {
        this.view = view;
    }

    void put(Bytes key, Bytes value) {
        steps.add(new Step(KeyRange.key(key), Operation.Put.of(key, value), 0));
    }

    void delete(Bytes key) {
        delete(KeyRange.key(key));
    }

    /** Returns the number of keys in the range. */
    int delete(KeyRange range) {
        int count = 0;
        KeyRange rest = range;
        while (true) {
            List<Bytes> keys = view.firstKeys(rest, KEYS_MAX);
            if (keys.isEmpty()) return count;
            KeyRange page = new KeyRange(keys.get(0), keys.get(keys.size() - 1).concat(Bytes.utf8("\0")));
            steps.add(new Step(page, new Operation.Delete(page, false), keys.size()));
            count += keys.size();
            if (keys.size() < KEYS_MAX) return count;
            rest = new KeyRange(page.end(), range.end());
        }
    }

    int countKeys() {
        return steps.stream().mapToInt(Step::deletedKeys).sum();
    }

    /** @param guarded a write to one of these ranges ends the attempt */
    void commit(List<KeyRange> guarded, Operation auditRecord) {
        for (int next = 0; next < steps.size(); ) {
            List<KeyRange> ranges = new ArrayList<>(guarded);
            List<Operation> writes = new ArrayList<>(next == 0 ? List.of(auditRecord) : List.of());
            for (int keys = 0; next < steps.size() && keys < KEYS_MAX && writes.size() < STEPS_MAX; ) {
                Step step = steps.get(next++);
                ranges.add(step.range);
                writes.add(step.write);
                keys += step.deletedKeys;
            }
            List<Compare> unchanged = ranges.stream()
                    .map(each -> new Compare(
                            each, Compare.Target.MOD_REVISION, Compare.Relation.LESS, view.revision() + 1, Bytes.EMPTY))
                    .toList();
            if (!view.store()
                    .runWithoutListLimit(new Operation.Txn(unchanged, writes, List.of()))
                    .succeeded()) throw view.outdated();
        }
    }
}
