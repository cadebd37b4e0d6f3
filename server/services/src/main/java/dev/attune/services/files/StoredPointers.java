package dev.attune.services.files;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.Promotion;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/** Reads what is needed to move the pointer of a locked file. Blocks. */
public final class StoredPointers {
    private StoredPointers() {}

    /** Returns the pointer of a file, also of a deleted one. Fails with {@code NOT_FOUND}. */
    public static Pointer read(StoreView view, Coordinate file) {
        return Pointer.decode(view.get(FileKeys.pointer(file)).orElseThrow(() -> FilePlanner.notFound(file)));
    }

    /** Returns the pointer of a file as if these writes and rollouts were rolled back. */
    public static Pointer readUndone(StoreView view, Coordinate file, Set<Long> ended) {
        return read(view, file).endChanges(ended, true, findHashes(view, file));
    }

    /** Returns a function from a release of a file to its digest. */
    public static LongFunction<String> findHashes(StoreView view, Coordinate file) {
        return number -> readRelease(view, file, number).release().sha256();
    }

    /** Returns the transaction that moves a pointer. If that leaves a merged copy current, it records this for the history. */
    public static Transition.Part planMove(StoreView view, Coordinate file, Pointer next, long nowMillis) {
        Operation.Txn move = FilePlanner.settle(file, read(view, file), next);
        List<Operation> writes = new ArrayList<>(move.then());
        if (next.hold() == null
                && !next.isDeleted()
                && view.get(Promotion.key(file, next.stable())).isEmpty()) {
            StoredRelease current = readRelease(view, file, next.stable());
            if (current.gray())
                writes.add(Promotion.plan(file, next.stable(), current.release().parent(), nowMillis));
        }
        return new Transition.Part(move.compares(), writes);
    }

    private static StoredRelease readRelease(StoreView view, Coordinate file, long number) {
        return StoredRelease.decode(
                view.get(FileKeys.release(file, number)).orElseThrow(() -> FileSnapshot.noRelease(file, number)));
    }
}
