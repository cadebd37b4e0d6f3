package dev.attune.services.base.keyspace;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.store.ResultMeter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the stored size of records that services read as a whole. {@link KeyspaceClient#run} refuses writes first, so that the list stays
 * readable.
 */
public final class ListLimit {
    private static final long SMALL_HEAP_BYTES = 8 << 20;
    private static final int HEAP_DIVISOR = 18;
    // The rest of the readable size is for concurrent writes, and for those that are never refused.
    private static final int WRITABLE_PERCENT = 75;
    // Pins must not keep an operator from stopping a policy.
    private static final int EMERGENCY_PERCENT = 90;
    // Parsed selectors take about 30 times their stored size.
    private static final int METRIC_PERCENT = 9;

    private static final List<Kind> KINDS = List.of(
            new Kind("tokens", "token/", 1, WRITABLE_PERCENT),
            new Kind("records of refused applications", "token-cut-off/", 1, METRIC_PERCENT),
            new Kind("users", "user/", 1, WRITABLE_PERCENT),
            new Kind("trust rules", "trust/", 1, WRITABLE_PERCENT),
            new Kind("groups", "group/", 1, WRITABLE_PERCENT),
            new Kind("notification channels", "notify/channel/", 2, WRITABLE_PERCENT),
            new Kind("file settings", "settings/file/", 3, WRITABLE_PERCENT),
            new Kind("environment settings", "settings/env/", 2, WRITABLE_PERCENT),
            new Kind("metric settings", "signals/", 1, METRIC_PERCENT),
            new Kind("environment descriptions", "catalog/env/", 2, WRITABLE_PERCENT),
            new Kind("application descriptions", "catalog/app/", 3, WRITABLE_PERCENT),
            new Kind("failures of sources", "apply/failure/", 2, METRIC_PERCENT),
            new Kind("paths of managed files", "apply/file/", 3, WRITABLE_PERCENT),
            new Kind("pins, kill switches and policy states", "tune/pin/", 1, WRITABLE_PERCENT),
            new Kind("pins, kill switches and policy states", "tune/pause/", 1, EMERGENCY_PERCENT),
            new Kind("pins, kill switches and policy states", "tune/switch/", 1, EMERGENCY_PERCENT));

    /**
     * A kind of record whose writes are limited.
     *
     * @param depth the number of leading path segments that the keys of one list share
     */
    private record Kind(String name, Bytes prefix, int depth, int writablePercent) {
        Kind(String name, String prefix, int depth, int writablePercent) {
            this(name, SystemKeys.of(prefix), depth, writablePercent);
        }

        KeyRange findList(Bytes key) {
            return KeyRange.prefix(Bytes.utf8(truncate(key, depth)));
        }
    }

    private record StoredList(Kind kind, KeyRange range) {}

    private ListLimit() {}

    /** Returns the size of the largest list that this node reads. */
    public static long readableBytes() {
        long heap = NodeLimits.heapBytes();
        return Math.max(Math.min(SMALL_HEAP_BYTES, heap / 4), heap / HEAP_DIVISOR);
    }

    /** Returns the stored size of the metric settings that this node parses. */
    public static long loadableMetricSettingsBytes() {
        return readableBytes() * METRIC_PERCENT / WRITABLE_PERCENT;
    }

    /** Returns the error for a list above {@link #readableBytes}. */
    public static AttuneException tooLarge(KeyRange list) {
        String name = KINDS.stream()
                .filter(each -> each.findList(each.prefix).contains(list.start()))
                .map(Kind::name)
                .findFirst()
                .orElseGet(() -> "records under " + truncate(list.start(), 3).replace("\0", ""));
        return new AttuneException(
                ErrorCode.TOO_LARGE,
                "The stored " + name + " exceed " + readableBytes()
                        + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.");
    }

    /** Returns the error for a write that would exceed a limit. */
    public static AttuneException full(String name, long limit) {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "The stored " + name + " have reached their limit of " + limit
                        + " bytes (derived from ATTUNE_HEAP). Delete some of them, or raise the heap size.");
    }

    private static String truncate(Bytes key, int segments) {
        String path = key.toUtf8();
        int end = 0;
        for (int i = 0; i < segments; i++) end = Math.max(end, path.indexOf('/', end) + 1);
        return path.substring(0, end);
    }

    /** Fails with {@code FAILED_PRECONDITION} if the writes would enlarge a list beyond its limit. Completes at once if they touch no list. */
    public static void requireRoom(KeyspaceClient reads, List<Operation> writes) {
        Map<StoredList, List<Operation.Put>> lists = new LinkedHashMap<>();
        for (Operation each : writes) {
            if (!(each instanceof Operation.Put put)) continue;
            for (Kind kind : KINDS)
                if (put.key().startsWith(kind.prefix))
                    lists.computeIfAbsent(new StoredList(kind, kind.findList(put.key())), list -> new ArrayList<>())
                            .add(put);
        }

        for (var each : lists.entrySet()) check(reads, each.getKey(), each.getValue(), writes);
    }

    private static void check(KeyspaceClient reads, StoredList list, List<Operation.Put> puts, List<Operation> writes) {
        long limit = readableBytes() * list.kind.writablePercent / 100;
        long added = puts.stream()
                .mapToLong(put -> (long) ResultMeter.KEY_OVERHEAD_BYTES
                        + put.key().size()
                        + put.value().size())
                .sum();
        long total = reads.measure(List.of(list.range));
        if (total + added <= limit) return;
        List<KeyRange> replaced = new ArrayList<>();
        for (Operation.Put each : puts) replaced.add(KeyRange.key(each.key()));
        for (Operation each : writes)
            if (each instanceof Operation.Delete delete
                    && list.range.contains(delete.range().start())) replaced.add(delete.range());
        long freed = reads.measure(replaced);
        if (added > freed && total - freed + added > limit) throw full(list.kind.name, limit);
    }
}
