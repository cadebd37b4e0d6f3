package dev.attune.centre.policies;

import dev.attune.centre.keyspace.KeyspaceClient;
import dev.attune.centre.keyspace.ReadLevel;
import dev.attune.config.format.ParseMeter;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Limits the total size of the cluster's policy files. The leader holds them all compiled, at up to 60 times their size. */
public final class PolicySizeLimit {
    private static final int HEAP_DIVISOR = 256;

    private PolicySizeLimit() {}

    /**
     * Fails with {@code FAILED_PRECONDITION} if new contents raise the total above the limit.
     *
     * @param contents the files that are released together
     */
    public static CompletableFuture<Void> requireRoom(KeyspaceClient reads, Map<Coordinate, Bytes> contents) {
        long limit = ParseMeter.heapBytes() / HEAP_DIVISOR;
        long added = contents.entrySet().stream()
                .filter(each -> PolicyTexts.isPolicy(each.getKey()))
                .mapToLong(each -> each.getValue().size())
                .sum();
        return reads.range(PolicyTexts.sources(), ReadLevel.STALE).thenCompose(sources -> {
            List<Coordinate> all =
                    sources.stream().map(each -> PolicyTexts.source(each.key())).toList();
            List<Coordinate> replaced =
                    all.stream().filter(contents::containsKey).toList();
            return measure(reads, all).thenAcceptBoth(measure(reads, replaced), (total, freed) -> {
                if (added > freed && total - freed + added > limit)
                    throw new AttuneException(
                            ErrorCode.FAILED_PRECONDITION,
                            "The policy files of the cluster would exceed " + limit
                                    + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.");
            });
        });
    }

    private static CompletableFuture<Long> measure(KeyspaceClient reads, List<Coordinate> files) {
        return reads.keys(files.stream().map(FileKeys::pointer).toList(), ReadLevel.STALE)
                .thenCompose(pointers -> {
                    List<KeyRange> releases = new ArrayList<>();
                    for (int i = 0; i < files.size(); i++) {
                        KeyValue pointer = pointers.get(i);
                        long current =
                                pointer == null ? 0 : Pointer.decode(pointer).stable();
                        if (current > 0) releases.add(KeyRange.key(FileKeys.release(files.get(i), current)));
                    }
                    return reads.measure(releases);
                });
    }
}
