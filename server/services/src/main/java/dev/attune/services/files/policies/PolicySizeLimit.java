package dev.attune.services.files.policies;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Limits the total size of the cluster's policy files. The leader holds them all compiled, at up to 60 times their size. */
public final class PolicySizeLimit {
    private static final int HEAP_DIVISOR = 256;
    // Higher than the limit for writes, so that concurrent releases and rollbacks do not stop a policy.
    private static final int LOADED_HEAP_DIVISOR = 192;
    private static final int HEAP_BYTES_PER_PATH = 32 << 10;

    private PolicySizeLimit() {}

    /**
     * Fails with {@code FAILED_PRECONDITION} if new contents raise the total above the limit.
     *
     * @param contents the files that are released together
     */
    public static void requireRoom(KeyspaceClient reads, Map<Coordinate, Bytes> contents) {
        long limit = NodeLimits.heapBytes() / HEAP_DIVISOR;
        long added = contents.entrySet().stream()
                .filter(each -> PolicyTexts.isPolicy(each.getKey()))
                .mapToLong(each -> each.getValue().size())
                .sum();
        List<KeyValue> sources = reads.range(PolicyTexts.sources(), ReadLevel.STALE);
        List<Coordinate> all =
                sources.stream().map(each -> PolicyTexts.source(each.key())).toList();
        List<Coordinate> replaced = all.stream().filter(contents::containsKey).toList();
        requireRoomForPaths(
                all.size(),
                contents.keySet().stream().filter(PolicyTexts::isPolicy).count() - replaced.size());
        long total = measure(reads, all);
        long freed = measure(reads, replaced);
        if (added > freed && total - freed + added > limit)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The policy files of the cluster would exceed " + limit
                            + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.");
    }

    /** The path of a deleted file stays listed, because a rollback can restore the file. */
    private static void requireRoomForPaths(int listed, long added) {
        long limit = NodeLimits.heapBytes() / HEAP_BYTES_PER_PATH;
        if (added > 0 && listed + added > limit)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The cluster would have more than " + limit
                            + " policy files, including deleted ones (derived from ATTUNE_HEAP). Reuse the path of one, or raise the heap size.");
    }

    /**
     * Returns the files that are not compiled because the stored total is too large. The oldest files take precedence.
     *
     * @param sources all of {@link PolicyTexts#sources()}
     */
    public static Set<Coordinate> findSkipped(KeyspaceClient reads, List<KeyValue> sources) {
        if (sources.isEmpty()) return Set.of();
        List<Coordinate> files = sources.stream()
                .sorted(Comparator.comparingLong(KeyValue::createRevision))
                .map(each -> PolicyTexts.source(each.key()))
                .toList();
        long limit = loadableBytes();
        long total = measure(reads, files);
        Set<Coordinate> skipped = new HashSet<>();
        if (total <= limit) return skipped;
        long remaining = limit;
        for (Coordinate file : files) {
            long bytes = measure(reads, List.of(file));
            if (bytes <= remaining) {
                remaining = remaining - bytes;
            } else {
                skipped.add(file);
            }
        }
        return skipped;
    }

    /** Returns the message for a file of {@link #findSkipped}. */
    public static String describeSkipped(Coordinate file) {
        return "The tuning policies in " + file + " are not running, because the policy files of the cluster exceed "
                + loadableBytes() + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.";
    }

    /** Fails with {@code TOO_LARGE} if one request cannot compile all these files. Skipping some would bypass their rollout policies. */
    static void requireLoadable(KeyspaceClient reads, List<Coordinate> files, List<@Nullable KeyValue> pointers) {
        long bytes = reads.measure(listReleases(files, pointers));
        if (bytes > loadableBytes())
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "The policy files that may apply to this file exceed " + loadableBytes()
                            + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.");
    }

    private static long loadableBytes() {
        return NodeLimits.heapBytes() / LOADED_HEAP_DIVISOR;
    }

    private static long measure(KeyspaceClient reads, List<Coordinate> files) {
        List<KeyValue> pointers =
                reads.keys(files.stream().map(FileKeys::pointer).toList(), ReadLevel.STALE);
        return reads.measure(listReleases(files, pointers));
    }

    private static List<KeyRange> listReleases(List<Coordinate> files, List<@Nullable KeyValue> pointers) {
        List<KeyRange> releases = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            KeyValue pointer = pointers.get(i);
            long current = pointer == null ? 0 : Pointer.decode(pointer).stable();
            if (current > 0) releases.add(KeyRange.key(FileKeys.release(files.get(i), current)));
        }
        return releases;
    }
}
