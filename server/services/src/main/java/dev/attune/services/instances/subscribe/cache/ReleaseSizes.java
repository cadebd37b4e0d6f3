package dev.attune.services.instances.subscribe.cache;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Measures the stored size of releases without reading them. Thread-safe; never blocks. */
public final class ReleaseSizes {
    private final KeyspaceClient reads;

    public ReleaseSizes(KeyspaceClient reads) {
        this.reads = reads;
    }

    /** Completes with the size of the releases that a range of pointers names. */
    public CompletableFuture<Long> measure(KeyRange pointers) {
        return measure(pointers, (file, pointer) -> pointer.served());
    }

    /** Completes with the size of selected releases, given by number, of the files in a range of pointers. */
    public CompletableFuture<Long> measure(KeyRange pointers, BiFunction<Coordinate, Pointer, Set<Long>> select) {
        return reads.async().range(pointers, ReadLevel.STALE).thenCompose(found -> {
            List<KeyRange> releases = new ArrayList<>();
            for (KeyValue each : found) {
                Coordinate file = FileKeys.parse(each.key()).file();
                for (long number : select.apply(file, Pointer.decode(each)))
                    releases.add(KeyRange.key(FileKeys.release(file, number)));
            }
            return reads.async().measure(releases);
        });
    }
}
